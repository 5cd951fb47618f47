package flow_test

import (
	"slices"
	"testing"
	"time"

	"okienko/apps/desk/desktest"
	. "okienko/apps/desk/flow"
	. "okienko/apps/desk/flow/action"
	. "okienko/apps/desk/flow/viewmodel"
	"okienko/office/plan"
	"okienko/office/queue"
)

// withAllLists is a desk that has somebody on each of its lists.
func withAllLists(t *testing.T) *desktest.Desk {
	t.Helper()
	d := desktest.New()
	missed := d.Issue("move", 50, queue.Ordinary)
	d.Do(queue.TakeDesk{Desk: "d2", Clerk: "Jan Nowak"})
	for range 3 {
		d.Do(queue.CallTicket{Desk: "d2", Ticket: missed})
		d.Do(queue.ReportAbsent{Desk: "d2"})
	}
	for i := range 5 {
		d.Issue("id", 30-i, queue.Ordinary)
	}
	d.Issue("tax", 4, queue.Ordinary)
	d.Do(queue.CallNext{Desk: "d2"}) // A002
	d.SignIn("d1")
	for _, a := range []Action{Next, Arrived, Finish, Next, Arrived, Park, Park15} {
		d.Press(a)
	}
	return d
}

func numbers(rows []Row) []string {
	var all []string
	for _, r := range rows {
		all = append(all, r.Number)
	}
	return all
}

func TestEachListHasItsTicketsAndItsCount(t *testing.T) {
	d := withAllLists(t)
	for _, c := range []struct {
		key  Action
		tab  int
		want []string
		end  string
	}{
		{ListWaiting, 0, []string{"A005", "A006"}, "common.minutes"},
		{ListCalled, 1, []string{"A002", "A003", "A001"}, "desk.row.called"},
		{ListParked, 2, []string{"A004"}, "desk.parked_until"},
		{ListMissed, 1, []string{"A001", "A002", "A003"}, "desk.row.missed"},
		{ListDone, 1, []string{"A003", "A002", "A001"}, "desk.row.finished"},
	} {
		d.Press(c.key)
		s := d.Screen()
		if got := numbers(s.List.Rows); !slices.Equal(got, c.want) || s.List.Rows[0].End.Key != c.end {
			t.Errorf("%s: %v, %+v, want %v, the first ending with %s", c.key, got, s.List.Rows, c.want, c.end)
		}
		if tab := s.Tabs[c.tab]; len(s.Tabs) != 3 || !tab.On || tab.Value != decimal(len(c.want)) {
			t.Errorf("%s: got %+v, want three tabs, with tab %d open and counting %d", c.key, s.Tabs, c.tab, len(c.want))
		}
	}
}

func TestTheNextVisitBringsTheQueueBackFromEarlierTickets(t *testing.T) {
	for key, wantTab := range map[Action]int{ListCalled: 0, ListMissed: 0, ListDone: 0, ListParked: 2} {
		d := withAllLists(t)
		pressAll(d, key, Next)
		if tabs := d.Screen().Tabs; !tabs[wantTab].On {
			t.Errorf("%s: got %+v, want tab %d open", key, tabs, wantTab)
		}
	}
}

func TestWhoDidNotComeOnceIsListedAsAbsent(t *testing.T) {
	d := withAllLists(t)
	d.Do(queue.ReportAbsent{Desk: "d2"})
	d.Press(ListMissed)
	if got := numbers(d.Screen().List.Rows); !slices.Equal(got, []string{"A002", "A001", "A003"}) {
		t.Errorf("got %v, want A002, who still waits, before A001, and then the finished A003", got)
	}
}

func TestACardSaysWhyEnterWouldServeWithoutACall(t *testing.T) {
	d := desktest.NewWithTicketsToCorrect()
	d.AdoptPlan(func(p *plan.Plan) {
		p.Desks = slices.Clone(p.Desks)
		p.Desks[0].Services = []plan.ServiceID{"id", "move"}
	})
	for number, want := range map[string]string{"A001": "desk.menu_no_call", "A002": "", "B001": ""} {
		openCardOf(d, number)
		if d.Screen().Card.Line.Text.Key != want {
			t.Errorf("%s: the card says %+v, want %q", number, d.Screen().Card.Line, want)
		}
	}
}

