package flow_test

import (
	"strings"
	"testing"
	"time"

	"okienko/apps/desk/desktest"
	. "okienko/apps/desk/flow"
	. "okienko/apps/desk/flow/action"
	. "okienko/apps/desk/flow/viewmodel"
	"okienko/internal/status/feed"
	"okienko/office/queue"
)

func TestTheSelectedDestinationSurvivesWritingANote(t *testing.T) {
	d := servingWithoutNeeds()
	d.Press(Transfer)
	typeText(d, "odpis") // Odpis aktu urodzenia
	d.Press(AttachNote)
	typeText(d, "Ma akt")
	d.Press(Accept)
	if f := fieldInUse(d); f.Text != "odpis" {
		t.Errorf("in the field stands %q, want \"odpis\"", f.Text)
	}
	d.Press(Accept)
	if ticket, _ := d.Office.Queue.Ticket(firstCalled(d)); ticket.Service != "birth" || len(ticket.Notes) != 1 {
		t.Errorf("it was sent to %s with %d notes, want birth with one", ticket.Service, len(ticket.Notes))
	}
	if l := d.Screen().StatusLine; l.Text.Key != "desk.did.transfer" || l.Text.With["Where"] != "Odpis aktu urodzenia, pokój 3: nikt nie przyjmuje" {
		t.Errorf("the line says %+v, want the transfer confirmed, with a warning that nobody is there", l.Text)
	}
	d.Wait(10 * time.Second)
	if l := d.Screen().StatusLine; !l.IsHint {
		t.Errorf("ten seconds later it still says %+v, want only a hint", l.Text)
	}
}

// The same applies when a ticket is issued at the desk.
func TestTheSelectedServiceSurvivesNeedsAndHour(t *testing.T) {
	for _, key := range []Action{Needs, AppointmentTime} {
		d := desktest.New()
		d.SignIn("d1")
		d.Press(WalkIn)
		d.Send(SelectionMoved{By: 1}) // with the arrows, and nothing typed
		d.Send(SelectionMoved{By: 1})
		aimed := selectedID(d.Screen().Choices)
		d.Press(key)
		d.Press(Accept)
		if now := selectedID(d.Screen().Choices); now != aimed || now == d.Screen().Choices[0].ID {
			t.Errorf("after %s the keys are on %q, and were on %q, want the selection unchanged, and not on the first row", key, now, aimed)
		}
	}
}

// selectedID returns the ID of the selected choice, or "".
func selectedID(all []Choice) string {
	for _, c := range all {
		if c.On {
			return c.ID
		}
	}
	return ""
}

// Each row includes the department's name.
func TestServicesAreFoundByTheirDepartment(t *testing.T) {
	d := deskStates()["serving"]()
	for _, a := range []Action{Transfer, WalkIn} {
		d.Press(a)
		typeText(d, "stanu")
		if c := d.Screen().Choices; len(c) != 1 || c[0].Text.Literal != "Odpis aktu urodzenia" {
			t.Errorf("%s finds %+v, want only the birth certificate", a, c)
		}
	}
}

// A key that does not apply at the moment says so.
func TestNoKeyIsSilent(t *testing.T) {
	for a, want := range map[Action]string{OpenDay: "desk.reason_open", StartEmergency: "desk.reason_nothing", TogglePrinting: "desk.reason_nothing",
		TransferBack: "desk.reason_nothing"} {
		d := desktest.New()
		d.SignIn("d1")
		d.Press(a)
		if got := d.Screen().StatusLine.Text.Key; got != want {
			t.Errorf("%s says %q, want %q", a, got, want)
		}
	}
	d := deskStates()["called"]()
	d.Press(Leave)
	if l := d.Screen().StatusLine.Text; l.Key != "desk.reason_called" || l.With["Came"] != "F4" {
		t.Errorf("leaving while somebody is on the way says %+v, want desk.reason_called, naming F4", l)
	}
}

// The status line confirms actions that have no other prominent effect.
func TestTheLineSaysWhatWasDone(t *testing.T) {
	d := deskStates()["serving"]()
	says := func(a Action, want string) {
		t.Helper()
		d.Press(a)
		if got := d.Screen().StatusLine.Text; got.Key != want || got.With["Number"] == "" {
			t.Errorf("%s says %+v, want %s with a number", a, got, want)
		}
	}
	says(Finish, "desk.did.finish")
	says(Undo, "desk.did.undo")
	d.Press(Park)
	says(Park15, "desk.did.park_until")
	d.Issue("id", 5, queue.Ordinary)
	d.Press(Next)
	says(CallAgain, "desk.did.recall")
	says(Absent, "desk.did.absent")
	for range 2 {
		d.Wait(6 * time.Minute)
		d.Press(Next)
		d.Wait(time.Minute)
		d.Press(Absent)
	}
	if got := d.Screen().StatusLine.Text; got.Key != "desk.did.missed" {
		t.Errorf("after the last call it says %+v, want desk.did.missed", got)
	}
}

// Search also finds tickets that are no longer waiting.
func TestASearchSaysWhatHasBecomeOfATicket(t *testing.T) {
	d := deskStates()["serving"]()
	number := d.Screen().Current.Number
	d.Press(Finish)
	d.Press(Search)
	typeText(d, number)
	if c := d.Screen().Choices; len(c) == 0 || c[0].Detail.Key != "desk.state.finished" {
		t.Errorf("got %+v, want a finished ticket first", c)
	}
}

