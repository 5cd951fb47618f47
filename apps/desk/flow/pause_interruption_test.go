package flow_test

import (
	"strings"
	"testing"
	"time"

	"okienko/apps/desk/desktest"
	. "okienko/apps/desk/flow/action"
	"okienko/office"
	"okienko/office/queue"
)

// interrupted is a desk at which two people wait for identity cards, which are stopped for an unknown time.
func interrupted() *desktest.Desk {
	d := desktest.Quiet()
	d.Office.Machines.Level = office.Level
	d.SignIn("d1")
	d.Issue("id", 20, queue.Ordinary)
	d.Issue("id", 12, queue.Ordinary)
	d.ApplyUnchecked(queue.StopService{Service: "id", Pause: true, NoEnd: true})
	return d
}

func TestNextCountsTheInterruptedAndOffersToResume(t *testing.T) {
	d := interrupted()
	for range 2 { // a second press must not resume by accident
		d.Press(Next)
		d.WaitInTicks(time.Second)
	}
	wantInHand(t, d, "")

	line := d.Screen().StatusLine
	if got := english(line.Text); got != "2 people wait for a stopped service" {
		t.Errorf("got the line %q, want the count", got)
	}
	if len(line.Items) != 1 || line.Items[0].ID != string(ResumeTickets) || line.Items[0].Off {
		t.Fatalf("got the buttons %+v, want Resume", line.Items)
	}

	d.Press(ResumeTickets)
	d.Press(Next)
	wantInHand(t, d, "A001")
}

func TestInterruptedTicketsAreListedLastAndCalledByHand(t *testing.T) {
	d := interrupted()
	d.Issue("move", 1, queue.Ordinary)
	rows := d.Screen().List.Rows
	if len(rows) != 3 || rows[1].Number != "A001" || len(rows[0].Badges) != 0 || len(rows[1].Badges) != 1 {
		t.Fatalf("got the rows %+v, want the newcomer first, and the others marked", rows)
	}

	d.Press(Search)
	d.Type("A002")
	d.Press(Accept)
	wantInHand(t, d, "A002")
}

func TestAHelperIsNotOfferedToResume(t *testing.T) {
	d := besideAStop(taxOutage)
	d.ApplyUnchecked(orderToHelpTaxes)
	d.Press(Next)
	wantInHand(t, d, "")
	if line := d.Screen().StatusLine; len(line.Items) != 0 || !strings.Contains(english(line.Text), "1 person waits") {
		t.Errorf("got the line %+v, want the count without a button", line)
	}
	if got := stopNotices(d); !strings.Contains(got, "only by hand") {
		t.Errorf("got the notices %q, want that Next skips them", got)
	}
}
