package flow

import (
	"strings"
	"testing"
	"time"

	"okienko/apps/admin/flow/section"
	"okienko/internal/status/feed"
	"okienko/internal/text/i18n"
	"okienko/internal/ui/diary"
	"okienko/internal/ui/page"
	"okienko/office"
	"okienko/office/booking"
)

func (g *guarded) happens(commands ...office.Command) {
	for _, c := range commands {
		g.give(c)
	}
	g.tell(feed.Update{State: g.s, Now: g.now})
}

func TestTheOverviewTellsOfANightWithoutBooking(t *testing.T) {
	g := withAppointments(t)
	g.happens(booking.ReportPages{Since: noon.Add(-time.Hour), Down: noon.Add(-15 * time.Hour)})
	g.shows("The web pages could not book from 14.01.2027")
	g.m.now = noon.Add(outageNoticePeriod)
	if g.isListed("booking_paused") {
		t.Error("the outage is still shown in the evening")
	}
}

func TestARobotsBookingsAreCancelledTogether(t *testing.T) {
	g := withAppointments(t)
	var ids []booking.ID
	for i, token := range []booking.Token{"robot", "family", "other robot"} {
		ids = append(ids, token.ID())
		at := noon.Add(24*time.Hour + time.Duration(i)*time.Hour)
		g.happens(booking.Hold{Booking: token.ID(), Service: "id-card", At: at}, booking.Book{Booking: token.ID()})
	}
	g.happens(booking.ReportFlood{Suspects: ids[:2]})
	g.shows("It may be a robot.")
	g.follows("flooded")
	g.tell(page.Picked{ID: "flood", Row: string(ids[1])})
	g.tell(page.Picked{ID: "flood", Row: string(ids[2])})
	g.does("reopen")
	if g.s.Bookings.Flood == 0 {
		t.Fatal("one press has cancelled them")
	}
	g.does("reopen")
	g.shows("On-line booking is open again.")
	for i, want := range []booking.Phase{booking.Cancelled, booking.Booked, booking.Cancelled} {
		if b, _ := g.s.Bookings.Booking(ids[i]); b.Phase != want {
			t.Errorf("booking %d: got %s, want %s", i, b.Phase, want)
		}
	}
	g.press(string(section.Now))
	if g.isListed("flooded") {
		t.Error("the alarm stays")
	}
}

func TestLostContactsAreReportedAsALoss(t *testing.T) {
	g := withAppointments(t)
	all := g.s.Bookings.Bookings
	g.s.Machines.Level = office.Level
	all[0].MadeByStaffAt, all[1].MadeByStaffAt = noon.Add(-time.Hour), noon.Add(-24*time.Hour)
	g.happens(booking.ReportContacts{Lost: []booking.ID{all[0].ID, all[1].ID}})
	if g.isListed("to_ring") {
		t.Error("somebody is to be rung, although no appointment has changed")
	}

	g.press(string(section.Attention))
	g.shows("The contact details of 2 appointments are lost. The appointments stand.")
	want := "They were booked from " + g.m.dateAndTime(all[1].MadeByStaffAt) + " to " + g.m.dateAndTime(all[0].MadeByStaffAt)
	if note, _ := g.m.Page().Block("contacts_lost"); !strings.Contains(i18n.Localize("en", note.Hint), want) {
		t.Errorf("got the detail %+v, want %q", note.Hint, want)
	}

	note, _ := g.m.Page().Block("contacts_lost")
	g.press(note.Items[0].ID)
	p := g.m.Page()
	if table, _ := p.Block(p.Focus); p.Name != "appointments-lost" || len(table.Rows) != 2 {
		t.Errorf("the notice leads to %q with %d rows, want the two appointments", p.Name, len(table.Rows))
	}

	g.press(string(section.Attention))
	g.does("contacts_lost:acknowledge")
	if g.isListed("contacts_lost") {
		t.Error("the loss is still listed after it was acknowledged")
	}
}

func TestALostContactIsToBeToldOnlyOfTheOfficesChange(t *testing.T) {
	g := withAppointments(t)
	byHolder, byOffice := g.s.Bookings.Bookings[0].ID, g.s.Bookings.Bookings[1].ID
	g.happens(booking.ReportContacts{Lost: []booking.ID{byHolder, byOffice}})
	g.happens(
		booking.Cancel{Booking: byHolder, ByStaff: true},
		booking.Cancel{Booking: byOffice, ByStaff: true, ByOffice: true},
	)

	g.shows("Tell one person")
	g.follows("to_ring")
	g.shows("the contact can no longer be read")
	g.does(diary.TickID)
	if g.isListed("to_ring") {
		t.Error("somebody is still to be told after the tick")
	}
}

func TestOneButtonReopensTheSearchByCode(t *testing.T) {
	g := withAppointments(t)
	g.happens(booking.ReportGuesses{})
	g.shows("many wrong codes")
	g.follows("code_search")
	g.runIntents()
	if g.isListed("code_search") || g.s.Bookings.CodeSearch.IsClosed(g.now) {
		t.Errorf("got the search %+v, want it open and its note gone", g.s.Bookings.CodeSearch)
	}
}
