package booking

import (
	"reflect"
	"slices"

	"okienko/office/calendar"
	"okienko/office/plan"
)

// The services of a department usually share their desks, offers and hours, and so have the same
// free times. A [Searcher] works those times out for only one of them.

// sharedSearch returns a search that has the same free times on a date as the given one. Searches
// for services that are booked alike get the same result.
func (r *Searcher) sharedSearch(search Search, date calendar.Date) Search {
	// Alerts and the business day have further rules for single services.
	if date == r.today || date == r.businessDay || search.Also != (Also{}) {
		return search
	}

	first, isKnown := r.firstAlike[search.Service]
	if !isKnown {
		first = r.findFirstAlike(search.Service)
		r.firstAlike[search.Service] = first
	}
	search.Service = first
	return search
}

// findFirstAlike returns the plan's first service that is booked like the given one.
func (r *Searcher) findFirstAlike(id plan.ServiceID) plan.ServiceID {
	p := &r.q.Plan
	service, _ := p.Service(id)
	for i := range p.Services {
		if other := &p.Services[i]; other.Department == service.Department && r.areBookedAlike(other, &service) {
			return other.ID
		}
	}
	return id
}

// areBookedAlike reports whether the plan treats two services the same in all that decides free times.
func (r *Searcher) areBookedAlike(a, b *plan.Service) bool {
	day := r.dayOn(r.today) // any date will do
	desksOf := func(s *plan.Service) []int { return day.CandidateDesks([]plan.ServiceID{s.ID}) }
	if !slices.Equal(desksOf(a), desksOf(b)) || !slices.Equal(day.OffersWith(a.ID), day.OffersWith(b.ID)) {
		return false
	}

	namesOnlyOne := func(ids []plan.ServiceID) bool { return slices.Contains(ids, a.ID) != slices.Contains(ids, b.ID) }
	for i := range r.q.Plan.Calendar {
		if e := &r.q.Plan.Calendar[i]; namesOnlyOne(e.Who.Services) || namesOnlyOne(e.Except.Services) {
			return false
		}
	}
	return reflect.DeepEqual(bookingSettings(*a), bookingSettings(*b))
}

// bookingSettings returns a service without the settings that are known not to affect its free times.
// A setting that is added later therefore counts until it is listed here.
func bookingSettings(s plan.Service) plan.Service {
	s.ID = ""
	s.Name = plan.Names{}
	s.Series = ""
	s.Minutes = 0 // an appointment has the length of its offer's slot
	s.Bring = nil
	s.Quota = 0
	s.LongestWait = 0
	s.Keywords = plan.Names{}
	s.Pictogram = ""
	return s
}
