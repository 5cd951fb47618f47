package flow_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"okienko/apps/desk/desktest"
	. "okienko/apps/desk/flow"
	. "okienko/apps/desk/flow/action"
	"okienko/apps/desk/flow/speech"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/diary/finder"
	"okienko/internal/ui/diary/session"
	"okienko/internal/ui/page"
	"okienko/office/booking"
	"okienko/office/plan"
	"okienko/office/queue"
)

// searchActions are the three actions that open a search.
var searchActions = []Action{Search, Serve, OpenDiary}

func atTheDoor() *desktest.Desk { return inEnglish(desktest.NewWithArrivals(false)) }

// foundRows names the listed rows: a visit by its holder, a ticket by its number, and others by their IDs. A star marks
// the selected one.
func foundRows(d *desktest.Desk) (rows []string) {
	for _, c := range frontScreen(d).Choices {
		name := strings.TrimPrefix(c.ID, "finder/")
		if holder := d.Contacts[booking.ID(c.ID)].Name; holder != "" {
			name = holder
		} else if c.Number != "" {
			name = c.Number
		}
		if c.On {
			name = "*" + name
		}
		rows = append(rows, name)
	}
	return rows
}

func wantRows(t *testing.T, d *desktest.Desk, want string) {
	t.Helper()
	if got := strings.Join(foundRows(d), " "); got != want {
		t.Errorf("got the rows %q, want %q", got, want)
	}
}

func searchSurname(d *desktest.Desk, door Action, typed string) *desktest.Desk {
	typeText(afterPressing(d, door), typed)
	return afterPressing(d, Accept)
}

// The diary has no row for a matter, since it shows that matter's day instead.
func TestEveryDoorFindsTheSame(t *testing.T) {
	for _, withPINs := range []bool{false, true} {
		for _, door := range searchActions {
			d := desktest.NewWithArrivals(withPINs)
			otherDepartment := "department/taxes"
			if withPINs {
				otherDepartment = ""
			}
			for typed, want := range map[string]string{
				"a1": "A001", "dowód": "A001 Nowak Pukacz contacts", "Pukacz": "contacts", "601 000 002": "contacts",
				d.BookingOf("Kowalska").Code: "Kowalska", d.BookingOf("Grabowski").Code: "Grabowski",
				"kowal?": "Kowalska Коваленко", "grabowski?": otherDepartment, "601000003?": otherDepartment,
			} {
				typed, searchesContacts := strings.CutSuffix(typed, "?")
				typeText(afterPressing(d, Cancel, door), typed)
				if searchesContacts {
					d.Press(Accept)
				}
				rows := strings.Fields(strings.ReplaceAll(strings.Join(foundRows(d), " "), "*", ""))
				rows = slices.DeleteFunc(rows, func(row string) bool { return row == "id" })
				slices.Sort(rows)
				if got := strings.Join(rows, " "); got != want {
					t.Errorf("%s, %q, PINs %t: got %q, want %q", door, typed, withPINs, got, want)
				}
			}
		}
	}
}

func TestADueVisitStandsFirstAndIsNotSelected(t *testing.T) {
	for _, c := range []struct {
		door        Action
		typed, want string
	}{
		{Search, "", "Pukacz queue/people queue/taxes queue/usc"},
		{Serve, "", "Pukacz id move car"},
		{Search, "identity", "Pukacz *A001 id contacts Nowak"},
		{Serve, "identity", "Pukacz *id A001 contacts Nowak"},
	} {
		d := afterPressing(atTheDoor(), c.door)
		if c.typed != "" {
			typeText(d, c.typed)
		}
		wantRows(t, d, c.want)
		pressAll(d, Accept, Accept, Accept)
		if got := d.BookingOf("Pukacz").Phase; got != booking.Booked {
			t.Errorf("%s, %q: got %s, want Enter to leave the appointment alone", c.door, c.typed, got)
		}
	}
	for _, door := range []Action{Search, Serve} {
		wantRows(t, searchSurname(atTheDoor(), door, "pukacz"), "Pukacz")
	}
}