func decimal(n int) string { return string(rune('0' + n)) }

func TestTypingANumberFindsItAnywhereAndEnterCalls(t *testing.T) {
	for typed, want := range map[string]string{
		"6": "A006", "a6": "A006", "А6": "A006", "006": "A006", "A001": "A001", "4": "A004", "dow": "A005", "złoż dow": "A005", "zloz": "A005",
	} {
		d := withAllLists(t)
		for _, r := range typed {
			d.Send(KeyTyped{r})
		}
		s := d.Screen()
		if s.StatusLine.Field.Text != typed || len(s.Choices) == 0 || s.Choices[0].Number != want || !s.Choices[0].On {
			t.Errorf("%q: finds %+v, want %s first, and selected", typed, s.Choices, want)
			continue
		}
		d.Press(Accept)
		if got := d.Screen().Current.Number; got != want {
			t.Errorf("%q: calls %q, want %q", typed, got, want)
		}
	}
}

func TestASearchGoesOnAndEnds(t *testing.T) {
	d := withAllLists(t)
	d.Press(Search)
	if s := d.Screen(); s.StatusLine.Field.Label.Empty() || len(s.Choices) != len(d.Office.Queue.Plan.Departments) {
		t.Fatalf("it begins with %+v, want a field and the departments", s.Choices)
	}
	d.Send(FieldChanged{"a"})
	d.Send(SelectionMoved{1})
	if s := d.Screen(); !s.Choices[1].On || s.Choices[0].On {
		t.Errorf("the arrow goes to %+v, want the second row", s.Choices)
	}
	d.Send(ChoiceTaken{ID: screenOf(d).Choices[0].ID})
	if s := d.Screen(); s.Current.Number != "" || s.Card.Title.Literal != "A005" {
		t.Errorf("a click calls %q and opens %q, want only the card of A005", s.Current.Number, s.Card.Title.Literal)
	}
	d.Press(Search)
	d.Send(FieldChanged{"999"})
	d.Press(Accept)
	if d.Screen().NoChoice.Empty() {
		t.Error("a search in vain looks like the list")
	}
	if d.Screen().StatusLine.Field.Label.Empty() {
		t.Error("Enter on nothing ends the search")
	}
	d.Press(Cancel)
	if s := d.Screen(); !s.StatusLine.IsHint || len(s.Choices) > 0 {
		t.Errorf("Esc leaves %+v, want only a hint", s.StatusLine)
	}
}

func screenOf(d *desktest.Desk) Screen { return d.Screen() }

// A ticket called or served at another desk is found but cannot be called.
func TestASearchFindsTicketsAtOtherDesks(t *testing.T) {
	d := withAllLists(t)
	d.Send(KeyTyped{'2'})
	if c := d.Screen().Choices; c[0].Number != "A002" || c[0].End.With["Desk"] != "2" {
		t.Fatalf("got %+v, want A002 at desk 2", c)
	}
	d.Press(Accept)
	if l := cardControls(d); d.Screen().Current.Number != "" || l != "(service) needs note" {
		t.Errorf("offers %+v, want only needs and note, and nobody called", l)
	}
	d.Press(Cancel)
	d.Send(KeyTyped{'b'})
	if c := d.Screen().Choices; c[0].Detail.Key != "desk.not_here" {
		t.Errorf("a ticket of another office: %+v, want desk.not_here", c)
	}
}

// openFirstCard opens a list and the card of its first line.
func openFirstCard(d *desktest.Desk, tab Action) (queue.TicketID, []string) {
	d.Press(tab)
	id := d.Screen().List.Rows[0].ID
	d.Send(MenuOpened{id})
	var all []string
	for _, it := range d.Screen().Card.Buttons {
		all = append(all, it.ID)
	}
	return id, all
}

func TestTheButtonsOfACard(t *testing.T) {
	for tab, want := range map[Action][]Action{
		ListWaiting: {RowCancel, RowCall},
		ListCalled:  nil,
		ListParked:  {RowRelease, RowCall},
		ListMissed:  {RowCall},
		ListDone:    {RowCorrect},
	} {
		if _, got := openFirstCard(withAllLists(t), tab); !slices.EqualFunc(got, want, func(id string, a Action) bool { return id == string(a) }) {
			t.Errorf("%s: %v, want %v", tab, got, want)
		}
	}
}

