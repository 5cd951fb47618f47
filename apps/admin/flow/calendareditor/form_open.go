package calendareditor

import (
	"cmp"

	"okienko/internal/text/calendartext"
	"okienko/internal/text/hourstext"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/office/calendar"
	"okienko/office/plan"
)

// The calendar has one form, which is opened for a stored entry or for a new one. This file fills it in,
// closes it, and keeps it in step with what colleagues do to the same entry.

// openEntry opens the form for e, as [Model.loadEntry] does. If the form contains an unsaved entry, the
// first call only warns.
func (m *Model) openEntry(e plan.CalendarEntry) {
	if m.MustWarn(OpeningAnother) {
		*m = m.Warn(OpeningAnother)
		return
	}
	m.loadEntry(e)
}

// loadEntry shows the form for the stored entry with e's ID. If there is none, it begins a new entry that is
// prefilled from e.
func (m *Model) loadEntry(e plan.CalendarEntry) {
	if stored, isStored := m.plan.Entry(e.ID); isStored {
		m.form = formOfStored(stored, m.plan, m.env.Lang)
		m.proposeSubjects(stored)
		m.loadImpliedAnswers()
		m.showForm(stored)
	} else {
		m.form = formOf(e, m.env.Lang)
		m.proposeSubjects(e)
		m.showForm(e)
	}
}

// proposeSubjects chooses to whom the form applies, if e says only what happens, such as a closure.
func (m *Model) proposeSubjects(e plan.CalendarEntry) {
	if e.Who.IsZero() && e.What != "" {
		m.chooseEffect(e.What)
	}
}

// loadImpliedAnswers answers the form's questions about a stored entry, such as whether a duty stays during a
// closure, so that the entry stays as it is. The questions are in the draft, which compose derives from the form.
func (m *Model) loadImpliedAnswers() {
	m.compose()
	for _, q := range m.draft.questions {
		if m.form.texts[q.id] == "" && q.implied != "" {
			m.form.set(q.id, q.implied)
		}
	}
}

// showForm turns to the form that was just filled in from e, with the entry's days in sight in the grid.
func (m *Model) showForm(e plan.CalendarEntry) {
	// The grid may show only one department's calendar, which would hide the entry.
	if !e.Who.IsZero() && !m.isInScope(&e) {
		widest := m.scopes()[0]
		m.scope = widest
	}

	m.compose()
	m.revealPeriod()
	m.nav.GoHome()
	m.focusOn(daysID)
}

// formOfStored returns the form that changes an entry of p.
func formOfStored(stored plan.CalendarEntry, p *plan.Plan, lang string) form {
	f := formOf(stored, lang)
	f.old = stored
	if !stored.ID.IsOld() { // dates from the plan's legacy fields are saved under a new ID
		f.id = stored.ID
	}

	// Weekly hours may have been saved together with a closure of some weekdays. That closure, and
	// not the hours, records the answers about those weekdays.
	closure := hourstext.ClosureOf(p, stored)
	f.loadAnswers(&closure)
	return f
}

// formOf returns a form that is filled in from e, with texts in the given language.
func formOf(e plan.CalendarEntry, lang string) form {
	f := form{
		what:      e.What,
		who:       split(e.Who),
		except:    split(e.Except),
		standIns:  subjectsOf(deskKind, e.StandIns),
		sentence:  e.Sentence,
		floor:     e.Floor,
		byWeekday: e.Week != calendar.Week{} && e.What != plan.Closed,
		texts: page.Fields{
			duringID:       calendartext.FormatHours(e.During),
			accessID:       string(e.Access),
			roomID:         e.Room,
			addressID:      e.Address,
			reasonID:       e.Reason,
			ticketHoursID:  calendartext.FormatHours(e.TicketHours),
			bookingHoursID: calendartext.FormatHours(e.BookingHours),
		},
	}

	if f.byWeekday {
		e.When.Weekdays = f.loadWeek(&e, lang)
	} else if e.HasHours() {
		hours := calendartext.EntryHours{Hours: e.Hours, Week: e.Week, Opens: e.Opens, Closes: e.Closes}
		f.set(hoursID, calendartext.FormatEntryHours(hours, lang))
	}
	if !e.WithdrawUntil.IsZero() {
		f.set(withdrawID, calendartext.FormatDate(e.WithdrawUntil))
	}
	f.setPeriod(e.When, lang)
	f.loadAnswers(&e)

	// Open the fold if it contains a value.
	hasFoldedExceptions := f.except != nil && !f.is(plan.Closed)
	hasFoldedAccess := e.Access != "" && !f.is(plan.OtherAccess)
	f.showsMore = hasFoldedExceptions || hasFoldedAccess
	return f
}

func (m *Model) closeForm() {
	m.form = form{}
	m.draft = draft{}
	m.focusOn(monthID)
}

// syncWithPlan updates the form after the plan has changed. It drops subjects that no longer exist,
// and adds a note if somebody has changed or removed the entry. Typed texts are preserved.
func (m *Model) syncWithPlan() {
	f := &m.form
	exists := among(allSubjects(m.plan))
	f.who = filter(f.who, exists)
	f.except = filter(f.except, exists)
	f.standIns = filter(f.standIns, exists)

	stored, isThere := m.plan.Entry(cmp.Or(f.old.ID, f.id))
	switch {
	case isThere && isSame(stored, f.old): // unchanged, except perhaps for its version
		f.old = stored
		return
	case isThere && isSame(stored, m.draft.entry): // this window has saved it, but the office's answer was lost
		m.closeForm()
	case isThere:
		f.old = stored
		f.colleagueNote = phrase.T("dates.changed_meanwhile", "Entry", m.wording().describe(stored, m.today()))
	case f.old.ID != "": // somebody has removed it, so the form becomes a new entry
		f.old = plan.CalendarEntry{}
		f.id = ""
		f.colleagueNote = phrase.T("dates.removed_meanwhile")
	default: // a new entry that is not saved yet
		return
	}

	// The entry has changed, so leave the review page if it is shown.
	m.nav.GoHome()
}
