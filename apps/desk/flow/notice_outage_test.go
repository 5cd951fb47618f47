package flow_test

import (
	"strings"
	"testing"
	"time"

	"okienko/apps/desk/desktest"
	. "okienko/apps/desk/flow/action"
	"okienko/office/plan"
	"okienko/office/queue"
)

var taxOutage = queue.StopService{Service: "tax", Pause: true, NoEnd: true, Reason: plan.Names{PL: "Awaria rejestru"}}

// taxPause is like taxOutage, but has a known end.
var taxPause = queue.StopService{Service: "tax", Pause: true, Until: desktest.At(0, 14, 0), Reason: taxOutage.Reason}

// stopNotices returns the notices of stopped services, each with its second sentence.
func stopNotices(d *desktest.Desk) string {
	var all []string
	for _, n := range d.Screen().Notices {
		if n.Glyph == "pause" {
			all = append(all, english(n.Text)+" "+english(n.Detail))
		}
	}
	return strings.Join(all, "\n")
}

// besideAStop seats Anna at a desk that helps with taxes, for which somebody has waited too long, and stops them.
func besideAStop(stop queue.StopService) *desktest.Desk {
	d := besideALongWait(func(*plan.Plan) {})
	d.ApplyUnchecked(stop)
	return d
}

func TestAHelpersDeskSaysWhyItsHelpIsPaused(t *testing.T) {
	d := besideAStop(taxOutage)
	wantHelp(t, d, false, "")
	if got := stopNotices(d); !strings.Contains(got, "only by hand") || !strings.Contains(got, "Awaria rejestru") {
		t.Errorf("got the notices %q, want the pause of the help and its reason", got)
	}
	d.Press(Next)
	if ticket, has := d.Office.Queue.InHand("d1"); has {
		t.Fatalf("Next called %s, want nobody", ticket.Number())
	}

	d.Press(Search)
	d.Type("B001")
	d.Press(Accept)
	wantInHand(t, d, "B001")
	if got := stopNotices(d); !strings.Contains(got, "Awaria rejestru") {
		t.Errorf("with the ticket in hand, got the notices %q, want the reason", got)
	}
}

func TestOrderedHelpShowsTheReasonOfTheStop(t *testing.T) {
	d := besideAStop(taxPause)
	d.ApplyUnchecked(orderToHelpTaxes)
	if got := stopNotices(d); !strings.Contains(got, "helping with a stopped service") || !strings.Contains(got, "Awaria rejestru") {
		t.Errorf("got the notices %q, want the stop and its reason", got)
	}
	d.Press(Next)
	wantInHand(t, d, "B001")
}

func TestAStopOfTicketsAloneLeavesTheHelpersDeskAsItIs(t *testing.T) {
	d := besideAStop(queue.StopService{Service: "tax", Reason: taxOutage.Reason})
	wantHelp(t, d, true, becauseOfTheWait)
	if got := stopNotices(d); got != "" {
		t.Errorf("got the notices %q, want none", got)
	}
}

func TestHelpResumesAtTheDeskOnceTheStoppedServiceCallsAgain(t *testing.T) {
	d := besideALongWait(func(*plan.Plan) {})
	d.Issue("tax", 24, queue.Ordinary)
	d.Issue("tax", 23, queue.Ordinary)
	d.ApplyUnchecked(taxPause)
	d.WaitInTicks(time.Second)

	d.ApplyUnchecked(queue.TakeDesk{Desk: "d3", Clerk: "Ewa"})
	d.ApplyUnchecked(queue.CallNext{Desk: "d3"})
	if d.Office.Queue.IsHelpPaused("tax") {
		t.Fatal("the office still pauses the help after a call at the service's own desk")
	}
	if got := stopNotices(d); !strings.Contains(got, "helping with a stopped service") {
		t.Errorf("got the notices %q, want that the help goes on", got)
	}

	d.Press(Next)
	wantInHand(t, d, "B002")
}
