package planeditor

import (
	"maps"
	"slices"
	"strings"

	"okienko/apps/admin/flow/setup/controls"
	"okienko/apps/admin/flow/setup/forms"
	"okienko/apps/admin/flow/setup/listform"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/office/plan"
)

// The rules for all appointments are an extra row in the table of offers. An offer defines the times at
// which some services can be booked, and its horizon is how many days ahead. The rules have one field that
// sets the horizon of several offers at once, which the user ticks in a drop-down above it.

// bookingRulesState is what the page of the rules remembers.
type bookingRulesState struct {
	form     listform.FormID // the form in which the offers were unticked
	unticked []plan.OfferID  // the offers that the field of the horizon leaves alone
}

// bookingRulesPage is the table of offers beside the form of the rules.
type bookingRulesPage struct {
	*listform.Page
	own *bookingRulesState
}

func (pg bookingRulesPage) draw() {
	pg.ItemTable(listform.Table{})
	pg.ItemBesideTable(listform.Form{AddField: pg.field})
	if !pg.OnlyFields {
		pg.SmallPrint(phrase.T("comeback.hint"))
	}
}

func (pg bookingRulesPage) field(f listform.Field) {
	if f.Role == forms.SharedHorizon {
		pg.horizonControls(f)
	} else {
		pg.AddField(f)
	}
}

// unticked returns the offers that the user has unticked since the form was opened.
func (pg bookingRulesPage) unticked() []plan.OfferID {
	if pg.own.form != pg.State.FormID() {
		return nil
	}
	return pg.own.unticked
}

// horizonControls adds the field of the horizon, after the drop-down if there are several offers.
func (pg bookingRulesPage) horizonControls(f listform.Field) {
	if len(pg.Plan.Appointments) > 1 {
		offers := pg.offersDropDown()
		b := offers.Add(pg.Builder, pg.Lang)
		b.MultiSelect = true
		b.Empty = phrase.T("setup.none_chosen")

		f.Field = forms.WithoutOffers(f.Field, pg.unticked())
		if len(offers.Chosen) == 0 && pg.TextOf(f.Field) != "" {
			f.Error = phrase.T("bookingrules.fault_no_offer")
		}
	}
	pg.Control(f).Hint = horizonsText(pg.Plan, pg.Lang)
}

func (pg bookingRulesPage) offersDropDown() controls.DropDown {
	dropDown := controls.DropDown{
		ID:     "rules.horizon_offers",
		Label:  phrase.T("bookingrules.which_offers"),
		Choose: func(id string) { pg.Report(pg.tickOffer(plan.OfferID(id))) },
	}
	for _, o := range pg.Plan.Appointments {
		days := phrase.Plural("common.by_days", o.Filled().Horizon)
		dropDown.Options = append(dropDown.Options, forms.Option{ID: string(o.ID), Text: forms.OfferName(pg.Plan, o, pg.Lang), Description: days})
		if !slices.Contains(pg.unticked(), o.ID) {
			dropDown.Chosen = append(dropDown.Chosen, string(o.ID))
		}
	}
	return dropDown
}

// tickOffer ticks or unticks an offer. That changes no horizon: what was typed so far stays in the draft,
// and the field starts afresh for the offers that are ticked now.
func (pg bookingRulesPage) tickOffer(id plan.OfferID) listform.Result {
	unticked := slices.Clone(pg.unticked())
	if i := slices.Index(unticked, id); i >= 0 {
		unticked = slices.Delete(unticked, i, i+1)
	} else {
		unticked = append(unticked, id)
	}
	*pg.own = bookingRulesState{form: pg.State.FormID(), unticked: unticked}

	pg.State.ForgetTyped()
	settled := pg.Draft
	settled.Settle()
	return listform.Result{Draft: &settled}
}

// horizonsText lists horizons that differ, as in "Weddings: 180 days. The others: 30 days." The
// largest group of offers comes last. The text is empty if all offers have the same horizon.
func horizonsText(p *plan.Plan, lang string) phrase.Text {
	groups := forms.OffersByHorizon(p.Appointments)
	if len(groups) < 2 {
		return phrase.Text{}
	}

	horizons := slices.Sorted(maps.Keys(groups))
	slices.SortStableFunc(horizons, func(a, b int) int { return len(groups[a]) - len(groups[b]) })

	var sentences []string
	for k, days := range horizons {
		var names []string
		for _, o := range groups[days] {
			names = append(names, i18n.Localize(lang, forms.OfferName(p, o, lang)))
		}

		isLargest := k == len(horizons)-1
		if isLargest && len(names) > 1 {
			names = []string{i18n.Localize(lang, phrase.T("bookingrules.others"))}
		}
		sentences = append(sentences, strings.Join(names, ", ")+": "+i18n.Localize(lang, phrase.Plural("common.by_days", days))+".")
	}

	return phrase.Literal(strings.Join(sentences, " "))
}
