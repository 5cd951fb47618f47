package calendareditor

import (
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
	warnedOf               Departure   // the last one against which the user was warned
	isTouched              bool        // the user has edited the form
	colleagueNote          phrase.Text // says what somebody else has done to the entry meanwhile
}

func (f *form) set(id, text string) { f.texts = f.texts.With(page.Typed{ID: id, Text: text}) }

// touch records that the user has edited the form.
func (f *form) touch() {
	f.isTouched = true
	f.warnedOf = 0
}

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

// isSame reports whether two entries have the same content, whatever their IDs and versions.
func isSame(a, b plan.CalendarEntry) bool {
	a.ID = b.ID
	return queue.SameEntry(a, b)
}

// asksHours reports whether the form has a field for opening hours.
func (f *form) asksHours() bool {
	return f.givesHours() || f.keepsSomeOpen()
}

// hasQueues reports whether the form applies to anything that issues tickets.
func (f *form) hasQueues() bool {
	// Units have no queues, so at least one subject must be something else.
	return len(filter(f.who, ofKind(unitKind))) < len(f.who)
}

// access returns the chosen way of getting a turn (by ticket, by appointment or both), or "" for
// the usual way.
func (f *form) access() plan.Access {
	if f.texts[accessID] == asUsual {
		return ""
	}
	return plan.Access(f.texts[accessID])
}
