package rehearsal

import (
	"reflect"
	"slices"

	"okienko/office/calendar"
	"okienko/office/plan"
)

// Kind is a kind of change to a plan that affects waits. Only some kinds can be rehearsed, that is,
// simulated on past days.
type Kind string

// The kinds that can be rehearsed.
const (
	Hours        Kind = "hours"        // the usual week of the office, a building or a service, with its breaks
	Desks        Kind = "desks"        // added, removed, or with other services
	Help         Kind = "help"         // between departments
	Priorities   Kind = "priorities"   // weights and the rules of the calling order
	Appointments Kind = "appointments" // their hours, and how many can be booked
	Limits       Kind = "limits"       // daily quotas, and the grace after closing
)

// The kinds that cannot be rehearsed.
const (
	Services Kind = "services" // added or removed: nobody knows who would come
	Skills   Kind = "skills"   // what a person may serve: a rehearsal knows desks, not people
	Dates    Kind = "dates"    // closures and special hours: they are not the usual days
	NewDays  Kind = "new_days" // opening on a weekday that was closed
)

// Changes lists the kinds of difference between two plans. Both lists are empty if no difference
// affects waits.
type Changes struct{ Rehearsed, NotRehearsed []Kind }

// Compare returns the changes from one plan to another. It is cheap, and needs no history.
func Compare(present, changed *plan.Plan) (c Changes) {
	before := factsByKind(present, changed)
	after := factsByKind(changed, present)

	for _, kind := range []Kind{Hours, Desks, Help, Priorities, Appointments, Limits} {
		if !reflect.DeepEqual(before[kind], after[kind]) {
			c.Rehearsed = append(c.Rehearsed, kind)
		}
	}

	for _, kind := range []Kind{Services, Skills, Dates} {
		if !reflect.DeepEqual(before[kind], after[kind]) {
			c.NotRehearsed = append(c.NotRehearsed, kind)
		}
	}

	if opensNewDay(present, changed) {
		c.NotRehearsed = append(c.NotRehearsed, NewDays)
	}
	return c
}

// planFacts is the set of settings that a plan has for one Kind, each a tuple of up to three
// values. It is a set so that the order of a plan's lists does not count.
type planFacts map[[3]any]bool

// factsByKind returns p's settings for each kind. It skips the details of services and people that
// the other plan lacks, so that a new service counts only under Services, and not under Hours or
// Desks too.
func factsByKind(p, other *plan.Plan) map[Kind]planFacts {
	all := make(map[Kind]planFacts)
	add := func(k Kind, fact ...any) {
		if all[k] == nil {
			all[k] = make(planFacts)
		}
		var key [3]any
		copy(key[:], fact)
		all[k][key] = true
	}
	shared := make(map[plan.ServiceID]bool, len(other.Services))
	for i := range other.Services {
		shared[other.Services[i].ID] = true
	}

	rules := p.Rules.Filled()
	add(Priorities, rules.Order == plan.Strict, [...]int{
		rules.WeightBooked, rules.WeightPreferential, rules.LongestWait,
		rules.FavouredInARow, rules.AbsentPause, rules.CallsBeforeMissed,
	})
	add(Limits, rules.GraceMinutes)

	for _, s := range p.Services {
		add(Services, s.ID)
		if !shared[s.ID] {
			continue
		}

		hours := buildingHours(p, s)
		add(Hours, s.ID, [...]calendar.Week{hours.Week, departmentWeek(p, s), s.Hours})
		add(Priorities, s.ID, s.LongestWait)
		add(Limits, s.ID, s.Quota)

		for _, c := range hours.Closures {
			add(Dates, s.ID, c.Date)
		}
		for _, c := range hours.Special {
			add(Dates, s.ID, c.Date, c.Hours)
		}
		for _, e := range s.Exceptions {
			add(Dates, s.ID, e)
		}

		for _, offer := range p.OffersOf(s.ID) {
			if offer.WhenOpen {
				offer.Hours = p.UsualWeek(s.ID)
			}
			add(Appointments, s.ID, offer.Hours, [...]int{offer.Minutes, offer.Places, offer.WalkIn, len(offer.Desks)})
		}
	}

	for _, d := range p.Desks {
		add(Desks, d.ID, d.Department)
		for _, s := range d.Services {
			if shared[s] {
				add(Desks, d.ID, s)
			}
		}
		for _, w := range d.Weights {
			add(Priorities, d.ID, w)
		}
	}

	for _, d := range p.Departments {
		for _, h := range d.Helps {
			add(Help, d.ID, h)
		}
		if d.CallsBeforeMissed != 0 {
			add(Priorities, d.ID, d.CallsBeforeMissed)
		}
	}

	for _, person := range p.People {
		if _, ok := other.Person(person.ID); !ok {
			continue
		}
		for _, s := range p.Services {
			if shared[s.ID] && !person.MayServe(s.ID) {
				add(Skills, person.ID, s.ID)
			}
		}
		for _, w := range person.Weights {
			add(Skills, person.ID, w)
		}
	}
	return all
}

