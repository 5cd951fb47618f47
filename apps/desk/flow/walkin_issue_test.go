package flow_test

import (
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"okienko/apps/desk/desktest"
	. "okienko/apps/desk/flow"
	. "okienko/apps/desk/flow/action"
	. "okienko/apps/desk/flow/viewmodel"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/screen"
	"okienko/office/forecast"
	"okienko/office/plan"
	"okienko/office/plan/edit"
	"okienko/office/public"
	"okienko/office/queue"
)

// newestTicket returns the most recently issued ticket.
func newestTicket(d *desktest.Desk) queue.Ticket {
	return d.Office.Queue.Tickets[len(d.Office.Queue.Tickets)-1]
}

// offeredAnswer is one of the answers to the open question.
func offeredAnswer(s Screen, a Action) screen.Item {
	for _, it := range s.StatusLine.Items {
		if it.ID == string(a) {
			return it
		}
	}
	return screen.Item{}
}

// Issuing an ordinary ticket takes a key, a letter and Enter. The number is shown for the clerk to
// read out.
func TestATicketGivenAtTheDesk(t *testing.T) {
	d := deskStates()["serving"]()
	hand := d.Screen().Current.Number
	d.Press(WalkIn)
	typeText(d, "m")
	d.Press(Accept)
	ticket := newestTicket(d)
	if len(d.Refusals) > 0 || ticket.Service != "move" || ticket.Source != queue.FromClerk || ticket.Place != "d1" ||
		ticket.Class != queue.Ordinary || ticket.Print.State != queue.NoPaper {
		t.Fatalf("refused %v: %+v, want an ordinary ticket without paper", d.Refusals, ticket)
	}
	s := d.Screen()
	if s.Issued.Number != ticket.Number() || s.Issued.Ahead.N != 2 || s.StatusLine.Text.With["Number"] != ticket.Number() || s.Current.Number != hand {
		t.Errorf("shows %+v, says %+v, want the new number with two ahead, and the same ticket in hand", s.Issued, s.StatusLine)
	}
	d.Press(Accept)
	if s := d.Screen(); s.Issued.Number != "" || !s.StatusLine.IsHint {
		t.Errorf("the number stays: %+v, want only a hint", s.StatusLine)
	}
}

// Without paper, only the clerk can tell the resident which door to wait at.
func TestATicketGivenAtTheDeskNamesItsRoom(t *testing.T) {
	d := deskStates()["serving"]()
	d.Press(WalkIn)
	typeText(d, "podatek")
	d.Press(Accept)
	if got := english(d.Screen().Issued.Where); !strings.Contains(got, "14, ") {
		t.Errorf("the ticket is for %q, want room 14 and its floor", got)
	}
}

// A ticket for an unstaffed desk has no wait estimate.
func TestATicketForAnUnstaffedDesk(t *testing.T) {
	for desk, want := range map[plan.DeskID]string{"": "answer.nobody_serves", "d3": "common.at_once"} {
		d := deskStates()["serving"]()
		if desk != "" {
			d.Do(queue.TakeDesk{Desk: desk, Clerk: "Jan"})
		}
		d.Press(WalkIn)
		typeText(d, "podatek")
		d.Press(Accept)
		if ticket, wait := newestTicket(d), d.Screen().Issued.Wait; ticket.Service != "tax" || wait.Key != want {
			t.Errorf("%s is given with %+v, want %s", ticket.Service, wait, want)
		}
	}
}

// The displayed number does not block other actions.
func TestTheNumberIsNotInTheWay(t *testing.T) {
	d := deskStates()["serving"]()
	d.Press(WalkIn)
	d.Press(Accept)
	d.Press(Finish)
	if s := d.Screen(); s.Current.Number != "" || s.Issued.Number != "" {
		t.Errorf("shows %+v, in hand is %q, want neither", s.Issued, s.Current.Number)
	}
}

