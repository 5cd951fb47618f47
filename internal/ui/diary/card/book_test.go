package card_test

import (
	"fmt"
	"strings"
	"testing"

	"okienko/internal/status/feed"
	"okienko/internal/status/trial"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/diary/card"
	"okienko/internal/ui/page"
	"okienko/office"
	"okienko/office/booking"
	"okienko/office/plan"
	"okienko/office/queue"
)

func atBothLevels(t *testing.T, name string, test func(*host)) {
	for _, level := range []int{trial.PreviousLevel, office.Level} {
		t.Run(fmt.Sprint(name, "@", level), func(t *testing.T) { test(newHostAt(t, level)) })
	}
}

func TestKeysChooseTheTime(t *testing.T) {
	for when, keys := range map[string][]any{
		"23.11 9:00":  {},
		"23.11 9:30":  {card.Down, card.Down, card.Up},
		"23.11 14:00": {"14"},
		"27.11 14:00": {"friday 14"},
		"24.11 9:30":  {"24.11 9:30"},
		"25.11 14:00": {"25.11 14"},
		"24.11 9:00":  {card.DayAfter, card.DayAfter, card.DayBefore},
		"23.11 13:00": {enter, card.OtherTime, "13"},
	} {
		atBothLevels(t, when, func(h *host) {
			h.begin("p", enter)
			h.do(append(keys, enter)...)
			h.hides("anyway", "Another is selected")
			h.do(enter)
			h.wantTime(when)
		})
	}
}

func TestKeysFillInTheRest(t *testing.T) {
	atBothLevels(t, "", func(h *host) {
		h.begin("p", enter, card.HowMany, enter, "a@example.pl, 600 000 014", card.Language, card.Needs, card.Digit(2), enter, enter)
		b := h.saved()
		want(h, "details", fmt.Sprintln(b.People, b.Lang, b.Needs), fmt.Sprintln(2, "en", []queue.Need{queue.SignLanguage}))
		want(h, "contact", h.contact(), booking.Contact{Mail: "a@example.pl", Phone: "600 000 014"})
		h.do(enter)
		want(h, "open", h.card.IsOpen(), false)
	})
}

func TestAnExceptionTakesOneTickAndNoBlindEnter(t *testing.T) {
	for _, c := range []struct{ service, when, length, warning string }{
		{"podatek", "24.11 10:00", "", "Another appointment"},
		{"podatek", "24.11 8:15", "", "not offered this time"},
		{"podatek", "24.11 9:30", "75 min", "Another appointment"},
		{"podatek", "21.12 10:00", "", "further ahead"},
		{"paszport", "24.11 10:00", "", "usually has no appointments"},
	} {
		h := newHost(t)
		h.must(h.rival("24.11 10:00", booking.Contact{}))
		h.begin(c.service, enter, c.when, enter, unfold, typed(card.LengthID, c.length), enter, enter, click(card.AcceptID))
		h.wantBookings(1)
		h.shows(c.warning)
		h.do(click(card.AnywayID), enter)
		h.wantTime(c.when)
		want(h, "75 minutes", h.saved().Minutes == 75, c.length != "")
	}
}

func TestATickHoldsOnlyForWhatWasRead(t *testing.T) {
	h := newHost(t)
	h.begin("p", enter, "24.11 8:15", enter, click(card.AnywayID), card.OtherTime, "24.11 8:45", enter, enter)
	h.wantBookings(0)
	h.do(click(card.AnywayID))
	h.must(h.rival("24.11 9:00", booking.Contact{}))
	h.do(enter, enter)
	h.wantBookings(1)
	h.shows("Another appointment")
}

