package setup

import (
	"slices"
	"strconv"
	"strings"
	"testing"

	"okienko/internal/text/i18n"
	"okienko/office/plan"
)

const earlyMinutesID = "rules.early_minutes"

// threeOffers is the town with two offers of the usual horizon, and one that is booked half a year ahead.
func threeOffers() plan.Plan {
	p := offering()
	p.Rules = p.Rules.Filled()
	p.Appointments = append(p.Appointments,
		plan.Offer{ID: "passports", Services: []plan.ServiceID{"passport"}, WhenOpen: true, Minutes: 15},
		plan.Offer{ID: "far", Services: []plan.ServiceID{"pay"}, WhenOpen: true, Minutes: 30, Horizon: 180},
	)
	return p
}

func atBookingRules(t *testing.T, p plan.Plan) *manager {
	w := newManager(t, p)
	w.open("appointments")
	w.row("booking_rules[0]")
	return w
}

func (w *manager) wantHorizons(p plan.Plan, want ...int) {
	w.t.Helper()
	var got []int
	for _, o := range p.Appointments {
		got = append(got, o.Filled().Horizon)
	}
	if !slices.Equal(got, want) {
		w.t.Fatalf("got the horizons %v, want %v", got, want)
	}
}

func (w *manager) wantEarlyLimit(isLimited bool, minutes int) {
	w.t.Helper()
	rules := w.office.Queue.Plan.Rules
	if rules.LimitsEarly() != isLimited || (isLimited && int(rules.Early().Minutes()) != minutes) {
		w.t.Fatalf("got %+v, want a limit: %t, of %d minutes", rules, isLimited, minutes)
	}
}

func TestAStoredThirtyReadsAsNoLimit(t *testing.T) {
	w := atBookingRules(t, threeOffers())
	if got := w.selected("rules.early"); !strings.HasPrefix(got, "no limit") || w.hasBlock(earlyMinutesID) {
		t.Errorf("got %q, want no limit and no minutes", got)
	}
	w.pick("rules.early", limitedID)
	w.pick("rules.early", anyTimeID)
	if w.m.HasChanges() {
		t.Error("a choice that was taken back leaves a change")
	}
}

func TestEveryLimitOnComingEarlyMeansItself(t *testing.T) {
	for _, minutes := range []int{0, 15, 29, 31, 300} { // 300 is typed by way of 30
		w := atBookingRules(t, threeOffers())
		w.pick("rules.early", limitedID)
		w.spell(earlyMinutesID, strconv.Itoa(minutes))
		w.apply()
		w.wantEarlyLimit(true, minutes)

		w.m.goTo("rules.early")
		w.pick("rules.early", anyTimeID)
		w.apply()
		w.wantEarlyLimit(false, 0)
	}
}

func TestThirtyMinutesCanBeALimit(t *testing.T) {
	w := atBookingRules(t, threeOffers())
	w.pick("rules.early", limitedID)
	w.spell(earlyMinutesID, "30")
	if rows, _ := w.reviewed(); !strings.Contains(strings.Join(rows, "\n"), "Minutes people may be early | 30") {
		t.Errorf("the review has %q, want the 30 minutes", rows)
	}
	w.apply()
	w.wantEarlyLimit(true, 30)

	w.m.goTo("rules.early")
	w.pick("rules.early", anyTimeID)
	w.apply()
	w.wantEarlyLimit(false, 0)
}

func TestALimitNeedsItsMinutes(t *testing.T) {
	w := atBookingRules(t, threeOffers())
	w.pick("rules.early", limitedID)
	w.write(earlyMinutesID, "")
	w.blur(earlyMinutesID)
	if w.block(earlyMinutesID).Error.Empty() {
		t.Error("an empty limit is accepted")
	}
	w.pick("rules.early", anyTimeID)
	if w.m.HasChanges() {
		t.Error("the empty field still counts after she chose no limit")
	}
}

