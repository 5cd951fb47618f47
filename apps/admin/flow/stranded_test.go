package flow

import (
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"okienko/apps/admin/flow/displaced"
	"okienko/apps/admin/flow/section"
	"okienko/internal/status/feed"
	"okienko/internal/text/phrase"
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
	g.tell(feed.News{State: g.s, Now: g.now})
	g.signInAs("zofia", pins["zofia"])
	g.press(string(section.Now))
	return g
}

func (g *guarded) replan(change func(*plan.Plan)) {
	p := edit.Clone(g.s.Queue.Plan)
	p.Revision++
	change(&p)
	g.give(queue.AdoptPlan{Plan: p})
	g.tell(feed.News{State: g.s, Now: g.now})
}

func (g *guarded) withdrawToday() {
	g.replan(func(p *plan.Plan) { p.Appointments[0].Hours[noon.Time().Weekday()] = calendar.Span{} })
}

func TestTheDisplacedStayListedUntilMovedOrCancelled(t *testing.T) {
	g := withAppointments(t)
	if noted := g.isListed("stranded"); noted {
		t.Fatal("somebody is without a place before any change")
	}
	g.withdrawToday()
	g.shows("2 people with an appointment have no place.")
	g.follows("stranded")
	g.does("move")
	g.shows("Booked for: Friday, 15 January, 9:00")
	g.does("move_to")
	g.shows("First choose a time")
	tomorrow := noon.Add(24 * time.Hour)
	g.tell(page.Picked{ID: "days", Row: "2027-01-16"})
	if times, _ := g.m.Page().Block("times"); times.Rows[0].Text.Words != "6:00" {
		t.Errorf("tomorrow begins at %s, want 6:00", times.Rows[0].Text.Words)
	}
	g.tell(page.Picked{ID: "times", Row: strconv.FormatInt(int64(tomorrow), 10)})
	g.does("move_to")
	g.shows("The new time is Saturday, 16 January, 8:00.")
	g.does("cancel")
	if b := g.s.Bookings.Bookings[0]; b.Phase != booking.Booked {
		t.Fatalf("after one press the booking is %s, want it still booked", b.Phase)
	}
	g.does("cancel")
	g.shows("Everybody with an appointment has a place.")
	if all := g.s.Bookings.Bookings; all[0].Phase != booking.Cancelled || all[1].At != tomorrow {
		t.Errorf("got the bookings %+v, want the first cancelled and the second moved", all)
	}
	g.press(string(section.Now))
	if noted := g.isListed("stranded"); noted {
		t.Errorf("page %s still has the note (%t), want it gone", g.m.Page().Name, noted)
	}
}

func TestShorterHoursForTodayNameTheDisplacedFirst(t *testing.T) {
	g := withAppointments(t)
	g.press("hours")
	g.write("span", "6-9:30")
	g.shows("This change affects the time or address of one appointment.")
	g.shows("code " + phrase.InThrees(g.s.Bookings.Bookings[1].Code))
	g.does("do")
	g.shows("One person with an appointment has no place.")
}

func TestALockedWindowForgetsContacts(t *testing.T) {
	g := withAppointments(t)
	g.withdrawToday()
	g.follows("stranded")
	g.press("contacts")
	asked := g.last().(displaced.OpenContacts).Bookings
	g.tell(displaced.Contacts{Asked: asked, Found: map[booking.ID]booking.Contact{asked[0]: {Phone: "600100200", Mail: "ola@example.pl"}}})
	g.shows("600100200 · ola@example.pl")
	g.shows("the contact cannot be read now")
	g.sent = nil
	g.press(lockID)
	g.write(pinID, pins["zofia"])
	g.does(nextID)
	g.follows("stranded")
	if g.shows("contact hidden"); strings.Contains(g.all(), "600100200") {
		t.Errorf("a contact is still shown after the lock: %s", g.all())
	}
}

func TestALockedWindowForgetsContactsInTheSetUp(t *testing.T) {
	g := withAppointments(t)
	g.press(string(section.Services))
	g.press("part appointments")
	g.write("appointments[0].hours.fri", "6-7")
	for _, id := range []string{"changes", "apply", "contacts"} {
		g.press(id)
	}
	asked := g.last().(displaced.OpenContacts).Bookings
	g.tell(displaced.Contacts{Asked: asked, Found: map[booking.ID]booking.Contact{asked[0]: {Phone: "600 100 200"}}})
	g.shows("600 100 200")
	g.sent = nil
	g.press(lockID)
	g.write(pinID, pins["zofia"])
	g.does(nextID)
	if g.shows("contact hidden"); strings.Contains(g.all(), "600 100 200") {
		t.Errorf("a contact is still shown after the lock: %s", g.all())
	}
}

func TestAMoveIsFirstOfferedNoEarlierThanTheOldTime(t *testing.T) {
	g := withAppointments(t)
	g.give(booking.BookByStaff{Booking: booking.Token("later").ID(), Service: "id-card", At: noon.Add(48 * time.Hour), Lang: "pl"})
	g.replan(func(p *plan.Plan) { p.Appointments[0].Hours[time.Sunday] = calendar.Span{} })
	g.follows("stranded")
	g.press("move")
	days, _ := g.m.Page().Block("days")
	for _, day := range days.Rows {
		if day.On != (day.ID == "2027-01-18") {
			t.Errorf("day %s is chosen: %t, want only 2027-01-18", day.ID, day.On)
		}
	}
	g.shows("Monday, 18 January")
}

func TestADaysAppointmentsShowOneContactAtATime(t *testing.T) {
	g := withAppointments(t)
	second := g.s.Bookings.Bookings[1].ID
	g.press(string(section.Appointments))
	g.write("date", "16.01")
	g.shows("No appointments on this day.")
	g.press("earlier")
	g.tell(page.Picked{ID: displaced.TableID, Row: string(second)})
	g.press("contacts")
	found := displaced.Contacts{Asked: g.last().(displaced.OpenContacts).Bookings, Found: map[booking.ID]booking.Contact{second: {Phone: "600100200"}}}
	g.tell(found)
	if g.shows("600100200"); len(found.Asked) != 1 {
		t.Errorf("got a request for %v, want one contact", found.Asked)
	}
	g.press(string(section.Now))
	g.press(string(section.Appointments))
	if g.tell(found); strings.Contains(g.all(), "600100200") {
		t.Error("a contact outlives the visit to its page")
	}
}

func TestALateCancellationIsStillReported(t *testing.T) {
	g := withAppointments(t)
	g.withdrawToday()
	g.follows("stranded")
	g.press("cancel")
	g.press("cancel")
	g.tell(feed.Answered{Tag: g.last().(feed.Send).Tag, Lost: true})
	g.shows("No answer yet.")
	g.runIntents()
	if g.shows("Cancelled: Friday, 15 January, 9:00."); g.m.appointments.Badge(g.m.window()) != 1 {
		t.Error("the badge does not count the one who is left")
	}
}

func TestTheManagerLearnsOfAnInterpreterAtOnce(t *testing.T) {
	g := withAppointments(t)
	g.s.Machines.Level = office.Level
	id := booking.Token("deaf").ID()
	g.give(booking.BookByStaff{Booking: id, Service: "id-card", At: noon.Add(48 * time.Hour), Needs: []queue.Need{queue.SignLanguage}})
	g.tell(feed.News{State: g.s, Now: g.now})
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
