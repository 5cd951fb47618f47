package calendareditor

import (
	"slices"
	"time"

	"okienko/apps/admin/flow/displaced"
	"okienko/internal/text/calendartext"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/office/calendar"
	"okienko/office/plan"
)

// Some input is ambiguous. For example, "Monday 8-18" may or may not close the other weekdays. The
// composer tries the possible meanings on a few days, and adds a question to the form only if
// residents would see a difference. Each ask method also applies the answer to the entry, so the
// order in [composer.askQuestions] matters.
//
// Two terms recur. A duty (plan.OnDuty) is an entry that keeps something open although the rest of
// the office is closed. An entry's hours are normally limited to the hours of the department and the
// building, and its Beyond field lifts that limit.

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

// ask adds a question to the form. It returns the answer, or "" while there is none. An unanswered
// question also adds a validation error, so the entry cannot be saved until it is answered.
func (c composer) ask(q question) string {
	c.draft.questions = append(c.draft.questions, q)
	c.require(slices.Contains(q.answers, c.f.texts[q.id]), q.id, "dates.fault_answer")
	return c.f.texts[q.id]
}

// openQuestion returns the ID of the unanswered question that is the first thing missing from the form, or "".
func (m *Model) openQuestion() string {
	if m.draft.errors == nil {
		return ""
	}

	id := m.draft.errors[0].id
	isQuestion := slices.ContainsFunc(m.draft.questions, func(q question) bool { return q.id == id })
	lacksWithdrawal := id == withdrawID && m.form.text(withdrawID) == ""
	if isQuestion || lacksWithdrawal {
		return id
	}
	return ""
}

// askQuestions asks the questions that the entry raises, and completes the entry from the answers.
func (c composer) askQuestions() {
	c.askEnd()
	c.askOtherDays()
	c.askShorter()

	// The next questions are about extra hours, which an entry that only shortens days cannot give.
	if !c.e.OnlyShorter {
		hasAsked := c.askAnyway()
		if !hasAsked {
			c.askOwnWeek()
			c.goBeyond()
		}
	}
	c.askAccess()
	c.askDuties()
	c.closeWeekdays()
	c.askWithdrawal()
}

// planWith returns the base plan with a version of the entry. Questions compare such plans to see
// whether an answer matters.
func (c composer) planWith(e plan.CalendarEntry) *plan.Plan { return c.base.WithEntry(e) }

// planWithout returns the base plan without the entry.
func (c composer) planWithout() *plan.Plan { return c.base.WithoutEntry(c.e.ID) }

// hourChangesBy returns how the hours of the entry's subjects differ, on its first days, between
// the plan before and the base plan with e.
func (c composer) hourChangesBy(before *plan.Plan, e plan.CalendarEntry) []hourChange {
	return hourChanges(before, c.planWith(e), namedSubjects(c.base, c.e), c.draft.dates)
}

// askEnd asks whether an entry without an end date applies for good or until further notice, unless
// the user has typed that with the days. An indefinite absence always applies until further notice,
// and so raises no question.
func (c composer) askEnd() {
	e := c.e
	isTyped := e.When.HasEnd() || e.When.FurtherNotice || c.f.typed.ForGood
	isWholeAbsence := e.What == plan.Away && e.IsIndefinite()
	if isTyped || isWholeAbsence {
		return
	}

	q := question{id: endID, text: phrase.T("dates.ask.end"), answers: []string{forGood, furtherNotice}, implied: forGood}
	q.hint = phrase.T("dates.ask.end_hint")
	if c.f.old.AwaitsEnd() {
		q.implied = furtherNotice
	}

	answer := c.ask(q)
	isUndecided := answer == "" && e.IsIndefinite()
	e.When.FurtherNotice = answer == furtherNotice || isUndecided // The preview must not say "permanently" yet.
}

// lacksEnd reports whether askEnd still waits for its answer.
func (d *draft) lacksEnd() bool {
	return slices.ContainsFunc(d.errors, func(f fieldError) bool { return f.id == endID })
}

