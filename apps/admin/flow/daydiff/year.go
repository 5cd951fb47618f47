package daydiff

import (
	"cmp"
	"slices"

	"okienko/apps/admin/flow/exceptions"
	"okienko/office/calendar"
	"okienko/office/plan"
)

const yearDays = 366

// year holds the resolved days of one plan.
type year struct {
	all    plan.Days
	plan   *plan.Plan
	days   [yearDays]plan.Day
	sites  map[plan.SiteID][]plan.Opening
	absent map[plan.DeskID]*daySet // only of desks that have absences
}

func newYear(all plan.Days, first calendar.Date) *year {
	y := &year{all: all, plan: all.Plan, sites: make(map[plan.SiteID][]plan.Opening), absent: make(map[plan.DeskID]*daySet)}
	for n := range y.days {
		y.days[n] = all.On(first.AddDays(n))
	}
	for _, a := range y.plan.Absences {
		days := cmp.Or(y.absent[a.Desk], new(daySet))
		n, _ := slices.BinarySearchFunc(y.days[:], a.From, func(day plan.Day, d calendar.Date) int { return exceptions.CompareDates(day.Date, d) })
		for ; n < yearDays && !a.To.Before(y.days[n].Date); n++ {
			days[n] = true
		}
		y.absent[a.Desk] = days
	}
	return y
}

func (y *year) site(id plan.SiteID) []plan.Opening {
	if y.sites[id] == nil {
		for _, day := range y.days {
			y.sites[id] = append(y.sites[id], day.Site(id))
		}
	}
	return y.sites[id]
}

type serviceYear struct {
	site     plan.SiteID
	building []plan.Opening
	days     [yearDays]*serviceDay
}

// opening gives a service's nth day the shape of a building's.
func (y *serviceYear) opening(n int) plan.Opening {
	o := plan.Opening{Day: calendar.Day{Hours: y.days[n].Hours}, Usual: y.days[n].Usual}
	if y.days[n].IsOffered() {
		o.Holiday = y.building[n].Holiday
	}
	return o
}

type serviceDay struct {
	plan.ServiceDay
	staffing
	offered  times // bookable, if it were open all day
	bookable times
}

func (d *serviceDay) isStaffed() bool { return d.Why < plan.ByAbsence }

// staffing is the part of a service's day that only absences change.
type staffing struct {
	place  *plan.Place
	desks  []int
	offers []plan.Offer // that have a desk
}

// circumstances is all that can make a service's day differ from that of a week before. Dates that agree in it are
// resolved once, which is what makes a year of a large office affordable. Whatever gets dates in a plan belongs here.
type circumstances struct {
	building           calendar.Span
	exceptions, absent string // a byte for each
}

func (y *year) service(id plan.ServiceID) *serviceYear {
	s, _ := y.plan.Service(id)
	department, _ := y.plan.Department(s.Department)
	all := &serviceYear{site: department.Site, building: y.site(department.Site)}
	part, own, helpers := y.partFor(s)
	type resolved struct {
		circumstances
		day *serviceDay
	}
	var byWeekday [7][]resolved
	staffings := make(map[string]staffing)
	for n := range y.days {
		date, isAbsent := y.days[n].Date, func(days *daySet) bool { return days[n] }
		c := circumstances{all.building[n].Hours, marks(s.Exceptions, func(e plan.Exception) bool { return e.Has(date) }), marks(own, isAbsent)}
		if !slices.ContainsFunc(own, func(days *daySet) bool { return !days[n] }) {
			c.absent += marks(helpers, isAbsent)
		}
		known := &byWeekday[n%7]
		i := slices.IndexFunc(*known, func(r resolved) bool { return r.circumstances == c })
		if i < 0 {
			day := part.On(date)
			if _, has := staffings[c.absent]; !has {
				staffings[c.absent] = y.staffingOn(&day, id)
			}
			i, *known = len(*known), append(*known, resolved{c, resolve(&day, id, staffings[c.absent])})
		}
		all.days[n] = (*known)[i].day
	}
	return all
}

// partFor returns the days of a plan that has only what bears on one service, and so is quick to search. It also
// returns the absences of each of its desks, and of those that may help when all these are absent.
func (y *year) partFor(s plan.Service) (part plan.Days, own, helpers []*daySet) {
	part, p := y.all, *y.plan
	part.Plan, p.Services, p.Desks, p.Absences = &p, []plan.Service{s}, nil, nil
	var helping []plan.DepartmentID
	for i := range p.Departments {
		if d := &p.Departments[i]; d.MayHelp(s.Department) {
			helping = append(helping, d.ID)
		}
	}
	calls := make(map[plan.DeskID]bool)
	for i := range y.plan.Desks {
		switch desk := &y.plan.Desks[i]; {
		case slices.Contains(desk.Services, s.ID):
			own, calls[desk.ID] = append(own, cmp.Or(y.absent[desk.ID], new(daySet))), true
		case slices.Contains(helping, desk.Department):
			helpers, calls[desk.ID] = append(helpers, cmp.Or(y.absent[desk.ID], new(daySet))), true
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

// marks returns which items hold, or "" if none does.
func marks[T any](list []T, holds func(T) bool) string {
	if !slices.ContainsFunc(list, holds) {
		return ""
	}
	all := make([]byte, len(list))
	for i, item := range list {
		if holds(item) {
			all[i] = 1
		}
	}
	return string(all)
}

func (y *year) staffingOn(day *plan.Day, id plan.ServiceID) staffing {
	place, desks := day.Place(id), day.Desks(id)
	s := staffing{place: &place}
	for _, desk := range desks {
		s.desks = append(s.desks, desk.Number)
	}
	s.offers = slices.DeleteFunc(y.plan.OffersOf(id), func(o plan.Offer) bool {
		return !slices.ContainsFunc(desks, func(desk plan.Desk) bool { return desk.Offers(id) && o.Includes(desk) })
	})
	return s
}

func resolve(day *plan.Day, id plan.ServiceID, s staffing) *serviceDay {
	d := &serviceDay{ServiceDay: day.Service(id), staffing: s}
	for _, o := range s.offers {
		if o.WhenOpen {
			d.offered = append(d.offered, calendar.Span{To: 24 * 60})
		} else {
			d.offered = append(d.offered, day.Bookable(o, id).Parts()...)
		}
	}
	d.bookable = d.offered.within(d.Hours)
	return d
}
