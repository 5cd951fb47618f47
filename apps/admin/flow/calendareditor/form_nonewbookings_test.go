package calendareditor

import (
	"testing"

	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/text/textmatch"
	"okienko/office/plan"
)

func TestAPeriodTakesNoNewBookingsAndWithdrawsNothing(t *testing.T) {
	w := newManager(t, town())
	w.book(1)
	w.do("days=1-3.12; kind=No new bookings; day_reason=Braki kadrowe")
	w.wantText("already booked stand", "Braki kadrowe")
	w.do("changes")
	w.wantText("no new bookings", "Braki kadrowe")
	w.do("apply")

	if all := w.entries(); len(all) != 1 || all[0].What != plan.NoNewBookings {
		t.Fatalf("got the entries %+v, want one that takes no new bookings", all)
	}
	if b := w.office.Bookings.Bookings[0]; b.Withdrawn {
		t.Errorf("got %+v, want it to stand", b)
	}
	w.wantCell("Whole", december(1), "8:00–16:00 | no new bookings")
}

func TestNoNewBookingsIsFoundByItsNameInTheForm(t *testing.T) {
	for lang, typed := range map[string]string{"pl": "bez nowych rezerwacji", "en": "no new bookings", "uk": "без нових записів"} {
		words := i18n.Localize(lang, phrase.T("dates.add.no_new_bookings")) + " " + i18n.Localize(lang, phrase.T("dates.synonyms.no_new_bookings"))
		if !textmatch.MatchesPrefixes(words, typed) {
			t.Errorf("a search for %q does not find %q", typed, words)
		}
	}
}

func TestNoNewBookingsNeedsSomethingToBook(t *testing.T) {
	w := newManager(t, town())
	w.do("days=1.12; kind=No new bookings; who=Kasa; changes; apply")
	if w.sent != nil {
		t.Fatalf("got %v, want nothing sent", w.sent)
	}
	w.wantText("can be booked then anyway")
}

func TestTheLastTicketBeforeClosingIsNoShorterDay(t *testing.T) {
	w := newManager(t, town(func(p *plan.Plan) { p.Rules.TicketsEndBefore = 30 }))
	w.wantCell("Kasa", december(1), "8:00–16:00")
}
