package planeditor

import (
	"slices"
	"strconv"
	"strings"

	"okienko/apps/admin/flow/setup/draft"
	"okienko/apps/admin/flow/setup/forms"
	"okienko/apps/admin/flow/setup/preview"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
	"okienko/office/plan"
	"okienko/office/plan/edit"
)

// A service has a typical length in minutes, and an offer of appointments has the length of its slots.
// Changing the first does not change the second, since the offer may have other services, and booked
// appointments. Instead, the service's form shows a note with buttons that adjust the offer.
//
// In this file, i is the index of the service in the edited plan, and n is the index of an offer.

// slotNotes adds a note for each offer whose slots have not followed the service's changed length.
func (pb *pageBuilder) slotNotes(i int) {
	s := pb.plan.Services[i]
	old, existed := pb.base.Service(s.ID)
	if !existed || old.Minutes == s.Minutes || s.Minutes <= 0 {
		return
	}

	for n, o := range pb.plan.Appointments {
		if !slices.Contains(o.Services, s.ID) || isSlotSettled(pb.base, pb.plan, o) {
			continue
		}
		if len(o.Services) > 1 {
			pb.sharedSlotNote(i, n)
			continue
		}

		id := "slot " + string(o.ID)
		open := pb.linkButton("show "+id, "bookingrules.do_slot", forms.ItemPath("appointments", n)+".minutes")
		text := phrase.Plural("bookingrules.slot_stays", o.Minutes, "Name", i18n.Localize(pb.Lang, forms.OfferName(pb.plan, o, pb.Lang)))
		pb.Add(page.Block{Kind: page.Note, ID: id, Text: text, Items: []screen.Item{open}})
	}
}

// isSlotSettled reports whether an offer's slots need no note. Slots that are shorter than its
// longest service always need one. Slots that are longer than that service's length, rounded up by
// forms.SlotFor, need one unless the user has changed them in this draft, and so has chosen them.
func isSlotSettled(base, p *plan.Plan, o plan.Offer) bool {
	longest := forms.LongestOf(p, o.Services)
	if o.Minutes < longest {
		return false
	}
	isAsBefore := slices.ContainsFunc(base.Appointments, func(old plan.Offer) bool { return old.ID == o.ID && old.Minutes == o.Minutes })
	return o.Minutes <= forms.SlotFor(p, o.Services) || !isAsBefore
}

// sharedSlotNote names the offer's other services, and asks whether they too get the new length.
func (pb *pageBuilder) sharedSlotNote(i, n int) {
	s, o := pb.plan.Services[i], pb.plan.Appointments[n]
	names := builder.Map(withoutService(o.Services, s.ID), func(id plan.ServiceID) string { return forms.ServiceName(pb.plan, id, pb.Lang) })
	text := i18n.Localize(pb.Lang, phrase.Plural("bookingrules.slot_shared", o.Minutes, "Names", strings.Join(names, ", ")))
	if raised := raisedLimit(pb.plan, o, s); !raised.Empty() {
		text += " " + i18n.Localize(pb.Lang, raised)
	}

	id := "slot " + string(o.ID)
	ownMinutes := forms.SlotFor(pb.plan, []plan.ServiceID{s.ID})
	split := func(p *plan.Plan) { splitOffer(p, n, s.ID, ownMinutes) }
	only := pb.Button("only "+id, phrase.Plural("bookingrules.do_slot_only", ownMinutes), func() {
		pb.exits.Report(pb.state.setSlots(pb.Facts, split, i, len(pb.plan.Appointments)))
	})

	sharedMinutes := forms.SlotFor(pb.plan, o.Services)
	lengthen := func(p *plan.Plan) { p.Appointments[n].Minutes = sharedMinutes }
	all := pb.Button("all "+id, phrase.Plural("bookingrules.do_slot_all", sharedMinutes), func() {
		pb.exits.Report(pb.state.setSlots(pb.Facts, lengthen, i, n))
	})
	pb.Add(page.Block{Kind: page.Note, ID: id, Text: phrase.Literal(text), Items: []screen.Item{only, all}})
}

// setSlots applies a change that gives offer n other slots, and returns the focus to the service. If the
// offer then has no places, it opens the offer instead, whose page says why.
func (m *Model) setSlots(f Facts, change draft.Change, i, n int) Result {
	f.Draft.Edit(f.Office.Time(), change)
	p := f.Draft.Plan()
	o := p.Appointments[n]

	if v := (preview.Previewer{Plan: p, Office: f.Office}); !v.HasPlaces(o) {
		result := m.GoTo(p, forms.ItemPath("appointments", n)+".minutes")
		result.Draft = &f.Draft
		return result
	}

	done := phrase.Plural("bookingrules.slot_set", o.Minutes, "Name", i18n.Localize(f.Lang, forms.OfferName(p, o, f.Lang)))
	return Result{Draft: &f.Draft, Focus: forms.ItemPath("services", i) + ".minutes", Notice: inform(done)}
}

// raisedLimit returns a sentence on how many appointments at once become possible if service s
// leaves offer o. Each offer counts its own places, and a single place cannot be divided, so two
// offers allow up to twice as many. The number of desks caps that: with 2 places and 3 desks, the
// limit rises from 2 to 3. The text is empty if the limit would not rise.
func raisedLimit(p *plan.Plan, o plan.Offer, s plan.Service) phrase.Text {
	// Each department of an offer has places of its own.
	// pool is the part of the offer whose services share places with s.
	pool := o
	for _, part := range p.ByDepartment(o) {
		if slices.Contains(part.Services, s.ID) {
			pool = part
		}
	}

	// A service that shares its places with no other gains none by leaving.
	if len(pool.Services) == 1 {
		return phrase.Text{}
	}
	desks := 0
	for _, d := range p.Desks {
		if pool.Includes(&d) {
			desks++
		}
	}

	rises := func(key string, limit int) phrase.Text {
		return phrase.T(key, "Before", strconv.Itoa(limit), "After", strconv.Itoa(min(2*limit, desks)))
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