// askOtherDays asks whether the weekdays that the hours field does not mention are closed or stay
// as usual. This keeps "Monday 8-18" from closing the rest of the week unnoticed.
func (c composer) askOtherDays() {
	e := c.e
	if e.What != plan.OtherHours || e.Week == (calendar.Week{}) || c.f.byWeekday {
		return
	}

	// given is the weekdays that the user has typed and on which the entry applies. closes reports
	// whether the entry, as it stands, would change the hours of a weekday that was not typed.
	closedDays := c.f.typedClosedDays()
	isTyped := func(day time.Weekday) bool { return e.Week[day].Valid() || slices.Contains(closedDays, day) }
	given := filter(weekdays, func(day time.Weekday) bool {
		return isTyped(day) && (len(e.When.Weekdays) == 0 || slices.Contains(e.When.Weekdays, day))
	})
	closes := slices.ContainsFunc(c.hourChangesBy(c.planWithout(), *e), func(s hourChange) bool { return !isTyped(s.date.Weekday()) })

	q := question{id: otherDaysID, text: phrase.T("dates.ask.other_days"), answers: []string{asUsual, closed}}
	if !closes || given == nil {
		return
	}

	answer := c.ask(q)
	if answer != closed { // the entry keeps to the weekdays that it names, so the others stay as usual
		e.When.Weekdays = given
	}
}

// askShorter asks whether hours that shorten some days should also lengthen others. An example is
// "until 15" in an office that closes at 14 on Fridays.
func (c composer) askShorter() {
	if c.e.What != plan.OtherHours {
		return
	}

	all := c.hourChangesBy(c.planWithout(), *c.e)

	// Find the days that get longer. If the stored entry was set only to shorten, any gained time
	// counts, even on a day that is no longer in total.
	longer := filter(all, func(s hourChange) bool {
		return s.is.Minutes() > s.was.Minutes() || (c.f.old.OnlyShorter && s.gains())
	})

	// There is doubt if the same hours lengthen some days and shorten others, or if the stored
	// entry was set only to shorten.
	shortensSome := slices.ContainsFunc(all, func(s hourChange) bool { return s.is.Minutes() < s.was.Minutes() })
	isMixed := shortensSome && c.e.Week == calendar.Week{}
	raisesNoDoubt := !isMixed && !c.f.old.OnlyShorter
	if longer == nil || raisesNoDoubt {
		c.e.OnlyShorter = c.f.old.OnlyShorter
		return
	}

	first := longer[0]
	hint := phrase.T("dates.ask.shorter_hint",
		"Day", displaced.DayText(c.env.Lang, first.date),
		"Name", c.nameOf(first.subject),
		"Hours", c.hoursOrClosed(first.was))
	answer := c.ask(yesOrNo(shorterID, "dates.ask.shorter", hint, yes))
	c.e.OnlyShorter = answer == no
}

// askAnyway asks whether to open anyway, if the entry's hours would have an effect only as a duty.
// The answer yes turns the entry into a duty. It reports whether it has asked.
func (c composer) askAnyway() bool {
	if c.e.What != plan.OtherHours {
		return false
	}

	free := *c.e
	free.Beyond = true
	duty := *c.e
	duty.What = plan.OnDuty
	before := c.planWithout()
	// Ask only if other hours would change nothing even beyond the building's own, while a duty would.
	if c.hourChangesBy(before, free) != nil || c.hourChangesBy(before, duty) == nil {
		return false
	}

	answer := c.ask(yesOrNo(anywayID, "dates.ask.anyway", phrase.Text{}, no))
	if answer == yes {
		*c.e = duty
	}
	return true
}

var accessAnswers = []string{string(plan.TicketsOnly), string(plan.AppointmentsOnly), string(plan.BothWays)}

