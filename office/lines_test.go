package office_test

import (
	"fmt"
	"slices"

	"okienko/office"
	"okienko/office/plan"
	"okienko/office/queue"
)

// sharedCountsAgree checks the shortcuts by which programs count the people ahead. One queue.Lines of
// an excerpt must answer all questions as the whole state answers each alone, and the index of the
// desks must agree with the plan.
func sharedCountsAgree(s *office.State) error {
	q := &s.Queue
	lines := q.Excerpt(nil).Lines(q.Now)

	for _, service := range q.Plan.Services {
		var offering []plan.DeskID
		for _, desk := range q.Plan.Desks {
			if q.Offers(desk.ID, service.ID) {
				offering = append(offering, desk.ID)
			}
		}
		if got := q.DesksOffering(service.ID); !slices.Equal(got, offering) {
			return fmt.Errorf("the desks of %s are listed as %v, want %v", service.ID, got, offering)
		}

		if got, want := lines.AheadOfNew(service.ID, queue.Ordinary), q.AheadOfNew(service.ID, queue.Ordinary, q.Now); got != want {
			return fmt.Errorf("%d are ahead of a newcomer to %s, want %d", got, service.ID, want)
		}
	}

	for _, t := range q.Tickets {
		if got, want := lines.Ahead(t.ID), q.Ahead(t.ID, q.Now); got != want {
			return fmt.Errorf("%d are ahead of %s, want %d", got, t.Number(), want)
		}
	}
	return nil
}
