package review

import (
	"slices"
	"strings"

	"okienko/apps/admin/flow/setup/forms"
	"okienko/apps/admin/flow/setup/preview"
	"okienko/internal/text/calendartext"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/office/plan"
)

// An offer's times are the days, the hours and the length of the slots at which its services can be booked.
// The comparison of days finds other hours, but not another length, and it does not say what a change with
// a first day leaves alone. So those changes get a note of their own.

// offerNotes says how the times of offers change, and from when. It names only the first few offers.
func (r Review) offerNotes() []page.Block {
	const maxLines = 3
	var lines []string
	for i := range r.Next.Appointments {
		if text := r.offerChange(&r.Next.Appointments[i]); !text.Empty() {
			lines = append(lines, i18n.Localize(r.Lang, text))
		}
	}
	if lines == nil {
		return nil
	}

	if len(lines) > maxLines {
		lines = append(lines[:maxLines], "…")
	}
	return []page.Block{note("offers", page.Info, phrase.Literal(strings.Join(lines, "\n")))}
}

// offerChange describes the change of an offer of the next plan, or returns empty text if it needs no note.
func (r Review) offerChange(o *plan.Offer) phrase.Text {
	today := r.Office.Today()
	origin, existed := forms.Origin(r.Base, r.Next, o)
	if existed && origin.Times() == o.Times() && origin.From == o.From {
		return phrase.Text{}
	}

	name := i18n.Localize(r.Lang, forms.OfferName(r.Next, *o, r.Lang))
	after := forms.TimesText(o.Times(), r.Lang)
	if o.ChangesAfter(today) {
		before := forms.TimesText(o.Before, r.Lang)
		return phrase.T("bookingrules.changes_later", "Name", name, "Date", calendartext.FormatDate(o.From), "After", after, "Before", before)
	}

	// The change applies from today. It may be one that was pending, and now comes sooner.
	inForce := forms.TimesInForce(r.Base, r.Next, o, today)
	if existed && inForce != o.Times() && (inForce.Minutes != o.Minutes || origin.ChangesAfter(today)) {
		return phrase.T("bookingrules.changes_today", "Name", name, "After", after, "Before", forms.TimesText(inForce, r.Lang))
	}
	return phrase.Text{}
}

// unbookableNotes warns of the first few edited offers in which no appointment fits. The other notes
// would promise their hours to residents all the same.
func (r Review) unbookableNotes() (notes []page.Block) {
	const maxNotes = 3
	if len(r.Problems) > 0 { // places can be counted only in a valid plan
		return nil
	}

	previewer := preview.Previewer{Plan: r.Next, Lang: r.Lang, Office: r.Office}
	for _, o := range r.Next.Appointments {
		origin, existed := forms.Origin(r.Base, r.Next, &o)
		isAsBefore := existed && origin.Times() == o.Times() && origin.WalkIn == o.WalkIn && slices.Equal(origin.Desks, o.Desks)
		if isAsBefore || !slices.ContainsFunc(o.Services, r.Next.TakesBookings) || len(notes) == maxNotes {
			continue
		}

		if why := previewer.WhyNeverBookable(o); !why.Empty() {
			what := phrase.T("setup.unbookable", "Name", i18n.Localize(r.Lang, forms.OfferName(r.Next, o, r.Lang)))
			text := phrase.Literal(i18n.LocalizeAll(r.Lang, []phrase.Text{what, why}))
			notes = append(notes, note("unbookable "+string(o.ID), page.Warning, text))
		}
	}
	return notes
}
