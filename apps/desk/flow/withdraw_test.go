package flow_test

import (
	"testing"

	. "okienko/apps/desk/flow"
	. "okienko/apps/desk/flow/action"
	"okienko/office/queue"
)

func TestAClerkTakesBackATicketThatIsHandedIn(t *testing.T) {
	d := working()
	row := d.Screen().List.Rows[1]
	d.Send(MenuOpened{Ticket: row.ID})
	pressed(d, RowCancel)
	if got, _ := d.Office.Queue.Ticket(row.ID); got.Phase != queue.Left {
		t.Fatalf("the ticket is %v, refusals %v; want it given up", got.Phase, d.Refusals)
	}
	wantStatus(t, d, row.Number)
}

func TestAClerkUndoesHerOwnIssue(t *testing.T) {
	d := working()
	d.Press(WalkIn)
	write(d, "meld")
	pressed(d, Accept, Undo)
	tickets := d.Office.Queue.Tickets
	if got := tickets[len(tickets)-1]; got.Phase != queue.Left || len(d.Refusals) > 0 {
		t.Errorf("the ticket is %v, refusals %v; want it given up", got.Phase, d.Refusals)
	}
}
