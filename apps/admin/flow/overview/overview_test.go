package overview

import (
	"strings"
	"testing"
	"time"

	"okienko/internal/status/feed"
	"okienko/internal/ui/page"
	"okienko/office/people"
	"okienko/office/plan"
	"okienko/office/queue"
	"okienko/office/stats"
)

func (w *supervisor) happens(lines ...string) {
	w.t.Helper()
	if _, err := w.office.Run(strings.Join(append(lines, "time passes"), "\n")); err != nil {
		w.t.Fatal(err)
	}
	w.sendState()
}

func (w *supervisor) after(d time.Duration) { w.update(feed.Tick{Now: w.m.now.Add(d)}) }

func TestRealWaitsColourTheOverview(t *testing.T) {
	w := watch(t)
	w.wantRow(departmentsID, "civil", "Sprawy obywatelskie|3|30 min!|nobody is calling!!|2 of 2") // open, but idle
	w.happens("at 9:31", "desk 1 calls next", "desk 1 starts", "desk 2 takes a break", "at 9:45")
	if r, said := w.row(departmentsID, "civil"); strings.Contains(said, "nobody") || r.Cells[1].Tone != page.Bad {
		t.Errorf("during a long visit: got %s, want a bad wait but no alarm that nobody calls", said)
	}
	w.happens("desk 1 finishes", "at 9:46")
	if _, said := w.row(departmentsID, "civil"); strings.Contains(said, "nobody") {
		t.Errorf("between two visits: got %s, want no alarm", said)
	}
	w.open("civil")
	w.wantRow(desksID, "d2", "Jan|break since 9:31")
	w.wantRow(servicesID, "id-card", "min")
	if top := w.m.Page(window).Top; top != nil {
		t.Errorf("got notes %+v above the services' waits, want none", top)
	}
}

func TestNoWaitIsForetoldWhereNobodyCalls(t *testing.T) {
	w := watch(t, "desk 1 is left", "desk 2 is left", "adopt plan 2 where desk 3 serves only tax and desk 4 serves only tax")
	w.open("civil")
	w.wantText("People are waiting, and nobody is calling them.")
	w.wantRow(servicesID, "id-card", "|issuing tickets")
	w.press(backID)
	w.open("cash")
	w.wantRow(servicesID, "pay", "|no desk serves it!!")
}

func TestRowsChangePlacesOnlyWhenLeftAlone(t *testing.T) {
	w := watch(t, "desk 1 calls next", "desk 2 calls next", "desk 4 is left")
	first := func(want string) {
		t.Helper()
		if b, _ := w.m.Page(window).Block(departmentsID); b.Rows[0].ID != want {
			t.Errorf("at %s the first row is %s, want %s", w.m.now.Time(), b.Rows[0].ID, want)
		}
	}
	w.happens("desk 3 finishes", "desk 3 is left", "kiosk issues tax")
	w.wantRow(departmentsID, "tax", "nobody is calling!!")
	w.after(50 * time.Second)
	first("civil")
	w.pick(departmentsID, "cash")
	w.after(10 * time.Second)
	first("civil")
	w.after(time.Minute)
	first("tax")
}

func TestClosingADepartmentGoesOnAfterALateAnswer(t *testing.T) {
	w := watch(t)
	w.pick(departmentsID, "civil")
	w.press(shutID)
	w.choose(untilID, 1)
	var intents []Intent
	w.m, intents = Update(w.m, page.Pressed{ID: doID}, window)
	first := intents[0].(feed.Send)
	w.update(feed.Answered{Tag: first.Tag, TimedOut: true})
	w.press(backID)
	w.press(messageID)
	w.write(textID+"pl", "Kasa")
	w.update(feed.Answered{Tag: first.Tag, Answer: w.office.Do(first.Command).Answer})
	w.wantText("Stopped: Sprawy obywatelskie.", "4 of 140")
	if len(w.queue().Stops) != 2 {
		t.Errorf("got stops %+v, want two", w.queue().Stops)
	}
}

func TestABreakInTodaysHours(t *testing.T) {
	w := watch(t)
	reschedule := func(hours string) { w.press(hoursID); w.write(spanID, hours); w.press(doID) }
	reschedule("8-9:15, 10-16")
	w.wantRow(departmentsID, "civil", "|30 min|break until 10:00|")
	reschedule("10-15")
	w.wantText("Opens at 10:00")
	w.press(undoID)
	w.wantText("Break until 10:00")
	w.press(dayID)
	w.press(doID)
	w.press(undoID)
	w.wantText("Break until 10:00")
}

