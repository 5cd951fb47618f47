package content

import (
	"okienko/internal/text/phrase"
	"okienko/office/queue"
	"okienko/office/signage"
)

// An end that a person chose was chosen for the event's old date. When the event moves, that end
// stays, unless the item was shown on the event's day and would now leave the screens before the
// event begins. If the end is only doubtful, publishing asks about it.

// followsStoredEnd reports whether the edited item has the end that movedEnd gives it, so that the
// user has not chosen another since it was saved.
func (ed *editor) followsStoredEnd(stored *signage.Edition) bool {
	w, end := &ed.buffer, stored.Schedule.Until
	wasChosen := end != 0 && end != ed.office.eventEnd(&stored.Content)
	isUntouched := !w.HasImpliedEnd && w.Typed["until"].Text == ""
	return wasChosen && isUntouched && w.Edition.Schedule.Until == ed.office.movedEnd(stored, &w.Edition.Content)
}

// movedEnd returns the end for a stored edition whose event gets the time of to. It always starts
// from the stored end, so a half-typed date leaves no trace.
func (ov *officeView) movedEnd(stored *signage.Edition, to *signage.Content) queue.Moment {
	end, begins := stored.Schedule.Until, stored.Content.At
	reachedOldDay := begins != 0 && ov.endOfDay(end-1) >= ov.endOfDay(begins)
	missesEvent := to.At > begins && end <= to.At
	if newEnd := ov.eventEnd(to); reachedOldDay && missesEvent && newEnd != 0 {
		return newEnd
	}
	return end
}

// movedEndPrompt asks about an unchanged end if the event has a new last day, and the end is before
// that day or still on the old one. It may be right, for example as the deadline for signing up.
func (ed *editor) movedEndPrompt() (textPrompt, bool) {
	ov, was, e := ed.office, ed.earlierEdition(), &ed.buffer.Edition
	end := e.Schedule.Until
	if was == nil || end == 0 || end != was.Schedule.Until || !hasEvent(&e.Content) {
		return textPrompt{}, false
	}

	lastShown, oldDay, newDay := ov.endOfDay(end-1), ov.lastEventDay(&was.Content), ov.lastEventDay(&e.Content)
	isDoubtful := lastShown < newDay || lastShown == oldDay
	if newDay == oldDay || newDay <= ov.now || !isDoubtful {
		return textPrompt{}, false
	}

	q := textPrompt{
		id:        "moved_end",
		text:      phrase.T("wordcheck.moved_end.question", "When", ov.typedPeriod(e.Content), "Day", ov.momentInSentence(end, dayEnd)),
		manualFix: dateMismatch{variant: ed.mainVariant(), field: "until"},
		keepLabel: phrase.T("wordcheck.relative.keep"),
	}
	if newEnd := ov.eventEnd(&e.Content); newEnd != 0 {
		q.fixLabel = phrase.T("wordcheck.end.event", "When", ov.typedMoment(newEnd, dayEnd))
		q.fix = func() { ed.chooseEnd(newEnd, false) }
	}
	return q, true
}

// lastEventDay returns the end of the last day that an event's time names, or zero if it names none.
func (ov *officeView) lastEventDay(c *signage.Content) queue.Moment {
	if !hasEvent(c) {
		return 0
	}
	return ov.endOfDay(max(c.At, c.Until-1))
}
