package daydiff

import (
	"cmp"
	"slices"

	"okienko/apps/admin/flow/legacydates"
	"okienko/office/calendar"
	"okienko/office/plan"
)

// To resolve a day is to work out its hours, location and bookable times from a plan. Doing that
// for every day of every service of a large office is slow, so two things save time. Each service
// is resolved in a plan that is cut down to what affects it, and days with the same weekday and
// [circumstances] share one result.
//
// Days are indexed by n, and today is day 0. An offer is a rule of the plan that says at which times
// appointments can be booked. A helper is a desk that may serve a service that is not its own.

// yearDays is the number of days that are compared.
const yearDays = 366

// year holds the resolved days of one plan.
type year struct {
	all    plan.Days
	plan   *plan.Plan
	days   [yearDays]plan.Day
	sites  map[plan.SiteID][]plan.Opening // a cache for the method site
	absent map[plan.DeskID]*daySet        // only of desks that have absences

	entries []datedEntry
	unknown *serviceYear // the year of every service that the plan lacks; nil until it is needed
}

// newYear prepares the year that begins on first.
func newYear(all plan.Days, first calendar.Date) *year {
	y := &year{
		all:    all,
		plan:   all.Plan,
		sites:  make(map[plan.SiteID][]plan.Opening),
		absent: make(map[plan.DeskID]*daySet),
	}
	for n := range y.days {
		y.days[n] = all.On(first.AddDays(n))
	}

	// Mark the days of each absence in the plan's legacy list. Absences that are calendar entries
	// are found by findEntries.
	for _, a := range y.plan.Absences {
		days := cmp.Or(y.absent[a.Desk], new(daySet))
		n, _ := slices.BinarySearchFunc(y.days[:], a.From, func(day plan.Day, d calendar.Date) int {
			return legacydates.CompareDates(day.Date, d)
		})
		for ; n < yearDays && !a.To.Before(y.days[n].Date); n++ {
			days[n] = true
		}
		y.absent[a.Desk] = days
	}

	y.findEntries()
	return y
}

// site returns the days of a building.
func (y *year) site(id plan.SiteID) []plan.Opening {
	if y.sites[id] == nil {
		for _, day := range y.days {
			y.sites[id] = append(y.sites[id], day.Site(id))
		}
	}
	return y.sites[id]
}

// serviceYear holds the days of one service, and those of its building.
type serviceYear struct {
	site     plan.SiteID
	building []plan.Opening
	days     [yearDays]*serviceDay
}

// opening returns day n of a service in the form that a building's day has, for hoursEffect.
func (y *serviceYear) opening(n int) plan.Opening {
	o := plan.Opening{Day: calendar.Day{Hours: y.days[n].Hours}, Usual: y.days[n].Usual}
	if y.days[n].IsOffered() {
		o.Holiday = y.building[n].Holiday
	}
	return o
}

// serviceDay is all that is compared of a service's day.
type serviceDay struct {
	plan.ServiceDay
	staffing
	offered  times // what could be booked if the service were open all day
	bookable times // the part of offered within the service's hours
}

// isStaffed reports whether the service has desks on the day. It relies on the order of plan.Why:
// ByAbsence and the later reasons all mean that desks are absent or do not serve it.
func (d *serviceDay) isStaffed() bool { return d.Why < plan.ByAbsence }

// staffing is the part of a service's day that only absences and entries change.
type staffing struct {
	place  *plan.Place
	offers []plan.Offer // the offers of appointments that have a desk on the day
}

// circumstances is everything that can make a service's day differ from the same weekday of another
// week. Days with equal circumstances are resolved once. So any new field of a plan that depends on
// the date must be added here.
type circumstances struct {
	building           calendar.Span
	exceptions, absent string // a byte for each exception or desk; see marks

	pendingOffers string // a byte for each offer that has a first day; see marks

	entries string       // the day's calendar entries; see addEntries
	stored  calendar.Day // the building's day without entries; set only on a day that has some
}

// service returns the year of a service, which the plan may lack.
func (y *year) service(id plan.ServiceID) *serviceYear {
	s, isKnown := y.plan.Service(id)
	if isKnown {
		return y.resolveService(id, s)
	}

	if y.unknown == nil {
		y.unknown = y.resolveService(id, s)
	}
	return y.unknown
}