func TestATakenTimeGivesWayToTheNextUnlessItWasTyped(t *testing.T) {
	for _, isHeard := range []bool{true, false} {
		for _, text := range []string{"", "9:00"} {
			atBothLevels(t, fmt.Sprint(isHeard, text), func(h *host) {
				h.begin("p", enter, text, enter, "600000014")
				h.apply(h.rival("23.11 9:00", booking.Contact{}))
				if isHeard {
					h.sync()
				}
				h.do(enter)
				h.wantBookings(1)
				h.shows("600 000 014")
				h.do(enter, enter)
				if text == "" {
					h.wantTime("23.11 9:30")
				} else {
					h.wantBookings(1)
				}
			})
		}
	}
}

func TestAnHourThatIsNotFreeIsNamed(t *testing.T) {
	h := newHost(t)
	h.begin("p", enter, "tomorrow 8")
	h.shows("8:00. Another is selected")
	h.do(card.Up, enter, click(card.AnywayID), enter)
	h.wantTime("24.11 8:00")
}

func TestAnHourAfterTheOffersMeansTheNearestDay(t *testing.T) {
	for text, when := range map[string]string{"15:30": "23.11 15:30", "friday 15": "27.11 15:00"} {
		h := newHost(t)
		h.begin("p", enter, text, enter, click(card.AnywayID), enter)
		h.wantTime(when)
	}
}

func TestAClickedTimeStays(t *testing.T) {
	h := newHost(t)
	h.card = card.New(h.session(), card.Prefill{At: at("26.11 11:00")})
	h.do(page.Picked{ID: card.ServicesID, Row: "tax"}, typed(card.NameID, "Lis"), click(card.AcceptID))
	h.wantTime("26.11 11:00")
}

func TestNonsenseBooksNothing(t *testing.T) {
	for _, input := range []page.Typed{
		typed(card.ServiceID, "zzz"), typed(card.WhenID, "zzz"), typed(card.WhenID, "sunday 10:00"), typed(card.LengthID, "2h"),
		typed(card.PhoneID, "600000014 Nowak"), typed(card.MailID, "nowak"),
		typed(card.NameID, strings.Repeat("ż", booking.MaxName+1)), typed(card.RemarkID, strings.Repeat("ż", booking.MaxRemark+1)),
	} {
		h := newHost(t)
		h.begin("p", enter, enter, unfold, input, enter, enter, enter)
		want(h, "the focus", h.page().Focus, input.ID)
		want(h, "the text", h.block(input.ID).Value, input.Text)
		want(h, "the line", h.page().Line.Severity, page.Warning)
		h.wantBookings(0)
	}
}

func TestSeveralServicesAreReadOutWithAllPapers(t *testing.T) {
	h := newHost(t)
	h.begin("p", enter, "24.11 9:00", enter, unfold, page.Picked{ID: card.AlsoID, Row: "pay"}, click(card.AnywayID), enter)
	h.shows(phrase.Code(h.saved().Code), "9:00", "12", "Podatek", "Wpłata", "Akt notarialny", "Numer konta")
	h.do(click(card.PrintID))
	want(h, "slips", h.slips, 1)
}

// timeOut presses Enter, and returns the command whose answer does not come.
func (h *host) timeOut() feed.Send {
	h.isSlow = true
	h.do(enter, enter)
	want(h, "commands", len(h.waiting), 1)
	sent := h.waiting[0].(feed.Send)
	h.isSlow, h.waiting = false, nil
	h.do(feed.Answered{Tag: sent.Tag, TimedOut: true})
	h.shows("Promise nothing")
	return sent
}

func TestEnterAfterATimeoutBooksOnce(t *testing.T) {
	for _, hasArrived := range []bool{true, false} {
		h := newHost(t, func(p *plan.Plan) { // with room for a second booking
			p.Appointments[0].Services, p.Appointments[0].Places = []plan.ServiceID{"passport"}, 2
		})
		h.begin("p", enter, enter)
		if sent := h.timeOut(); hasArrived {
			h.apply(sent.Command)
		}
		h.do(enter)
		h.wantBookings(1)
		want(h, "the code", h.block(card.CodeID).Value, phrase.Code(h.saved().Code))
	}
}

