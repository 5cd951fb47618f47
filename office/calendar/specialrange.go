package calendar

import "slices"

// IsInRange reports whether a special day seems part of a range, such as summer hours. A range is stored only as its
// single working days, so this looks for the same hours and reason on another date, at most a week away.
func (s Special) IsInRange(all []Special) bool {
	return slices.ContainsFunc(all, func(o Special) bool {
		days := s.Date.DaysUntil(o.Date)
		isWithinAWeek := days != 0 && -7 <= days && days <= 7
		return isWithinAWeek && o.Hours == s.Hours && o.Reason == s.Reason
	})
}