func TestTheDigitsOfACard(t *testing.T) {
	for _, c := range []struct {
		tab    Action
		do     Action
		phase  queue.Phase
		undone bool // can be undone
	}{
		{ListWaiting, RowCall, queue.Called, true},
		{ListWaiting, RowCancel, queue.Cancelled, true},
		{ListWaiting, RowPriority, queue.Waiting, true},
		{ListParked, RowRelease, queue.Waiting, false},
		{ListMissed, RowRequeueLast, queue.Waiting, true},
		{ListMissed, RowRequeueByArrival, queue.Waiting, true},
		{ListMissed, RowCall, queue.Called, true},
	} {
		d := withAllLists(t)
		id, _ := openFirstCard(d, c.tab)
		before, _ := d.Office.Queue.Ticket(id)
		d.Press(c.do)
		after, _ := d.Office.Queue.Ticket(id)
		if after.Phase != c.phase || len(d.Refusals) > 0 {
			t.Errorf("%s: %s, refused %v, want %s", c.do, after.Phase, d.Refusals, c.phase)
		}
		if !c.undone {
			continue
		}
		if it, _ := d.Screen().Item(string(Undo)); it.Off {
			t.Errorf("%s: cannot be taken back", c.do)
		}
		d.Press(Undo)
		after, _ = d.Office.Queue.Ticket(id)
		if after.Phase != before.Phase {
			t.Errorf("%s: taken back to %s, want %s", c.do, after.Phase, before.Phase)
		}
	}
}

// Priority can be granted after a ticket is issued, and the same key revokes it. Appointments are
// handled separately.
func TestGrantingPriorityLater(t *testing.T) {
	d := desktest.New()
	first := d.Issue("id", 20, queue.Ordinary)
	late := d.Issue("id", 15, queue.Ordinary)
	d.SignIn("d1")
	expect := func(said string, next queue.TicketID, class queue.Class) {
		t.Helper()
		ticket, _ := d.Office.Queue.Ticket(late)
		if s := d.Screen(); s.StatusLine.Text.Key != said || s.List.Rows[0].ID != next || ticket.Class != class {
			t.Errorf("%q, next is %s, and the ticket %s, want %q, %s and %s", s.StatusLine.Text.Key, s.List.Rows[0].ID, ticket.Class, said, next, class)
		}
	}
	for range 2 {
		d.Send(MenuOpened{Ticket: late})
		d.Press(RowPriority)
		expect("desk.did.favour", late, queue.Preferential)
		d.Send(MenuOpened{Ticket: late})
		if !controlOf(d, "priority").On {
			t.Error("priority is not ticked")
		}
		d.Press(RowPriority)
		expect("desk.did.ordinary", first, queue.Ordinary)
	}
}

func TestAQuestionEndsWithTheDay(t *testing.T) {
	for _, list := range []Action{ListWaiting, ListParked, ListMissed} {
		d := withAllLists(t)
		openFirstCard(d, list) // opens the card of its first line
		d.Do(queue.CloseDay{})
		sent := len(d.Sent)
		d.Press(Accept)
		if len(d.Sent) > sent {
			t.Errorf("%s: sends %v when the day is closed", list, d.Sent[sent:])
		}
	}
}

func TestACancelledTicketIsFoundWithTheMissed(t *testing.T) {
	d := withAllLists(t)
	id, _ := openFirstCard(d, ListWaiting)
	d.Press(RowCancel)
	d.Press(ListMissed)
	rows := d.Screen().List.Rows
	if rows[0].ID != id || rows[0].End.Key != "desk.row.cancelled" {
		t.Fatalf("got %+v, want the cancelled ticket first", rows)
	}
	d.Send(RowSelected{id})
	d.Press(Accept)
	if ticket, _ := d.Office.Queue.Ticket(id); ticket.Phase != queue.Waiting {
		t.Errorf("got %s, want it waiting", ticket.Phase)
	}
}

