package planeditor

import (
	"slices"

	"okienko/apps/admin/flow/setup/forms"
	"okienko/apps/admin/flow/setup/listform"
	"okienko/internal/text/calendartext"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/office/plan"
	"okienko/office/plan/edit"
)

// An offer's times are the days, the hours and the length of the slots at which its services can be booked.
// A change of them has a first day, and may be meant for only one of those services. Both the offer's
// page and the service's page make such changes, with the functions in this file.

// firstDayControl adds the field for the first day of an offer's times. Once that day has come, the field
// is empty, since a further change applies from today.
func firstDayControl(pg *listform.Page, f listform.Field, o *plan.Offer) {
	if !o.ChangesAfter(pg.Office.Today()) {
		f.Get = func(*plan.Plan) string { return "" }
	}
	pg.Control(f)
}

// pendingNote says which times apply until an offer's first day, if that is still to come.
func pendingNote(pg *listform.Page, o *plan.Offer) {
	if o.ChangesAfter(pg.Office.Today()) {
		text := phrase.T("bookingrules.pending", "Date", calendartext.FormatDate(o.From), "Before", forms.TimesText(o.Before, pg.Lang))
		pg.Add(page.Block{Kind: page.Note, ID: "pending " + string(o.ID), Glyph: "calendar", Text: text})
	}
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
