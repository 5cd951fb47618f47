package guidance

import (
	"cmp"
	"flag"
	"fmt"
	"os"
	"strings"
	"testing"
	"time"

	"okienko/office"
	"okienko/office/plan"
	"okienko/office/public"
	"okienko/office/queue"
)

// standings.md has a table of what each channel says about a ticket in each situation. The test in
// this file plays the situations, and checks or rewrites that table.

var update = flag.Bool("update", false, "rewrite the table in "+referencePage)

const (
	referencePage = "standings.md"
	tableHead     = "| standing | step | phone, notification and kiosk | hall | buttons |\n| --- | --- | --- | --- | --- |\n"
)

// scene is one row of the table. A resident takes a ticket for "maps", whose desk is upstairs, and
// play then brings that ticket into the situation that the name describes.
type scene struct {
	name  string
	ahead int // the number of people who took a ticket earlier
	needs []queue.Need
	play  func(w *week, id queue.TicketID)
}

// then returns a scene's play function that applies the commands, 20 seconds apart.
func then(commands ...office.Command) func(*week, queue.TicketID) {
	return func(w *week, _ queue.TicketID) {
		for _, c := range commands {
			w.mustDo(c)
			w.refresh()
			w.now = w.now.Add(20 * time.Second)
		}
	}
}

// afterClosing is like [then], but begins at closing time.
func afterClosing(commands ...office.Command) func(*week, queue.TicketID) {
	return func(w *week, id queue.TicketID) {
		w.now = moment(monday, closes)
		then(commands...)(w, id)
	}
}

func scenes() []scene {
	const desk = mapsDesk
	call := queue.CallNext{Desk: desk}
	absent := queue.ReportAbsent{Desk: desk}
	leave := queue.LeaveDesk{Desk: desk}
	start := queue.StartServing{Desk: desk}
	finish := queue.FinishServing{Desk: desk}
	away := queue.TakeDesk{Desk: desk, Clerk: "clerk " + desk, Still: true, Presence: queue.Away}
	park := queue.ParkTicket{Desk: desk, Mine: true}
	stairs := []queue.Need{queue.GroundFloor}

	return []scene{
		{"waits", 3, nil, then(call)},
		{"is next", 1, nil, then(call)},
		{"is next at a free desk", 0, nil, then()},
		{"waits during a pause", 1, nil, then(queue.StopService{Service: "maps", Desk: desk, Pause: true, Reason: plan.Names{EN: "the register is down"}})},
		{"waits, and nobody serves", 1, nil, then(leave)},
		{"waits for a desk that ignores its signal", 0, nil, then(away)},
		{"waits behind a long visit that its clerk confirms", 1, nil, func(w *week, id queue.TicketID) {
			then(call, start)(w, id)
			w.now = w.now.Add(40 * time.Minute)
		}},
		{"waits when an absence closes the service", 1, nil, func(w *week, _ queue.TicketID) {
			w.replan(func(p *plan.Plan) { p.Absences = []plan.Absence{{Desk: desk, From: monday, To: monday.AddDays(6)}} })
		}},
		{"has asked for more time", 1, nil, func(w *week, id queue.TicketID) { w.mustDo(queue.Postpone{Ticket: id}) }},
		{"may wait past closing time", 3, nil, func(w *week, _ queue.TicketID) { w.now = moment(monday, closes-20) }},
		{"waits after the last desk is left", 1, nil, afterClosing(leave)},
		{"the same, in a queue that is kept overnight", 1, nil, func(w *week, id queue.TicketID) {
			w.replan(func(p *plan.Plan) { p.Services[1].Overnight = true })
			afterClosing(leave)(w, id)
		}},
		{"waits after closing for a desk that is away", 1, nil, afterClosing(call, start, away)},
		{"was waiting when the day closed", 1, nil, afterClosing(queue.CloseDay{})},
		{"is called", 0, nil, then(call)},
		{"is called, and the clerk comes", 0, stairs, then(call)},
		{"is being served", 0, nil, then(call, start)},
		{"is being served where they sit", 0, stairs, then(call, start)},
		{"is being served without a call", 0, nil, func(w *week, id queue.TicketID) { w.mustDo(queue.ServeNow{Desk: desk, Ticket: id}) }},
		{"did not come", 0, nil, then(call, absent)},
		{"did not come, too often", 0, nil, func(w *week, id queue.TicketID) {
			for t, _ := w.Queue.Ticket(id); t.Live(); t, _ = w.Queue.Ticket(id) {
				then(queue.CallTicket{Desk: desk, Ticket: id}, absent)(w, id)
			}
		}},
		{"is put aside", 0, nil, then(call, park)},
		{"is put aside, and the desk is left", 0, nil, then(call, park, leave)},
		{"was put aside a quarter of an hour ago", 0, nil, func(w *week, id queue.TicketID) {
			then(call, park)(w, id)
			w.now = w.now.Add(15 * time.Minute)
		}},
		{"is put aside for a time", 0, nil, then(call, queue.ParkTicket{Desk: desk, Until: moment(monday, opens+30)})},
		{"is finished, with no arrival recorded", 0, nil, then(call, finish)},
		{"is finished", 0, nil, then(call, start, finish)},
		{"has given up", 0, nil, func(w *week, id queue.TicketID) { w.mustDo(queue.GiveUpOnline{Ticket: id}) }},
		{"was cancelled by staff", 0, nil, func(w *week, id queue.TicketID) { w.mustDo(queue.CancelTicket{Ticket: id}) }},
	}
}