// A person's needs, and how to call them, are shown before the call.
func TestNeedsAreShownBeforeAManualCall(t *testing.T) {
	d := deskStates()["waiting"]() // the second has a need
	row := d.Screen().List.Rows[0]
	d.Wait(time.Second)
	d.Send(RowSelected{row.ID})
	l := d.Screen().Card.Buttons
	if d.Screen().Current.Number != "" || controlOf(d, "how-0").Text.Key != "desk.how.fetch_me" || !l[len(l)-1].Primary {
		t.Fatalf("got %+v, want the card with the need shown, and nobody called", l)
	}
	d.Press(Accept)
	if d.Screen().Current.Number != row.Number {
		t.Error("the second key does not call")
	}

	d = deskStates()["waiting"]()
	d.Send(RowFocused{row.ID})
	if l := d.Screen().StatusLine; l.IsHint || len(l.Detail) != 1 {
		t.Fatalf("with the keys on the line: %+v, want the need shown", l)
	}
	d.Wait(time.Second)
	d.Send(RowSelected{row.ID})
	if d.Screen().Current.Number != row.Number {
		t.Error("what was shown is asked again")
	}
}

func TestTheNextTicketShowsHowToCall(t *testing.T) {
	d := desktest.New()
	d.Issue("id", 5, queue.Ordinary, queue.SignLanguage, queue.TimeToWalk)
	d.SignIn("d1")
	m := d.Screen().Next.Badges
	if len(m) != 2 || m[0].Text.Key != "desk.how.sign_language" || m[1].Text.N != 8 {
		t.Errorf("got %+v, want sign language and eight minutes to walk", m)
	}
	d.Press(Next)
	if m := d.Screen().Current.Badges; m[0].Text.Key != "desk.how.sign_language" {
		t.Errorf("called: %+v, want the instruction for sign language", m)
	}
	d.Press(Arrived)
	if m := d.Screen().Current.Badges; m[0].Text.Key != "desk.need.sign_language" {
		t.Errorf("serving: %+v, want the need for sign language", m)
	}
}

func TestANoteIsWrittenAndRead(t *testing.T) {
	d := withAllLists(t)
	id, _ := openFirstCard(d, ListWaiting)
	d.Press(RowNote)
	d.Send(FieldChanged{"Ma już formularz"})
	d.Press(Accept)
	if len(d.Refusals) > 0 || d.Screen().Next.Notes[0].With["Text"] != "Ma już formularz" {
		t.Fatalf("refused %v, next is %+v, want the note shown", d.Refusals, d.Screen().Next)
	}
	d.Send(MenuOpened{id})
	d.Press(RowNote)
	if c := controlOf(d, "note-0"); c.Text.With["Clerk"] != "Anna Kowalska" {
		t.Errorf("what is there already: %+v, want Anna's note, read-only", c)
	}
	d.Press(Accept)
	if ticket, _ := d.Office.Queue.Ticket(id); len(ticket.Notes) != 1 || d.Screen().Card.IsOpen() {
		t.Error("an empty note is kept, or the question stays")
	}
}

// A desk that helps another department also sees the tickets parked there.
func TestTheListsOfAHelpedDepartment(t *testing.T) {
	d := desktest.New()
	p := desktest.Plan()
	p.Revision = 2
	p.Departments[0].Helps = []plan.Help{{Department: "taxes", After: 30}}
	d.Do(queue.AdoptPlan{Plan: p})
	d.Do(queue.TakeDesk{Desk: "d3", Clerk: "Ewa Lis"})
	aside := d.Issue("tax", 3, queue.Ordinary)
	d.Do(queue.CallTicket{Desk: "d3", Ticket: aside})
	d.Do(queue.StartServing{Desk: "d3"})
	d.Do(queue.ParkTicket{Desk: "d3", Until: d.Now.Add(10 * time.Minute)})
	d.SignIn("d1")
	d.Press(ListParked)
	if rows := d.Screen().List.Rows; len(rows) != 0 {
		t.Errorf("before it helps: %v, want no tickets", numbers(rows))
	}
	d.Do(queue.OpenOverflow{Department: "people", Helps: "taxes", On: true})
	if rows := d.Screen().List.Rows; !slices.Equal(numbers(rows), []string{"B001"}) {
		t.Errorf("while it helps: %v, want B001", numbers(rows))
	}
}
