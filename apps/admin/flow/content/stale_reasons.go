package content

import (
	"time"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/screen"
	"okienko/office/plan"
	"okienko/office/signage"
)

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

// staleReasonOf returns why an item may be out of date, or notStale. For example, an outage without
// an end is questioned after two days, and again a week after each time that somebody confirms it.
func (mo *monitor) staleReasonOf(item signage.Item) staleReason {
	e := item.Live
	if _, isOpen := mo.office.missingClosureOf(item, e); isOpen {
		return officeOpen
	}
	if e == nil || !needsEnd(e) {
		return notStale
	}

	// Switched is when the item was last published or taken down. The item's age is counted from
	// then, or from its own later beginning.
	begins := beginning(e, item.Switched)
	switch end := e.Schedule.Until; {
	case end != 0: // the question stays for a month after the end, since the item may be needed back
		if mo.office.now < end.Add(oneMonth) && saysFurtherNotice(&e.Content) && !item.IsConfirmed() {
			return cutShort
		}
	case e.Content.Kind == signage.Outage || e.Content.Kind == signage.Warnings || e.Urgent:
		due := begins.Add(firstOutageCheck)
		if item.Changed >= due && item.IsConfirmed() {
			due = item.Changed.Add(nextOutageCheck)
		}
		if due <= mo.office.now {
			return openOutage
		}
	case !e.ForEver && e.Consent.Until == 0:
		// An item without an end is questioned after a month. If an end would follow from its
		// dates, it is questioned at that time, and one that hides all other items after its first
		// day.
		due := begins.Add(oneMonth)
		if implied := mo.office.impliedEnd(e, item.Switched); implied != 0 {
			due = implied
		} else if e.HidesOthers() {
			due = mo.office.endOfDay(begins)
		}
		if due <= mo.office.now {
			return oldWithoutEnd
		}
	}
	return notStale
}

// staleText returns the question about an item that may be out of date.
func (mo *monitor) staleText(item signage.Item) phrase.Text {
	e := item.Live
	title := mo.office.localize(titleOf(item.Live))
	switch reason := mo.stale.reasons[item.ID]; {
	case reason == officeOpen:
		return phrase.T("showtime.office.doubt", "Title", title)
	case reason == openOutage:
		return phrase.T("editor.doubt.outage", "Title", title)
	case reason == cutShort && mo.office.hasPastDate(e):
		return phrase.T("editor.doubt.ended", "Title", title, "Day", mo.office.momentInSentence(e.Schedule.Until, dayEnd))
	case reason == cutShort:
		return phrase.T("editor.doubt.ends", "Title", title, "Day", mo.office.momentInSentence(e.Schedule.Until, dayEnd))
	}
	published := mo.office.momentOn(mo.office.dateOf(item.Switched), 0)
	return phrase.T("editor.overdue", "Day", mo.office.momentInSentence(published, dayStart))
}

// staleNote asks beside an item whether it is still true. The item's usual buttons take it down or
// give it another end.
func (pb *itemPages) staleNote(item signage.Item) {
	pb.missingClosureNote(item)
	reason := pb.monitor.stale.reasons[item.ID]
	if item.Live != nil && reason != notStale && reason != officeOpen && pb.office.worksFor(item.Unit) {
		pb.Warning(pb.monitor.staleText(item), pb.staleAnswers(item)...)
	}
}

// staleAnswers returns the buttons that answer the question. Each saves the published edition again.
func (pb *itemPages) staleAnswers(item signage.Item) (all []screen.Item) {
	e := *item.Live
	reason := pb.monitor.stale.reasons[item.ID]
	// A newer edition that differs only in its screens does not count as a correction.
	e.Audience = item.Edition().Audience
	isSent := item.Phase == signage.Published || item.Phase == signage.Submitted
	if !sameEdition(&e, item.Edition()) || !isSent {
		return nil // an answer would replace somebody's correction
	}

	if reason == openOutage {
		return pb.resend("still_holds", item, e)
	}

	endless := e
	if !e.HidesOthers() {
		endless.Schedule.Until = 0
		endless.ForEver = true
		all = pb.resend("keep_for_ever", item, endless)
		if all != nil && pb.office.hasPastDate(&e) {
			all[0].Label = phrase.T("editor.do.show_again")
		}
	}
	if reason == cutShort {
		all = append(all, pb.resend("keep_end", item, e)...)
	}
	return all
}

// resend returns a button that saves an edition in the item's phase, or submits it if the user may
// not publish it.
func (pb *itemPages) resend(id string, item signage.Item, e signage.Edition) []screen.Item {
	c := pb.approval.orSubmitted(signage.SaveItem{Ref: item.Ref(), Edition: e, Phase: item.Phase})
	done := id
	if c.Phase == signage.Submitted {
		done = pb.office.saveID(c, string(c.Phase))
	}

	if pb.office.env.Forbids(c) != nil {
		return nil
	}
	return []screen.Item{pb.button(id, func() { pb.sender.send(c, c.Ref, pb.office.doneText(done, &e)) })}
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
