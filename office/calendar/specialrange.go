package calendar

import "slices"

// IsInRange reports whether a list has the same special hours on another date, at most a week away. A range is stored
// only as its working days.
func (s Special) IsInRange(all []Special) bool {
	return slices.ContainsFunc(all, func(o Special) bool {
		days := s.Date.DaysUntil(o.Date)
		isWithinAWeek := days != 0 && -7 <= days && days <= 7
		return isWithinAWeek && o.Hours == s.Hours && o.Reason == s.Reason
	})
}