// row plays the scene, and returns the ticket's step and the scene's row in Markdown.
func (s scene) row(t *testing.T) (public.Step, string) {
	w := newWeek(1, office.Level)
	w.beginDay(0)
	day, _ := queue.PlannedDay(&w.Queue.Plan, monday, zone)
	w.now = moment(monday, opens)
	w.mustDo(day)
	w.seatClerk(w.Queue.Plan.Desks[2])

	for range s.ahead {
		w.walkIn(mapsTile)
	}
	r := w.walkIn(mapsTile, s.needs...)
	s.play(w, r.id)
	w.mustDo(queue.PassTime{})
	w.refresh()

	page, phone := w.phonePage(r.id)
	if kiosk := w.useKiosk().scan(r.paper); !strings.HasPrefix(kiosk, phone) {
		t.Errorf("a ticket that %s reads %q on the phone, and %q at the kiosk", s.name, phone, kiosk)
	}
	hall := w.boardText(r.paper.Number)
	if page.Phase == queue.Waiting {
		hall = cmp.Or(hall, strings.Join(w.queueLine(r.paper.Number), " · "))
	}
	buttons := strings.Join(buttonsOn(page), ", ")
	return page.Step(), fmt.Sprintf("| %s | `%s` | %s | %s | %s |\n", s.name, page.Step(), phone, hall, buttons)
}

// buttonsOn returns the names of the buttons that a ticket's web page offers.
func buttonsOn(page public.Ticket) (names []string) {
	if page.MayReportBack {
		names = append(names, "I am back")
	}
	if page.Risk != "" {
		names = append(names, "book")
	}
	if page.MayPutOff {
		names = append(names, "more time")
	}
	if page.MayGiveUp {
		names = append(names, "give up")
	}
	return names
}

func TestTheReferenceHasEachStandingInItsWords(t *testing.T) {
	table := tableHead
	steps := map[public.Step]bool{public.StepAlert: true} // the page describes this step outside the table
	for _, s := range scenes() {
		step, row := s.row(t)
		table += row
		steps[step] = true
	}
	if want := 12; len(steps) != want {
		t.Errorf("the table has %d steps, want all %d", len(steps), want)
	}

	page, err := os.ReadFile(referencePage)
	if err != nil {
		t.Fatal(err)
	}
	before, rest, _ := strings.Cut(string(page), tableHead)
	old, after, _ := strings.Cut(rest, "\n\n")
	switch {
	case *update:
		if err := os.WriteFile(referencePage, []byte(before+table+"\n"+after), 0o644); err != nil {
			t.Fatal(err)
		}
	case tableHead+old+"\n" != table:
		t.Errorf("%s is out of date; run this test with -update. The table is now:\n%s", referencePage, table)
	}
}
