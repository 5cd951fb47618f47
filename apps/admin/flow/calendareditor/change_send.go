package calendareditor

import (
	"okienko/apps/admin/flow/nav"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/office"
	"okienko/office/plan/edit"
	"okienko/office/queue"
)

// A reviewed [change] is sent to the office, and the answer arrives later. Most changes are one command.
// Weekly hours that come with a closure of some weekdays are two, so such a change can be half done.
// This file sends a change, and afterwards keeps in m.undo the change that reverses what was stored.

// send asks the office to apply c. The result arrives in [Model.onOutcome].
func (m *Model) send(c change) {
	command := m.commandFor(c)
	if adopt, isPlan := command.(queue.AdoptPlan); isPlan {
		c.before = m.plan
		adopt.Plan = edit.Clone(adopt.Plan)
		command = adopt
	}

	commands := []office.Command{command}
	if c.closure != nil { // The closure goes last, so that no duty is cancelled if the hours are refused.
		closure := *c.closure
		closure.keepsBookings = c.keepsBookings
		commands = append(commands, m.commandFor(closure))
	}
	m.request(m.nav.Send(c, commands...)...)
}

// onOutcome handles the result of a change that was sent. After a success it returns to the
// calendar and offers Undo.
func (m *Model) onOutcome(o nav.Outcome[change]) {
	m.cachedFor = cacheKey{} // makes refresh recompute everything

	if !o.Done {
		if o.Refusal != nil && o.Refusal.Code == queue.OldPlan {
			m.nav.Warn(phrase.T("setup.line_old"))
		}

		// The hours are sent first and the closure second. An answer means that the hours were
		// accepted, so only the closure has failed.
		if o.Job.closure != nil && len(o.Answers) > 0 {
			m.onHalfDone(o.Job)
		}
		return
	}

	c := o.Job
	savedForm := c.to.ID != "" && isSame(c.to, m.draft.entry)
	removedForm := c.kind() == removal && c.from.ID == m.form.old.ID
	if savedForm || removedForm { // If the result is late, the form may already contain another entry.
		m.closeForm()
	}

	m.nav.GoHome()
	m.undo = change{}
	if c.isUndo {
		m.nav.Inform(phrase.T("setup.line_undone"))
		return
	}

	m.undo = m.reverse(c)
	m.nav.SetNotice(page.StatusLine{Text: phrase.T("setup.line_applied"), Action: page.Button(undoID, phrase.T("setup.do_undo_now"), "")})
}

// onHalfDone handles a change whose hours were saved but whose closure was not. It adjusts Undo to
// match what is stored. After an ordinary change, Undo reverses only the hours. After a half-done
// undo, Undo repeats the part that is still missing, which is the closure.
func (m *Model) onHalfDone(c change) {
	if c.isUndo {
		m.undo = *c.closure
		m.undo.isUndo = true
		return
	}

	c.closure = nil
	m.undo = m.reverse(c)
	if isSame(c.to, m.draft.entry) {
		m.closeForm()
	}

	m.nav.GoHome()
	undo := page.Button(undoID, phrase.T("setup.do_undo_now"), "")
	m.nav.SetNotice(page.StatusLine{Severity: page.Warning, Text: phrase.T("dates.half_saved"), Action: undo})
}
