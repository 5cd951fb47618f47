package setup

import (
	"reflect"
	"slices"
	"strings"
	"testing"

	"okienko/apps/admin/flow/setup/forms"
	"okienko/internal/text/i18n"
	"okienko/office/plan"
)

// sharedOffer is the town in which identity cards and passports share an offer.
func sharedOffer() plan.Plan {
	p := offering()
	o := &p.Appointments[0]
	o.Services = []plan.ServiceID{"id-card", "passport"}
	o.Horizon, o.Notice, o.WalkIn = 60, 120, plan.None
	return p
}

func TestOneServiceOfASharedOfferGetsItsOwnLength(t *testing.T) {
	w := newManager(t, sharedOffer())
	w.book(9, 10)
	was := w.base().Appointments[0]
	w.spell("services[0].minutes", "28")
	w.wantText("slot cards", forms.ServiceName(w.draft(), "passport", "en"))
	w.press("only slot cards")
	if w.hasBlock("slot cards") {
		t.Error("the note stays after she has chosen")
	}
	if lost := w.m.office.Bookings.DisplacedByPlan(w.draft(), morning); len(lost) > 0 {
		t.Errorf("got %+v displaced, want nobody", lost)
	}
	w.apply()

	got := w.office.Queue.Plan.Appointments
	rest, own := was, was
	rest.Services = []plan.ServiceID{"passport"}
	own.ID, own.Services, own.Minutes = got[len(got)-1].ID, []plan.ServiceID{"id-card"}, 30
	if want := []plan.Offer{rest, own}; !reflect.DeepEqual(got, want) {
		t.Errorf("got %+v, want %+v", got, want)
	}
	booked := w.office.Bookings.On(nextMonday)
	if len(booked) != 2 || booked[0].Withdrawn || booked[1].Withdrawn || booked[0].Minutes != 15 {
		t.Errorf("got the appointments %+v, want both as they were", booked)
	}
}

func TestAllServicesOfASharedOfferGetTheLength(t *testing.T) {
	w := newManager(t, sharedOffer())
	w.spell("services[0].minutes", "28")
	w.press("all slot cards")
	w.apply()
	if got := w.office.Queue.Plan.Appointments; len(got) != 1 || got[0].Minutes != 30 || len(got[0].Services) != 2 {
		t.Errorf("got %+v, want one offer of 30 minutes for both", got)
	}
}

func TestTheNoteSaysWhenAnOwnOfferRaisesTheLimit(t *testing.T) {
	for name, c := range map[string]struct {
		change func(o *plan.Offer)
		want   string // empty if no limit rises
	}{
		"one place at two desks": {func(o *plan.Offer) { o.Places = 1 }, "simultaneous appointments from 1 to 2"},
		"one place online":       {func(o *plan.Offer) { o.Places, o.Online = 2, 1 }, "online appointments from 1 to 2"},
		"a place at each desk":   {func(o *plan.Offer) { o.Places = 2 }, ""},
		"another department":     {func(o *plan.Offer) { o.Services[1], o.Desks = "pay", nil }, ""},
	} {
		p := sharedOffer()
		p.Appointments[0].Desks = []plan.DeskID{p.Desks[0].ID, p.Desks[1].ID}
		for i := range 2 {
			if !slices.Contains(p.Desks[i].Services, "passport") {
				p.Desks[i].Services = append(p.Desks[i].Services, "passport")
			}
		}
		c.change(&p.Appointments[0])
		w := newManager(t, p)
		w.spell("services[0].minutes", "30")
		got := i18n.Localize("en", w.block("slot cards").Text)
		if !strings.Contains(got, c.want) || strings.Contains(got, "raises") != (c.want != "") {
			t.Errorf("%s: got %q, want %q", name, got, c.want)
		}
	}
}

func TestALengthThatLeavesNoPlacesLeadsToTheReason(t *testing.T) {
	p := sharedOffer()
	p.Appointments[0].WalkIn = 90
	w := newManager(t, p)
	w.spell("services[0].minutes", "60")
	w.press("only slot cards")
	if !w.hasBlock("no_room") {
		t.Error("nothing says that the new offer has no places")
	}
}
