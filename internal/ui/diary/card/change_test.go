package card_test

import (
	"strings"
	"testing"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/diary/card"
	"okienko/office/booking"
	"okienko/office/officetest"
)

var nowak = booking.Contact{Phone: "600 000 014", Name: "Nowak", Remark: "Działka 123/4"}

func TestAColleagueReadsTheRemarkAndCorrectsTheNumber(t *testing.T) {
	h := newHost(t)
	h.begin("p", enter, enter, "600000041", typed(card.NameID, nowak.Name), typed(card.RemarkID, nowak.Remark), enter)
	code := h.saved().Code
	h.open(h.card.Booking())
	h.shows(nowak.Name, nowak.Remark)
	want(h, "at rest", h.card.IsIdle(), true)
	h.do(typed(card.PhoneID, "600000014"), enter)
	want(h, "contact", h.contact(), nowak)
	want(h, "code", h.saved().Code, code)
	h.shows("Saved")
}

func TestTheOfficeCancelsAndTheClerkRings(t *testing.T) {
	h := newHost(t)
	h.openBooked(nowak)
	h.do(click(card.CancelID), enter)
	want(h, "phase before anybody is chosen", h.saved().Phase, booking.Booked)
	long := strings.Repeat("ż", booking.MaxReason+3)
	h.do(byOffice, typed(card.ReasonID, long), enter)
	h.shows("The resident will read this", "You must tell them", "by 3 characters", long)
	h.do(typed(card.ReasonID, "Awaria"), enter)
	want(h, "reason", h.saved().Reason, "Awaria")
	h.open(h.card.Booking())
	h.shows("Ring 600 000 014", "will not take place")
	h.do(click(card.PhonedID))
	want(h, "rung", h.saved().Rung, true)
	h.hides("Ring")
}

func TestTheCardSaysWhetherAMessageGoesOut(t *testing.T) {
	for says, c := range map[string]booking.Contact{"apology": {Mail: "a@example.pl"}, "You must tell": nowak, "no contact": {Name: "Lis"}} {
		h := newHost(t)
		h.must(booking.SetMailServer{Server: booking.MailServer{Address: "mail.example:587", From: "urzad@example.pl"}})
		h.openBooked(c)
		h.do(click(card.MoveID), "friday 14", byOffice)
		h.shows(says)
		h.do(enter)
		h.wantTime("27.11 14:00")
		want(h, "asked to ring", strings.Contains(h.text(), "Ring"), c == nowak)
	}
}

func TestAMoveIsTheResidentsWishUnlessTheClerkSaysOtherwise(t *testing.T) {
	h := newHost(t)
	h.openBooked(nowak)
	h.do(click(card.MoveID), "friday 14", enter)
	h.wantTime("27.11 14:00")
	want(h, "by the office", h.saved().ByOffice, false)
}

func TestKeysMoveAndCancelAsTheResidentsWish(t *testing.T) {
	atBothLevels(t, "", func(h *host) {
		h.openBooked(booking.Contact{Phone: nowak.Phone})
		h.do(card.Move, "14", enter)
		h.wantTime("23.11 14:00")
		want(h, "read out", h.card.ShowsCode(), true)
		h.open(h.card.Booking())
		h.do(card.Cancel)
		want(h, "chosen", h.block(card.WhoID).Chosen, 0)
		h.do(enter)
		want(h, "phase", h.saved().Phase, booking.Cancelled)
		h.hides("Ring", "600")
	})
}

func TestTheShownTimeCanBeEditedInEachLanguage(t *testing.T) {
	for _, lang := range []string{"pl", "en", "uk"} {
		h := newHost(t)
		h.lang = lang
		h.openBooked(nowak)
		h.do(typed(card.WhenID, strings.Replace(h.block(card.WhenID).Value, "10:00", "11:30", 1)), byOffice, enter)
		h.wantTime("24.11 11:30")
	}
}

func TestAnUnreadContactIsNeverWiped(t *testing.T) {
	for _, isSlow := range []bool{true, false} {
		h := newHost(t)
		h.isSlow, h.isVaultAway = isSlow, true
		h.openBooked(nowak)
		h.isSlow, h.isVaultAway = false, false
		h.do(typed(card.RemarkID, "x"), card.Language, enter)
		want(h, "language", h.saved().Lang, "en")
		want(h, "contact", h.contact(), nowak)
		h.run(h.waiting)
		h.do(card.ShowContact)
		h.shows(nowak.Remark)
	}
}

func TestTwoClerksChangesAreBothKept(t *testing.T) {
	for _, isHeard := range []bool{true, false} {
		h := newHost(t)
		h.openBooked(booking.Contact{Name: nowak.Name})
		h.do(typed(card.RemarkID, nowak.Remark))
		other, box := booking.AmendOf(h.saved()), h.seal(booking.Contact{Name: nowak.Name, Phone: nowak.Phone})
		other.At, other.Contact = at("25.11 9:00"), &box
		h.apply(other)
		if isHeard {
			h.sync()
		} else {
			h.do(enter)
		}
		h.shows("Somebody has just changed")
		h.do(enter)
		h.wantTime("25.11 9:00")
		want(h, "contact", h.contact(), nowak)
	}
}

func TestEscapeStepsBack(t *testing.T) {
	h := newHost(t)
	h.openBooked(nowak)
	h.do(card.Move, "14", card.Escape, card.Cancel, card.Escape)
	want(h, "at rest", h.card.IsIdle(), true)
	h.do(card.Escape)
	want(h, "open", h.card.IsOpen(), false)
}

func TestWithoutTheRightTheCardIsAnOutline(t *testing.T) {
	h := newHost(t, officetest.WithPeople)
	h.isForbidden, h.isSlow = true, true
	h.openBooked(nowak)
	h.do(card.ShowContact, card.Print, card.Cancel, enter, typed(card.WhenID, "14"), enter)
	want(h, "intents and buttons", len(h.waiting)+len(h.page().Buttons), 0)
	h.shows("Podatek", "10:00", "may not change")
	h.hides(phrase.Code(h.saved().Code))
}

func TestTheMoveButtonStaysOnTheAppointmentsDay(t *testing.T) {
	atBothLevels(t, "", func(h *host) {
		h.openBooked(booking.Contact{Phone: nowak.Phone})
		h.do(click(card.MoveID), "14", byOffice, enter)
		h.wantTime("24.11 14:00")
	})
}

func TestCancellingWarnsBeforeItDropsSomebodyStillToRing(t *testing.T) {
	for _, isRung := range []bool{false, true} {
		h := newHost(t)
		h.openBooked(nowak)
		h.do(click(card.MoveID), "friday 14", byOffice, enter)
		if isRung {
			h.do(click(card.PhonedID))
		}
		h.open(h.card.Booking())
		h.do(card.Cancel)
		want(h, "warned", strings.Contains(h.text(), "they know first") && strings.Contains(h.text(), nowak.Phone), !isRung)
		h.do(byOffice)
		h.hides("they know first")
	}
}

func TestNoSlipHasTheOldTimeOfAnUnsavedMove(t *testing.T) {
	h := newHost(t)
	h.openBooked(nowak)
	h.do(card.Move, "friday 14", card.Print)
	want(h, "slips before saving", h.slips, 0)
	h.do(enter, card.Print)
	want(h, "slips", h.slips, 1)
}
