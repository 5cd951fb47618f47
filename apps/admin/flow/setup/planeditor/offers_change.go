package planeditor

import (
	"slices"

	"okienko/apps/admin/flow/setup/controls"
	"okienko/apps/admin/flow/setup/forms"
	"okienko/internal/text/calendartext"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/office/plan"
	"okienko/office/plan/edit"
)

// An offer's times are the days, the hours and the length of the slots at which its services can be booked.
// A change of them has a first day, and may be meant for only one of those services. This file shows a
// change that is pending, and asks for both. n is the index of an offer in the edited plan.

// pendingNote says which times apply until the offer's first day, if that is still to come.
func (pb *pageBuilder) pendingNote(n int) {
	if o := &pb.plan.Appointments[n]; o.ChangesAfter(pb.Office.Today()) {
		text := phrase.T("bookingrules.pending", "Date", calendartext.FormatDate(o.From), "Before", forms.TimesText(o.Before, pb.Lang))
		pb.Add(page.Block{Kind: page.Note, ID: "pending " + string(o.ID), Glyph: "calendar", Text: text})
	}
}

// whoFollows asks whether changed times are for all the services of a shared offer, or only for one.
func (pb *pageBuilder) whoFollows(n int) {
	o := &pb.plan.Appointments[n]
	origin, existed := forms.Origin(pb.base, pb.plan, o)
	if !existed || len(o.Services) < 2 || o.Times() == origin.Times() {
		return
	}

	const allID = "*" // no service has this ID
	options := []forms.Option{{ID: allID, Text: phrase.T("bookingrules.all_follow")}}
	for _, id := range o.Services {
		name := forms.ServiceName(pb.plan, id, pb.Lang)
		options = append(options, forms.Option{ID: string(id), Text: phrase.T("bookingrules.only_follows", "Name", name)})
	}

	choose := func(id string) {
		if id != allID {
			pb.exits.Report(pb.state.changeOnly(pb.Facts, n, plan.ServiceID(id), origin))
		}
	}
	controls.DropDown{
		ID:      "who_follows",
		Label:   phrase.T("bookingrules.who_follows"),
		Options: options,
		Chosen:  []string{allID},
		Choose:  choose,
	}.Add(pb.Builder, pb.Lang)
}

// changeOnly moves a service to an offer of its own, which gets the changed times, and opens that offer.
// The other services go back to the times of origin, the offer as it is in force.
func (m *Model) changeOnly(f Facts, n int, id plan.ServiceID, origin plan.Offer) Result {
	f.Draft.ForgetInputs(forms.ItemPath("appointments", n))
	f.Draft.Edit(f.Office.Time(), func(p *plan.Plan) {
		splitOffer(p, n, id, p.Appointments[n].Minutes)

		rest := &p.Appointments[n]
		rest.Hours, rest.WhenOpen, rest.Minutes = origin.Hours, origin.WhenOpen, origin.Minutes
		rest.From, rest.Before = origin.From, origin.Before
	})

	p := f.Draft.Plan()
	result := m.GoTo(p, forms.ItemPath("appointments", len(p.Appointments)-1))
	result.Draft = &f.Draft
	return result
}

// firstDayOfSlots repeats, on a service's form, the field for the first day of each of its offers whose
// slots the draft gives another length. That length is usually changed from there.
func (pb *pageBuilder) firstDayOfSlots(id plan.ServiceID) {
	for n := range pb.plan.Appointments {
		o := &pb.plan.Appointments[n]
		if !slices.Contains(o.Services, id) || edit.IsNew(string(id)) {
			continue
		}
		if origin, existed := forms.Origin(pb.base, pb.plan, o); !existed || origin.Minutes == o.Minutes {
			continue
		}

		field, _ := forms.FieldOf(pb.plan, forms.ItemPath("appointments", n)+".from")
		if field.IsShownAt(pb.Office.Level) {
			pb.control(field).Error = pb.mistakes().byField([]forms.Field{field})[0]
			pb.pendingNote(n)
		}
	}
}
