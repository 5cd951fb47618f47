package calendareditor

import (
	"cmp"

	"okienko/apps/admin/flow/displaced"
	"okienko/internal/text/phrase"
	"okienko/office"
	"okienko/office/calendar"
	"okienko/office/plan"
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
	closure  *change // of a second entry that closes some weekdays (see form_closeddays.go); never modified

	keepsBookings bool // see [queue.SaveEntry]

	// If edit is set, it modifies the plan's legacy fields directly, and from and to are unused. It
	// serves [pageBuilder.unexpectedOpeningPrompt], and the undoing of changes to those fields.
	edit     func(*plan.Plan)
	about    phrase.Text // describes the edit in the review
	revision int         // of the plan that the edit is meant for

	before *plan.Plan // the plan to go back to; set only if the change is sent as a whole plan
}

// changeKind says what a change does.
type changeKind int

const (
	addition    changeKind = iota // to is a new entry
	removal                       // from goes
	replacement                   // to takes the place of from, under the same ID
	conversion                    // from is dates in the legacy fields, which become the entry to
	legacyEdit                    // edit modifies the legacy fields
)

func (c change) kind() changeKind {
	if c.edit != nil {
		return legacyEdit
	}
	if c.to.ID == "" {
		return removal
	}
	if c.from.ID == "" {
		return addition
	}
	if c.from.ID.IsOld() {
		return conversion
	}
	return replacement
}

// savesClosure reports whether c also saves a closure of some weekdays.
func (c change) savesClosure() bool { return c.closure != nil && c.closure.to.ID != "" }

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

// planAfter returns the plan as it would be after c. The current plan is not modified.
func (m *Model) planAfter(c change) *plan.Plan {
	p := *m.plan
	if c.closure != nil {
		p = *m.planAfter(*c.closure)
	}

	switch c.kind() {
	case legacyEdit:
		c.edit(&p)
		return &p
	case removal:
		return p.WithoutEntry(c.from.ID)
	case conversion:
		return p.WithoutEntry(c.from.ID).WithEntry(c.to)
	}
	return p.WithEntry(c.to)
}

// commandFor returns the command that carries out c, without c.closure. A change to the legacy
// fields has no command of its own, so it is sent as a whole plan.
func (m *Model) commandFor(c change) office.Command {
	// The office compares the version to detect that somebody else has changed the entry meanwhile.
	c.to.Version = c.from.Version
	switch c.kind() {
	case legacyEdit:
		p := m.planAfter(c)
		p.Revision = m.plan.Revision + 1
		return queue.AdoptPlan{Plan: *p, KeepBookings: c.keepsBookings}
	case removal:
		return queue.RemoveEntry{Entry: c.from.ID, Version: c.from.Version, KeepBookings: c.keepsBookings}
	case conversion:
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
