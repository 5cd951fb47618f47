package flow

import (
	"slices"
	"strings"
	"testing"
	"time"

	"okienko/apps/admin/flow/displaced"
	"okienko/apps/admin/flow/section"
	"okienko/internal/status/feed"
	"okienko/internal/ui/diary"
	"okienko/internal/ui/diary/card"
	"okienko/internal/ui/diary/session"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
	"okienko/office"
	"okienko/office/booking"
	"okienko/office/calendar"
	"okienko/office/plan"
	"okienko/office/plan/edit"
	"okienko/office/queue"
)

// withAppointments is a manager's window on an open day, with appointments in one and in two hours.
func withAppointments(t *testing.T) *guarded {
	t.Helper()
	g := guard(t)
	g.s.Machines.Level = office.Level
	g.replan(func(p *plan.Plan) {
		for day := range p.Hours.Week {
			p.Hours.Week[day] = calendar.Span{From: 6 * 60, To: 16 * 60}
		}
		p.Appointments = []plan.Offer{{ID: "cards", Services: []plan.ServiceID{"id-card"}, Hours: p.Hours.Week, Minutes: 15}}
	})

	zone := booking.ZoneOf(time.UTC, noon)
	zone.Name = g.s.Queue.Plan.Zone
	g.give(booking.SetZone{Zone: zone})
	day, _ := queue.PlannedDay(&g.s.Queue.Plan, zone.Date(noon), time.UTC)
	g.give(day)

	for _, after := range []time.Duration{time.Hour, 2 * time.Hour} {
		contact := booking.Sealed{Key: booking.Digest(after.String()), Box: []byte("box")}
		g.give(booking.BookByStaff{Booking: booking.Token(after.String()).ID(), Service: "id-card", At: noon.Add(after), Lang: "pl", Contact: contact})
	}

	g.tell(feed.Update{State: g.s, Now: g.now})
	g.signInAs("zofia", pins["zofia"])
	g.press(string(section.Now))
	return g
}

func (g *guarded) replan(change func(*plan.Plan)) {
	p := edit.Clone(g.s.Queue.Plan)
	p.Revision++
	change(&p)
	g.give(queue.AdoptPlan{Plan: p})
	g.tell(feed.Update{State: g.s, Now: g.now})
}

// byAppointment makes the offer the hours of identity cards, so that shortening it withdraws appointments.
func byAppointment(p *plan.Plan) { p.Services[0].ByAppointment = true }

func (g *guarded) withdrawToday() {
	g.replan(byAppointment)
	g.replan(func(p *plan.Plan) { p.Appointments[0].Hours[noon.Time().Weekday()] = calendar.Span{} })
}

func TestTheDisplacedStayListedUntilMovedOrCancelled(t *testing.T) {
	g := withAppointments(t)
	if noted := g.isListed("to_ring"); noted {
		t.Fatal("somebody is without a place before any change")
	}
	g.withdrawToday()
	g.shows("Ring 2 people")
	g.follows("to_ring")
	g.does("move")
	g.does("move") // no time is chosen yet
	tomorrow := noon.Add(24 * time.Hour)
	g.write(card.WhenID, "16.01 8:00")
	g.does("move")
	g.shows("Saturday, 16 January")
	g.does("cancel")
	if b := g.s.Bookings.Bookings[0]; b.Phase != booking.Booked {
		t.Fatalf("after one press the booking is %s, want it still booked", b.Phase)
	}
	g.does("cancel")
	g.shows("Nobody is left on this list.")
	if all := g.s.Bookings.Bookings; all[0].Phase != booking.Cancelled || all[1].At != tomorrow {
		t.Errorf("got the bookings %+v, want the first cancelled and the second moved", all)
	}
	g.press(string(section.Now))
	if noted := g.isListed("to_ring"); noted {
		t.Errorf("page %s still has the note (%t), want it gone", g.m.Page().Name, noted)
	}
}

func TestShorterHoursForTodayNameTheDisplacedFirst(t *testing.T) {
	g := withAppointments(t)
	g.press("hours")
	g.write("day_hours", "6-9:30")
	g.shows("This calls off one appointment.")
	g.does("apply_today")
	g.shows("15.01.2027 10:00")
	if entries := g.s.Queue.Plan.Calendar; len(entries) > 0 {
		t.Fatalf("Enter has saved %+v, want the review first", entries)
	}
	g.does("apply")
	g.press(string(section.Now))
	g.shows("Ring one person")
}

