package queue

import (
	"sort"

	"okienko/office/order"
	"okienko/office/plan"
)

// AheadOfAll returns Ahead for every waiting ticket. It sorts them once, where Ahead would compare
// every pair.
func (s *State) AheadOfAll(at Moment) map[TicketID]int {
	type waiter struct {
		*Ticket
		rank order.Candidate
	}
	var all []waiter
	for _, i := range s.live {
		if t := &s.Tickets[i]; t.Phase == Waiting {
			all = append(all, waiter{t, s.Candidate(t)})
		}
	}
	rules := s.OrderRules()
	sort.Slice(all, func(i, j int) bool { return rules.Before(&all[i].rank, &all[j].rank, int64(at)) })

	ahead := make(map[TicketID]int, len(all))
	pools := make(map[plan.ServiceID]map[plan.ServiceID]bool)
	passed := make(map[plan.ServiceID]int) // tickets so far in the pool of each service
	for _, t := range all {
		ahead[t.ID] = passed[t.Service]
		if t.Held() {
			continue
		}
		if pools[t.Service] == nil {
			pools[t.Service] = s.pool(t.Service)
		}
		for service := range pools[t.Service] { // sharing a desk is mutual
			passed[service]++
		}
	}
	return ahead
}
