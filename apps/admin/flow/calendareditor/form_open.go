package calendareditor

import (
	"cmp"

	"okienko/internal/text/calendartext"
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

// loadEntry fills the form from the stored entry with e's ID. If there is none, it begins a new entry
// that is prefilled from e.
func (m *Model) loadEntry(e plan.CalendarEntry) {
	stored, isStored := m.plan.Entry(e.ID)
	if isStored {
		e = stored
	}
	m.form = formOf(e, m.env.Lang)
	m.form.old = stored

	// Weekly hours may have been saved together with a closure of some weekdays. That closure, and
	// not the hours, records the answers about those weekdays.
	closure := m.storedClosure()
	m.form.loadAnswers(&closure)

	if isStored && !e.ID.IsOld() { // dates from the plan's legacy fields are saved under a new ID
		m.form.id = e.ID
	}
	if e.Who.IsZero() && e.What != "" {
		m.chooseEffect(e.What) // proposes the entry's subjects
	}
	if isStored {
		m.loadImpliedAnswers()
	}

	// Switch to the widest calendar if the one that is shown would hide the entry.
	if !e.Who.IsZero() && !m.isInScope(&e) {
		m.scope = m.scopes()[0]
	}
	m.compose()
	m.revealPeriod()
	m.nav.GoHome()
	m.focusOn(daysID)
}

// loadImpliedAnswers answers the questions about a stored entry so that the entry stays as it is.
func (m *Model) loadImpliedAnswers() {
	m.compose() // to learn the questions
	for _, q := range m.draft.questions {
		if m.form.texts[q.id] == "" && q.implied != "" {
			m.form.set(q.id, q.implied)
		}
	}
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
