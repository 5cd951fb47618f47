package calendareditor

import (
	"slices"

	"okienko/office/calendar"
	"okienko/office/plan"
)

// While a manager edits a calendar entry, the form says if an existing entry would override it, or if it
// would leave an existing entry without any effect (see conflicts.go). Computing days is slow, and many
// overlaps are intended. So this file first picks the pairs that are worth a look, from nothing but
// their periods and their subjects: the buildings, services and so on to which they apply.

// neverConflicts reports whether an entry is of a kind that neither overrides another nor is overridden.
func neverConflicts(e *plan.CalendarEntry) bool {
	return e.What == plan.OnlySentence || e.What == plan.NoNewBookings
}

// mayLoseTo reports whether it would deserve a warning if other overrode edited. It does not if
// other is an ordinary exception to edited, such as one department's hours within the office's
// hours, or a day off within new weekly hours.
func (m *Model) mayLoseTo(edited, other *plan.CalendarEntry) bool {
	otherSubjects := split(other.Who)
	coversASubject := slices.ContainsFunc(split(edited.Who), func(s subject) bool { return s.isWithin(m.plan, otherSubjects...) })
	if !coversASubject {
		return false
	}
	if m.coversPeriod(other.When, edited.When) { // edited might never apply
		return true
	}

	// other covers only some of the days.
	isTemporaryException := other.When.HasEnd() && !edited.When.HasEnd()
	if edited.What == plan.Closed || isTemporaryException {
		return false
	}
	if other.What != plan.Closed {
		return true
	}

	// "Closed on Wednesdays" contradicts hours for Wednesdays, but not hours for July.
	namesWeekdays := len(edited.When.Weekdays) > 0 || edited.Week != calendar.Week{}
	closesEveryWeek := len(other.When.Weekdays) > 0 || !other.When.HasEnd()
	return namesWeekdays && closesEveryWeek
}

// mayReplace reports whether edited covers all the subjects and days of other, and so could leave
// other without any effect.
func (m *Model) mayReplace(edited, other *plan.CalendarEntry) bool {
	// Three kinds of pair are not reported: two plain closures, which agree; an open-ended entry
	// and a temporary exception to it; and a room or an absence together with hours, which both
	// apply.
	areClosures := edited.What == plan.Closed && !edited.HasHours() && other.What == plan.Closed && other.Except.IsZero()
	isTemporaryException := edited.What != plan.Closed && !edited.When.HasEnd() && other.When.HasEnd() // the shorter entry wins
	if areClosures || isTemporaryException || isRoomOrAbsence(edited) != isRoomOrAbsence(other) {
		return false
	}

	editedSubjects := split(edited.Who)
	keepsASubject := slices.ContainsFunc(split(other.Who), func(s subject) bool { return !s.isWithin(m.plan, editedSubjects...) })
	if keepsASubject {
		return false
	}

	// If both entries are open-ended, one succeeds the other. Only the days from the start of the
	// edited entry are then in question.
	rest := other.When
	if !edited.When.HasEnd() && !rest.HasEnd() {
		rest.Days = edited.When.Days
	}
	return m.coversPeriod(edited.When, rest)
}

// coversPeriod reports whether outer includes the remaining days of inner. It is an estimate: outer
// must not end before inner, and must include the next [sampleDates] days of inner.
func (m *Model) coversPeriod(outer, inner calendar.Period) bool {
	endsSooner := outer.HasEnd() && (!inner.HasEnd() || outer.EndsBefore(inner.Bounds().To))
	if endsSooner {
		return false
	}
	return !slices.ContainsFunc(firstDates(inner, m.today()), func(d calendar.Date) bool { return !outer.Has(d) })
}

// isRoomOrAbsence reports whether an entry announces another room or an absence, rather than hours.
// Such an entry and a change of hours both apply, as anybody would expect.
func isRoomOrAbsence(e *plan.CalendarEntry) bool {
	return e.What == plan.Away || e.What == plan.OtherRoom
}
