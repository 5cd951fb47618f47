package calendareditor

import (
	"slices"

	"okienko/internal/text/phrase"
	"okienko/office/plan"
)

// A duty (plan.OnDuty) is a calendar entry that keeps something open although the rest of the office is
// closed. These steps of an [inquiry] ask whether new hours are meant as a duty, and whether a new
// closure ends one. A closure lists the duties that stay in its Keeps, and the others in its Cancels.

// askAnyway asks whether to open anyway, if the entry's hours would have an effect only as a duty.
// The answer yes turns the entry into a duty.
func (in inquiry) askAnyway(e plan.CalendarEntry) (plan.CalendarEntry, []question) {
	if e.What != plan.OtherHours {
		return e, nil
	}

	unlimited := e
	unlimited.Beyond = true // the hours apply even beyond the building's own
	duty := e
	duty.What = plan.OnDuty
	if in.hourChangesBy(unlimited) != nil || in.hourChangesBy(duty) == nil {
		return e, nil
	}

	if in.answer(anywayID) == yes {
		e = duty
	}
	return e, []question{yesOrNo(anywayID, "dates.ask.anyway", phrase.Text{}, no)}
}

// askDuties asks, for each duty that a closure could cancel, whether the duty stays. If the office
// closes for a week in which the registry has a duty, only the user knows.
func (in inquiry) askDuties(e plan.CalendarEntry) (_ plan.CalendarEntry, questions []question) {
	if e.What != plan.Closed {
		return e, nil
	}

	for i := range in.base.Calendar {
		if duty := &in.base.Calendar[i]; duty.What == plan.OnDuty && duty.ID != e.ID {
			var asked []question
			e, asked = in.askDuty(e, duty)
			questions = append(questions, asked...)
		}
	}
	return e, questions
}

// askDuty tries the closure with both answers about one duty, and asks if they give different hours.
func (in inquiry) askDuty(closure plan.CalendarEntry, duty *plan.CalendarEntry) (plan.CalendarEntry, []question) {
	keeps, cancels := closure, closure
	keeps.Keeps = append(slices.Clip(closure.Keeps), duty.ID)
	cancels.Cancels = append(slices.Clip(closure.Cancels), duty.ID)

	id := dutyID + string(duty.ID)
	answered := closure
	switch in.answer(id) {
	case yes:
		answered = keeps
	case no:
		answered = cancels
	}

	// If the answer makes no difference, the closure mentions the duty only if the stored one does.
	old := &in.form.old
	wasAnswered := slices.Contains(old.Keeps, duty.ID) || slices.Contains(old.Cancels, duty.ID)
	if !in.differDuring(duty, keeps, cancels) {
		if wasAnswered {
			return answered, nil
		}
		return closure, nil
	}

	q := yesOrNo(id, "dates.ask.duty", phrase.Literal(in.describe(*duty, in.today)), yes)
	q.isWide = true
	if in.differDuring(duty, keeps, closure) { // a closure that does not mention the duty would cut it
		q.implied = no
	}

	// An unchanged closure that never mentioned the duty still does not. The duty may apply in part,
	// which neither answer expresses.
	isAsStored := old.ID == closure.ID && isSame(
		plan.CalendarEntry{Who: old.Who, When: old.When},
		plan.CalendarEntry{Who: closure.Who, When: closure.When})
	if isAsStored && !wasAnswered && in.answer(id) == q.implied {
		return closure, []question{q}
	}
	return answered, []question{q}
}

// differDuring reports whether two versions of a closure give different hours on a duty's first days.
func (in inquiry) differDuring(duty *plan.CalendarEntry, a, b plan.CalendarEntry) bool {
	days := sharedDates(duty.When, a.When, in.today)
	if days == nil {
		return false
	}
	subjects := append(namedSubjects(in.base, duty), namedSubjects(in.base, &a)...)
	return hourChanges(in.planWith(a), in.planWith(b), subjects, days) != nil
}
