package booking

import (
	"slices"

	"okienko/office/calendar"
	"okienko/office/plan"
	"okienko/office/queue"
)

// ProposeNewPlaces is the waiting list's part of [State.FollowCalendar].
func (s *State) ProposeNewPlaces(q *queue.State, previous *plan.Plan) {
	s.proposeNewPlaces(q, previous)
}

// Free returns the free times that the waiting list finds for a search.
func (r *Searcher) Free(search Search, date calendar.Date) []queue.Moment {
	return r.free(search, date)
}

// ProposeNewPlacesNaively does the same without any shortcut. It searches every day under both
// plans, and among the bookings of the whole office. Each new time gets a proposer of its own, which
// remembers nothing, takes the office for one team, and takes no two services to be alike.
func (s *State) ProposeNewPlacesNaively(q *queue.State, previous *plan.Plan) {
	oneTeam := make(teams)
	for _, b := range s.Bookings {
		oneTeam.join("office", b.Service)
	}

	before := queue.State{Plan: *previous, Day: q.Day, Stops: q.Stops}
	for _, search := range s.awaitedSearches() {
		for _, day := range s.FreeDays(q, search, q.Now) {
			old := s.Free(&before, search, day.Date, q.Now)
			for _, at := range day.Free {
				if slices.Contains(old, at) {
					continue
				}
				if p := s.newProposer(q, waitlistPosition{}, q.Now); p != nil {
					p.teams = oneTeam
					for _, b := range s.Bookings {
						p.firstAlike[b.Service] = b.Service
					}
					p.propose(at)
				}
			}
		}
	}
}