func TestATicketWithClassNeedsAndPaper(t *testing.T) {
	d := deskStates()["waiting"]()
	d.Press(WalkIn)
	for _, a := range []Action{Priority, TogglePrinting, Needs} {
		d.Press(a)
	}
	typeText(d, "2")
	d.Press(Accept) // back to the question
	typeText(d, "odpis")
	d.Press(Accept)
	ticket := newestTicket(d)
	if len(d.Refusals) > 0 || ticket.Service != "birth" || ticket.Class != queue.Preferential ||
		!ticket.Needing(queue.SignLanguage) || ticket.Print.State != queue.PrintQueued {
		t.Fatalf("refused %v: %+v, want sign language, and a print queued", d.Refusals, ticket)
	}
	if got := lastCommand(d); got != (queue.PrintAgain{Ticket: ticket.ID, Place: "k"}) {
		t.Errorf("printed by %+v, want PrintAgain at the kiosk k", got)
	}
	if d.Screen().Issued.Number != ticket.Number() {
		t.Error("the number is not shown")
	}
	wantStatus(t, d, "Bilet wydrukuje: "+d.Office.Queue.Plan.Kiosks[0].Name.Main())
	d.Press(WalkIn) // printing stays on until it is turned off
	d.Press(TogglePrinting)
	typeText(d, "meld")
	d.Press(Accept)
	if newestTicket(d).Print.State != queue.NoPaper {
		t.Error("the ticket is printed although paper is off")
	}
	if got := d.Screen().StatusLine.Text.Key; got != "desk.tell" {
		t.Errorf("without paper the line is %s, want desk.tell", got)
	}
	d.Press(TogglePrinting)
	if newestTicket(d).Print.State != queue.PrintQueued || d.Screen().Issued.Number != newestTicket(d).Number() {
		t.Error("the ticket is not printed afterwards, or its number is gone")
	}
}

// Each ticket has the identifier that came with its key.
func TestTheIdentifierComesWithTheKey(t *testing.T) {
	d := deskStates()["waiting"]()
	d.Press(WalkIn)
	d.Wait(time.Second)
	d.Model, _ = Update(d.Model, ActionPressed{Action: Accept, NewID: "0000000000000000000000000000abcd"})
	d.Press(WalkIn)
	clickThrough(d, "id", Accept)
	if got := newestTicket(d).ID; got == "" || len(d.Refusals) > 0 {
		t.Errorf("by a click: %q, refused %v, want a ticket", got, d.Refusals)
	}
}

// A clerk can issue tickets that the kiosk no longer offers.
func TestATicketForAServiceThatIsStopped(t *testing.T) {
	d := deskStates()["waiting"]()
	d.Do(queue.StopService{Service: "tax"})
	d.Press(WalkIn)
	typeText(d, "podat")
	if c := d.Screen().Choices; len(c) != 1 || c[0].Off || c[0].Detail.Key != "desk.only_here" {
		t.Fatalf("got %+v, want one service, enabled and marked desk.only_here", c)
	}
	d.Press(Accept)
	if got := newestTicket(d).Service; got != "tax" {
		t.Errorf("a ticket for %q was given, refused %v, want one for tax", got, d.Refusals)
	}
}

func TestARestingServiceComesLastAndIsMarked(t *testing.T) {
	d := deskStates()["waiting"]()
	p := edit.Clone(d.Office.Queue.Plan)
	p.Revision++
	p.Services[0].Resting = true
	d.Do(queue.AdoptPlan{Plan: p})
	d.Press(WalkIn)
	all := d.Screen().Choices
	if c := all[len(all)-1]; c.ID != string(p.Services[0].ID) || c.Off || c.Detail.Key != "offered.resting" {
		t.Errorf("the last choice is %+v, want the resting service, enabled and marked", c)
	}
}

func TestNoTicketForAServiceThatNoDeskServes(t *testing.T) {
	d := deskStates()["waiting"]()
	p := d.Office.Queue.Plan
	p.Revision++
	p.Services = append(p.Services[:len(p.Services):len(p.Services)], plan.Service{
		ID: "fishing", Department: p.Services[0].Department, Name: plan.Names{PL: "Karta wędkarska"}, Series: p.Services[0].Series, Minutes: 5,
	})
	d.Do(queue.AdoptPlan{Plan: p})
	d.Press(WalkIn)
	typeText(d, "wędk")
	c := d.Screen().Choices
	if len(c) != 1 || !c[0].Off || c[0].Detail.Key != "refusal.no_desk" {
		t.Fatalf("got %+v, want one service, disabled for lack of a desk", c)
	}
	sent := len(d.Sent)
	d.Press(Accept)
	if len(d.Sent) > sent || !d.Screen().Card.IsOpen() {
		t.Error("the ticket is issued, or the question is gone")
	}
}

