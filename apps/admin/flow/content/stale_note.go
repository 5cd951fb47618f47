package content

import (
	"okienko/internal/text/phrase"
	"okienko/internal/ui/screen"
	"okienko/office/signage"
)

// A published item may no longer be true, such as an outage without an end; see [staleReason]. Its
// details then ask whether it still holds. An answer saves the published edition again, as it is or
// without an end, and the rules take that as a confirmation.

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
