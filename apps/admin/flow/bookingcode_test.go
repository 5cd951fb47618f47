package flow

import (
	"testing"
	"time"

	"okienko/apps/admin/flow/displaced"
	"okienko/internal/status/feed"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/office/booking"
	"okienko/office/queue"
)

func TestABookingIsFoundByItsCode(t *testing.T) {
	g := withAppointments(t)
	for _, after := range []time.Duration{48 * time.Hour, 49 * time.Hour} {
		g.give(booking.BookByStaff{Booking: booking.Token(after.String()).ID(), Service: "id-card", At: noon.Add(after), Needs: []queue.Need{queue.HearingLoop}})
	}
	g.tell(feed.News{State: g.s, Now: g.now})
	code := phrase.InThrees(g.s.Bookings.Bookings[3].Code)
	g.press(findID)
	g.tell(page.Typed{ID: page.SearchID, Text: code})
	g.tell(page.Picked{ID: page.SearchID})
	table, _ := g.m.Page().Block(displaced.TableID)
	if len(table.Rows) != 2 || !table.Rows[1].On || table.Rows[1].Cells[2].Text.Words != code {
		t.Fatalf("got the rows %+v, want the second selected, with the code %s", table.Rows, code)
	}
	g.shows("Support")
	g.shows("earing loop")
}

func TestTheSearchSaysWhereToLookForATelephone(t *testing.T) {
	g := withAppointments(t)
	g.press(findID)
	for text, want := range map[string]string{"601 234 567": "appointments.by_phone", "123 456": "", "A001": "", "Kowalski": ""} {
		g.tell(page.Typed{ID: page.SearchID, Text: text})
		if got := g.m.searchBox().NoMatch.Key; got != want {
			t.Errorf("%q: got the advice %q, want %q", text, got, want)
		}
	}
}
