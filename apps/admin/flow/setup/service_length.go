package setup

import (
	"slices"
	"strings"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
	"okienko/office/plan"
	"okienko/office/plan/edit"
)

// A service has a typical length in minutes, and an offer of appointments has the length of its
// slots. Changing the first does not change the second, since the offer may have other services,
// and booked appointments. Instead, the service's form shows a note with buttons that adjust the
// offer.

// slotNotes adds a note for each offer whose slots have not followed the changed length of service
// i.
func (pb *pageBuilder) slotNotes(i int) {
	s := pb.draft.Services[i]
	old, existed := pb.base.Service(s.ID)
	if !existed || old.Minutes == s.Minutes || s.Minutes <= 0 {
		return
	}

	for n, o := range pb.draft.Appointments {
		if !slices.Contains(o.Services, s.ID) || pb.isSlotSettled(o) {
			continue
		}
		if len(o.Services) > 1 {
			pb.sharedSlotNote(i, n)
			continue
		}

		id := "slot " + string(o.ID)
		open := pb.button("show "+id, "bookingrules.do_slot", "", func() { pb.goTo(itemPath("appointments", n) + ".minutes") })
		text := phrase.Plural("bookingrules.slot_stays", o.Minutes, "Name", localize(pb.lang, offerName(&pb.draft, o, pb.lang)))
		pb.Add(page.Block{Kind: page.Note, ID: id, Text: text, Items: []screen.Item{open}})
	}
}

// sharedSlotNote names the other services of offer n, and asks whether they too get the new length of service i.
func (pb *pageBuilder) sharedSlotNote(i, n int) {
	s := pb.draft.Services[i]
	o := pb.draft.Appointments[n]
	var names []string
	for _, other := range withoutService(o.Services, s.ID) {
		names = append(names, serviceName(&pb.draft, other, pb.lang))
	}
	text := localize(pb.lang, phrase.Plural("bookingrules.slot_shared", o.Minutes, "Names", strings.Join(names, ", ")))
	if raised := pb.raisedLimit(o, s); !raised.Empty() {
		text += " " + localize(pb.lang, raised)
	}

	id := "slot " + string(o.ID)
	ownMinutes := slotFor(&pb.draft, []plan.ServiceID{s.ID})
	only := pb.Button("only "+id, phrase.Plural("bookingrules.do_slot_only", ownMinutes), func() {
		pb.editDraft(func(p *plan.Plan) { splitOffer(p, n, s.ID, ownMinutes) })
		pb.confirmSlots(i, len(pb.draft.Appointments)-1)
	})
	sharedMinutes := slotFor(&pb.draft, o.Services)
	all := pb.Button("all "+id, phrase.Plural("bookingrules.do_slot_all", sharedMinutes), func() {
		pb.editDraft(func(p *plan.Plan) { p.Appointments[n].Minutes = sharedMinutes })
		pb.confirmSlots(i, n)
	})
	pb.Add(page.Block{Kind: page.Note, ID: id, Text: phrase.Literal(text), Items: []screen.Item{only, all}})
}

// confirmSlots reports the new length of the slots of offer n, and returns the focus to service i.
// If the offer now has no places, it opens the offer instead, whose page says why.
func (pb *pageBuilder) confirmSlots(i, n int) {
	o := pb.draft.Appointments[n]
	if pb.previewer().capacity(&pb.draft, o, 1) == nil {
		pb.goTo(itemPath("appointments", n) + ".minutes")
		return
	}
	pb.focusOn(itemPath("services", i) + ".minutes")
	pb.nav.Inform(phrase.Plural("bookingrules.slot_set", o.Minutes, "Name", localize(pb.lang, offerName(&pb.draft, o, pb.lang))))
}

// raisedLimit returns a sentence on how many appointments at once become possible if service s
// leaves offer o. Each offer counts its own places, and a single place cannot be divided, so two
// offers allow up to twice as many. The number of desks caps that: with 2 places and 3 desks, the
// limit rises from 2 to 3. The text is empty if the limit would not rise.
func (m *Model) raisedLimit(o plan.Offer, s plan.Service) phrase.Text {
	// Each department of an offer has places of its own.
	// pool is the part of the offer whose services share places with s.
	pool := o
	for _, part := range m.draft.ByDepartment(o) {
		if slices.Contains(part.Services, s.ID) {
			pool = part
		}
	}

	// A service that shares its places with no other gains none by leaving.
	if len(pool.Services) == 1 {
		return phrase.Text{}
	}
	desks := 0
	for _, d := range m.draft.Desks {
		if pool.Includes(&d) {
			desks++
		}
	}

	rises := func(key string, limit int) phrase.Text {
		return phrase.T(key, "Before", itoa(limit), "After", itoa(min(2*limit, desks)))
	}

	// Places limits all appointments at once, and Online limits those booked online, where 0 means
	// none. A limit can rise only if it is below the number of desks.
	filled := o.Filled()
	switch {
	case filled.Places < desks:
		return rises("bookingrules.places_rise", filled.Places)
	case filled.Online > 0 && filled.Online < desks:
		return rises("bookingrules.online_rises", filled.Online)
	}
	return phrase.Text{}
}

// splitOffer moves a service from offer n to a copy with slots of another length. Its appointments keep their times, since
// the copy has the same hours and desks.
func splitOffer(p *plan.Plan, n int, id plan.ServiceID, minutes int) {
	shared := p.Appointments[n]
	own := narrowedOffer(p, shared, []plan.ServiceID{id})
	own.ID = plan.OfferID(edit.NewID(p))
	own.Minutes = minutes
	p.Appointments[n] = narrowedOffer(p, shared, withoutService(shared.Services, id))
	p.Appointments = append(p.Appointments, own)
}

// narrowedOffer returns an offer with only some of its services, and without the desks that serve none of those.
func narrowedOffer(p *plan.Plan, o plan.Offer, services []plan.ServiceID) plan.Offer {
	o.Services = services
	o.Desks = slices.Clone(o.Desks)
	serving := slices.DeleteFunc(slices.Clone(o.Desks), func(id plan.DeskID) bool {
		d, _ := p.Desk(id)
		return !slices.ContainsFunc(services, d.Offers)
	})
	if len(serving) > 0 { // an empty list would mean every desk
		o.Desks = serving
	}
	return o
}

func withoutService(all []plan.ServiceID, id plan.ServiceID) []plan.ServiceID {
	return slices.DeleteFunc(slices.Clone(all), func(other plan.ServiceID) bool { return other == id })
}

// isSlotSettled reports whether an offer's slots need no note. Slots that are shorter than its
// longest service always need one. Slots that are longer than that service's length, rounded up by
// slotFor, need one unless the user has changed them in this draft, and so has chosen them.
func (m *Model) isSlotSettled(o plan.Offer) bool {
	longest := longestOf(&m.draft, o.Services)
	if o.Minutes < longest {
		return false
	}
	isAsBefore := slices.ContainsFunc(m.base.Appointments, func(old plan.Offer) bool { return old.ID == o.ID && old.Minutes == o.Minutes })
	return o.Minutes <= slotFor(&m.draft, o.Services) || !isAsBefore
}
