package content

import (
	"time"

	"okienko/office/queue"
	"okienko/office/signage"
)

// An item leaves the screens at its end, Schedule.Until, which is the midnight after its last day or
// some other moment. An edition that was meant to have no end says so in ForEver.
//
// The buffer stores only what the user has said about the end. Both fields of the edition are
// derived from that after each change, so an implied end moves with the event's date.

// endChoice is what the user has said about the end of the edited item.
type endChoice int

const (
	endAbsent       endChoice = iota // the user has cleared it, or it was saved without one
	endImplied                       // nothing was said, so it follows from the item, such as from its event
	endChosen                        // a day was typed or picked, and Schedule.Until holds it
	endNever                         // the user has chosen "until further notice" in this draft
	endNeverAsSaved                  // an earlier edition was saved so, perhaps before the end was known
)

// savedEnd returns the choice that keeps the end of a saved edition as it is.
func savedEnd(e *signage.Edition) endChoice {
	if e.Schedule.Until != 0 {
		return endChosen
	}
	if e.ForEver {
		return endNeverAsSaved
	}
	return endAbsent
}

// derivedEnd returns the edition's Schedule.Until and ForEver for the user's choice.
func (it editedItem) derivedEnd() (until queue.Moment, forEver bool) {
	w := it.buffer
	switch w.end {
	case endImplied:
		return it.safeImpliedEnd(), impliesNoEnd(&w.Edition)
	case endChosen:
		// A typed "10 days" moves with the first day of showing.
		if end, isRelative := it.office.endAfter(w.Typed["until"].Text, w.Edition.Schedule.From); isRelative {
			return end, false
		}
		return w.Edition.Schedule.Until, false
	case endNever, endNeverAsSaved:
		return 0, true
	}
	return 0, false
}

// safeImpliedEnd returns the end that follows from the edited item. It returns zero, so that
// publishing asks, if the item may still be wanted after its event.
func (it editedItem) safeImpliedEnd() queue.Moment {
	end := it.office.impliedEnd(&it.buffer.Edition, it.office.now)
	if it.buffer.looksBack(end, it.office.now) || it.outlivesEvent(end) {
		return 0
	}
	return end
}

// looksBack reports whether the edited item is about an event that ended recently, as
// congratulations are. The event's end then says nothing about the item's. An older date is
// probably mistyped, and a date that was copied, or has passed since it was typed, is stale.
func (w EditBuffer) looksBack(end, now queue.Moment) bool {
	c := &w.Edition.Content
	onlyAnnounces := c.Closes || c.Kind == signage.Outage || c.Kind == signage.Countdown

	// The end is stale if the item already had it, so that it has passed since it was typed, or if
	// the date came with a copy.
	isStale := w.Edition.Schedule.Until == end || w.CopyOf != nil && w.CopyOf.At == c.At
	endedLately := end <= now && now < end.Add(oneMonth)
	return c.At != 0 && !onlyAnnounces && !isStale && endedLately
}

// chooseEnd takes an end that the user has picked with a button.
func (w *EditBuffer) chooseEnd(at queue.Moment) {
	w.replaceEnd(endChosen)
	w.Edition.Schedule.Until = at
}

// replaceEnd takes a choice that was not made in the end's field, and so clears that field's text.
func (w *EditBuffer) replaceEnd(choice endChoice) {
	w.end = choice
	delete(w.Typed, "until")
}

// awaitsEnd reports whether the user has yet to say until when the edited item is shown.
func (w EditBuffer) awaitsEnd() bool { return lacksEnd(&w.Edition) }

// inheritsEnd reports whether a new file would leave the screens within a week, on the day that was
// chosen for the file that it replaces. Only the user knows whether it is a correction or next
// week's file.
func (w EditBuffer) inheritsEnd(item signage.Item, now queue.Moment) bool {
	end := w.Edition.Schedule.Until
	_, typed := w.Typed["until"]
	isUntouched := !typed && w.end == endChosen
	isEndOfLive := end != 0 && item.Live != nil && item.Live.Schedule.Until == end
	// The answer "a week" does not count its first day, so that end is up to eight days away.
	return w.HasNewFile && isUntouched && isEndOfLive && end.Since(now) <= (daysInWeek+1)*24*time.Hour
}