func TestWhatIsTypedAfterATimeoutIsKept(t *testing.T) {
	h := newHost(t)
	h.begin("p", enter, enter)
	sent := h.timeOut()
	h.do("600000014")
	h.must(sent.Command)
	h.shows("latest changes")
	h.do(enter)
	want(h, "the number", h.contact().Phone, "600 000 014")
}

func TestAFailedSealLosesNothing(t *testing.T) {
	h := newHost(t)
	h.isVaultAway = true
	h.begin("p", enter, enter, "600000014", enter)
	h.wantBookings(0)
	h.isVaultAway = false
	h.do(enter)
	want(h, "the number", h.contact().Phone, "600 000 014")
}

func TestOnlyWhatWorksIsOffered(t *testing.T) {
	h := newHost(t, func(p *plan.Plan) { p.Privacy.Surnames = false })
	h.begin("p", enter, enter)
	h.hides("Surname", "Remark")
}

func TestChoosingTheServiceKeepsTheTime(t *testing.T) {
	for _, input := range [][]any{{typed(card.WhenID, "friday 14")}, {"paszport", enter, "friday 14", enter}} {
		h := newHost(t)
		h.begin(append(input, typed(card.ServiceID, "podatek"), enter, enter, enter)...)
		h.wantTime("27.11 14:00")
	}
}

func TestAPolishNumberKeepsItsCodeAbroad(t *testing.T) {
	h := newHost(t)
	h.office.Queue.Plan.Zone, h.office.Queue.Plan.Language = "UTC", "en"
	h.begin("p", enter, "24.11 8:15", enter, typed(card.PhoneID, "+48600000014"), enter, click(card.AnywayID), enter)
	h.wantBookings(1)
	h.openBooked(nowak)
	h.shows("+48 600 000 014")
}

func TestAClickSnapsToAnOfferNearIt(t *testing.T) {
	for clicked, taken := range map[string]string{"8:30": "8:30", "8:45": "9:00", "11:15": "11:00", "11:30": "11:30"} {
		h := newHost(t)
		h.card = card.New(h.session(), card.Prefill{At: at("24.11 " + clicked), IsApproximate: true})
		h.do("p", enter, enter, click(card.AnywayID), enter)
		h.wantTime("24.11 " + taken)
	}
}

func TestTheTelephoneComesFirstAndTheKioskIsReadOut(t *testing.T) {
	h := newHost(t)
	h.begin("p", enter, enter, "600000014", typed(card.NameID, "Lis"))
	want(h, "telephone first", strings.Index(h.text(), "Lis") > strings.Index(h.text(), "600000014"), true)
	h.do(enter)
	h.shows("at the kiosk")
}

func TestTheWalkInShareIsNotCalledTaken(t *testing.T) {
	h := newHost(t, func(p *plan.Plan) { p.Appointments[0].WalkIn = 50 })
	h.must(h.rival("24.11 10:00", booking.Contact{}))
	h.begin("p", enter, "24.11 10:30", enter)
	h.shows("All places for appointments are taken")
}

func TestAWarningNamesTheDeskIfThereAreSeveral(t *testing.T) {
	h := newHost(t)
	h.begin("podatek", enter, "24.11 8:15", enter)
	h.shows("not offered this time")
	h.hides("goes to desk")

	h = newHost(t)
	for range 2 { // the second finds the first one's desk taken
		h.begin("dow", enter, "24.11 10:00", enter)
		warning := h.text()
		h.do(click(card.AnywayID), enter)
		desk, _ := h.office.Queue.Plan.Desk(h.session().WithPlannedDesk(h.saved()).Desk)
		if sentence := fmt.Sprintf("goes to desk %d.", desk.Number); !strings.Contains(plain(warning), sentence) {
			t.Errorf("got %q, want %q", warning, sentence)
		}
	}
}