// For an appointment made in another system, the desk asks for its time and issues a booked ticket
// for that time.
func TestABookedTicketAtTheDesk(t *testing.T) {
	for typed, want := range map[string]string{"10:45": "10:45", "11.00": "11:00", "1045": "10:45", "11": "11:00", "10 : 35": "10:35"} {
		d := deskStates()["waiting"]()
		d.Press(WalkIn)
		d.Press(AppointmentTime)
		typeText(d, typed)
		d.Press(Accept)
		if it := controlOf(d, "booked_for").Hint; it.Key != "desk.booked_for" || it.With["Time"] != want {
			t.Fatalf("%s: got %+v, want it booked for %s", typed, it, want)
		}
		typeText(d, "m")
		d.Press(Accept)
		ticket := newestTicket(d)
		if len(d.Refusals) > 0 || ticket.Class != queue.Booked || ticket.Reference != ticket.Booked || ticket.Service != "move" {
			t.Errorf("%s: refused %v: %+v, want a booked ticket for move, queuing from its time", typed, d.Refusals, ticket)
		}
	}
}

// If the appointment time cannot be honoured, the clerk is warned first and gets an ordinary
// ticket. Priority is preserved.
func TestAnAppointmentThatIsNotHonoured(t *testing.T) {
	for typed, want := range map[string]string{"11:13": "desk.booked_early", "10:31": "desk.booked_late"} {
		d := beforeFamilies(deskStates()["waiting"]())
		d.Press(WalkIn)
		d.Press(AppointmentTime)
		typeText(d, typed)
		d.Press(Accept)
		if it := controlOf(d, "booked_for").Hint; it.Key != want {
			t.Errorf("%s: got %+v, want %s", typed, it, want)
		}
		typeText(d, "meld")
		d.Press(Accept)
		if c := newestTicket(d).Class; c != queue.Ordinary {
			t.Errorf("%s: it is %s, want an ordinary ticket", typed, c)
		}
	}
	d := deskStates()["waiting"]()
	for _, a := range []Action{WalkIn, Priority, AppointmentTime} {
		d.Press(a)
	}
	typeText(d, "10:45")
	d.Press(Accept)
	typeText(d, "meld")
	d.Press(Accept)
	if ticket := newestTicket(d); ticket.Class != queue.Preferential || ticket.Booked == 0 {
		t.Errorf("got %+v, want priority, with the booked time kept", ticket)
	}
}

// An invalid time is requested again. Empty input clears the booking.
func TestAnInvalidAppointmentTime(t *testing.T) {
	d := deskStates()["waiting"]()
	d.Press(WalkIn)
	d.Press(AppointmentTime)
	typeText(d, "25:00")
	d.Press(Accept)
	if f := fieldInUse(d); f.Label.Key != "deskforms.no_hour" || f.Text != "25:00" {
		t.Fatalf("got %+v, want the text below deskforms.no_hour", f)
	}
	typeText(d, "10:45")
	d.Press(Accept)
	d.Press(AppointmentTime)
	if f := fieldInUse(d); f.Text != "10:45" {
		t.Errorf("got %+v, want 10:45", f)
	}
	typeText(d, "")
	d.Press(Accept)
	typeText(d, "meld")
	d.Press(Accept)
	if ticket := newestTicket(d); ticket.Class != queue.Ordinary || ticket.Booked != 0 {
		t.Errorf("got %+v, want an ordinary ticket without a time", ticket)
	}
}

func TestStaffAreToldOfAKioskThatCannotSpeak(t *testing.T) {
	d := deskStates()["waiting"]()
	d.Do(queue.ReportSpeech{Place: "k"})
	if n := d.Screen().Notices; len(n) != 1 || n[0].Text.Key != "desk.kiosk_mute" || n[0].Where != "Biletomat przy wejściu" {
		t.Errorf("got %+v, want only that the kiosk is mute", n)
	}
	d.Do(queue.ReportSpeech{Place: "k", Works: true})
	if n := d.Screen().Notices; len(n) > 0 {
		t.Errorf("it still says %+v, want no notice", n)
	}
}

