package history

import (
	"cmp"
	"time"

	"okienko/office/calendar"
	"okienko/office/plan"
	"okienko/office/queue"
)

// absenceMonths is how long an absence is kept after its end: long enough to look up last year's.
const absenceMonths = 13

// eraseAbsences takes old absences out of the plan and its predecessor. They are a record of leave, so they go no later
// than clerks' names. The revision stays, or the next one of an office file would be refused.
func (s *State) eraseAbsences(q *queue.State) {
	if !q.AtLevel(queue.ChoiceLevel) {
		return
	}
	months := min(cmp.Or(s.Months, absenceMonths), absenceMonths)
	for _, age := range s.ages(q.Certain(q.Now)) {
		if age.isOver(months) {
			last := calendar.DateOf(age.date, time.UTC)
			q.Plan.Absences = endingAfter(q.Plan.Absences, last)
			q.Previous.Absences = endingAfter(q.Previous.Absences, last)
			return
		}
	}
}

// endingAfter returns a new list, since copies of a plan share the old one.
func endingAfter(all []plan.Absence, day calendar.Date) (kept []plan.Absence) {
	for _, a := range all {
		if day.Before(a.To) {
			kept = append(kept, a)
		}
	}
	return kept
}
