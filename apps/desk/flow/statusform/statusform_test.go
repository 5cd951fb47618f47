package statusform_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"okienko/apps/desk/desktest"
	"okienko/apps/desk/flow"
	. "okienko/apps/desk/flow/action"
	"okienko/apps/desk/flow/viewmodel"
	"okienko/internal/status/feed"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/office"
	"okienko/office/feature"
	"okienko/office/plan"
	"okienko/office/queue"
)

// clerk is Anna at desk 1, in an office without PINs.
type clerk struct {
	*desktest.Desk
	t *testing.T
}

func seated(t *testing.T) clerk {
	c := clerk{desktest.Quiet().OfferAppointments(), t}
	c.Send(flow.LanguageChosen{Lang: "en"})
	c.SignIn("d1")
	t.Cleanup(func() {
		if len(c.Refusals) > 0 {
			t.Errorf("the office refused: %v", c.Refusals)
		}
	})
	return c
}

func english(t phrase.Text) string { return strings.ReplaceAll(i18n.Localize("en", t), "\u00a0", " ") }

func (c clerk) press(keys ...Action) {
	for _, key := range keys {
		c.Press(key)
	}
}

func (c clerk) write(text string) { c.Send(flow.FieldChanged{Text: text}) }

func (c clerk) choose(label string) {
	c.t.Helper()
	for _, b := range c.Screen().Card.Left {
		if at := slices.IndexFunc(b.Options, func(o phrase.Text) bool { return english(o) == label }); at >= 0 {
			c.SendFormInput(page.Chose{ID: b.ID, Option: at})
			return
		}
	}
	c.t.Fatalf("the form does not offer %q", label)
}

func (c clerk) desk() queue.Desk {
	d, _ := c.Office.Queue.Desk("d1")
	return d
}

func (c clerk) wantText(text string, want bool) {
	c.t.Helper()
	s := c.Screen()
	got := english(s.StatusText) + "|" + english(s.StatusLine.Text)
	for _, b := range s.Card.Left {
		got += "|" + english(b.Text) + english(b.Error)
	}
	if strings.Contains(got, text) != want {
		c.t.Errorf("she reads %q, want %q in it: %t", got, text, want)
	}
}

func (c clerk) wantTickets(want bool) {
	c.t.Helper()
	if r := c.Office.Queue.Refuses("move", c.Now); (r == nil) != want {
		c.t.Errorf("got the refusal %v, want tickets: %t", r, want)
	}
}

func TestOpeningAndSavingChangesNothing(t *testing.T) {
	for _, before := range [][]Action{nil, {Next}, {Break, Accept}} {
		c := seated(t)
		c.Issue("id", 1, queue.Ordinary)
		c.press(before...)
		c.Wait(time.Second)
		sent := len(c.Sent)
		c.press(DeskStatus, Accept)
		if len(c.Sent) > sent || c.Screen().Card.IsOpen() {
			t.Errorf("after %v it sends %v, want nothing, and the form closed", before, c.Sent[sent:])
		}
	}
}

func TestABreakNamesTheAppointmentThatIsDueButNotTheOneAtItsEnd(t *testing.T) {
	c := seated(t)
	for _, at := range []queue.Moment{desktest.At(0, 12, 0), desktest.At(0, 12, 40), desktest.At(0, 13, 0)} {
		c.Book("id", at)
	}
	c.Wait(desktest.At(0, 12, 45).Since(c.Now) + 20*time.Second)
	c.press(DeskStatus)
	c.choose("in 15 minutes")
	c.wantText("before you are back: 12:40.", true)
}

