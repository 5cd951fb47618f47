package public_test

import (
	"slices"
	"testing"

	"okienko/office/plan"
	"okienko/office/public"
	"okienko/office/queue"
)

func TestARestingServiceIsListedOnlyWhileItHasATicket(t *testing.T) {
	d := open(t, []queue.Opening{{Service: "tax", Opens: at(10, 0), Closes: at(12, 0)}}, func(p *plan.Plan) { p.Services[2].Resting = true })
	isTax := func(q public.Queue) bool { return q.Department == "tax" }
	if all := d.live().Queues; len(all) != 2 || slices.ContainsFunc(all, isTax) {
		t.Errorf("got the queues %+v, want only the two others", all)
	}
	d.issue("tax", queue.Ordinary)
	if q := d.live().Queues[1]; !isTax(q) || q.Waiting != 1 || q.Status != public.Closed {
		t.Errorf("got %+v, want one person waiting, and no promise of tickets", q)
	}
}
