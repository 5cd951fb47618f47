package plan

import (
	"slices"
	"strconv"

	"okienko/office/calendar"
)

// Public returns what anybody may know, without Today. From the first date on, it gives the same hours of buildings and
// services, and the same place of each open service. It copies field by field, so that a new one stays inside.
func (all Days) Public(first calendar.Date) Days {
	p := all.Plan
	shown := &Plan{FrontOffice: p.FrontOffice, Hours: calendarFrom(p.Hours, first), Absences: all.publicAbsences(first)}
	for _, s := range p.Sites {
		site := Site{ID: s.ID, Name: s.Name, Hours: calendarFrom(s.Hours, first)}
		if s.HasHours() && !site.HasHours() { // it had only dates, and must not fall back on the office's week
			site.Hours.Closures = []calendar.Closure{{Date: first}}
		}
		shown.Sites = append(shown.Sites, site)
	}
	for _, d := range p.Departments {
		department := Department{ID: d.ID, Site: d.Site, Name: d.Name, Short: d.Short, Floor: d.Floor, Room: d.Room}
		for _, h := range d.Helps {
			department.Helps = append(department.Helps, Help{Department: h.Department})
		}
		shown.Departments = append(shown.Departments, department)
	}
	for _, s := range p.Services {
		shown.Services = append(shown.Services, Service{
			ID: s.ID, Department: s.Department, Name: s.Name, Hours: s.Hours, Resting: s.Resting,
			Exceptions: slices.DeleteFunc(slices.Clone(s.Exceptions), func(e Exception) bool { return e.To.Before(first) }),
		})
	}
	for _, d := range p.Desks {
		shown.Desks = append(shown.Desks, Desk{ID: p.publicDesk(d.ID), Number: d.Number, Department: d.Department, Room: d.Room, Floor: d.Floor, Services: d.Services})
	}
	return Days{Plan: shown, OpenInAbsence: all.OpenInAbsence}
}

// PublicToday returns the Today that goes with Public.
func (all Days) PublicToday() Today {
	p, date := all.Plan, all.Today.Date
	shown := Today{Date: date, ByHand: all.Today.ByHand}
	for _, s := range all.Today.Services {
		service := ServiceToday{Service: s.Service, Hours: s.Hours, Stop: s.Stop, Reason: s.Reason, Absent: s.Absent}
		for _, id := range s.Helpers {
			service.Helpers = append(service.Helpers, p.publicDesk(id))
		}
		shown.Services = append(shown.Services, service)
	}
	if len(all.Today.Present) == 0 {
		return shown
	}
	for _, a := range all.noticedAbsences(date, date) {
		if slices.Contains(all.Today.Present, a.Desk) {
			shown.Present = append(shown.Present, p.publicDesk(a.Desk))
		}
	}
	return shown
}

// publicDesk names a desk by its number, since an office may have named it after its clerk.
func (p *Plan) publicDesk(id DeskID) DeskID {
	desk, _ := p.Desk(id)
	return DeskID(strconv.Itoa(desk.Number))
}

func calendarFrom(c calendar.Calendar, first calendar.Date) calendar.Calendar {
	isPast := func(v calendar.Closure) bool { return v.Date.Before(first) }
	return calendar.Calendar{
		Week:     c.Week,
		Closures: slices.DeleteFunc(slices.Clone(c.Closures), isPast),
		Special:  slices.DeleteFunc(slices.Clone(c.Special), func(v calendar.Special) bool { return v.Date.Before(first) }),
		Holidays: calendar.HolidayList{Own: c.Holidays.Own, Days: slices.DeleteFunc(slices.Clone(c.Holidays.Days), isPast)},
	}
}

// publicAbsences goes through the ranges of days in which the same desks are absent.
func (all Days) publicAbsences(from calendar.Date) (shown []Absence) {
	for {
		next, changes := all.Plan.nextChangeOfAbsences(from)
		if !changes {
			return shown
		}
		for _, a := range all.noticedAbsences(from, next.AddDays(-1)) {
			a.Desk = all.Plan.publicDesk(a.Desk)
			// A seam would give away the date of somebody else's absence.
			if i := slices.IndexFunc(shown, func(b Absence) bool { return b.Desk == a.Desk && b.To.AddDays(1) == a.From }); i >= 0 {
				shown[i].To = a.To
			} else {
				shown = append(shown, a)
			}
		}
		from = next
	}
}

func (p *Plan) nextChangeOfAbsences(after calendar.Date) (next calendar.Date, found bool) {
	for _, a := range p.Absences {
		date := a.From
		switch {
		case a.To.Before(after):
			continue
		case !after.Before(date):
			date = a.To.AddDays(1)
		}
		if !found || date.Before(next) {
			next, found = date, true
		}
	}
	return next, found
}

// noticedAbsences returns the absences that close or move a service, for a range in which the same desks are absent.
// It takes away one after the other, as long as residents would find the same.
func (all Days) noticedAbsences(from, to calendar.Date) (noticed []Absence) {
	with, without := *all.Plan, *all.Plan
	with.Absences = nil
	for _, desk := range with.Desks {
		if all.Plan.On(from).Absent(desk.ID) {
			with.Absences = append(with.Absences, Absence{desk.ID, from, to})
		}
	}
	matters := func(s Service) bool {
		a, b := with.On(from), without.On(from)
		return a.AllAbsent(s.ID) != b.AllAbsent(s.ID) && !all.OpenInAbsence || a.Place(s.ID) != b.Place(s.ID)
	}
	for _, a := range with.Absences {
		without.Absences = slices.DeleteFunc(slices.Clone(with.Absences), func(b Absence) bool { return b == a })
		if services := with.servicesAt(a.Desk); !slices.ContainsFunc(services, matters) {
			with.Absences = without.Absences
		} else if a = all.trimmed(a, services); !a.To.Before(a.From) {
			noticed = append(noticed, a)
		}
	}
	return noticed
}

// servicesAt returns the services that a desk serves or helps with. A resting one may still have appointments.
func (p *Plan) servicesAt(id DeskID) (list []Service) {
	desk, _ := p.Desk(id)
	for _, s := range p.Services {
		if desk.Offers(s.ID) || p.helps(&desk, s.Department) {
			list = append(list, s)
		}
	}
	return list
}

// trimmed takes the days off both ends of an absence on which its desk's services are closed anyway. The business day
// stays, since staff may open it by hand.
func (all Days) trimmed(a Absence, services []Service) Absence {
	isClosed := func(date calendar.Date) bool {
		return date != all.Today.Date && !slices.ContainsFunc(services, func(s Service) bool { return all.Plan.On(date).planned(s).Planned.Valid() })
	}
	for n := 0; n < searchDays && !a.To.Before(a.From) && isClosed(a.From); n++ {
		a.From = a.From.AddDays(1)
	}
	for n := 0; n < searchDays && !a.To.Before(a.From) && isClosed(a.To); n++ {
		a.To = a.To.AddDays(-1)
	}
	return a
}

// OnlinePlacesADay returns a filled offer's on-line places for a service, on its longest usual weekday.
func (p *Plan) OnlinePlacesADay(o Offer, id ServiceID) (most int) {
	if o.WhenOpen {
		o.Hours = p.UsualWeek(id)
	}
	for _, hours := range o.Hours {
		most = max(most, o.Online*(hours.Minutes()/o.Minutes))
	}
	return most
}