func TestASearchFindsTheLettersOnThePaper(t *testing.T) {
	d := deskStates()["serving"]()
	var served queue.Ticket
	d.Office.Queue.Live(func(t queue.Ticket) { served = t })
	d.Press(Search)
	typeText(d, strings.ToLower(queue.ShortCode(served.ID)))
	if c := d.Screen().Choices; len(c) != 1 || c[0].ID != string(served.ID) {
		t.Errorf("got %+v, want only the served ticket", c)
	}
}

// The ticket can be cancelled while its number is on screen.
func TestATicketIssuedByMistakeIsUndone(t *testing.T) {
	d := desktest.New()
	d.SignIn("d1")
	d.Press(WalkIn)
	typeText(d, "meld")
	d.Press(Accept)
	it, _ := d.Screen().Item(string(Undo))
	if it.Off || it.Detail[0].Key != "desk.undo.issue" {
		t.Fatalf("taking back: %+v, want an offer to withdraw the ticket", it)
	}
	d.Press(Undo)
	ticket := d.Office.Queue.Tickets[len(d.Office.Queue.Tickets)-1]
	if ticket.Phase != queue.Cancelled || d.Screen().Issued.Number != "" || d.Screen().StatusLine.Text.Key != "desk.did.cancel" {
		t.Errorf("got %s, refused %v, the line says %+v, want it cancelled, and that confirmed", ticket.Phase, d.Refusals, d.Screen().StatusLine.Text)
	}
}

// The prompt above a note's field stays, whichever key is pressed meanwhile.
func TestAConfirmationKeepsTheOpenPrompt(t *testing.T) {
	d := deskStates()["called"]()
	d.Press(Note)
	typeText(d, "Ma akt")
	d.Press(CallAgain)
	if got := cardNote(d); got != "Ma akt" {
		t.Errorf("the note is %q, want the open card with its text", got)
	}
}

// A transfer shows beforehand whether the destination is staffed, and afterwards its room.
func TestATransferNamesTheRoom(t *testing.T) {
	d := servingWithoutNeeds()
	d.Press(Transfer)
	typeText(d, "odpis")
	if c := d.Screen().Choices; c[0].End.Key != "answer.nobody_serves" {
		t.Errorf("nobody sits there, and the list says %+v, want answer.nobody_serves", c[0])
	}
	d.Do(queue.TakeDesk{Desk: "d4", Clerk: "Jan Nowak"})
	if c := d.Screen().Choices; !c[0].End.Empty() {
		t.Errorf("somebody sits there, and the list says %+v, want no remark", c[0])
	}
	d.Press(Accept)
	if l := d.Screen().StatusLine; l.Text.With["Where"] != "Odpis aktu urodzenia, pokój 3" {
		t.Errorf("the line says %+v, want the service with its room", l.Text)
	}
}

func TestATransferNamesTheEndOfABreak(t *testing.T) {
	for typed, want := range map[string]string{
		"property": "Property tax, room 14: break until 11:05",
		"nowak":    "Property tax, Jan Nowak, desk 3, room 14: break until 11:05",
	} {
		d := inEnglish(servingWithoutNeeds())
		d.Do(queue.TakeDesk{Desk: "d3", Clerk: "Jan Nowak"})
		d.Do(queue.BeginBreak{Desk: "d3", What: queue.Rest, Until: desktest.At(0, 11, 5)})
		d.Press(Transfer)
		typeText(d, typed)
		if got := english(d.Screen().Choices[0].End); !strings.Contains(got, "break until 11:05") {
			t.Errorf("%s: the row says %q, want the end of the break", typed, got)
		}
		d.Press(Accept)
		if got := english(d.Screen().StatusLine.Text); !strings.Contains(got, want) {
			t.Errorf("%s: got %q, want %q", typed, got, want)
		}
	}
}

func TestTheHintOfASearchEndsWithIt(t *testing.T) {
	d := deskStates()["waiting"]()
	before := d.Screen().StatusLine.Text
	d.Do(queue.TakeDesk{Desk: "d2", Clerk: "Jan Nowak"})
	d.Do(queue.CallTicket{Desk: "d2", Ticket: d.Office.Queue.Tickets[0].ID})
	number := d.Office.Queue.Tickets[0].Number()
	d.Press(Search)
	d.Send(FieldChanged{number})
	d.Press(Accept)
	d.Press(Cancel)
	d.Wait(time.Minute)
	if l := d.Screen().StatusLine; l.Text.Key != before.Key {
		t.Errorf("got %+v, and before %+v, want no change", l.Text, before)
	}
}

func TestTheHintReturnsWhenAKeysReasonHasPassed(t *testing.T) {
	for a, wait := range map[Action]time.Duration{Next: 0, StartEmergency: 6 * time.Second} {
		d := desktest.New()
		d.SignIn("d1")
		d.Press(a)
		desk, _ := d.Office.Queue.Plan.Desk("d1")
		d.Issue(desk.Services[0], 0, queue.Ordinary)
		d.Send(feed.Update{State: d.Office, Now: d.Now})
		d.Wait(wait)
		if got := d.Screen().StatusLine.Text.Key; got != "desk.hint.next" {
			t.Errorf("after %s the line says %q, want desk.hint.next", a, got)
		}
	}
}

func servingWithoutNeeds() *desktest.Desk {
	d := deskStates()["serving"]()
	d.Do(queue.NoteTicket{Desk: "d1", Ticket: firstCalled(d), Needs: []queue.Need{}})
	return d
}

func TestWhoIsFetchedIsSentToNoRoom(t *testing.T) {
	d := deskStates()["serving"]()
	d.Press(Transfer)
	typeText(d, "odpis")
	d.Press(Accept)
	if l := d.Screen().StatusLine; l.Text.Key != "desk.did.transfer_stay" {
		t.Errorf("the line says %+v, want desk.did.transfer_stay", l.Text)
	}
}