func TestABreakWithoutTicketsUntilAnHour(t *testing.T) {
	c := seated(t)
	c.Book("id", desktest.At(0, 12, 0))
	c.Book("id", desktest.At(0, 13, 0))

	c.press(DeskStatus)
	c.wantText("Meanwhile", false)
	c.choose("in 15 minutes")
	c.wantText("Appointments", false)

	c.choose("at a time")
	c.write("1")
	c.press(Accept)
	c.wantText("still to come", true)
	c.write("13")
	c.wantText("before you are back: 12:00.", true)

	c.choose("no new tickets")
	c.wantText("Residents will read: break until 13:00 · tickets from 13:00", true)
	c.wantTickets(true)

	c.press(Accept)
	c.wantText("Break until 13:00", true)
	c.wantTickets(false)
	if len(c.Screen().Notices) > 0 {
		t.Errorf("got %+v, want no banner about her own answer", c.Screen().Notices)
	}

	c.press(DeskStatus)
	c.choose("now")
	c.press(Accept)
	c.wantText("Serving until", true)
	c.wantTickets(true)
}

func TestResumingTicketsDuringABreakShowsInTheForm(t *testing.T) {
	c := seated(t)
	c.press(Break)
	c.choose("no new tickets")
	c.press(Accept, ResumeTickets)
	c.wantTickets(true)
	if !c.Screen().Current.Service.Empty() {
		t.Errorf("her panel says %q, although tickets are issued", english(c.Screen().Current.Service))
	}
	c.press(DeskStatus)
	c.choose("no new tickets")
	c.press(Accept)
	c.wantTickets(false)
}

func TestLeavingStoresOnlyWhatSheSaid(t *testing.T) {
	for name, test := range map[string]struct {
		answers                []string
		timed, notToday, stops bool
	}{
		"nothing":        {},
		"back soon":      {answers: []string{"in 30 minutes"}, timed: true},
		"no tickets":     {answers: []string{"in 30 minutes", "no new tickets"}, timed: true, stops: true},
		"second thought": {answers: []string{"in 30 minutes", "no new tickets", "not sure"}},
		"handing over":   {answers: []string{"not today", "a colleague takes over"}, notToday: true},
		"going home":     {answers: []string{"not today", "no new tickets"}, notToday: true, stops: true},
	} {
		t.Run(name, func(t *testing.T) {
			c := seated(t)
			c.press(Leave)
			for _, answer := range test.answers {
				c.choose(answer)
			}
			c.press(Leave)
			if d := c.desk(); d.Taken() || (d.Out.Until != 0) != test.timed || d.Out.NotToday != test.notToday {
				t.Errorf("got %+v, want %+v", d, test)
			}
			c.wantTickets(!test.stops)
		})
	}
}

func TestNobodyGuessesWhetherAColleagueTakesOver(t *testing.T) {
	c := seated(t)
	c.press(Leave)
	c.choose("in 15 minutes")
	c.choose("no new tickets")
	c.choose("not today")
	c.press(Accept)
	if b, _ := c.Screen().Card.Block("meanwhile"); b.Error.Empty() {
		t.Error("the field is not marked")
	}
	c.wantText("Choose whether", true)
	if !c.desk().Taken() {
		t.Error("she has left without saying")
	}
}

func TestOrdinaryLeavingAsksNothing(t *testing.T) {
	closingIn := func(left time.Duration) func(clerk) {
		return func(c clerk) { c.Wait(c.Office.Queue.Day.Closes.Since(c.Now) - left) }
	}
	for name, arrange := range map[string]func(clerk){
		"at closing time":    closingIn(0),
		"shortly before it":  closingIn(12 * time.Minute),
		"the day is closed":  func(c clerk) { c.Do(queue.CloseDay{}) },
		"a colleague serves": func(c clerk) { c.Do(queue.TakeDesk{Desk: "d2", Clerk: "Jan"}) },
		"paused for the day": func(c clerk) { c.press(PauseTickets, Accept); c.write("23:59"); c.press(Accept) },
		"a colleague at lunch": func(c clerk) {
			c.Do(queue.TakeDesk{Desk: "d2", Clerk: "Jan"})
			c.Do(queue.BeginBreak{Desk: "d2", What: queue.Rest})
		},
	} {
		t.Run(name, func(t *testing.T) {
			c := seated(t)
			arrange(c)
			c.press(Leave)
			if c.desk().Taken() || c.desk().Out != (queue.Out{}) {
				t.Errorf("got %+v, want the desk left, and nothing said for her", c.desk())
			}
		})
	}
}

