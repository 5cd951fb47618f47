package content

import (
	"time"

	"okienko/office/plan"
	"okienko/office/queue"
	"okienko/office/signage"
)

// An item that nobody takes down goes on telling residents something that may have become false. This
// file decides when to ask about a published item. Its age is counted from when it was last published
// (Switched), or from its own later beginning. Saving the same edition again confirms it.

// staleReason is a reason to ask whether a published item is still true. The item does not change
// until somebody answers.
type staleReason int

const (
	notStale      staleReason = iota
	oldWithoutEnd             // it is old, and nobody chose that it stays for ever
	openOutage                // an outage, a typed warning or an urgent item without an end
	cutShort                  // it says "until further notice", and has an end
	officeOpen                // it says that the office is closed, and the calendar does not
)

const (
	firstOutageCheck = 2 * 24 * time.Hour
	nextOutageCheck  = 7 * 24 * time.Hour // roadworks last for months
	oneMonth         = daysInMonth * 24 * time.Hour
)

// staleReasonOf returns why an item may be out of date, or notStale.
func (ov *officeView) staleReasonOf(item signage.Item) staleReason {
	e := item.Live
	if _, isOpen := ov.missingClosureOf(item, e); isOpen {
		return officeOpen
	}
	if e == nil || !needsEnd(e) {
		return notStale
	}

	// This question stays for a month after the end, since the item may be needed back.
	if end := e.Schedule.Until; end != 0 {
		if ov.now < end.Add(oneMonth) && saysFurtherNotice(&e.Content) && !item.IsConfirmed() {
			return cutShort
		}
		return notStale
	}

	if e.Content.Kind == signage.Outage || e.Content.Kind == signage.Warnings || e.Urgent {
		if outageCheck(item) <= ov.now {
			return openOutage
		}
		return notStale
	}

	if !e.ForEver && e.Consent.Until == 0 && ov.ageCheck(item) <= ov.now {
		return oldWithoutEnd
	}
	return notStale
}

// outageCheck returns when an outage without an end is questioned: after two days, and again a week
// after each time that somebody confirms it.
func outageCheck(item signage.Item) queue.Moment {
	first := beginning(item.Live, item.Switched).Add(firstOutageCheck)
	if item.Changed >= first && item.IsConfirmed() {
		return item.Changed.Add(nextOutageCheck)
	}
	return first
}

// ageCheck returns when any other item without an end is questioned: when its own dates would have
// ended it, or else after a month. One that hides all other items is questioned after its first day.
func (ov *officeView) ageCheck(item signage.Item) queue.Moment {
	if implied := ov.impliedEnd(item.Live, item.Switched); implied != 0 {
		return implied
	}
	begins := beginning(item.Live, item.Switched)
	if item.Live.HidesOthers() {
		return ov.endOfDay(begins)
	}
	return begins.Add(oneMonth)
}

// isResponsibleFor reports whether the user is asked about an item. That applies to its author, and
// to whoever publishes for its unit.
func (ap *approval) isResponsibleFor(item signage.Item) bool {
	if ap.office.may(plan.PublishContent, item.Unit) {
		return true
	}
	isAuthor := item.Author == string(ap.office.env.User)
	return isAuthor && ap.office.may(plan.WriteContent, item.Unit)
}
