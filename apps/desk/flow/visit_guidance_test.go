package flow_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"okienko/apps/desk/desktest"
	. "okienko/apps/desk/flow"
	. "okienko/apps/desk/flow/action"
	"okienko/apps/desk/flow/viewmodel"
	"okienko/internal/ui/screen"
	"okienko/office"
	"okienko/office/plan"
	"okienko/office/queue"
)

func withOneVisitor() *desktest.Desk {
	d := desktest.Quiet()
	d.SignIn("d1")
	d.Issue("id", 5, queue.Ordinary)
	pressAll(d, Next, Arrived)
	return d
}

func TestSendingToACashDeskWithoutAQueueParks(t *testing.T) {
	for _, typed := range []string{"kasa", "do kasy"} {
		d := afterPressing(withOneVisitor(), Transfer)
		typeText(d, typed)
		pressAll(d, Accept, Accept)
		if got := d.TicketByNumber("A001"); got.Phase != queue.Parked || got.ParkedReason != "payment" {
			t.Errorf("%q: got %s for %q, want it parked for payment", typed, got.Phase, got.ParkedReason)
		}
	}
}

func TestACashDeskWithAQueueIsTheOnlyChoice(t *testing.T) {
	d := withOneVisitor()
	d.AdoptPlan(func(p *plan.Plan) {
		p.Services = slices.Clone(p.Services)
		p.Services[3].Name.PL = "Kasa"
	})
	d.Press(Transfer)
	typeText(d, "kasa")
	if rows := frontScreen(d).Choices; len(rows) != 1 || rows[0].Text.Literal != "Kasa" {
		t.Errorf("got %+v, want only the service", rows)
	}
}

func TestMoreFindsLeavingByItsOtherNames(t *testing.T) {
	d := desktest.Quiet()
	d.SignIn("d1")
	d.Press(More)
	for typed, want := range map[string]bool{"wylog": true, "w": false, "urlop": false} {
		typeText(d, typed)
		if got := slices.ContainsFunc(frontScreen(d).Choices, func(c viewmodel.Choice) bool { return c.ID == string(Leave) }); got != want {
			t.Errorf("%q finds Leave: %t, want %t", typed, got, want)
		}
	}
}

func TestTheQueueReturnsInPlaceOfAnEmptyList(t *testing.T) {
	d := withOneVisitor()
	d.Issue("id", 1, queue.Ordinary)
	want := func(tab Action, after ...Action) {
		t.Helper()
		pressAll(d, after...)
		if got := d.Screen().List.Empty.Key; got != "desk.empty."+string(tab) {
			t.Errorf("after %v: got %s, want %s", after, got, tab)
		}
	}
	want(ListParked, ListParked, Park, ParkBack, Next)
	want(ListWaiting, Finish, Resume)
	want(ListCalled, Finish, ListDone)
	d.Do(queue.LeaveDesk{Desk: "d1"})
	want(ListWaiting, SignIn)
}

func TestAClerkReadsWhoCanHelpAStrandedResident(t *testing.T) {
	for _, hasLeft := range []bool{false, true} {
		d := desktest.NewWithTicketsToCorrect()
		d.ApplyUnchecked(queue.BeginBreak{Desk: "d3", What: queue.Rest})
		if hasLeft {
			d.ApplyUnchecked(queue.LeaveDesk{Desk: "d3"})
		}
		openCardOf(d, "B001")
		onCard := controlOf(d, "forbidden").Text.With["Names"]
		if strings.Contains(onCard, "Ewa Lis") != hasLeft || strings.Contains(onCard, "Jan Nowak") {
			t.Errorf("the clerk has left: %t; got %q, want the supervisor only then, and never Jan", hasLeft, onCard)
		}
	}
}

func TestAClerkWhoMayHelpNobodyReadsWhoCanAllowIt(t *testing.T) {
	sentence := func(d *desktest.Desk) string {
		d.Office.Machines.Level = office.Level
		d.Do(queue.PassTime{})
		return english(controlOf(afterPressing(d, DeskStatus), "who_arranges").Text)
	}
	if got := sentence(workingWithPINs()); !strings.Contains(got, "Ewa Lis") || strings.Contains(got, "Jan Nowak") {
		t.Errorf("with staff: got %q, want the supervisor and no clerk", got)
	}
	if got := sentence(withWaiting(0, 0, true)); !strings.Contains(got, "the manager") {
		t.Errorf("without staff: got %q, want the manager", got)
	}

	p := desktest.Plan()
	p.Departments, p.Services, p.Desks, p.Menu = p.Departments[:1], p.Services[:3], p.Desks[:2], p.Menu[:3]
	alone := desktest.NewWithPlan(p)
	alone.SignIn("d1")
	if got := sentence(alone); got != "" {
		t.Errorf("in the only department: got %q, want nothing", got)
	}
}

func TestTheFrontOfficeBooksForAStrandedResident(t *testing.T) {
	d := desktest.NewWithTicketsToCorrect()
	offers := func() bool {
		openCardOf(d, "B001")
		return slices.ContainsFunc(d.Screen().Card.Buttons, func(it screen.Item) bool { return it.ID == string(Book) })
	}
	d.ApplyUnchecked(queue.LeaveDesk{Desk: "d3"})
	if offers() {
		t.Error("the card offers a booking that she may not make")
	}
	d.AdoptPlan(func(p *plan.Plan) { p.People[0].Grants[0].Books = true })
	if !offers() {
		t.Fatal("the card offers the front office no booking")
	}
	d.Press(Book)
	if got := frontScreen(d).Choices; len(got) == 0 || got[0].ID != "tax" {
		t.Errorf("got %+v, want the ticket's service first", got)
	}
}

func TestEnterReturnsToTheDeskHeldBeforeAPowerCut(t *testing.T) {
	for want, arrows := range map[string]int{"2": 0, "1": 1} {
		d := desktest.NewWithPINs()
		d.SignInWithPIN("anna", "d2")
		d.Reopen("desk-1")
		d.SignInWithPIN("anna", "d3") // the computer's usual desk, where she may not work
		if s := d.Screen(); s.StatusLine.Text.Key != "deskhints.back_to_desk" || s.SignIn.Desks[1].TakenBy.Key != "deskhints.own_desk" {
			t.Errorf("got %+v and %+v, want her own desk offered", s.StatusLine, s.SignIn.Desks)
		}
		for range arrows {
			d.Send(SelectionMoved{By: 1})
		}
		d.Press(SignIn)
		if d.Screen().Title.With["Number"] != want {
			t.Errorf("after %d arrows: got %+v, want desk %s", arrows, d.Screen().Title, want)
		}
	}
}

func TestARowSaysHowItsTicketCame(t *testing.T) {
	d := withOneVisitor()
	d.Do(queue.TransferTicket{Desk: "d1", Ticket: d.TicketByNumber("A001").ID, Service: "move", Where: queue.ByArrival})
	d.Issue("id", 1, queue.Ordinary)
	d.Do(queue.IssueTicket{
		Ticket: queue.TicketID(strings.Repeat("e", 32)), Service: "id", Class: queue.Booked, Source: queue.FromClerk,
		Lang: "pl", Place: "d1", Booked: d.Now.Add(-time.Hour),
	})
	var got []string
	for _, row := range d.Screen().List.Rows {
		for _, mark := range row.Badges {
			got = append(got, row.Number+" "+mark.Text.Key)
		}
	}
	if want := []string{"A001 deskhints.mark_passed_on", "A003 deskhints.mark_late"}; !slices.Equal(got, want) {
		t.Errorf("got %v, want %v", got, want)
	}
}
