package forms

import (
	"slices"
	"testing"

	"okienko/office/plan"
)

func TestAFurtherHallLeavesThePlaceToWait(t *testing.T) {
	p := plan.Plan{Halls: []plan.Hall{{ID: "main"}, {ID: "up"}, {ID: "cafe"}}, Desks: []plan.Desk{{Halls: []plan.HallID{"up", "main"}}}}
	toggleHall(&p, 0, "cafe")
	if !slices.Equal(p.Desks[0].Halls, []plan.HallID{"up", "main", "cafe"}) {
		t.Errorf("got %v, want upstairs still first", p.Desks[0].Halls)
	}
}
