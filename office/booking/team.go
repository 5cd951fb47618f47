package booking

import (
	"slices"

	"okienko/office/calendar"
	"okienko/office/plan"
)

// An office falls into teams, which do not affect each other's free times. Usually each department
// is a team. Departments form one team if they share a desk or an offer, or if one helps or stands
// in for another. A [Searcher] uses this to look only at the part of the calendar that matters.

// team is a group of departments with their services and desks.
type team struct {
	members  []any                   // each is a plan.DepartmentID, plan.ServiceID or plan.DeskID
	services map[plan.ServiceID]bool // cache of hasService
}

// hasService reports whether a service is a member. No teams may be joined after the first call.
func (t *team) hasService(id plan.ServiceID) bool {
	if t.services == nil {
		t.services = make(map[plan.ServiceID]bool)
		for _, member := range t.members {
			if service, isService := member.(plan.ServiceID); isService {
				t.services[service] = true
			}
		}
	}
	return t.services[id]
}

// teams has the team of each department, service and desk, by its ID.
type teams map[any]*team

// teamDate is one team's part of a date.
type teamDate struct {
	team *team
	date calendar.Date
}

// teamsOf returns the smallest teams that are separate under all the given plans, from a date on.
func teamsOf(from calendar.Date, plans ...*plan.Plan) teams {
	t := make(teams)
	for _, p := range plans {
		for i := range p.Departments {
			for _, help := range p.Departments[i].Helps {
				t.join(p.Departments[i].ID, help.Department)
			}
		}
		for i := range p.Services {
			t.join(p.Services[i].Department, p.Services[i].ID)
		}
		for i := range p.Desks {
			desk := &p.Desks[i]
			t.join(desk.Department, desk.ID)
			t.joinAll(desk.ID, desk.Services)
		}
		for i := range p.Appointments {
			if services := p.Appointments[i].Services; len(services) > 0 {
				t.joinAll(services[0], services)
			}
		}

		for i := range p.Calendar {
			e := &p.Calendar[i]
			if len(e.StandIns) > 0 && !e.When.EndsBefore(from) {
				t.joinAll(e.StandIns[0], slices.Concat(e.StandIns, e.Who.Desks))
			}
		}
	}
	return t
}

func (t teams) joinAll[ID any](first any, others []ID) {
	for _, id := range others {
		t.join(first, id)
	}
}

// join merges the teams of a and b.
func (t teams) join(a, b any) {
	kept, merged := t.of(a), t.of(b)
	if kept == merged {
		return
	}
	for _, id := range merged.members {
		t[id] = kept
	}
	kept.members = append(kept.members, merged.members...)
}

// of returns the team of a department, service or desk. An unknown one gets a team of its own.
func (t teams) of(id any) *team {
	if t[id] == nil {
		t[id] = &team{members: []any{id}}
	}
	return t[id]
}

// namedIn returns the teams of the departments, services and desks that an entry names.
func (t teams) namedIn(who plan.Subjects) (list []*team) {
	for _, id := range who.Departments {
		list = append(list, t.of(id))
	}
	for _, id := range who.Services {
		list = append(list, t.of(id))
	}
	for _, id := range who.Desks {
		list = append(list, t.of(id))
	}
	return list
}

// settingsOf returns each team's departments, services, desks and offers, in the plan's order.
func (t teams) settingsOf(p *plan.Plan) map[*team][]any {
	settings := make(map[*team][]any)
	add := func(member, setting any) { settings[t.of(member)] = append(settings[t.of(member)], setting) }
	for i := range p.Departments {
		add(p.Departments[i].ID, &p.Departments[i])
	}
	for i := range p.Services {
		add(p.Services[i].ID, &p.Services[i])
	}
	for i := range p.Desks {
		add(p.Desks[i].ID, &p.Desks[i])
	}
	for i := range p.Appointments {
		if offer := &p.Appointments[i]; len(offer.Services) > 0 {
			add(offer.Services[0], offer)
		}
	}
	return settings
}