func TestTheHorizonOfSeveralOffersChangesAtOnce(t *testing.T) {
	w := atBookingRules(t, threeOffers())
	if got := i18n.Localize("en", w.block(horizonID).Hint); !strings.Contains(got, "180") || !strings.Contains(got, "The others: 30") {
		t.Errorf("got the hint %q, want both horizons", got)
	}
	w.pick(horizonOffersID, "far")
	w.write(horizonID, "6")
	w.write(horizonID, "60")
	if rows, _ := w.reviewed(); len(rows) != 2 {
		t.Errorf("the review has %q, want a row for each of two offers", rows)
	}
	w.apply()
	w.wantHorizons(w.office.Queue.Plan, 60, 60, 180)
}

func TestTickingOffersChangesNoHorizon(t *testing.T) {
	w := atBookingRules(t, threeOffers())
	w.pick(horizonOffersID, "far")
	w.write(horizonID, "60")
	for _, id := range []string{"cards", "passports", "far"} {
		w.pick(horizonOffersID, id)
	}
	w.wantHorizons(*w.draft(), 60, 60, 180)
	w.write(horizonID, "90")
	w.wantHorizons(*w.draft(), 60, 60, 90)

	w.pick(horizonOffersID, "far")
	w.write(horizonID, "7")
	w.wantHorizons(*w.draft(), 60, 60, 90)
	if w.block(horizonID).Error.Empty() {
		t.Error("nothing says that a horizon for no offer changes nothing")
	}
}

func TestAHorizonThatIsTakenBackOrWrongLeavesEachOfferItsOwn(t *testing.T) {
	for text, isWrong := range map[string]bool{"": false, "0": true, "181": true, "month": true} {
		w := atBookingRules(t, threeOffers())
		w.write(horizonID, "18")
		w.wantHorizons(*w.draft(), 18, 18, 18)
		w.write(horizonID, text)
		w.blur(horizonID)
		w.wantHorizons(*w.draft(), 30, 30, 180)
		if fault := i18n.Localize("en", w.block(horizonID).Error); strings.Contains(fault, strconv.Itoa(plan.MaxHorizon)) != isWrong {
			t.Errorf("%q has the fault %q, want one: %t", text, fault, isWrong)
		}
	}
}

func TestOneOfferNeedsNoChoiceOfOffers(t *testing.T) {
	w := atBookingRules(t, offering())
	w.write(horizonID, "30")
	if w.hasBlock(horizonOffersID) || w.m.HasChanges() {
		t.Error("got a choice of offers, or a change from the horizon that the offer has")
	}
}

func TestAChangedLengthLeadsToItsOffer(t *testing.T) {
	for _, minutes := range []string{"25", "5"} {
		w := newManager(t, threeOffers())
		w.spell("services[0].minutes", minutes)
		w.wantText("slot cards", "still last 15")
		w.press("show slot cards")
		if focus := w.page().Focus; focus != "appointments[0].minutes" {
			t.Fatalf("the focus is on %q, want the offer's length", focus)
		}
		w.write("appointments[0].minutes", "30")
		w.m.goTo("services[0].minutes")
		if w.hasBlock("slot cards") {
			t.Error("the note stays after she has set the slots")
		}
	}
}

func TestALengthThatNeedsNoOtherSlotsLeadsNowhere(t *testing.T) {
	for name, c := range map[string]struct {
		minutes string
		change  func(p *plan.Plan)
	}{
		"unchanged, with long slots": {"12", func(p *plan.Plan) { p.Appointments[0].Minutes = 30 }},
		"within the same slot":       {"14", func(*plan.Plan) {}},
		"another service is longer":  {"5", func(p *plan.Plan) { p.Appointments[0].Services = []plan.ServiceID{"id-card", "passport"} }},
		"cannot be booked":           {"40", func(p *plan.Plan) { p.Appointments = p.Appointments[1:] }},
		"emptied to type anew":       {"", func(*plan.Plan) {}},
	} {
		p := threeOffers()
		p.Services[0].Minutes = 12
		c.change(&p)
		w := newManager(t, p)
		w.spell("services[0].minutes", c.minutes)
		for _, o := range p.Appointments {
			if w.hasBlock("slot " + string(o.ID)) {
				t.Errorf("%s: got a note about %s, want none", name, o.ID)
			}
		}
	}
}
