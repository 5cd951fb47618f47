package calendareditor

import (
	"slices"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/office/calendar"
	"okienko/office/plan"
)

// A service's hours are normally limited to the hours of its department and building, unless the
// entry has Beyond set. Likewise, a building with its own weekly hours ignores an entry for the
// whole office, unless the entry names it. These steps of an [inquiry] find the hours that those
// rules would cut off, and either lift the limit or ask the user.

// mayBeCut reports whether an entry gives hours that a building's or a department's hours could limit.
func mayBeCut(e plan.CalendarEntry) bool {
	return (e.What == plan.OtherHours || e.What == plan.OfferedOnly) && e.HasHours()
}

// gainedBy returns the hours that free, a less limited version of e, would add. In each element, was
// is the limited hours and is the unlimited hours.
func (in inquiry) gainedBy(e, free plan.CalendarEntry) []hourChange {
	changes := hourChanges(in.planWith(e), in.planWith(free), namedSubjects(in.base, &e), in.dates)
	return filter(changes, hourChange.gains)
}

// askOwnWeek asks whether the office's new hours also apply to the buildings that have their own
// weekly hours. The answer yes adds those buildings to the entry.
func (in inquiry) askOwnWeek(e plan.CalendarEntry) (plan.CalendarEntry, []question) {
	if !mayBeCut(e) {
		return e, nil
	}

	// Try a version of the entry that names every building. The buildings that would gain hours
	// from it are the ones that ignore the entry now.
	everywhere := e
	everywhere.Who.Sites = joined(namedSubjects(in.base, &e)...).Sites
	cut := filter(subjectsIn(in.gainedBy(e, everywhere)), ofKind(siteKind))
	if cut == nil {
		return e, nil
	}

	if in.answer(ownWeekID) == yes {
		e.Who.Sites = slices.Concat(e.Who.Sites, joined(cut...).Sites)
	}
	return e, []question{yesOrNo(ownWeekID, "dates.ask.own_week", phrase.Literal(in.namesOf(cut)), no)}
}

// askBeyond lets the typed hours apply even where the building or department is closed. It asks
// first if the user may not have intended that. Where it decides without a question, it returns a
// remark that says so.
func (in inquiry) askBeyond(e plan.CalendarEntry) (_ plan.CalendarEntry, _ []question, remarks []page.Block) {
	if !mayBeCut(e) {
		return e, nil, nil
	}

	free := e
	free.Beyond = true
	cut := in.gainedBy(e, free)
	if cut == nil { // The limit takes nothing away, so Beyond stays as it was stored.
		e.Beyond = in.form.old.Beyond
		return e, nil, nil
	}

	const remarkID = "goes_beyond"
	day := in.dayText(cut[0].date)
	limited, unlimited := in.hoursOrClosed(cut[0].was), in.hoursOrClosed(cut[0].is)

	lacksRight := !in.maySave(free) && in.maySave(e) && !in.form.old.Beyond
	if lacksRight {
		return e, nil, []page.Block{warning(remarkID, phrase.T("dates.stays_within", "Day", day, "Hours", limited))}
	}
	if !in.mayBeUnintended(e, cut) {
		return free, nil, []page.Block{remark(remarkID, phrase.T("dates.goes_beyond", "Day", day, "Hours", unlimited))}
	}

	hint := phrase.T("dates.ask.beyond_hint", "Day", day, "Yes", unlimited, "No", limited)
	e.Beyond = in.answer(beyondID) == yes
	return e, []question{yesOrNo(beyondID, "dates.ask.beyond", hint, no)}, nil
}

// mayBeUnintended reports whether the user may have overlooked the hours that would be cut. For
// example, "9-16" for all of December says nothing about Fridays, when the building closes at 14,
// nor about its lunch break.
func (in inquiry) mayBeUnintended(e plan.CalendarEntry, cut []hourChange) bool {
	old := &in.form.old
	hasStoredHours := e.Hours == old.Hours && e.Week == old.Week && e.Opens == old.Opens && e.Closes == old.Closes
	if hasStoredHours && !old.Beyond { // These hours were stored with the limit.
		return true
	}

	fillsBreak := func(s hourChange) bool {
		return s.is.Outside(s.was).Within(calendar.Span{From: s.was.From, To: s.was.To}).Valid()
	}
	if slices.ContainsFunc(cut, fillsBreak) {
		return true
	}

	hasRange := slices.ContainsFunc(e.When.Days, func(r calendar.Range) bool { return r.From != r.To })
	if e.Week != (calendar.Week{}) || !hasRange { // The user has given each day its hours.
		return false
	}

	// The entry gives the same hours to a range of days. If they fit uncut on some open day, the
	// user may have had that day in mind, and overlooked the others.
	within := in.planWith(e)
	fitsAsItIs := func(d calendar.Date) bool {
		isCut := slices.ContainsFunc(cut, func(s hourChange) bool { return s.date == d })
		return !isCut && plannedHours(within.On(d), cut[0].subject).Valid()
	}
	return slices.ContainsFunc(in.dates, fitsAsItIs)
}
