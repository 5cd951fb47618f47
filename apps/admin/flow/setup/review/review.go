// Package review works out what the user reads before another configuration, or plan, is put in force.
// A [Review] holds both plans and the office's state, and its methods are pure functions of those:
//
//   - [Review.Rows] lists problems, omissions and changes, each with the path of its form.
//   - [Review.Notes] says what follows from the changes.
//   - [Review.Blocker], [Review.Question] and [Review.LockOut] say what stands in the way.
package review

import (
	"slices"
	"strconv"

	"okienko/apps/admin/flow/displaced"
	"okienko/apps/admin/flow/setup/draft"
	"okienko/apps/admin/flow/setup/forms"
	"okienko/apps/admin/flow/setup/inconsistency"
	"okienko/apps/admin/flow/setup/live"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/office/booking"
	"okienko/office/plan"
)

// Purpose says why another plan is about to be put in force.
type Purpose int

// The purposes of a review.
const (
	Apply Purpose = iota // the next plan is the user's draft
	Undo                 // the next plan is the one that was in force before
)

// Review is everything that a review is derived from. Its methods change nothing.
type Review struct {
	Purpose Purpose
	Base    *plan.Plan // the plan in force
	Next    *plan.Plan // the plan that would follow it
	Office  live.Office
	Lang    string

	// These fields describe a draft, and are empty for an undo.
	Problems           []plan.Problem       // what the office would refuse in Next
	InvalidInputs      []draft.InvalidInput // typed texts that did not parse
	HasOwnCalendar     bool                 // it brings calendar entries of its own
	RepeatsLostChanges bool                 // it repeats what a restore from a backup has lost
}

// OfDraft returns the review of a draft.
func OfDraft(d *draft.Draft, office live.Office, lang string) Review {
	return Review{
		Purpose:            Apply,
		Base:               d.Base(),
		Next:               d.Plan(),
		Office:             office,
		Lang:               lang,
		Problems:           d.Problems(),
		InvalidInputs:      d.InvalidInputs(),
		HasOwnCalendar:     d.HasOwnCalendar(),
		RepeatsLostChanges: d.RepeatsLostChanges(),
	}
}

// OfUndo returns the review of going back to the plan that was in force before the draft's base.
func OfUndo(d *draft.Draft, office live.Office, lang string) Review {
	return Review{Purpose: Undo, Base: d.Base(), Next: d.Previous(), Office: office, Lang: lang}
}

// Notes returns what follows from the changes, for showing above their table. days is the result of
// [Review.Days].
func (r Review) Notes(days *Days) []page.Block {
	effects := slices.Concat(
		r.unbookableNotes(),
		r.offerNotes(),
		r.dayNotes(days),
		r.retirementNotes(),
		r.inconsistencyNotes(),
		r.Office.Bookings.RoomNotes(r.Next, r.Office.Now),
		ErasureNotes(r.Base, r.Next, r.Office.Today()),
	)
	if r.Purpose == Undo {
		return slices.Concat(r.displacementNotes(), effects)
	}
	return slices.Concat(r.draftNotes(), effects)
}

// draftNotes returns the notes that open the review of a draft.
func (r Review) draftNotes() (notes []page.Block) {
	if r.RepeatsLostChanges {
		notes = append(notes, note("", page.Info, phrase.T("restore.review")))
	}

	if len(r.Problems)+len(r.InvalidInputs) > 0 {
		notes = append(notes, note("", page.Warning, phrase.T("setup.changes_problems")))
	} else {
		notes = append(notes, r.displacementNotes()...)
	}

	// The first parking reason of an office's own brings the default reasons along, which nobody typed.
	isListed := func(reason plan.Reason) bool { return slices.Contains(r.Next.ParkReasons, reason) }
	if len(r.Base.ParkReasons) == 0 && slices.ContainsFunc(forms.DefaultParkReasons(), isListed) {
		notes = append(notes, note("", page.Info, phrase.T("review.why_reasons")))
	}
	return append(notes, r.pastNotes()...)
}

// Displaced returns the appointments for which the next plan leaves no place, as when the office will
// be closed then.
func (r Review) Displaced() []booking.Booking {
	return r.Office.Bookings.DisplacedByPlan(r.Next, r.Office.Now)
}

// displacementNotes warns of displaced appointments, and counts those that are kept although the next
// plan no longer offers their times.
func (r Review) displacementNotes() (notes []page.Block) {
	if bookings := r.Displaced(); len(bookings) > 0 {
		notes = append(notes, displaced.WarningText(bookings), smallPrint(phrase.T("displaced.list_first")))
	}
	if kept := r.Office.Bookings.OutsideOffers(r.Next, r.Office.Now); kept > 0 {
		notes = append(notes, note("outlasting", page.Info, phrase.Plural("displaced.outlasting", kept)))
	}
	return notes
}

// retirementNotes warns of each service that has coming appointments, but can no longer be booked.
func (r Review) retirementNotes() (notes []page.Block) {
	for _, s := range r.Base.Services {
		endsBooking := r.Base.OffersOf(s.ID) != nil && r.Next.OffersOf(s.ID) == nil
		if endsBooking && r.Office.Bookings.HasComingAppointment(s.ID, r.Office.Now) {
			notes = append(notes, note("retired "+string(s.ID), page.Warning, phrase.T("facts.retired", "Name", s.Name.In(r.Lang))))
		}
	}
	return notes
}

// maxInconsistencyNotes limits the notes, so that the review's table stays in sight.
const maxInconsistencyNotes = 3

// inconsistencyNotes warns of the settings that the next plan makes contradict each other.
func (r Review) inconsistencyNotes() (notes []page.Block) {
	found := r.inconsistencies().Introduced()
	for i, one := range found[:min(len(found), maxInconsistencyNotes)] {
		notes = append(notes, note("difference "+strconv.Itoa(i), page.Warning, one.Text))
	}
	if more := len(found) - maxInconsistencyNotes; more > 0 {
		notes = append(notes, smallPrint(phrase.T("facts.more", "Number", strconv.Itoa(more))))
	}
	return notes
}

func (r Review) inconsistencies() inconsistency.Finder {
	return inconsistency.Finder{Plan: r.Next, Before: r.Base, Office: r.Office, Lang: r.Lang}
}

func note(id string, severity page.Severity, text phrase.Text) page.Block {
	return page.Block{Kind: page.Note, ID: id, Severity: severity, Text: text}
}

func smallPrint(text phrase.Text) page.Block { return page.Block{Kind: page.SecondaryText, Text: text} }
