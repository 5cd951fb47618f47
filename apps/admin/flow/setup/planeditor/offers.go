package planeditor

import (
	"maps"
	"slices"
	"strings"

	"okienko/apps/admin/flow/setup/controls"
	"okienko/apps/admin/flow/setup/forms"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/office/plan"
)

// An offer defines the times at which some services can be booked. Its horizon is how many days ahead
// residents can book. This file draws the preview of an offer, and the one field among the rules for all
// appointments that sets the horizon of several offers at once.

// offerExtras shows what can be booked under offer i, unless the offer is invalid.
func (pb *pageBuilder) offerExtras(i int) {
	if !forms.HasProblemAt(pb.Draft.Problems(), forms.ItemPath("appointments", i)) {
		offer := pb.plan.Appointments[i]
		pb.SmallPrint(phrase.T("setup.looks_room"))
		pb.AddAll(pb.previewer().ComingDays(offer)...)
		pb.AddAll(pb.previewer().FirstTimes(offer)...)
	}
	pb.SmallPrint(phrase.T("setup.offer_hint"))
}

// horizonControls adds the field of the horizon. If there are several offers, it follows a drop-down in
// which the user ticks the offers that the field sets.
func (pb *pageBuilder) horizonControls(f forms.Field, errText phrase.Text) {
	if len(pb.plan.Appointments) > 1 {
		ticked := pb.horizonOffers()
		f = forms.WithoutOffers(f, pb.state.form.untickedOffers)
		if ticked == 0 && pb.textOf(f) != "" {
			errText = phrase.T("bookingrules.fault_no_offer")
		}
	}

	control := pb.control(f)
	control.Error = errText
	control.Hint = horizonsText(pb.plan, pb.Lang)
}

// horizonOffers adds the drop-down of offers, and returns how many are ticked.
func (pb *pageBuilder) horizonOffers() (ticked int) {
	dropDown := controls.DropDown{
		ID:     "rules.horizon_offers",
		Label:  phrase.T("bookingrules.which_offers"),
		Choose: func(id string) { pb.exits.Report(pb.state.tickOffer(pb.Facts, plan.OfferID(id))) },
	}
	for _, o := range pb.plan.Appointments {
		days := phrase.Plural("common.by_days", o.Filled().Horizon)
		dropDown.Options = append(dropDown.Options, forms.Option{ID: string(o.ID), Text: forms.OfferName(pb.plan, o, pb.Lang), Description: days})
		if !slices.Contains(pb.state.form.untickedOffers, o.ID) {
			dropDown.Chosen = append(dropDown.Chosen, string(o.ID))
		}
	}

	b := dropDown.Add(pb.Builder, pb.Lang)
	b.MultiSelect = true
	b.Empty = phrase.T("setup.none_chosen")
	return len(dropDown.Chosen)
}

// tickOffer ticks or unticks an offer. That changes no horizon: what was typed so far stays in the draft,
// and the field starts afresh for the offers that are ticked now.
func (m *Model) tickOffer(f Facts, id plan.OfferID) Result {
	unticked := slices.Clone(m.form.untickedOffers)
	if i := slices.Index(unticked, id); i >= 0 {
		m.form.untickedOffers = slices.Delete(unticked, i, i+1)
	} else {
		m.form.untickedOffers = append(unticked, id)
	}

	m.form.typed = nil
	f.Draft.Settle()
	return Result{Draft: &f.Draft}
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
