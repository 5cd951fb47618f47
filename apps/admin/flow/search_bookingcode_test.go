package flow

import (
	"testing"
	"time"

	"okienko/internal/status/feed"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/diary/session"
	"okienko/internal/ui/page"
	"okienko/office/booking"
	"okienko/office/queue"
)

func TestABookingIsFoundByItsCode(t *testing.T) {
	g := withAppointments(t)
	for _, after := range []time.Duration{48 * time.Hour, 49 * time.Hour} {
		g.give(booking.BookByStaff{Booking: booking.Token(after.String()).ID(), Service: "id-card", At: noon.Add(after), Needs: []queue.Need{queue.HearingLoop}})
	}
	g.tell(feed.Update{State: g.s, Now: g.now})
	code := phrase.GroupDigits(g.s.Bookings.Bookings[3].Code)
	g.press(findID)
	g.tell(page.Typed{ID: page.SearchID, Text: code})
	g.tell(page.Picked{ID: page.SearchID})
	if rows := g.appointmentRows(); len(rows) != 1 || !rows[0].On || rows[0].ID != string(g.s.Bookings.Bookings[3].ID) {
		t.Fatalf("got the rows %+v, want that of the code %s, selected", rows, code)
	}
	g.shows("Support")
	g.shows("earing loop")
}

func TestTheSearchHandsATelephoneToTheDiary(t *testing.T) {
	g := withAppointments(t)
	g.press(findID)
	g.tell(page.Typed{ID: page.SearchID, Text: "601 234 567"}, page.Picked{ID: page.SearchID})
	if find, _ := g.last().(session.Find); find.Text != "601 234 567" {
		t.Errorf("got %+v, want the search for that number", g.last())
	}
}

func TestTheSearchLeadsToErasure(t *testing.T) {
	for lang, texts := range map[string][]string{"pl": {"usuń dane", "usun dane", "usunięcie danych"}, "en": {"erase data"}, "uk": {"видалити дані"}} {
		for _, text := range texts {
			g := withAppointments(t)
			g.m.prefs.Lang = lang
			g.press(findID)
			g.tell(page.Typed{ID: page.SearchID, Text: text}, page.Picked{ID: page.SearchID})
			if _, isExplained := g.m.Page().Block("diary/erasure_note"); !isExplained {
				t.Errorf("%q leads to the page %s, want the diary with its note on erasure", text, g.m.Page().Name)
			}
		}
	}
}