func TestTodaysRoomIsNamedDuringAVisitAndTakenBack(t *testing.T) {
	c := seated(t)
	c.Issue("id", 1, queue.Ordinary)
	c.press(Next)
	for _, step := range [][2]string{{"14", "room 14, ground floor"}, {"207", "room 207"}, {"", "room 12, ground floor"}} {
		c.press(DeskStatus)
		c.SendFormInput(page.Typed{ID: "room", Text: step[0]})
		c.wantText("Residents will read: "+step[1], true)
		c.wantText("207, ground floor", false)
		c.press(Accept)
		if room, _ := c.Office.Queue.NamedRoom("d1", c.Office.Queue.Planned().Date); room != step[0] || c.desk().Ticket == "" {
			t.Errorf("got room %q and %+v, want room %q, and the visit going on", room, c.desk(), step[0])
		}
	}
}

func TestADraftReturnsOnlyUnderItsOwnKey(t *testing.T) {
	c := seated(t)
	c.press(DeskStatus)
	c.SendFormInput(page.Typed{ID: "room", Text: "20"})
	c.press(Leave, Cancel, DeskStatus)
	c.wantText("room 20", true)
	c.press(Break, Accept)
	if room, _ := c.Office.Queue.NamedRoom("d1", c.Office.Queue.Planned().Date); room != "" || !c.desk().OnBreak() {
		t.Errorf("got room %q and %+v, want only a break", room, c.desk())
	}
}

func TestAnUnansweredFormReturns(t *testing.T) {
	c := seated(t)
	c.press(DeskStatus)
	c.SendFormInput(page.Typed{ID: "room", Text: "20"})
	c.DefersAnswers = true
	c.press(Accept)
	c.Send(feed.Answered{Tag: c.InFlight[0].Tag, TimedOut: true})
	c.wantText("room 20", true)
}

func TestAnOlderOfficeGetsOnlyItsOwnCommands(t *testing.T) {
	c := clerk{desktest.Quiet(), t}
	c.Office.Machines.Level = feature.DeskStatus - 1
	c.SignIn("d1")
	c.press(DeskStatus)
	c.wantText("Room today", false)
	c.choose("in 30 minutes")
	c.wantText("Meanwhile", false)
	c.choose("not today")
	c.choose("no new tickets")
	c.press(Accept)
	c.wantTickets(false)
	for _, s := range c.Sent {
		if office.Needs(s.Command) >= feature.DeskStatus {
			t.Errorf("it sends %+v, which this office does not know", s.Command)
		}
	}
}

func TestTheLastClerkIsWarnedBeforeABreak(t *testing.T) {
	c := seated(t)
	c.Issue("id", 1, queue.Ordinary)
	c.Do(queue.TakeDesk{Desk: "d2", Clerk: "Jan"})
	c.press(Break)
	c.wantText("nobody else", false)
	c.wantText("Residents will read", false)
	c.Do(queue.BeginBreak{Desk: "d2", What: queue.Rest})
	c.wantText("1 person is waiting, and nobody else", true)
	for _, told := range []string{"10:57", "11:12", "11:42"} {
		c.wantText("Residents will read: break until "+told, true)
		c.press(Duration)
	}
	c.wantText("break until", false)
}

func TestYesterdaysRoomIsNotTodays(t *testing.T) {
	c := seated(t)
	c.Do(queue.MoveDesk{Desk: "d1", Date: c.Office.Queue.Planned().Date, Room: "207"})
	c.Do(queue.CloseDay{})
	c.Wait(21 * time.Hour)
	c.press(DeskStatus)
	c.wantText("207", false)
	c.SendFormInput(page.Typed{ID: "room", Text: "15"})
	c.press(Accept)
	if got := english(c.Screen().Subtitle); !strings.Contains(got, "15") {
		t.Errorf("the header reads %q, want the room that she named before the day opened", got)
	}
}

