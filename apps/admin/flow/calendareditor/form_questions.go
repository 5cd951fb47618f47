package calendareditor

import (
	"slices"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/office/calendar"
	"okienko/office/plan"
)

// Some input is ambiguous. For example, "Monday 8-18" may or may not close the other weekdays. An
// inquiry tries the possible meanings on a few days, and adds a question to the form only if
// residents would see a difference. This file runs the inquiry; its steps are in form_questions_*.go
// and form_widerhours.go.

// The IDs of the questions. They are also keys of form.texts.
const (
	endID       = "end"         // for good, or until further notice?
	otherDaysID = "other_days"  // are the weekdays without hours closed?
	shorterID   = "shorter"     // may days become longer too?
	beyondID    = "beyond"      // open even while the building or department is closed?
	ownWeekID   = "own_week"    // also in buildings with their own weekly hours?
	anywayID    = "open_anyway" // open as a duty?
	dutyID      = "duty "       // followed by the ID of the duty's entry
)

// The answers to the questions. The catalogue has a text for each, and for each plan.Access, under
// "dates.answer".
const (
	yes           = "yes"
	no            = "no"
	forGood       = "for_good"
	furtherNotice = "further_notice"
	asUsual       = "usual"
	closed        = "closed"
)

// question asks for something that only the user knows. A new entry has no preselected answers.
type question struct {
	id         string
	text, hint phrase.Text
	answers    []string
	isWide     bool   // its hint needs the whole width of the page
	implied    string // preselected when a stored entry that records no answer is opened
}

// yesOrNo returns a question with the answers yes and no. Its text has the given catalogue key.
func yesOrNo(id, key string, hint phrase.Text, implied string) question {
	return question{id: id, text: phrase.T(key), hint: hint, answers: []string{yes, no}, implied: implied}
}

// loadAnswers fills in the answers that an entry records.
func (f *form) loadAnswers(e *plan.CalendarEntry) {
	if e.OnlyShorter {
		f.set(shorterID, no) // the question is whether days may become longer too
	}
	if e.Beyond {
		f.set(beyondID, yes)
	}
	for _, id := range e.Keeps {
		f.set(dutyID+string(id), yes)
	}
	for _, id := range e.Cancels {
		f.set(dutyID+string(id), no)
	}
}

var accessAnswers = []string{string(plan.TicketsOnly), string(plan.AppointmentsOnly), string(plan.BothWays)}

// inquiry is what the questions about an entry are decided from. Nothing changes it.
//
// Each of its steps takes the entry, and returns it as completed by the user's answer, together with
// the questions that it asks. Most steps ask none.
type inquiry struct {
	wording
	form    *form // has the answers, and the stored entry that is being changed
	today   calendar.Date
	dates   []calendar.Date               // the entry's first days, on which plans are compared
	maySave func(plan.CalendarEntry) bool // the user has the right to save this version of the entry

	// base is the plan to which versions of the entry are added. It lacks what the entry replaces under
	// another ID: legacy dates, or the closure that was saved with it.
	base *plan.Plan
}

func (m *Model) newInquiry(e plan.CalendarEntry) inquiry {
	old := m.form.old
	base := m.plan
	if old.ID.IsOld() {
		base = base.WithoutEntry(old.ID)
	}
	if closure := m.storedClosure(); closure.ID != "" {
		base = base.WithoutEntry(closure.ID)
	}

	return inquiry{
		wording: m.wording(),
		form:    &m.form,
		today:   m.today(),
		dates:   firstDates(e.When, m.today()),
		base:    base,
		maySave: func(version plan.CalendarEntry) bool {
			return m.env.Forbids(m.commandFor(change{from: old, to: version})) == nil
		},
	}
}

// complete returns a draft with the questions that an entry raises, and with the entry as their
// answers complete it. Each step sees the entry as the steps before it have left it.
func (in inquiry) complete(e plan.CalendarEntry) draft {
	var end, otherDays, shorter, anyway, ownWeek, beyond, access, duties []question
	var remarks []page.Block

	e, end = in.askEnd(e)
	e, otherDays = in.askOtherDays(e)
	e, shorter = in.askShorter(e)

	// These steps are about extra hours, which an entry that only shortens days cannot give.
	if !e.OnlyShorter {
		e, anyway = in.askAnyway(e)
	}
	if !e.OnlyShorter && anyway == nil {
		e, ownWeek = in.askOwnWeek(e)
		e, beyond, remarks = in.askBeyond(e)
	}

	access = in.askAccess(e)
	e, duties = in.askDuties(e)

	questions := slices.Concat(end, otherDays, shorter, anyway, ownWeek, beyond, access, duties)
	return draft{entry: e, dates: in.dates, questions: questions, remarks: remarks}
}

// answer returns the user's answer to a question, or "" while there is none.
func (in inquiry) answer(id string) string { return in.form.texts[id] }

// planWith returns the base plan with a version of the entry.
func (in inquiry) planWith(e plan.CalendarEntry) *plan.Plan { return in.base.WithEntry(e) }

// hourChangesBy returns how an entry changes the hours of its subjects on its first days.
func (in inquiry) hourChangesBy(e plan.CalendarEntry) []hourChange {
	return hourChanges(in.base.WithoutEntry(e.ID), in.planWith(e), namedSubjects(in.base, &e), in.dates)
}

// openQuestion returns the ID of the unanswered question that is the first thing missing from the form, or "".
func (m *Model) openQuestion() string {
	if m.draft.errors == nil {
		return ""
	}

	id := m.draft.errors[0].id
	lacksWithdrawal := id == withdrawID && m.form.text(withdrawID) == ""
	if m.draft.asks(id) || lacksWithdrawal {
		return id
	}
	return ""
}