// askAccess asks whether the extra hours of a service that takes appointments are for tickets, for
// appointments or for both. A building that only opens earlier or closes later raises no question,
// since one answer would not fit all its services.
func (c composer) askAccess() {
	e := c.e
	if !c.f.givesHours() {
		return
	}

	// For the hours of a whole building or of the office, look only at the days that were closed
	// and now open.
	days := c.draft.dates
	before := c.planWithout()
	isWide := e.Who.Office || e.Who.Sites != nil
	if isWide && e.What != plan.OnDuty {
		opened := filter(c.hourChangesBy(before, *e), func(s hourChange) bool { return !s.was.Valid() })
		days = slices.Compact(builder.Map(opened, func(s hourChange) calendar.Date { return s.date }))
	}
	if len(days) == 0 {
		return
	}

	bookable := subjectsOf(serviceKind, filter(c.base.ServicesOf(*e), c.base.TakesBookings))
	extra := filter(hourChanges(before, c.planWith(*e), bookable, days), hourChange.gains)
	if extra == nil {
		return
	}

	q := question{id: accessID, text: phrase.T("dates.access"), answers: accessAnswers, implied: asUsual}
	hasUsualHours := slices.ContainsFunc(c.draft.dates, func(d calendar.Date) bool {
		return plannedHours(before.On(d), extra[0].subject).Valid()
	})
	extendsUsualHours := hasUsualHours && e.What != plan.OnDuty

	// Offer "as usual" where any other answer would also change the usual hours, and for a stored
	// entry, which may have no access set.
	if extendsUsualHours || c.f.old.ID != "" {
		q.answers = append([]string{asUsual}, accessAnswers...)
	}
	c.ask(q)
}

// askDuties asks, for each duty that a closure could cancel, whether the duty stays. If the office
// closes for a week in which the registry has a duty, only the user knows. The closure is tried
// with both answers, and the question appears if they give different hours.
func (c composer) askDuties() {
	if c.e.What != plan.Closed {
		return
	}

	for i := range c.base.Calendar {
		duty := &c.base.Calendar[i]
		if duty.What != plan.OnDuty || duty.ID == c.e.ID {
			continue
		}

		// Make the two versions of the closure: one lists the duty as staying, the other as
		// cancelled.
		keeps, cancels := *c.e, *c.e
		keeps.Keeps = append(slices.Clip(c.e.Keeps), duty.ID)
		cancels.Cancels = append(slices.Clip(c.e.Cancels), duty.ID)
		days := c.sharedDates(duty.When, c.e.When)
		differs := func(a, b plan.CalendarEntry) bool {
			if days == nil {
				return false
			}
			subjects := append(namedSubjects(c.base, duty), namedSubjects(c.base, c.e)...)
			return hourChanges(c.planWith(a), c.planWith(b), subjects, days) != nil
		}

		// Ask only if the answer matters on the days compared. If it does not, an answer in the
		// stored entry is carried over, and otherwise the closure does not mention the duty.
		id := dutyID + string(duty.ID)
		old := &c.f.old
		wasAnswered := slices.Contains(old.Keeps, duty.ID) || slices.Contains(old.Cancels, duty.ID)
		if differs(keeps, cancels) {
			q := yesOrNo(id, "dates.ask.duty", phrase.Literal(c.describe(*duty)), yes)
			if differs(keeps, *c.e) { // a closure that does not mention the duty would cut it
				q.implied = no
			}
			isAsBefore := old.ID == c.e.ID && isSame(
				plan.CalendarEntry{Who: old.Who, When: old.When},
				plan.CalendarEntry{Who: c.e.Who, When: c.e.When})
			answer := c.ask(q)

			// An unchanged closure that never mentioned the duty still does not. The duty may apply
			// in part, which neither answer expresses.
			if answer == q.implied && !wasAnswered && isAsBefore {
				continue
			}
		} else if !wasAnswered {
			continue
		}

		switch c.f.texts[id] {
		case yes:
			*c.e = keeps
		case no:
			*c.e = cancels
		}
	}
}

// askWithdrawal asks up to which day booked appointments are to be withdrawn, which means that they
// lose their time. It applies to a closure or an absence that lasts until further notice, and so
// may well be over before the later appointments. Nothing is asked if no appointment is affected,
// unless the stored entry has such a day already.
func (c composer) askWithdrawal() {
	if !c.e.IsIndefinite() || c.e.IsClosedForGood() || c.draft.lacksEnd() {
		return
	}
	if c.f.old.WithdrawUntil.IsZero() && len(c.appointments.DisplacedByPlan(c.planWith(*c.e), c.env.Now)) == 0 {
		return
	}

	c.draft.asksWithdraw = true
	day, ok := calendartext.ParseLastDay(c.f.text(withdrawID), c.today())
	c.require(ok, withdrawID, "setup.fault_date")
	if ok {
		c.e.WithdrawUntil = day
	}
}