// count answers the last question with so many tickets in each of the hours 8 and 9 of its days.
func (w *supervisor) count(tickets ...int) {
	var c Counted
	for i, q := range w.asked[len(w.asked)-1].Days {
		r := stats.Report{Query: q, Rows: []stats.Row{{Key: "08"}, {Key: "09"}}}
		r.All.Issued, r.Rows[0].Issued, r.Rows[1].Issued = 2*tickets[i], tickets[i], tickets[i]
		r.All.Wait = stats.Spread{Count: r.All.Issued, Mean: 60 * tickets[i]} // over half did not wait at all
		c.Days = append(c.Days, r)
	}
	w.update(c)
}

func TestTodayBesideAUsualDay(t *testing.T) {
	w := watch(t)
	w.after(time.Second)
	w.count(4, 10, 0, 20, 0, 0, 0)
	w.wantText("Tickets today\n8", "after three weeks")
	if strings.Contains(w.pageText(), "usually") {
		t.Error("a usual day is shown, although only two earlier days had tickets")
	}
	w.count(4, 10, 0, 20, 900, 0, 0)
	w.wantText("usually 30 by now", "Average wait\nusually 20 min for the day\n4 min")
	w.after(time.Hour)
	if len(w.asked) != 1 || w.asked[0].Days[1].From != "2026-11-16" {
		t.Fatalf("without news, got questions %+v, want one that goes back to 2026-11-16", w.asked)
	}
	for range 3 {
		w.update(feed.Update{State: w.office.State, Now: w.m.now, Jump: true})
		w.after(time.Second)
	}
	if len(w.asked) != 2 || len(w.asked[1].Days) != 1 {
		t.Fatalf("in a busy minute, got further questions %+v, want one about today alone", w.asked[1:])
	}
	w.update(Counted{})
	w.wantText("not answering", "by now\n–")

	w.queue().Plan.People = []plan.Person{{ID: "anna", Grants: []plan.Grant{{Role: plan.Manager}}}}
	w.office.State.People.PINs = []people.PIN{{Person: "anna"}}
	w.sendState()
	w.after(2 * time.Hour)
	w.wantText("need the right")
	if len(w.asked) != 2 || strings.Contains(w.pageText(), "usually") {
		t.Errorf("without the right, got questions %+v and the page %s, want no questions and no usual day", w.asked[2:], w.pageText())
	}
}

func TestTheChartKeepsTicketsOutsideShortenedHours(t *testing.T) {
	for _, hours := range []string{"7:00-8:00", "11:00-14:00"} {
		w := watch(t)
		w.after(time.Second)
		w.press(hoursID)
		w.write(spanID, hours)
		w.press(doID)
		w.count(4, 0, 0, 0, 0, 0, 0)
		sum := 0
		for _, n := range w.m.ticketsByHour().Chart.Series[0].Values {
			sum += max(n, 0)
		}
		if sum != 8 {
			t.Errorf("open %s, the chart shows %d of 8 tickets", hours, sum)
		}
	}
}

func TestALongWaitDoesNotHidePriority(t *testing.T) {
	w := watch(t)
	w.happens("at 13:00")
	w.open("civil")
	for _, ticket := range w.m.shownStatus().waiting {
		ticket.Class = queue.Preferential
	}
	p := w.m.Page(window)
	if note := p.Left[0].Rows[0].Cells[1].Text; note.Key != "desk.mark_preferential" || !strings.Contains(w.m.localize(p.Subtitle), ": 3") {
		t.Errorf("got the note %v under %v, want the mark of priority and a count of 3", note, p.Subtitle)
	}
}

func TestAnEarlyArrivalRaisesNoAlarmBeforeItsTime(t *testing.T) {
	w := watch(t, "desk 3 finishes", "desk 3 is left", "kiosk issues tax booked for 12:00", "at 11:55")
	if _, said := w.row(departmentsID, "tax"); strings.Contains(said, "!") {
		t.Errorf("got %s, want no alarm", said)
	}
	w.happens("at 12:00")
	w.wantRow(departmentsID, "tax", "nobody is calling!!")
}

func TestTheOverviewShowsAMessageWhileItStands(t *testing.T) {
	w := watch(t)
	w.press(messageID)
	w.write(textID+"pl", "Awaria")
	w.press(doID)
	wantNotes := func(want int) {
		t.Helper()
		if got := w.m.interventions(); len(got) != want {
			t.Fatalf("the overview has %d notes, want %d", len(got), want)
		}
	}
	wantNotes(1)
	w.wantText("Shown now: “Awaria”")
	w.press("clear:ground")
	wantNotes(0)
	if left := w.queue().Messages; len(left) > 0 {
		t.Errorf("the halls still show %v", left)
	}
	w.press(undoID)
	wantNotes(1)
}
