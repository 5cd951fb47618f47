package exceptions

import (
	"slices"

	"okienko/office/calendar"
	"okienko/office/plan"
)

func (e Exception) isOfService() bool { return e.Service != "" && e.Kind != Away }

// stored returns the exception of a service as a plan stores it.
func (e Exception) stored() plan.Exception {
	if e.Kind == Closed {
		return plan.Exception{From: e.From, To: e.To}
	}
	return plan.Exception{From: e.From, To: e.To, Hours: e.Hours}
}

func ofServices(p *plan.Plan) (all []Exception) {
	for _, s := range p.Services {
		for _, e := range s.Exceptions {
			kind := OtherHours
			if e.IsClosure() {
				kind = Closed
			}
			all = append(all, Exception{Kind: kind, From: e.From, To: e.To, Hours: e.Hours, Service: s.ID})
		}
	}
	return all
}

// ServicesOn returns the services that have an exception on d.
func ServicesOn(p *plan.Plan, d calendar.Date) (all []plan.Service) {
	for i := range p.Services {
		if slices.ContainsFunc(p.Services[i].Exceptions, func(e plan.Exception) bool { return e.Has(d) }) {
			all = append(all, p.Services[i])
		}
	}
	return all
}

// replaceInServices keeps a changed exception in its place, so that what was said later about its days still holds.
func replaceInServices(p *plan.Plan, old, e Exception) {
	for i, s := range p.Services {
		earlier, later := s.Exceptions, []plan.Exception(nil)
		if at := slices.Index(earlier, old.stored()); at >= 0 && old.Service == s.ID {
			earlier, later = earlier[:at], earlier[at+1:]
		}
		if e.isOfService() && e.Service == s.ID {
			earlier, later = without(earlier, e.supersedes), append([]plan.Exception{e.stored()}, without(later, e.supersedes)...)
		}
		p.Services[i].Exceptions = slices.Concat(earlier, later)
	}
}

// supersedes reports whether e answers anew for the same days. A range of other hours lifts no closure.
func (e Exception) supersedes(o plan.Exception) bool {
	return o.From == e.From && o.To == e.To && (e.From == e.To || e.Kind == Closed || !o.IsClosure())
}
