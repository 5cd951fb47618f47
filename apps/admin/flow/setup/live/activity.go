package live

import (
	"okienko/office/plan"
	"okienko/office/queue"
)

// Activity is what is going on in the office that can block a change of plan. A service with
// unfinished tickets cannot be removed, nor can a desk at which a clerk is signed in.
type Activity struct {
	Waiting map[plan.ServiceID]int // the number of unfinished tickets
	Clerks  map[plan.DeskID]string // the name of the clerk at each desk that is taken
}

// ActivityIn returns the activity in a state of the queue.
func ActivityIn(s *queue.State) Activity {
	a := Activity{Waiting: make(map[plan.ServiceID]int), Clerks: make(map[plan.DeskID]string)}
	s.Live(func(t queue.Ticket) { a.Waiting[t.Service]++ })
	for _, d := range s.Desks {
		if d.Taken() {
			a.Clerks[d.ID] = d.Clerk
		}
	}
	return a
}