func TestTheSelectionStaysWhenAVisitFallsDue(t *testing.T) {
	d := atTheDoor()
	d.Book("move", desktest.At(0, 12, 20))
	d.Press(Serve)
	d.Send(SelectionMoved{By: 1}) // onto the due visit
	d.Send(SelectionMoved{By: 1})
	d.Wait(11 * time.Minute) // Pukacz has missed his time, and the next visit is due
	wantRows(t, d, "12:20 *id move car")
	d.Now = d.Now.Add(time.Hour)
	d.Do(queue.PassTime{})
	wantRows(t, d, "*id move car")
	d.Wait(2 * time.Hour)
	wantRows(t, d, "Коваленко *id move car")
}

func TestTypingDecryptsNothing(t *testing.T) {
	d := atTheDoor()
	for _, typed := range []string{"Pukacz", "601 000 002", "dowód"} {
		for _, r := range typed {
			d.Send(KeyTyped{r})
		}
		d.Wait(time.Minute)
		d.Press(Cancel)
	}
	if got := len(intentsOf[session.Find](d)) + len(intentsOf[session.OpenNames](d)) + len(intentsOf[session.OpenContacts](d)); got > 0 {
		t.Fatalf("got the requests %v, want none", d.Intents)
	}
	d.Press(Search)
	d.Wait(time.Minute)
	if asked := intentsOf[session.OpenNames](d); len(asked) != 1 || len(asked[0].Bookings) != 1 || !mentions(d, "Pukacz") {
		t.Errorf("got %+v, want the one surname that is due asked for once, and shown", asked)
	}
}

func TestALateAnswerIsNotTakenForTheNextSearch(t *testing.T) {
	d := atTheDoor()
	d.DefersAnswers = true
	searchSurname(d, Search, "pukacz")
	typeText(d, "nowak")
	d.Press(Accept)
	for _, i := range slices.Backward(intentsOf[session.Find](d)) {
		d.Send(d.MemberResponse(i))
	}
	wantRows(t, d, "Nowak")
}

func TestAFailedSearchSaysWhyAndCanBeRepeated(t *testing.T) {
	d := afterPressing(atTheDoor(), Speech)
	d.DefersAnswers = true
	searchSurname(d, Search, "nowak")
	d.Send(session.Answer{Tag: intentsOf[session.Find](d)[0].Tag, Failure: phrase.T("diary.not_searched")})
	wantRows(t, d, "*contacts")
	for _, told := range []any{d.Screen().Notices, intentsOf[speech.Speak](d)} {
		if got := fmt.Sprint(told); !strings.Contains(got, "not_searched") && !strings.Contains(got, "cannot be searched") {
			t.Errorf("got %s, want the failure", got)
		}
	}
	d.DefersAnswers = false
	wantRows(t, afterPressing(d, Accept), "Nowak")
}

func TestTheSearchKeepsNoName(t *testing.T) {
	for _, end := range []Action{Cancel, Lock, WalkIn} {
		d := searchSurname(desktest.NewWithArrivals(true), Search, "Kowalenko")
		if bar := fmt.Sprint(d.Model.BarScreen(d.Screen())); !mentions(d, "Коваленко") || strings.Contains(bar, "Коваленко") {
			t.Fatalf("got %q and the bar %s, want the surname in the list only", foundRows(d), bar)
		}
		d.Press(end)
		d.Send(d.MemberResponse(intentsOf[session.Find](d)[0])) // a slow answer
		if all := fmt.Sprintf("%+v", d.Model); strings.Contains(all, "Коваленко") || strings.Contains(all, "Kowalenko") {
			t.Errorf("%s: the window still holds the surname", end)
		}
	}
}

func TestWhoNeedNotChooseTheOtherDepartment(t *testing.T) {
	for name, change := range map[string]func(*plan.Plan){
		"the front office": func(p *plan.Plan) { p.FrontOffice = "people" },
		"a desk that offers the service": func(p *plan.Plan) {
			p.Desks = slices.Clone(p.Desks)
			p.Desks[0].Services = []plan.ServiceID{"id", "tax"}
		},
	} {
		for _, door := range searchActions {
			d := atTheDoor()
			d.AdoptPlan(change)
			if !mentions(searchSurname(d, door, "grab"), "Grabowski") {
				t.Errorf("%s, %s: got %q, want the appointment at once", name, door, foundRows(d))
			}
		}
	}
}

