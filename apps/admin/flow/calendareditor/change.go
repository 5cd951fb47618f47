package calendareditor

import (
	"cmp"

	"okienko/apps/admin/flow/displaced"
	"okienko/apps/admin/flow/nav"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/office"
	"okienko/office/calendar"
	"okienko/office/plan"
	"okienko/office/plan/edit"
	"okienko/office/queue"
)

// Saving, removing and undoing are all expressed as a [change], and this file turns a change into
// commands.
//
// The legacy fields are the closures, special hours and absences that a plan stored before it had a
// calendar. Their dates are listed like entries, under IDs for which IsOld is true.

// change replaces one calendar entry with another. If from is zero it adds an entry, and if to is
// zero it removes one.
type change struct {
	from, to plan.CalendarEntry
	isUndo   bool
	closure  *change // of a second entry that closes some weekdays (see [composer.closeWeekdays]); never modified

	keepsBookings bool // see [queue.SaveEntry]

	// If edit is set, it modifies the plan's legacy fields directly, and from and to are unused. It
	// serves [pageBuilder.unexpectedOpeningPrompt], and the undoing of changes to those fields.
	edit     func(*plan.Plan)
	about    phrase.Text // describes the edit in the review
	revision int         // of the plan that the edit is meant for

	before *plan.Plan // the plan to go back to; set only if the change is sent as a whole plan
}

func (c change) isZero() bool { return c.from.ID == "" && c.to.ID == "" && c.edit == nil }

// mayAffect reports whether c may change anything on a date. A season also decides the days that it
// does not name, and the legacy fields have rules of their own.
func (c change) mayAffect(date calendar.Date) bool {
	isOfSeason := c.from.What == plan.OfferedOnly || c.to.What == plan.OfferedOnly
	if isOfSeason || c.edit != nil || c.from.ID.IsOld() {
		return true
	}
	return c.from.When.Has(date) || c.to.When.Has(date) || c.closure != nil && c.closure.mayAffect(date)
}

// affectedAppointments returns the appointments that c may affect. Today's are among them, since any
// change brings today's hours into line with the plan.
func (m *Model) affectedAppointments(c change) displaced.Calendar {
	today := m.today()
	return m.appointments.OnDates(func(date calendar.Date) bool { return date == today || c.mayAffect(date) })
}

// planAfter returns the plan as it would be after c. The current plan is not modified. An entry ID
// for which IsOld is true refers to dates in the plan's legacy fields.
func (m *Model) planAfter(c change) *plan.Plan {
	p := *m.plan
	if c.closure != nil {
		p = *m.planAfter(*c.closure)
	}

	switch {
	case c.edit != nil:
		c.edit(&p)
	case c.to.ID == "": // a removal
		return p.WithoutEntry(c.from.ID)
	case c.from.ID.IsOld(): // legacy dates become a calendar entry, with another ID
		return p.WithoutEntry(c.from.ID).WithEntry(c.to)
	default:
		return p.WithEntry(c.to)
	}
	return &p
}

// commandFor returns the command that carries out c, without c.closure. A change to the legacy
// fields has no command of its own, so it is sent as a whole plan.
func (m *Model) commandFor(c change) office.Command {
	// The office compares the version to detect that somebody else has changed the entry meanwhile.
	c.to.Version = c.from.Version
	switch {
	case c.edit != nil:
		p := m.planAfter(c)
		p.Revision = m.plan.Revision + 1
		return queue.AdoptPlan{Plan: *p, KeepBookings: c.keepsBookings}
	case c.to.ID == "":
		return queue.RemoveEntry{Entry: c.from.ID, Version: c.from.Version, KeepBookings: c.keepsBookings}
	case c.from.ID.IsOld():
		return queue.SaveEntry{Entry: c.to, Replaces: c.from.ID, KeepBookings: c.keepsBookings}
	}
	return queue.SaveEntry{Entry: c.to, KeepBookings: c.keepsBookings}
}

// withStoredVersion returns c with the version that its entry has in the current plan. It returns
// false if somebody has changed or removed that entry since c was made or, if c is a direct edit,
// if the plan has a new revision.
func (m *Model) withStoredVersion(c change) (change, bool) {
	if c.closure != nil {
		closure, isCurrent := m.withStoredVersion(*c.closure)
		if !isCurrent {
			return c, false
		}
		c.closure = &closure
	}

	if c.from.ID == "" {
		return c, c.edit == nil || c.revision == m.plan.Revision
	}

	stored, isThere := m.plan.Entry(c.from.ID)
	c.from.Version = stored.Version
	return c, isThere && isSame(stored, c.from)
}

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
	removedForm := c.to.ID == "" && c.from.ID == m.form.old.ID && c.edit == nil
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

// reverse returns the change that undoes c. If c was sent as a whole plan, the result restores the
// legacy fields of the previous plan.
func (m *Model) reverse(c change) change {
	if c.before != nil {
		return change{
			isUndo:   true,
			about:    phrase.T("setup.undo_lead"),
			revision: c.before.Revision + 1, // the revision that c has made; any later change forbids the undo
			edit: func(p *plan.Plan) {
				p.Hours = c.before.Hours
				p.Sites = c.before.Sites
				p.Units = c.before.Units
				p.Services = c.before.Services
				p.Absences = c.before.Absences
			},
		}
	}

	back := change{from: c.to, to: c.from, isUndo: true}
	if c.closure != nil {
		back.closure = &change{from: c.closure.to, to: c.closure.from}
	}
	if c.from.ID.IsOld() { // Dates from the legacy fields come back as a calendar entry, which needs an ID.
		back.to = m.plan.Tidied(back.to)
		back.to.ID = cmp.Or(c.to.ID, m.newID())
	}
	return back
}
