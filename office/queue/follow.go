package queue

import "okienko/office/plan"

// followPlan brings the business day into line with a new plan or calendar.
func (s *State) followPlan(before *plan.Plan, _ Moment) {
	s.indexes = indexPlan(&s.Plan)
	s.arrangeDesks()
	s.markNewAbsences(before)
	s.updateArrangement()
}