func TestAChosenDepartmentLastsForOneText(t *testing.T) {
	d := searchSurname(atTheDoor(), Search, "grab")
	clickRow(d, "finder/department/taxes")
	wantRows(t, d, "Grabowski")
	typeText(d, "grabo")
	wantRows(t, afterPressing(d, Accept), "department/taxes")
}

// cardButtons names the buttons at the top of an appointment's card. A star marks the filled one.
func cardButtons(d *desktest.Desk) string {
	var all []string
	for _, b := range d.Screen().Card.Left {
		for _, it := range b.Items {
			if it.Primary {
				it.ID = "*" + it.ID
			}
			all = append(all, it.ID)
		}
	}
	return strings.Join(all, " ")
}

func TestServeIsTheMainButtonOnlyOfADueVisitAtItsDesk(t *testing.T) {
	for name, want := range map[string]string{
		"Pukacz": "*serve check_in has_ticket", "Nowak": "serve_out_of_time *check_in has_ticket",
		"Коваленко": "serve_out_of_time *check_in has_ticket", "Grabowski": "*check_in has_ticket", "Kowalska": "",
	} {
		d := atTheDoor()
		openByCode(d, d.BookingOf(name))
		if got := cardButtons(d); got != want {
			t.Errorf("%s: got %q, want %q", name, got, want)
		}
		d.Press(Serve)
		if got := d.Serves(name); got != strings.Contains(want, "*serve") {
			t.Errorf("%s: served by the key: %t, with the buttons %q", name, got, want)
		}
	}
}

func TestTheCardSaysWhichVisitServingWouldEnd(t *testing.T) {
	d := afterPressing(atTheDoor(), Next, Arrived, Search)
	clickRow(d, string(d.BookingOf("Pukacz").ID))
	card := d.Screen().Card
	if it, _ := card.Item(string(Serve)); english(it.Label) != "Finish A001 and serve" || card.Focus == it.ID {
		t.Errorf("got %q with the focus on %q, want the ticket named, and Enter kept off the button", english(it.Label), card.Focus)
	}
	d.Press(Serve)
	if !d.Serves("Pukacz") || d.TicketByNumber("A001").Phase != queue.Finished {
		t.Errorf("got %+v, want A001 finished and the appointment served", d.Office.Queue.Tickets)
	}
}

func TestADoubleClickServesNobody(t *testing.T) {
	d := afterPressing(atTheDoor(), Search)
	id := string(d.BookingOf("Pukacz").ID)
	clickRow(d, id)
	d.Send(ActionPressed{Action: Serve, Clicked: true})
	typeText(afterPressing(d, Cancel, Serve), "pukacz")
	clickRow(d, finder.ContactsRow)
	d.Send(ChoiceTaken{ID: id})
	typeText(afterPressing(d, Cancel, Search), "identity")
	clickRow(d, string(d.BookingOf("Nowak").ID))
	d.Send(FormInput{Form: d.Screen().Card.Name, Input: page.Pressed{ID: "serve_out_of_time"}})
	if got := d.Screen().Current.Number; got != "" {
		t.Errorf("got %s in hand, want nobody", got)
	}
}

func TestServeNowTakesTheTicketOfWhoeverHasCheckedIn(t *testing.T) {
	d := atTheDoor()
	openByCode(d, d.BookingOf("Pukacz"))
	pressAll(d, CheckIn, Cancel)
	clickRow(searchSurname(d, Serve, "pukacz"), string(d.BookingOf("Pukacz").ID))
	if !d.Serves("Pukacz") || len(d.Office.Queue.Tickets) != 2 {
		t.Errorf("got %+v, want his one ticket served", d.Office.Queue.Tickets)
	}
}

func TestServeNowOpensTheCardOfAnotherDaysVisit(t *testing.T) {
	d := atTheDoor()
	typeText(afterPressing(d, Serve), d.BookingOf("Kowalska").Code)
	d.Press(Accept)
	if s := d.Screen(); s.Card.Title.Literal != "Kowalska" || s.Current.Number != "" {
		t.Errorf("got the card %+v with %q in hand, want only her card", s.Card.Title, s.Current.Number)
	}
}