// The desk mentions the missing printer when it has no other notice, and does not offer printing.
func TestAnOfficeWithoutAPrinter(t *testing.T) {
	d := deskStates()["waiting"]()
	d.Do(queue.ReportPrinter{Place: "k", Condition: "no-printer"})
	if n := d.Screen().Notices; len(n) != 1 || n[0].Text.Key != "printer.no_printer" || n[0].Severity != Info || n[0].Where != "Biletomat przy wejściu" {
		t.Errorf("got %+v, want only the information that the kiosk has no printer", n)
	}
	d.Press(WalkIn)
	typeText(d, "meld")
	d.Press(Accept)
	if got := newestTicket(d); got.Print.State != queue.NoPaper {
		t.Errorf("a ticket that is given here wants paper: %+v", got.Print)
	}
	offers := func() bool {
		d.Send(MenuOpened{newestTicket(d).ID})
		return slices.ContainsFunc(d.Screen().Card.Buttons, func(it screen.Item) bool { return it.ID == string(RowPrint) })
	}
	if offers() {
		t.Error("the desk offers to print without a printer")
	}
	d.Do(queue.ReportPrinter{Place: "k", Condition: "ok"})
	if !offers() {
		t.Error("the desk does not offer to print although there is a printer")
	}
}

func TestAPriorityTicketShowsItsOwnWait(t *testing.T) {
	d := desktest.New()
	d.MakesForecasts = true
	d.SignIn("d1")
	give := func(options ...Action) (IssuedTicket, *queue.Range) {
		d.Wait(2 * time.Second)
		d.Press(WalkIn)
		typeText(d, "meld")
		for _, a := range append(options, Accept) {
			d.Press(a)
		}
		return d.Screen().Issued, newestTicket(d).Told
	}
	var ordinary *queue.Range
	for range 6 {
		_, ordinary = give()
	}
	shown, told := give(Priority)
	if told == nil || ordinary == nil || told.To >= ordinary.To {
		t.Fatalf("with priority %v, without %v, want a shorter wait with priority", told, ordinary)
	}
	q := &d.Office.Queue
	f := forecast.Of(q, q.Now)
	if own := public.Ask(q, &f, q.Now).Ticket(newestTicket(d).ID); shown.Ahead.N != own.People || !reflect.DeepEqual(shown.Wait, phrase.WaitLimit(own.Wait.To)) {
		t.Errorf("%v is shown as %+v, want the ticket's own wait", told, shown)
	}
}

func TestATicketForTheTimeOfAnAppointmentChecksItIn(t *testing.T) {
	for typed, want := range map[string]bool{"12:00": true, "12:30": false, "": false} {
		d := withAppointments()
		b := d.Book("id", desktest.At(0, 12, 0))
		pressAll(d, WalkIn, AppointmentTime)
		typeText(d, typed)
		d.Press(Accept)
		d.Send(ChoiceTaken{ID: "id"})
		d.Press(Accept)
		b, _ = d.Office.Bookings.Booking(b.ID)
		if (b.Ticket == newestTicket(d).ID) != want {
			t.Errorf("%q: got %+v, want checked in: %v", typed, b, want)
		}
	}
}

// The front office answers "is anybody there?" from this list, so an empty room must not look like a free clerk.
func TestTheServicesForATicketSayWhyNobodyCalls(t *testing.T) {
	d := idleForFiveMinutes()
	want := func(service, text string) {
		t.Helper()
		d.Press(WalkIn)
		all := d.Screen().Choices
		row := all[slices.IndexFunc(all, func(c Choice) bool { return c.ID == service })]
		if got := english(row.End); got != text {
			t.Errorf("the row of %s ends with %q, want %q", service, got, text)
		}
		d.Press(Cancel)
	}
	nobody := english(phrase.T("answer.nobody_serves"))
	want("move", english(phrase.Plural("desk.in_queue", 0)))
	want("tax", nobody)
	issueNow(d, "tax")
	want("tax", english(phrase.Plural("common.people", 1))+" · "+nobody)
	d.Do(queue.BeginBreak{Desk: "d1", What: queue.Rest, Until: d.Now.Add(15 * time.Minute)})
	want("move", english(phrase.T("answer.break_until", "Time", "11:02")))
}