func TestARemarkIsTypedAfterAClickOnTheDuration(t *testing.T) {
	c := seated(t)
	c.Issue("id", 1, queue.Ordinary)
	c.press(Break)
	c.choose("in 30 minutes")
	for _, r := range "at the bank" {
		c.Send(flow.KeyTyped{Rune: r})
	}
	c.press(Accept)
	if c.desk().Break.Reason != "at the bank" {
		t.Errorf("got %+v, want a break with the remark", c.desk())
	}
}

func TestNoNewTicketsChangesWhatResidentsRead(t *testing.T) {
	for _, key := range []Action{Break, Leave, DeskStatus} {
		for back, goesOn := range map[string]string{"in 15 minutes": "people can wait", "at a time": "people can wait", "not today": "a colleague takes over"} {
			for waiting := range 2 {
				c := seated(t)
				for range waiting {
					c.Issue("id", 1, queue.Ordinary)
				}
				c.press(key)
				c.choose(back)
				told := func(answer string) string {
					c.choose(answer)
					b, _ := c.Screen().Card.Block("told")
					return english(b.Text)
				}
				if on, off := told(goesOn), told("no new tickets"); strings.Contains(on, "tickets") || !strings.Contains(off, "tickets") {
					t.Errorf("%s, %s, %d waiting: got %q and then %q, want only the latter to speak of tickets", key, back, waiting, on, off)
				}
			}
		}
	}
}

func TestServingEverybodyIsOfferedAtClosingTime(t *testing.T) {
	isOffered := func(c clerk) bool {
		return slices.ContainsFunc(c.Screen().Notices, func(n viewmodel.Notice) bool { return n.Button.ID == string(DeskStatus) })
	}
	for name, test := range map[string]struct {
		left    time.Duration
		waiting int
		then    func(clerk)
		want    bool
	}{
		"time runs out":      {left: 5 * time.Minute, waiting: 8, want: true},
		"nobody waits":       {left: 5 * time.Minute},
		"the time is enough": {left: 14 * time.Minute, waiting: 1},
		"closing is far off": {left: time.Hour, waiting: 30},
		"she has a break":    {left: 5 * time.Minute, waiting: 8, then: func(c clerk) { c.press(Break, Accept) }},
		"a colleague stays": {left: 5 * time.Minute, waiting: 8, then: func(c clerk) {
			c.Do(queue.TakeDesk{Desk: "d2", Clerk: "Jan"})
			c.Do(queue.SetDeskToday{Desk: "d2", ServesAll: true})
		}},
	} {
		t.Run(name, func(t *testing.T) {
			c := seated(t)
			c.MakesForecasts = true
			for range test.waiting {
				c.Issue("id", 1, queue.Ordinary)
			}

			c.Office.Queue.Day.Closes = c.Now.Add(test.left)
			c.Do(queue.PassTime{})
			if test.then != nil {
				test.then(c)
			}
			c.Wait(10 * time.Second)
			if isOffered(c) != test.want {
				t.Fatalf("got %+v, want the offer: %t", c.Screen().Notices, test.want)
			}

			if test.want {
				c.press(DeskStatus)
				c.SendFormInput(page.Pressed{ID: "serves_all"})
				c.press(Accept)
				if !c.desk().ServesAll || isOffered(c) {
					t.Errorf("got %+v, want her answer stored, and the offer gone", c.desk())
				}
			}
		})
	}
}

func TestTheHeaderTellsOfHelpAndOfAPause(t *testing.T) {
	c := seated(t)
	c.AdoptPlan(func(p *plan.Plan) {
		p.Departments = slices.Clone(p.Departments)
		p.Departments[0].CanHelp = []plan.DepartmentID{"taxes"}
	})
	c.press(DeskStatus)
	c.SendFormInput(page.Pressed{ID: "helps/taxes"})
	c.press(Accept)
	c.wantText("Helping others", true)
	c.press(PauseTickets, Accept, Accept)
	c.wantText("Tickets paused", true)
	c.press(ResumeTickets)
	c.wantText("Helping others", true)
}