func TestAMatterInTheSearchAsksBeforeItServes(t *testing.T) {
	d := atTheDoor()
	typeText(afterPressing(d, Search), "meld")
	clickRow(d, "move")
	if got := d.Screen().Current.Number; got != "" {
		t.Fatalf("got %s in hand, want only the question", got)
	}
	wantServing(t, afterPressing(d, Accept), "move", 0)
}

func TestNobodyIsLateWithinTheMinuteOfHerVisit(t *testing.T) {
	d := atTheDoor()
	openByCode(d, d.BookingOf("Pukacz"))
	for _, want := range []string{"expected", "late"} {
		if got := english(d.Screen().Card.Subtitle); !strings.HasSuffix(got, want) {
			t.Errorf("at %s: got %q, want %q", d.Screen().Clock, got, want)
		}
		d.Wait(time.Minute)
	}
}

func TestACallerIsFoundBeforeTheDayOpens(t *testing.T) {
	d := atTheDoor()
	d.Do(queue.CloseDay{})
	searchSurname(d, Search, "kowalska")
	d.Do(queue.PassTime{})
	wantRows(t, d, "Kowalska")
}

func TestTheVoiceTellsWhatTheSearchHasFound(t *testing.T) {
	d := afterPressing(atTheDoor(), Speech)
	for _, step := range []struct {
		msg  Msg
		want string
	}{
		{ActionPressed{Action: Search}, "Pukacz"},
		{FieldChanged{"nowak"}, "Search surnames"},
		{ActionPressed{Action: Accept}, "Nowak"},
		{SelectionMoved{1}, "did not come"},
	} {
		d.Wait(time.Second)
		d.Intents = nil
		d.Send(step.msg)
		if said := fmt.Sprint(intentsOf[speech.Speak](d)); !strings.Contains(said, step.want) {
			t.Errorf("%+v says %s, want %q", step.msg, said, step.want)
		}
	}
}

func TestASearchInVainSaysWhereItLooked(t *testing.T) {
	for _, typed := range []string{"grabowski", "601000003"} {
		d := inEnglish(desktest.NewWithArrivals(true))
		got := english(searchSurname(d, Search, typed).Screen().NoChoice)
		if !strings.Contains(got, "covered only: Citizens.") || strings.Contains(got, "erased") {
			t.Errorf("%s: got %q, want her department, and nothing about erasure", typed, got)
		}
	}
}

func TestAClerkWhoBooksEverywhereFindsEverybody(t *testing.T) {
	d := inEnglish(desktest.NewWithArrivals(true))
	changeAnna(d, func(p *plan.Person) {
		p.Grants = []plan.Grant{{Role: plan.Clerk, Departments: p.Grants[0].Departments, Books: true}}
	})
	wantRows(t, searchSurname(d, Search, "grabowski"), "Grabowski")

	got := english(searchSurname(afterPressing(d, Cancel), Search, "zielińska").Screen().NoChoice)
	if !strings.HasPrefix(got, "Nothing was found.") {
		t.Errorf("got %q, want no list of departments", got)
	}
}

func TestASearchInVainNamesAFrontOfficeThatCanHelp(t *testing.T) {
	for _, c := range []struct {
		front           plan.DepartmentID
		booksEverywhere bool
		isNamed         bool
	}{
		{"usc", true, true},
		{"usc", false, false},
		{"people", true, false}, // she works there herself
	} {
		d := inEnglish(desktest.NewWithArrivals(true))
		d.AdoptPlan(func(p *plan.Plan) {
			grant := plan.Grant{Role: plan.Clerk, Departments: []plan.DepartmentID{c.front}, Books: c.booksEverywhere}
			p.FrontOffice = c.front
			p.People = append(slices.Clone(p.People), plan.Person{ID: "front", Name: "Olga Sowa", Grants: []plan.Grant{grant}})
		})

		got := english(searchSurname(d, Search, "zielińska").Screen().NoChoice)
		if strings.Contains(got, "send them to:") != c.isNamed || !strings.Contains(got, "covered only") {
			t.Errorf("%+v: got %q", c, got)
		}
	}
}
