package card_test

import (
	"testing"

	"okienko/internal/ui/diary/card"
	"okienko/internal/ui/page"
	"okienko/office/booking"
)

func TestATypedLengthNeedsNoTick(t *testing.T) {
	for length, minutes := range map[string]int{"60": 60, "75 min": 75, "10": 10} {
		h := newHost(t)
		h.begin("p", enter, "24.11 12:00", enter, unfold, typed(card.LengthID, length))
		h.hides("Book anyway")
		h.do(enter)
		h.wantTime("24.11 12:00")
		want(h, "minutes", h.saved().Minutes, minutes)
	}
}

func TestAWrongLengthIsUnfoldedForCorrection(t *testing.T) {
	h := newHost(t)
	h.begin("p", enter, enter, unfold, typed(card.LengthID, "2h"), unfold, enter)
	want(h, "the length", h.block(card.LengthID).Value, "2h")
}

func TestATypedLengthHidesNoOtherWarning(t *testing.T) {
	for when, warning := range map[string]string{
		"24.11 9:30": "Another appointment", "24.11 8:15": "not offered this time", "21.12 10:00": "further ahead",
	} {
		h := newHost(t)
		h.must(h.rival("24.11 10:00", booking.Contact{}))
		h.begin("p", enter, unfold, typed(card.LengthID, "60"), typed(card.WhenID, when), enter, enter, enter)
		h.shows(warning, "Book anyway")
		h.wantBookings(1)
	}
}

func TestTheTimesSuggestedForATypedLengthNeedNoTick(t *testing.T) {
	h := newHost(t)
	h.must(h.rival("24.11 9:30", booking.Contact{}))
	h.begin("p", enter, unfold, typed(card.LengthID, "60"), typed(card.WhenID, "24.11"), enter, enter)
	h.wantTime("24.11 10:00")
}

func TestAnAcceptedExceptionIsMadeLongerWithoutATick(t *testing.T) {
	h := newHost(t)
	h.begin("p", enter, "24.11 8:15", enter, click(card.AnywayID), enter)
	h.open(h.card.Booking())
	h.do(unfold, typed(card.LengthID, "45"), enter)
	want(h, "minutes", h.saved().Minutes, 45)
}

func TestTheTickBoxComesAfterTheTime(t *testing.T) {
	h := newHost(t)
	h.begin("p", enter, "24.11 8:15", enter)
	want(h, "the focus", h.page().Focus, card.AnywayID)
	want(h, "the line", h.page().Line.Text.Key, "")
	h.do(enter, enter, enter)
	h.wantBookings(0)
	want(h, "the weight of the line", h.page().Line.Severity, page.Info)
	h.do(click(card.AnywayID), "600000014", enter)
	h.wantTime("24.11 8:15")
	want(h, "the number", h.contact().Phone, "600 000 014")
}

func TestANumberTypedOnTheTickBoxIsKeptAndBooksNothing(t *testing.T) {
	h := newHost(t)
	h.begin("p", enter, "24.11 8:15", enter, page.TypedAhead{ID: card.AnywayID, Text: "6"}, "00 000 014", enter, enter)
	h.wantBookings(0)
	h.do(click(card.AnywayID), enter)
	want(h, "the number", h.contact().Phone, "600 000 014")
}
