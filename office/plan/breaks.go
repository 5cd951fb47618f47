package plan

import "slices"

// HasBreaks reports whether any hours of the plan have a break.
func (p *Plan) HasBreaks() bool {
	return p.Hours.HasBreak() ||
		slices.ContainsFunc(p.Sites, func(s Site) bool { return s.Hours.HasBreak() }) ||
		slices.ContainsFunc(p.Units, func(u Unit) bool { return u.Hours.HasBreak() }) ||
		slices.ContainsFunc(p.Services, func(s Service) bool { return s.Hours.HasBreak() }) ||
		slices.ContainsFunc(p.Appointments, func(o Offer) bool { return o.Hours.HasBreak() }) ||
		slices.ContainsFunc(p.Halls, func(h Hall) bool { return h.QuietHours.HasBreak() })
}
