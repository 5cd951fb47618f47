package dailytasks

import (
	"slices"
	"testing"

	"okienko/office"
	"okienko/office/booking"
	"okienko/office/calendar"
	"okienko/office/plan"
	"okienko/office/plan/edit"
	"okienko/office/queue"
)

// Every member and window applies each command in the order of the log, so tickets wait for as long
// as these benchmarks measure.

func BenchmarkSaveLeave(b *testing.B) {
	eachOffice(b, measureLeave)
}

func BenchmarkSaveLeaveWhileNobodyWaits(b *testing.B) {
	eachOffice(b, func(b *testing.B, o *testOffice) {
		for i := range o.State.Bookings.Bookings {
			o.State.Bookings.Bookings[i].Earlier = 0
		}
		measureLeave(b, o)
	})
}

func measureLeave(b *testing.B, o *testOffice) {
	day := today.AddDays(8)
	leave := plan.CalendarEntry{
		ID:   "leave",
		What: plan.Away,
		Who:  plan.Subjects{Desks: []plan.DeskID{o.plan().Desks[0].ID}},
		When: calendar.Between(day, day),
	}
	after := measureCommand(b, o, queue.SaveEntry{Entry: leave})
	if got, want := len(after.plan().Calendar), len(o.plan().Calendar)+1; got != want {
		b.Errorf("got %d entries, want %d", got, want)
	}
}

// BenchmarkAddPlace lets the first department take one more appointment at a time.
func BenchmarkAddPlace(b *testing.B) {
	eachOffice(b, func(b *testing.B, o *testOffice) {
		p := edit.Clone(*o.plan())
		p.Revision++
		p.Appointments[0].Places++
		p.Appointments[0].WalkIn = plan.None

		after := measureCommand(b, o, queue.AdoptPlan{Plan: p})
		if o.shape == full && proposals(after) == 0 {
			b.Error("nobody on the waiting list is offered a new place")
		}
		b.ReportMetric(float64(proposals(after)), "proposals")
	})
}

// BenchmarkOpenLater shortens every day of the whole office, so that no part of the calendar is as before.
func BenchmarkOpenLater(b *testing.B) {
	eachOffice(b, func(b *testing.B, o *testOffice) {
		p := edit.Clone(*o.plan())
		p.Revision++
		p.Hours.Week = weekdays(9, 16)

		after := measureCommand(b, o, queue.AdoptPlan{Plan: p})
		if !slices.ContainsFunc(after.State.Bookings.Bookings, func(b booking.Booking) bool { return b.Withdrawn }) {
			b.Error("no appointment is withdrawn")
		}
	})
}

// BenchmarkCancel cancels an appointment, and lets the time pass after which its place goes to the
// waiting list.
func BenchmarkCancel(b *testing.B) {
	eachOffice(b, func(b *testing.B, o *testOffice) {
		id := o.State.Bookings.On(today.AddDays(3))[0].ID
		var after *testOffice
		measureAfter(b, func() { after = o.clone(b) }, func() {
			after.do(booking.Cancel{Booking: id})
			after.Now = after.Now.Add(booking.ReopenAfter)
			after.do(queue.PassTime{})
		})
		if proposals(after) == 0 {
			b.Error("nobody on the waiting list is offered the place")
		}
	})
}

// measureCommand applies a command to copies of an office, and returns the last copy.
func measureCommand(b *testing.B, o *testOffice, c office.Command) (after *testOffice) {
	measureAfter(b, func() { after = o.clone(b) }, func() { after.do(c) })
	return after
}

// proposals counts the times that are reserved for the waiting list.
func proposals(o *testOffice) (n int) {
	for _, b := range o.State.Bookings.Bookings {
		if b.Phase == booking.Proposed {
			n++
		}
	}
	return n
}
