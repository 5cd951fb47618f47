package planeditor

import (
	"slices"
	"strconv"
	"strings"

	"okienko/apps/admin/flow/setup/draft"
	"okienko/apps/admin/flow/setup/forms"
	"okienko/apps/admin/flow/setup/listform"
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
func (pg servicesPage) slotNotes(i int) {
	s := pg.Plan.Services[i]
	old, existed := pg.Base.Service(s.ID)
	if !existed || old.Minutes == s.Minutes || s.Minutes <= 0 {
		return
	}

	for n, o := range pg.Plan.Appointments {
		if !slices.Contains(o.Services, s.ID) || isSlotSettled(pg.Base, pg.Plan, o) {
			continue
		}
		if len(o.Services) > 1 {
			pg.sharedSlotNote(i, n)
			continue
		}

		id := "slot " + string(o.ID)
		open := pg.LinkButton("show "+id, "bookingrules.do_slot", forms.ItemPath("appointments", n)+".minutes")
		text := phrase.Plural("bookingrules.slot_stays", o.Minutes, "Name", i18n.Localize(pg.Lang, forms.OfferName(pg.Plan, o, pg.Lang)))
		pg.Add(page.Block{Kind: page.Note, ID: id, Text: text, Items: []screen.Item{open}})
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
func (pg servicesPage) sharedSlotNote(i, n int) {
	s, o := pg.Plan.Services[i], pg.Plan.Appointments[n]
	names := builder.Map(withoutService(o.Services, s.ID), func(id plan.ServiceID) string { return forms.ServiceName(pg.Plan, id, pg.Lang) })
	text := i18n.Localize(pg.Lang, phrase.Plural("bookingrules.slot_shared", o.Minutes, "Names", strings.Join(names, ", ")))
	if raised := raisedLimit(pg.Plan, o, s); !raised.Empty() {
		text += " " + i18n.Localize(pg.Lang, raised)
	}

	id := "slot " + string(o.ID)
	ownMinutes := forms.SlotFor(pg.Plan, []plan.ServiceID{s.ID})
	split := func(p *plan.Plan) { splitOffer(p, n, s.ID, ownMinutes) }
	only := pg.Button("only "+id, phrase.Plural("bookingrules.do_slot_only", ownMinutes), func() {
		pg.Report(pg.setSlots(split, i, len(pg.Plan.Appointments)))
	})

	sharedMinutes := forms.SlotFor(pg.Plan, o.Services)
	lengthen := func(p *plan.Plan) { p.Appointments[n].Minutes = sharedMinutes }
	all := pg.Button("all "+id, phrase.Plural("bookingrules.do_slot_all", sharedMinutes), func() {
		pg.Report(pg.setSlots(lengthen, i, n))
	})
	pg.Add(page.Block{Kind: page.Note, ID: id, Text: phrase.Literal(text), Items: []screen.Item{only, all}})
}

// setSlots applies a change that gives offer n other slots, and returns the focus to the service. If the
// offer then has no places, it opens the offer instead, whose page says why.
func (pg servicesPage) setSlots(change draft.Change, i, n int) listform.Result {
	edited := pg.Edited(change).Draft
	p := edited.Plan()
	o := p.Appointments[n]

	if v := (preview.Previewer{Plan: p, Office: pg.Office}); !v.HasPlaces(o) {
		result := pg.State.GoTo(p, forms.ItemPath("appointments", n)+".minutes")
		result.Draft = edited
		return result
	}

	done := phrase.Plural("bookingrules.slot_set", o.Minutes, "Name", i18n.Localize(pg.Lang, forms.OfferName(p, o, pg.Lang)))
	return listform.Result{Draft: edited, Focus: forms.ItemPath("services", i) + ".minutes", Notice: listform.Inform(done)}
}

// firstDayOfSlots repeats, on a service's form, the field for the first day of each of its offers whose
// slots the draft gives another length. That length is usually changed from there.
func (pg servicesPage) firstDayOfSlots(id plan.ServiceID) {
	for n := range pg.Plan.Appointments {
		o := &pg.Plan.Appointments[n]
		if !slices.Contains(o.Services, id) || edit.IsNew(string(id)) {
			continue
		}
		if origin, existed := forms.Origin(pg.Base, pg.Plan, o); !existed || origin.Minutes == o.Minutes {
			continue
		}

		field, _ := forms.FieldOf(pg.Plan, forms.ItemPath("appointments", n)+".from")
		if field.IsShownAt(pg.Office.Level) {
			firstDayControl(pg.Page, pg.WithErrors(field)[0], o)
			pendingNote(pg.Page, o)
		}
	}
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
