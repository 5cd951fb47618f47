package calendareditor

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"time"

	"okienko/internal/text/calendartext"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/office/calendar"
	"okienko/office/plan"
	"okienko/office/queue"
)

// The IDs of the form's controls. They are also the keys of form.texts.
const (
	daysID         = "days"
	repeatID       = "repeat"
	weekdaysID     = "weekdays"
	nthID          = "nth"
	duringID       = "during"
	kindID         = "kind"
	whoID          = "who"
	exceptID       = "except"
	hoursID        = "day_hours"
	byWeekdayID    = "by_weekday"
	accessID       = "access"
	ticketHoursID  = "ticket_hours"
	bookingHoursID = "booking_hours"
	roomID         = "room"
	floorID        = "floor"
	addressID      = "address"
	standInsID     = "stand_ins"
	reasonID       = "absence_reason"
	sentenceID     = "day_reason"
	withdrawID     = "withdraw_until"
	moreID         = "more"
)

// weekdayID returns the ID of the field for one weekday's hours.
func weekdayID(day time.Weekday) string { return hoursID + " " + strconv.Itoa(int(day)) }

// form contains what the user has typed and chosen. It retains input that the chosen effect does
// not need, in case the user returns to another effect. The zero value is a closed form.
//
// A form without an effect (what is empty) is not an entry yet, although days may be chosen. Once
// it has an effect and isTouched is set, it counts as an unsaved entry.
//
// Errors appear gradually. At first only controls that have a value show theirs. Pressing the
// review button sets showsMissing, so that empty fields show errors too. An unanswered question
// takes two presses: the first moves the focus to it (shownQuestion), and the second marks it as an
// error (skippedQuestion).
type form struct {
	id  plan.EntryID       // the ID under which the entry will be stored
	old plan.CalendarEntry // the stored entry that is being changed, as last shown; zero for a new entry

	closureID plan.EntryID // the ID for draft.closure

	what                  plan.Effect // what happens on the days, such as a closure; empty until chosen
	who, except, standIns []subject   // what the entry applies to, the parts left out, and the desks that cover an absence
	texts                 page.Fields // typed texts and the answers to questions, by control ID
	sentence, floor       plan.Names  // the text for residents and the floor of another room, in each language

	typed     calendartext.When // parsed from the days field
	weekdays  []time.Weekday    // from the controls below the days field; typed weekdays take precedence
	nth       []int             // weeks of the month, as in "the second Tuesday"
	picked    string            // the selection in the grid, in the format of a page.Month value
	byWeekday bool              // each weekday has its own field for hours

	lang                   string      // of the sentence and floor that are shown; empty for the default
	showsRepeat, showsMore bool        // whether the two folds are open
	showsMissing           bool        // empty fields show their errors
	shownQuestion          string      // the question to which the review button last moved the focus
	skippedQuestion        string      // the question that was still unanswered at the next press
	editedField            string      // the field being typed in; its error is hidden until it is left
	warning                string      // the catalogue key of the last warning that the entry is unsaved
	isTouched              bool        // the user has edited the form
	colleagueNote          phrase.Text // says what somebody else has done to the entry meanwhile
}

func (f *form) set(id, text string) { f.texts = f.texts.With(page.Typed{ID: id, Text: text}) }

func (f *form) text(id string) string { return strings.TrimSpace(f.texts[id]) }

func (f *form) is(what ...plan.Effect) bool { return slices.Contains(what, f.what) }

// givesHours reports whether the effect sets opening hours: other hours, a duty (open although the
// rest of the office is closed) or a season (offered only on these days). Most other effects can
// instead be limited to a part of the day.
func (f *form) givesHours() bool { return f.is(plan.OtherHours, plan.OnDuty, plan.OfferedOnly) }

// keepsSomeOpen reports whether the form closes whole days but excepts some subjects. The form can
// then give hours to those exceptions.
func (f *form) keepsSomeOpen() bool {
	return f.is(plan.Closed) && f.except != nil && f.text(duringID) == "" && !f.typed.During.Valid()
}

// period returns the form's days, combining the typed days with the repetition controls.
func (f *form) period() calendar.Period {
	p := f.typed.Period
	if len(p.Weekdays) == 0 {
		p.Weekdays, p.Nth = f.weekdays, f.nth
	}
	return p
}