// resolveService resolves the year of a service with the settings s. A day shares the result of an earlier one with the
// same weekday and circumstances, so all ordinary Mondays are resolved once.
func (y *year) resolveService(id plan.ServiceID, s plan.Service) *serviceYear {
	department, _ := y.plan.Department(s.Department)
	result := &serviceYear{site: department.Site, building: y.site(department.Site)}
	part, ownAbsences, helperAbsences := y.partFor(s)
	entries := y.addEntries(part.Plan, department.Site)
	stored := y.plan.HoursOf(department.Site)
	datedOffers := slices.DeleteFunc(y.plan.OffersOf(id), func(o plan.Offer) bool { return o.From.IsZero() })

	// There are two caches. byWeekday has the days that are resolved so far, by n%7, which is the
	// same for the same weekday. staffings is shared by all weekdays, since staffing depends only
	// on absences and entries.
	type resolved struct {
		circumstances
		day *serviceDay
	}
	var byWeekday [7][]resolved
	type staffingKey struct{ absent, entries string }
	staffings := make(map[staffingKey]staffing)

	for n := range y.days {
		date := y.days[n].Date
		isAbsent := func(days *daySet) bool { return days[n] }
		c := circumstances{
			building:   result.building[n].Hours,
			exceptions: marks(s.Exceptions, func(e plan.Exception) bool { return e.Has(date) }),
			absent:     marks(ownAbsences, isAbsent),

			pendingOffers: marks(datedOffers, func(o plan.Offer) bool { return o.ChangesAfter(date) }),
		}
		if entries[n] != nil {
			c.entries = string(entries[n])
			c.stored = stored.Hours(date)
		}

		// The helpers' absences matter only if an entry applies or all the service's own desks are
		// absent. Leaving them out on other days lets more days share a result.
		isPresent := func(absences *daySet) bool { return !absences[n] }
		helpersMatter := c.entries != "" || !slices.ContainsFunc(ownAbsences, isPresent)
		if helpersMatter {
			c.absent += "/" + marks(helperAbsences, isAbsent)
		}

		known := &byWeekday[n%7]
		i := slices.IndexFunc(*known, func(r resolved) bool { return r.circumstances == c })
		if i < 0 {
			day := part.On(date)
			staff := staffingKey{c.absent, c.entries}
			if _, has := staffings[staff]; !has {
				staffings[staff] = y.staffingOn(&day, id)
			}
			i = len(*known)
			*known = append(*known, resolved{c, resolve(&day, id, staffings[staff])})
		}
		result.days[n] = (*known)[i].day
	}
	return result
}

// partFor returns the days of a plan that has only what affects one service, and so is quick to
// search. own has the absences of each of the service's desks, and helpers has the absences of each
// desk that may help or stand in.
func (y *year) partFor(s plan.Service) (part plan.Days, own, helpers []*daySet) {
	part = y.all
	p := *y.plan // a copy, which is cut down below
	part.Plan = &p
	p.Services = []plan.Service{s}
	p.Desks = nil
	p.Absences = nil
	p.Calendar = nil

	var helping []plan.DepartmentID
	for i := range p.Departments {
		if d := &p.Departments[i]; d.MayHelp(s.Department) {
			helping = append(helping, d.ID)
		}
	}

	calls := make(map[plan.DeskID]bool) // the desks that may call the service's tickets
	for i := range y.plan.Desks {
		if desk := &y.plan.Desks[i]; slices.Contains(desk.Services, s.ID) || slices.Contains(helping, desk.Department) {
			calls[desk.ID] = true
		}
	}
	for _, id := range y.standInsFor(calls) {
		calls[id] = true
	}

	// Keep the desks that may call the service's tickets, and the other desks of its department. A
	// desk without absences gets an empty set of days.
	for i := range y.plan.Desks {
		switch desk := &y.plan.Desks[i]; {
		case slices.Contains(desk.Services, s.ID):
			own = append(own, cmp.Or(y.absent[desk.ID], new(daySet)))
		case calls[desk.ID]:
			helpers = append(helpers, cmp.Or(y.absent[desk.ID], new(daySet)))
		case desk.Department != s.Department:
			continue
		}
		p.Desks = append(p.Desks, y.plan.Desks[i])
	}

	for _, a := range y.plan.Absences {
		if calls[a.Desk] {
			p.Absences = append(p.Absences, a)
		}
	}
	return part, own, helpers
}

// marks returns a comparable record of which items match: a byte for each item, 1 if it matches and
// 0 if not. It returns "" if none matches.
func marks[T any](list []T, matches func(T) bool) string {
	if !slices.ContainsFunc(list, matches) {
		return ""
	}
	all := make([]byte, len(list))
	for i, item := range list {
		if matches(item) {
			all[i] = 1
		}
	}
	return string(all)
}

// staffingOn returns where a service is on a day, and which of its offers have a desk.
func (y *year) staffingOn(day *plan.Day, id plan.ServiceID) staffing {
	place := day.Place(id)
	desks := day.Desks(id)
	s := staffing{place: &place}
	s.offers = slices.DeleteFunc(y.plan.OffersOf(id), func(o plan.Offer) bool {
		takes := func(desk *plan.Desk) bool { return desk.Offers(id) && o.Includes(desk) }
		return !slices.ContainsFunc(desks, func(desk plan.Desk) bool { return day.DeskHours(&desk, takes).Valid() })
	})
	return s
}

// resolve computes a service's day, given its staffing.
func resolve(day *plan.Day, id plan.ServiceID, s staffing) *serviceDay {
	d := &serviceDay{ServiceDay: day.Service(id), staffing: s}
	for _, o := range s.offers {
		if hours := day.Bookable(o, id); o.On(day.Date).WhenOpen && hours == d.Planned {
			// The offer only follows the service's hours, so by itself it allows the whole day.
			d.offered = append(d.offered, calendar.Span{To: 24 * 60}) // in minutes since midnight
		} else {
			d.offered = append(d.offered, hours.Parts()...)
		}
	}
	d.bookable = d.offered.within(d.Hours)
	return d
}
