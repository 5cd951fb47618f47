package flow_test

import (
	"slices"
	"testing"

	"okienko/apps/desk/desktest"
	"okienko/apps/desk/flow/action"
	"okienko/apps/desk/flow/viewmodel"
	"okienko/office/plan"
	"okienko/office/queue"
)

func TestADeskWithoutContactSeesTheNeedsOfWhomItCalls(t *testing.T) {
	for _, c := range []struct {
		isUpstairs bool
		need       queue.Need
		want       string
	}{
		{true, queue.GroundFloor, "desk.emergency_down"},
		{false, queue.GroundFloor, "desk.emergency_call"},
		{false, queue.FetchMe, "desk.emergency_go"},
		{false, queue.SignLanguage, "desk.emergency_go"},
		{false, queue.LargePrint, "desk.emergency_call"},
	} {
		d := desktest.New()
		if c.isUpstairs {
			d.Office.Queue.Plan.Desks[0].Floor = plan.Names{PL: "pierwsze piętro"}
		}
		d.SignIn("d1")
		d.StartEmergency("tax") // a service of another department
		d.OfflineTickets[0].Needs = []queue.Need{c.need}
		d.SendOfflineTickets()

		d.Press(action.Next)
		d.AssignRequestedTickets("desk-1")
		current := d.Screen().Current
		namesNeed := func(b viewmodel.Badge) bool { return b.Text.Key == "desk.need."+string(c.need) }
		if current.State.Key != c.want || !slices.ContainsFunc(current.Badges, namesNeed) {
			t.Errorf("%s: got %q with %v, want %q with the need", c.need, current.State.Key, current.Badges, c.want)
		}
	}
}