// setPeriod writes the dates of p into the days field, and its repetition into the controls below
// that field. The typed words "until further notice" and "for good" survive only if p has no end.
func (f *form) setPeriod(p calendar.Period, lang string) {
	// Hours that were typed with the days move to their own field, since the days' text is about to be written anew.
	if during := calendartext.FormatHours(f.typed.During); during != "" && !f.givesHours() {
		f.set(duringID, during)
	} else if during != "" && f.text(hoursID) == "" {
		f.set(hoursID, during)
	}

	f.weekdays = p.Weekdays
	f.nth = p.Nth
	days := calendar.Period{Days: p.Days, FurtherNotice: p.FurtherNotice && !p.HasEnd()}
	f.typed = calendartext.When{Period: days, ForGood: f.typed.ForGood && !p.HasEnd()}
	f.showsRepeat = f.showsRepeat || f.weekdays != nil || f.text(duringID) != ""
	if p.Days != nil {
		f.set(daysID, calendartext.FormatWhen(f.typed, lang))
	}
}

// openEntry opens the form for the stored entry with e's ID. If there is none, it begins a new
// entry that is prefilled from e. If the form contains an unsaved entry, the first call only warns.
func (m *Model) openEntry(e plan.CalendarEntry) {
	next, hasWarned := m.WarnOnce(phrase.T("dates.apply_first"))
	if hasWarned {
		*m = next
		return
	}

	stored, isStored := m.plan.Entry(e.ID)
	if isStored {
		e = stored
	}
	m.form = formOf(e, m.env.Lang)
	f := &m.form
	f.old = stored

	// Weekly hours may have been saved together with a closure of some weekdays. That closure, and
	// not the hours, records which duties on those weekdays stay.
	closure := m.storedClosure()
	f.loadAnswers(&closure)
	if isStored && !e.ID.IsOld() { // dates from the plan's legacy fields are saved under a new ID
		f.id = e.ID
	}

	// Limit a new entry to what this user can save.
	if !isStored && !slices.Contains(m.offeredEffects(), e.What) {
		f.what = ""
	}
	if e.Who.IsZero() && f.what != "" {
		m.chooseEffect(f.what)
	}

	// The draft is composed twice: first to learn its questions, and then with the answers that a
	// stored entry implies.
	m.compose()
	for _, q := range m.draft.questions {
		if isStored && f.texts[q.id] == "" && q.implied != "" {
			f.set(q.id, q.implied)
		}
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

// chooseEffect sets the form's effect, and drops the subjects to which that effect cannot apply. If
// none of the chosen subjects is left, the user has to choose again.
func (m *Model) chooseEffect(what plan.Effect) {
	f := &m.form
	isStillDefault := f.what != "" && slices.Equal(f.who, m.defaultWho(f.what))
	if f.who == nil || isStillDefault {
		f.who = m.defaultWho(what)
	}

	if f.what != what && f.what != "" { // the access that was chosen for one effect does not carry over
		f.set(accessID, "")
	}
	f.what = what
	m.setWho(filter(f.who, func(s subject) bool { return canApplyTo(what, s) }))

	if f.givesHours() && f.text(hoursID) == "" {
		f.set(hoursID, f.text(duringID))
	}
}

// toggleWho adds or removes one of the entry's subjects. An added subject replaces the subjects
// that contain it, and the subjects that it contains.
func (m *Model) toggleWho(ticked subject) {
	list := toggled(m.form.who, ticked)
	if slices.Contains(list, ticked) {
		list = filter(list, func(s subject) bool {
			// A building may stay ticked beside the whole office: the entry's hours then replace that building's own week.
			isBeside := ticked.is(officeKind) && s.is(siteKind) && m.form.givesHours()
			isUnrelated := !s.is(officeKind) && !s.isWithin(m.plan, ticked) && !ticked.isWithin(m.plan, s)
			return s == ticked || isBeside || isUnrelated
		})
	}
	m.setWho(list)
}

// setWho sets the entry's subjects, and drops the exceptions and stand-ins that no longer fit them.
func (m *Model) setWho(list []subject) {
	f := &m.form
	f.who = list
	f.except = filter(f.except, among(m.possibleExceptions()))
	f.standIns = filter(f.standIns, func(s subject) bool { return !slices.Contains(list, s) })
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
		f.colleagueNote = phrase.T("dates.changed_meanwhile", "Entry", m.describe(stored))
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

// isSame reports whether two entries have the same content, whatever their IDs and versions.
func isSame(a, b plan.CalendarEntry) bool {
	a.ID = b.ID
	return queue.SameEntry(a, b)
}
