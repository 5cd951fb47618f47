package member_test

import (
	"slices"
	"testing"
	"time"

	"okienko/cluster"
	"okienko/cluster/member"
	"okienko/office"
	"okienko/office/booking"
	"okienko/office/calendar"
	"okienko/office/machines"
	"okienko/office/plan"
	"okienko/office/queue"
	"okienko/test/kit/virtual"
)

// lacksBookings returns the condition that a member offers n appointments from its replaced store.
func lacksBookings(id string, n int) func(cluster.Health) bool {
	return func(h cluster.Health) bool {
		return following(id)(h) && slices.ContainsFunc(h.Machines, func(m cluster.MachineHealth) bool {
			return string(m.Machine) == id && !m.Lacks && m.Replaced.At > 0 && m.Replaced.Bookings == n
		})
	}
}

func TestAppointmentsMadeAfterTheBackupComeBackByThemselves(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		o := foundFormer(t)
		desk := o.add("desk", machines.Desk)
		id := desk.Credentials().Machine

		cancelled := o.book()
		text := backedUp(t, o.w)
		lost := o.book()
		until(t, "the desk has both keys", func() bool { return keysOn(desk) == 2 })
		o.w.Must(booking.Cancel{Booking: cancelled, ByStaff: true})
		var before booking.Booking
		desk.Window().Until("the desk has both changes", func(s *office.State) bool {
			before, _ = s.Bookings.Booking(lost)
			b, _ := s.Bookings.Booking(cancelled)
			return b.Phase == booking.Cancelled
		})

		desk.Stop()
		o.manager.Stop()

		var silent []string
		fresh := o.startRestored(text, member.Restoring{Silent: func(names []string) { silent = names }})
		if !slices.Contains(silent, "desk") || len(silent) != 2 {
			t.Errorf("the restore missed %q", silent)
		}

		o.w = fresh.Window()
		o.w.Until("the office is restored", takesBookings)
		since := o.book()
		desk.Start()
		follows(t, desk)
		o.w.Until("all three are as their holders know them", func(s *office.State) bool {
			back, _ := s.Bookings.Booking(lost)
			gone, _ := s.Bookings.Booking(cancelled)
			kept, _ := s.Bookings.Booking(since)
			return back.Phase == booking.Booked && back.Code == before.Code && back.At == before.At &&
				gone.Phase == booking.Cancelled && kept.Phase == booking.Booked
		})

		awaitHealth(t, o.w, "nothing is left to offer", lacksBookings(id, 0))
		until(t, "the key is handed over", func() bool { return keysOn(fresh) == 2 })
		wantContacts(t, o.w, []booking.ID{lost}, lost)
	})
}

func TestCalendarEntriesMadeAfterTheBackupComeBack(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		o := foundFormer(t)
		desk := o.add("desk", machines.Desk)
		id := desk.Credentials().Machine

		dayOff := func(id plan.EntryID, in int) queue.SaveEntry {
			day := calendar.DateOf(time.Now(), time.UTC).AddDays(in)
			return queue.SaveEntry{Entry: plan.CalendarEntry{ID: id, What: plan.Closed, When: calendar.Between(day, day), Who: plan.Subjects{Office: true}}}
		}
		hasOnly := func(id plan.EntryID) func(*office.State) bool {
			return func(s *office.State) bool {
				return len(s.Queue.Plan.Calendar) == 1 && s.Queue.Plan.Calendar[0].ID == id
			}
		}
		offers := func(n int) func(cluster.Health) bool {
			return func(h cluster.Health) bool {
				return lacksBookings(id, 0)(h) && slices.ContainsFunc(h.Machines, func(m cluster.MachineHealth) bool {
					return string(m.Machine) == id && m.Replaced.Entries == n
				})
			}
		}

		o.w.Must(dayOff("withdrawn", 20))
		text := backedUp(t, o.w)
		o.w.Must(queue.RemoveEntry{Entry: "withdrawn", Version: 1})
		o.w.Must(dayOff("lost", 21))
		desk.Window().Until("the desk has both changes", hasOnly("lost"))
		desk.Stop()
		o.manager.Stop()

		o.w = o.startRestored(text, member.Restoring{Silent: func([]string) {}}).Window()
		o.w.Until("the office is restored", hasOnly("withdrawn"))
		desk.Start()
		follows(t, desk)
		awaitHealth(t, o.w, "the desk offers both changes", offers(2))

		var changes queue.CalendarChanges
		if err := o.w.AskAt(t.Context(), []cluster.Member{{ID: id, Address: desk.Address}}, cluster.AboutLostCalendar, nil, &changes); err != nil {
			t.Fatal(err)
		}
		next := changes.Applied(o.w.State().Queue.Plan)
		next.Revision++
		o.w.Must(queue.AdoptPlan{Plan: next})
		o.w.Until("the calendar is as staff left it", hasOnly("lost"))
		awaitHealth(t, o.w, "nothing is left to offer", offers(0))
	})
}