// buildingHours returns the hours of a service's building.
func buildingHours(p *plan.Plan, s plan.Service) calendar.Calendar {
	department, _ := p.Department(s.Department)
	return p.HoursOf(department.Site)
}

func departmentWeek(p *plan.Plan, s plan.Service) calendar.Week {
	department, _ := p.Department(s.Department)
	return department.Hours
}

// opensNewDay reports whether a service opens on a weekday on which it was closed.
func opensNewDay(present, changed *plan.Plan) bool {
	opens := func(p *plan.Plan, s plan.Service, weekday int) bool {
		// A department or service without a week of its own sets no limit.
		allows := func(own calendar.Week) bool { return own == calendar.Week{} || own[weekday].Valid() }
		return buildingHours(p, s).Week[weekday].Valid() && allows(departmentWeek(p, s)) && allows(s.Hours)
	}

	return slices.ContainsFunc(changed.Services, func(s plan.Service) bool {
		was, known := present.Service(s.ID)
		for weekday := range s.Hours {
			if known && opens(changed, s, weekday) && !opens(present, was, weekday) {
				return true
			}
		}
		return false
	})
}

// rehearsable returns a copy of the changed plan without the changes that cannot be rehearsed.
// Closures, special hours and the rules on when tickets are issued come from the present plan. A
// removed service is put back, at the desks that had it.
func rehearsable(present, changed *plan.Plan) *plan.Plan {
	p := *changed
	p.Calendar = present.Calendar
	p.Rules.TicketsBefore = present.Rules.TicketsBefore
	p.Rules.TicketsEndBefore = present.Rules.TicketsEndBefore
	p.Hours.Closures = present.Hours.Closures
	p.Hours.Special = present.Hours.Special
	p.Hours.Holidays = present.Hours.Holidays

	p.Sites = slices.Clone(p.Sites)
	p.Services = slices.Clone(p.Services)
	p.Desks = slices.Clone(p.Desks)

	for i, site := range p.Sites {
		was := present.HoursOf(site.ID)
		if site.HasHours() {
			p.Sites[i].Hours.Closures = was.Closures
			p.Sites[i].Hours.Special = was.Special
		}
	}

	for i, s := range p.Services {
		was, _ := present.Service(s.ID)
		p.Services[i].Exceptions = was.Exceptions
		p.Services[i].ByAppointment = was.ByAppointment
	}

	for _, s := range present.Services {
		if _, stillExists := changed.Service(s.ID); stillExists {
			continue
		}
		p.Services = append(p.Services, s)
		for i, d := range p.Desks {
			if was, _ := present.Desk(d.ID); was.Offers(s.ID) {
				p.Desks[i].Services = append(slices.Clip(d.Services), s.ID)
			}
		}
	}
	return &p
}