func TestALockedWindowForgetsContacts(t *testing.T) {
	g := withAppointments(t)
	g.withdrawToday()
	g.follows("to_ring")
	g.runIntents()
	g.shows("600100200")
	g.sent = nil
	g.press(lockID)
	g.write(pinID, pins["zofia"])
	g.does(nextID)
	g.follows("to_ring")
	g.shows("contact hidden")
	if strings.Contains(g.all(), "600100200") {
		t.Errorf("a contact is still shown after the lock: %s", g.all())
	}
}

func TestALockedWindowForgetsContactsInTheSetUp(t *testing.T) {
	g := withAppointments(t)
	g.replan(byAppointment)
	g.press(string(section.Services))
	g.press("part appointments")
	g.write("appointments[0].hours.fri", "6-7")
	for _, id := range []string{"changes", "apply", "contacts"} {
		g.press(id)
	}
	asked := g.last().(displaced.OpenContacts).Bookings
	g.tell(displaced.Contacts{Requested: asked, Found: map[booking.ID]booking.Contact{asked[0]: {Phone: "600 100 200"}}})
	g.shows("600 100 200")
	g.sent = nil
	g.press(lockID)
	g.write(pinID, pins["zofia"])
	g.does(nextID)
	g.shows("contact hidden")
	if strings.Contains(g.all(), "600 100 200") {
		t.Errorf("a contact is still shown after the lock: %s", g.all())
	}
}

func TestAMoveIsFirstOfferedNoEarlierThanTheOldTime(t *testing.T) {
	g := withAppointments(t)
	contact := booking.Sealed{Key: booking.Digest("later"), Box: []byte("box")}
	g.give(booking.BookByStaff{Booking: booking.Token("later").ID(), Service: "id-card", At: noon.Add(48 * time.Hour), Lang: "pl", Contact: contact})
	g.replan(func(p *plan.Plan) { p.Hours.Week[time.Sunday] = calendar.Span{} })
	g.follows("to_ring")
	g.press("move")
	g.shows("Monday, 18 January")
}

func TestADaysAppointmentsShowOneContactAtATime(t *testing.T) {
	g := withAppointments(t)
	second := g.s.Bookings.Bookings[1].ID
	g.press(string(section.Appointments))
	g.tell(page.Picked{ID: diary.GridID, Row: string(second)})
	found := opened(g.last().(session.OpenContacts))
	g.tell(found)
	g.shows("600100200")
	if len(found.Contacts) != 1 {
		t.Errorf("got a request for %v, want one contact", found.Contacts)
	}
	g.press(string(section.Now))
	g.press(string(section.Appointments))
	g.tell(found)
	if strings.Contains(g.all(), "600100200") {
		t.Error("a contact outlives the visit to its page")
	}
}

func TestALateCancellationIsStillReported(t *testing.T) {
	g := withAppointments(t)
	g.withdrawToday()
	g.follows("to_ring")
	g.press("cancel")
	g.press("cancel")
	g.tell(feed.Answered{Tag: g.last().(feed.Send).Tag, TimedOut: true})
	g.shows("No answer.")
	g.runIntents()
	g.shows("This appointment is cancelled.")
	if g.m.appointments.Badge(g.m.env()) != 1 {
		t.Error("the badge does not count the one who is left")
	}
}

func TestTheManagerLearnsOfAnInterpreterAtOnce(t *testing.T) {
	g := withAppointments(t)
	g.s.Machines.Level = office.Level
	id := booking.Token("deaf").ID()
	g.give(booking.BookByStaff{Booking: id, Service: "id-card", At: noon.Add(48 * time.Hour), Needs: []queue.Need{queue.SignLanguage}})
	g.tell(feed.Update{State: g.s, Now: g.now})
	g.press(string(section.Appointments))
	if !slices.ContainsFunc(g.m.Page().Tabs, func(tab screen.Item) bool { return tab.ID == "interpreter" }) {
		t.Fatal("no tab lists the appointment")
	}
	g.press("interpreter")
	g.does("arranged")
	if b, _ := g.s.Bookings.Booking(id); !b.Interpreter {
		t.Error("the interpreter is not recorded")
	}
}
