package realqueues

import (
	"slices"
	"strconv"
	"time"

	"okienko/office/plan"
)

// A day's plan is derived from the planDays days before it. The first WarmUp days have too few before them and get
// their plan from one another, so nothing should be measured on them.
const (
	WarmUp   = 5
	planDays = 10
)

// DeskID names the desk with the given number.
func DeskID(number int) plan.DeskID { return plan.DeskID("desk" + strconv.Itoa(number)) }

// work counts visits and their time.
type work struct {
	visits int
	time   time.Duration
}

func (w work) with(v Visit) work { return work{w.visits + 1, w.time + v.Ended - v.Called} }

// planOf returns the plan of the day with the given index. The records have no plan, so it is
// derived from the visits of earlier days. A service lasts as long as its visits did on average. A
// desk offers a service if the service's share of that desk's visits was at least a third of its
// share of all visits. For example, a service with 30 % of all visits needs 10 % of the desk's.
func (q Queue) planOf(day int) plan.Plan {
	type pair struct {
		desk    int
		service plan.ServiceID
	}

	all := work{}
	byService := map[plan.ServiceID]work{}
	byDesk := map[int]int{}
	byPair := map[pair]int{}
	for _, earlier := range q.Days[max(0, day-planDays):min(len(q.Days), max(day, WarmUp))] {
		for _, v := range earlier.Visits {
			if v.Desk > 0 {
				all = all.with(v)
				byService[v.Service] = byService[v.Service].with(v)
				byDesk[v.Desk]++
				byPair[pair{v.Desk, v.Service}]++
			}
		}
	}

	name := plan.Names{PL: q.Name}
	p := plan.Plan{
		Name: name, Zone: "UTC", StatusAddress: "https://queue.example.pl/t/",
		Sites:       []plan.Site{{ID: "site", Name: name}},
		Halls:       []plan.Hall{{ID: "hall", Site: "site", Name: name}},
		Departments: []plan.Department{{ID: "all", Site: "site", Name: name}},
		Series:      []plan.Series{{Letters: "A", First: 1, Last: 999}},
	}

	services, desks := q.used(day)
	for _, id := range services {
		w := byService[id]
		if w.visits == 0 {
			w = all
		}
		mean := w.time / time.Duration(max(1, w.visits))
		p.Services = append(p.Services, plan.Service{
			ID:         id,
			Department: "all",
			Name:       plan.Names{PL: string(id)},
			Series:     "A",
			Minutes:    max(1, int(mean.Round(time.Minute).Minutes())),
		})
		p.Menu = []plan.MenuItem{{Service: services[0]}}
	}

	for n := 1; n <= desks; n++ {
		d := plan.Desk{ID: DeskID(n), Number: n, Department: "all", Room: "1", Halls: []plan.HallID{"hall"}}
		for _, id := range services {
			// The shares are compared by cross-multiplying. A desk or a service without earlier
			// visits always passes.
			if 3*byPair[pair{n, id}]*all.visits >= byService[id].visits*byDesk[n] {
				d.Services = append(d.Services, id)
			}
		}
		p.Desks = append(p.Desks, d)
	}
	return p
}

// used returns the services and the number of desks that appear until the end of a day.
func (q Queue) used(day int) (services []plan.ServiceID, desks int) {
	for _, d := range q.Days[:day+1] {
		for _, v := range d.Visits {
			desks = max(desks, v.Desk)
			if !slices.Contains(services, v.Service) {
				services = append(services, v.Service)
			}
		}
	}
	return services, desks
}
