package planeditor

import (
	"okienko/apps/admin/flow/setup/controls"
	"okienko/apps/admin/flow/setup/forms"
	"okienko/apps/admin/flow/setup/listform"
	"okienko/apps/admin/flow/setup/omission"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
	"okienko/office/plan"
)

// An offer defines the times at which some services can be booked. The table of offers ends with a row
// for the rules of all appointments, whose page is in bookingrules.go.

// offersPage is the table of offers beside the selected offer's form.
type offersPage struct{ *listform.Page }

func (pg offersPage) draw() {
	if !pg.HasItem { // without the row of the rules, the empty table says how to begin
		pg.ItemTable(listform.Table{Hidden: forms.BookingRulesKind})
		return
	}
	offer := &pg.Plan.Appointments[pg.Index]

	pg.ItemTable(listform.Table{})
	pg.ItemHeading()
	pg.ItemForm(listform.Form{AddField: pg.field})

	// The form fills the whole column, so the rest goes under the table.
	pg.UseColumn(&pg.Out.Left)
	pendingNote(pg.Page, offer)
	pg.whoFollows(offer)
	pg.OmissionNotes(pg.linkToWebAddress)
	if !pg.OnlyFields {
		pg.bookableTimes(*offer)
	}
}

func (pg offersPage) field(f listform.Field) {
	if f.Role == forms.OfferFirstDay {
		firstDayControl(pg.Page, f, &pg.Plan.Appointments[pg.Index])
	} else {
		pg.AddField(f)
	}
}

// linkToWebAddress adds a remedy to the note that online booking needs a web address.
func (pg offersPage) linkToWebAddress(lack omission.Kind, note *page.Block) {
	if lack == omission.NoWebAddress {
		note.Items = []screen.Item{onlineButton(pg.Page)}
	}
}

// bookableTimes shows what can be booked under the selected offer, unless the offer is invalid.
func (pg offersPage) bookableTimes(offer plan.Offer) {
	if !forms.HasProblemAt(pg.Draft.Problems(), pg.List.Item(pg.Index)) {
		pg.SmallPrint(phrase.T("setup.looks_room"))
		days := previewer(pg.Page).ComingDays(offer)
		if note := &days[0]; note.Kind == page.Note { // it says why there are none
			note.Items = pg.lowerShareButton(offer)
		}
		pg.AddAll(days...)
		pg.AddAll(previewer(pg.Page).FirstTimes(offer)...)
	}
	pg.SmallPrint(phrase.T("setup.offer_hint"))
}

// lowerShareButton returns a button that keeps less time for walk-ins, if that gives the selected offer
// places. The field itself is folded away.
func (pg offersPage) lowerShareButton(offer plan.Offer) []screen.Item {
	share, helps := previewer(pg.Page).ShareThatFits(offer)
	if !helps {
		return nil
	}

	lower := func(p *plan.Plan) { p.Appointments[pg.Index].WalkIn = share }
	return []screen.Item{pg.ActionButton("lower_share", "setup.do_lower_share", "", func() listform.Result { return pg.Edited(lower) })}
}

// whoFollows asks whether changed times are for all the services of a shared offer, or only for one.
func (pg offersPage) whoFollows(o *plan.Offer) {
	origin, existed := forms.Origin(pg.Base, pg.Plan, o)
	if !existed || len(o.Services) < 2 || o.Times() == origin.Times() {
		return
	}

	const allID = "*" // no service has this ID
	options := []forms.Option{{ID: allID, Text: phrase.T("bookingrules.all_follow")}}
	for _, id := range o.Services {
		name := forms.ServiceName(pg.Plan, id, pg.Lang)
		options = append(options, forms.Option{ID: string(id), Text: phrase.T("bookingrules.only_follows", "Name", name)})
	}

	choose := func(id string) {
		if id != allID {
			pg.Report(pg.changeOnly(plan.ServiceID(id), origin))
		}
	}
	controls.DropDown{
		ID:      "who_follows",
		Label:   phrase.T("bookingrules.who_follows"),
		Options: options,
		Chosen:  []string{allID},
		Choose:  choose,
	}.Add(pg.Builder, pg.Lang)
}

// changeOnly moves a service to an offer of its own, which gets the changed times, and opens that offer.
// The other services go back to the times of origin, the selected offer as it is in force.
func (pg offersPage) changeOnly(id plan.ServiceID, origin plan.Offer) listform.Result {
	n := pg.Index
	edited := pg.Draft
	edited.ForgetInputs(pg.List.Item(n))
	edited.Edit(pg.Office.Time(), func(p *plan.Plan) {
		splitOffer(p, n, id, p.Appointments[n].Minutes)

		rest := &p.Appointments[n]
		rest.Hours, rest.WhenOpen, rest.Minutes = origin.Hours, origin.WhenOpen, origin.Minutes
		rest.From, rest.Before = origin.From, origin.Before
	})

	p := edited.Plan()
	result := pg.State.GoTo(p, pg.List.Item(len(p.Appointments)-1))
	result.Draft = &edited
	return result
}
