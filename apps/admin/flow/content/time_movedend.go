package content

import (
	"okienko/internal/text/phrase"
	"okienko/office/queue"
	"okienko/office/signage"
)

// An item has an event, such as a concert, and an end, at which it leaves the screens. This file
// decides what becomes of the end when the user changes the event's time.
//
// An end that a person chose was chosen for the event's old date. It stays, unless the item was shown
// on the event's day and would now leave the screens before the event begins. If the end is only
// doubtful, publishing asks about it.

// setEvent gives the edited item the event's time of to.
func (it editedItem) setEvent(to signage.Content) {
	w := it.buffer
	saved := it.savedEdition()
	switch {
	case w.Typed["until"].Text != "": // an end that was typed in this draft always stays
	case it.endFollowsEvent(saved, &to):
		w.replaceEnd(endImplied)
	case it.hasSavedEnd(saved):
		w.chooseEnd(it.office.movedEnd(saved, &to))
	}

	c := &w.Edition.Content
	c.At, c.Until, c.Timing = to.At, to.Until, to.Timing
}

// savedEdition returns the newest edition that the office has of the edited item, or nil.
func (it editedItem) savedEdition() *signage.Edition {
	item, _ := it.office.signage.Item(it.buffer.Item)
	return item.Edition()
}

// endFollowsEvent reports whether the item should end with its event, once that has the time of to.
// saved is the item's saved edition, or nil.
func (it editedItem) endFollowsEvent(saved *signage.Edition, to *signage.Content) bool {
	e := &it.buffer.Edition
	endedWithEvent := !e.ForEver && e.Schedule.Until == it.office.eventEnd(&e.Content) && !it.hasSavedEnd(saved)
	becomesEndless := isDatedFurtherNotice(to) && !isDatedFurtherNotice(&e.Content) && !e.HidesOthers()

	// For example, an outage was put up for a week, and the user then learns that it ends tonight.
	endBecomesKnown := it.office.eventEnd(to) != 0 && it.hasProvisionalEnd(saved)
	return endedWithEvent || becomesEndless || endBecomesKnown
}

// hasProvisionalEnd reports whether the edited item still has the end that was chosen for an
// outage, or for something with a first day, before anybody knew when that would be over.
func (it editedItem) hasProvisionalEnd(saved *signage.Edition) bool {
	if saved == nil {
		return false
	}
	c, w := &saved.Content, it.buffer
	wasOpen := (c.Kind == signage.Outage || c.At != 0) && it.office.eventEnd(c) == 0
	return wasOpen && saved.Schedule.Until == w.Edition.Schedule.Until && w.end != endNever
}

// hasSavedEnd reports whether the edited item has the end that a person chose for its saved
// edition, or the end that movedEnd has made of it.
func (it editedItem) hasSavedEnd(saved *signage.Edition) bool {
	if saved == nil || it.buffer.end != endChosen {
		return false
	}
	end, e := saved.Schedule.Until, &it.buffer.Edition
	wasChosen := end != 0 && end != it.office.eventEnd(&saved.Content)
	return wasChosen && e.Schedule.Until == it.office.movedEnd(saved, &e.Content)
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
func (it editedItem) movedEndPrompt() (textPrompt, bool) {
	ov, was, e := it.office, it.earlierEdition(), &it.buffer.Edition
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
		manualFix: dateMismatch{variant: it.mainVariant(), field: "until"},
		keepLabel: phrase.T("wordcheck.relative.keep"),
	}
	if newEnd := ov.eventEnd(&e.Content); newEnd != 0 {
		q.fixLabel = phrase.T("wordcheck.end.event", "When", ov.typedMoment(newEnd, dayEnd))
		q.fix = func() { it.buffer.chooseEnd(newEnd) }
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
