package account

import (
	"cmp"
	"slices"

	"okienko/office/history"
	"okienko/office/plan"
	"okienko/office/queue"
)

// List holds the tickets of a day, from which a user picks one if the resident does not know the
// number.
type List struct {
	Tickets  []Listed                         `json:"tickets,omitempty"` // in the order issued
	Services map[plan.ServiceID]ListedService `json:"services,omitempty"`
}

// Listed holds enough of a ticket to recognise it, and to ask for its account.
type Listed struct {
	Number  string         `json:"number"`
	Nth     int            `json:"nth,omitempty"` // as in Query
	Service plan.ServiceID `json:"service"`       // the first, if it had several
	Issued  queue.Moment   `json:"issued"`
	Called  queue.Moment   `json:"called,omitempty"` // for the first time
}

// ListedService names a service and its department as they were then.
type ListedService struct {
	Name       plan.Names `json:"name"`
	Department plan.Names `json:"department"`
}

// list returns the tickets that were in the queue on a date.
func (s Shelf) list(date string) Answer {
	l := List{Services: map[plan.ServiceID]ListedService{}}
	seen := map[string]int{} // how many tickets have had each number

	first := slices.Index(s.Dates, date)
	if first < 0 {
		return Answer{List: &l}
	}

	// A ticket that stayed overnight is stored with the day on which it ended, so later days are
	// read too.
	for i := first; i < len(s.Dates) && i <= first+maxNights; i++ {
		d, hasFile := s.Read(i)
		if !hasFile && s.Dates[i] == date {
			return Answer{Missing: true}
		}
		for _, t := range d.Tickets {
			if s.wasQueuedOn(date, t, i) {
				l.add(t, seen[t.Number()], d)
				seen[t.Number()]++
			}
		}
	}

	slices.SortStableFunc(l.Tickets, func(a, b Listed) int { return cmp.Compare(a.Issued, b.Issued) })
	return Answer{List: &l}
}

// add appends a ticket that is stored with day d. nth is its index among the tickets with its
// number.
func (l *List) add(t history.Ticket, nth int, d history.Day) {
	names := dayNames{d}
	listed := Listed{Number: t.Number(), Nth: nth, Service: legAt(t, 0).Service, Issued: t.Issued}
	account := Account{Steps: stepsOf(t, names)}
	if calls := account.Calls(); len(calls) > 0 {
		listed.Called = calls[0].At
	}
	l.Tickets = append(l.Tickets, listed)

	if _, named := l.Services[listed.Service]; !named {
		l.Services[listed.Service] = ListedService{Name: names.service(listed.Service), Department: departmentOf(listed.Service, d)}
	}
}

// departmentOf returns the name of a service's department on day d, or the zero name if it is
// unknown.
func departmentOf(id plan.ServiceID, d history.Day) plan.Names {
	for _, v := range d.Arranged.Services {
		for _, department := range d.Arranged.Departments {
			if v.ID == id && v.Department == department.ID {
				return department.Name
			}
		}
	}
	return plan.Names{}
}
