package stats_test

import (
	"fmt"
	"reflect"
	"strings"
	"testing"
	"time"

	"okienko/office/history"
	"okienko/office/officetest"
	"okienko/office/plan"
	"okienko/office/queue"
	"okienko/office/stats"
)

// monday is the business day of every scenario. Scenarios count in UTC.
const monday = "2026-11-23"

// runScenario runs a scenario and returns the resulting script.
func runScenario(t testing.TB, lines ...string) *officetest.Script {
	t.Helper()
	s := officetest.NewScript()
	if _, err := s.Run(strings.Join(append([]string{"the office opens"}, lines...), "\n")); err != nil {
		t.Fatal(err)
	}
	return s
}

func summary(s *officetest.Script) stats.Summary {
	return stats.Summarize(history.Of(s.State.Queue.Today()), time.UTC, s.State.Queue.Now)
}

// asked answers a query about a scenario.
func asked(s *officetest.Script, by stats.By, department plan.DepartmentID) stats.Report {
	fold := stats.NewFold(stats.Query{From: monday, To: monday, By: by, Department: department})
	sum := summary(s)
	fold.Add(&sum)
	return fold.Report()
}

func row(t testing.TB, r stats.Report, key string) stats.Figures {
	t.Helper()
	for _, row := range r.Rows {
		if row.Key == key {
			return row.Figures
		}
	}
	t.Fatalf("no line %q in %+v", key, r.Rows)
	return stats.Figures{}
}

// morning is a scenario with a mix of all kinds of visit.
var morning = []string{
	"at 9:00", "kiosk issues id-card", // A001
	"at 9:01", "kiosk issues id-card", // A002
	"at 9:02", "kiosk issues tax", // B001
	"at 9:04", "kiosk issues id-card preferential", // A003
	"at 9:10", "desk 1 calls next", // A003: its 6 minutes count double
	"at 9:11", "desk 1 starts",
	"at 9:21", "desk 1 parks 10 min",
	"at 9:22", "desk 1 calls next", // A001
	"at 9:23", "desk 1 recalls",
	"at 9:25", "desk 1 starts",
	"at 9:30", "desk 1 finishes",
	"at 9:31:30", "desk 1 calls next", // A003 is back from parking
	"at 9:32", "desk 1 starts",
	"at 9:35", "desk 1 finishes",
	"at 9:40", "desk 3 calls next", // B001
	"at 9:41", "desk 3 reports absent",
}

func TestADayInFigures(t *testing.T) {
	all := asked(runScenario(t, morning...), stats.ByNothing, "").All
	want := stats.Counts{Issued: 4, People: 2, Visits: 4, Served: 2, Open: 2, Overtaken: 2}
	if all.Counts != want {
		t.Errorf("counted: got %+v, and not %+v", all.Counts, want)
	}
	for name, c := range map[string]struct{ got, want stats.Spread }{
		"wait":    {all.Wait, stats.Spread{Count: 3, Mean: 1320, Median: 1320, Ninetieth: 2280, Longest: 2280}},
		"way":     {all.Way, stats.Spread{Count: 2, Mean: 105, Median: 90, Ninetieth: 120, Longest: 120}},
		"serving": {all.Serving, stats.Spread{Count: 2, Mean: 540, Median: 300, Ninetieth: 780, Longest: 780}},
		"parked":  {all.Parked, stats.Spread{Count: 1, Mean: 600, Median: 600, Ninetieth: 600, Longest: 600}},
		"stay":    {all.Stay, stats.Spread{Count: 2, Mean: 1830, Median: 1800, Ninetieth: 1860, Longest: 1860}},
	} {
		if c.got != c.want {
			t.Errorf("%s: %+v, and not %+v", name, c.got, c.want)
		}
	}
}

// Every grouping covers the same visits.
func TestGroupings(t *testing.T) {
	s := runScenario(t, morning...)
	all := asked(s, stats.ByNothing, "").All
	for by, want := range map[stats.By]string{
		stats.ByDepartment: "civil 3, tax 1", stats.ByService: "id-card 3, tax 1", stats.ByDesk: " 1, d1 2, d3 1",
		stats.ByClerk: " 1, Anna 2, Ewa 1", stats.ByClass: "ordinary 3, preferential 1", stats.BySource: "kiosk 4",
		stats.ByHour: "09 4", stats.ByDay: "2026-11-23 4", stats.ByMonth: "2026-11 4",
	} {
		r := asked(s, by, "")
		var got []string
		for _, row := range r.Rows {
			if row.Visits > 0 {
				got = append(got, fmt.Sprint(row.Key, " ", row.Visits))
			}
		}
		if said := strings.Join(got, ", "); said != want {
			t.Errorf("by %s: got %s, want %v", by, said, want)
		}
		if !reflect.DeepEqual(r.All, all) {
			t.Errorf("by %s all together are %+v, want %+v", by, r.All, all)
		}
	}
}

func TestOneDepartment(t *testing.T) {
	r := asked(runScenario(t, morning...), stats.ByService, "tax")
	if len(r.Rows) != 1 || r.Rows[0].Name != "Podatek" || r.All.Issued != 1 || r.All.Desks.Present != 3600+2460 {
		t.Errorf("the tax office has %+v", r)
	}
	if r := asked(runScenario(t, morning...), stats.ByService, "garden"); r.All != (stats.Figures{}) {
		t.Errorf("a department that is none has %+v", r.All)
	}
}

// A visit in progress when the day closed counts as served, with its wait and an unknown duration.
func TestFlaggedVisitsCountWithoutTheirTimes(t *testing.T) {
	all := asked(runScenario(t, append(morning, "desk 1 calls next", "desk 1 starts", "at 16:00", "close the day")...), stats.ByNothing, "").All
	want := stats.Counts{Issued: 4, People: 3, Visits: 4, Served: 3, Left: 1, Flagged: 1, Overtaken: 2}
	if all.Counts != want || all.Serving.Longest != 780 || all.Wait.Count != 4 {
		t.Errorf("counted: got %+v; want Counts %v, Serving.Longest 780 and Wait.Count 4", all, want)
	}
}

// A visit that spans the day's close and reopening counts normally, with its completed services.
func TestADayThatWasClosedByMistake(t *testing.T) {
	all := asked(runScenario(t,
		"at 9:00", "kiosk issues id-card", "desk 1 calls next", "desk 1 starts", "at 9:10", "close the day", "at 9:11", "open 2026-11-23",
		"at 9:20", "desk 1 finishes: 2 id-card; could be done",
	), stats.ByNothing, "").All
	if want := (stats.Counts{Issued: 1, People: 1, Visits: 1, Served: 1, Flagged: 1, Done: 1, Services: 2}); all.Counts != want {
		t.Errorf("counted: got %+v, and not %+v", all.Counts, want)
	}
}

// One resident makes two visits to two services. Each row counts one person, and so does the total.
func TestATransferCountsOnePerson(t *testing.T) {
	s := runScenario(t,
		"at 9:00", "kiosk issues id-card", "kiosk issues id-card", "desk 1 calls next", "desk 1 starts", "desk 1 transfers A001 to tax",
		"desk 3 calls next", "desk 3 starts", "desk 3 transfers A001 to id-card", "desk 1 calls next", "desk 1 starts", "desk 1 finishes",
	)
	r := asked(s, stats.ByService, "")
	for name, c := range map[string]struct {
		got            stats.Figures
		people, served int
	}{
		"all": {r.All, 1, 3}, "id-card": {row(t, r, "id-card"), 1, 2}, "tax": {row(t, r, "tax"), 1, 1},
		"asked for tax": {asked(s, stats.ByDay, "tax").All, 1, 1},
	} {
		if c.got.People != c.people || c.got.Served != c.served {
			t.Errorf("%s: %d people in %d visits, and not %d in %d", name, c.got.People, c.got.Served, c.people, c.served)
		}
	}
}

// A desk continues with another service for the same person, who is then parked and called again.
// None of this counts as waiting in any queue.
func TestAContinuedVisitHasNoWait(t *testing.T) {
	r := asked(runScenario(t,
		"at 9:00", "kiosk issues id-card", "at 9:10", "desk 1 calls next", "desk 1 starts", "at 9:20", "desk 1 continues with passport",
		"at 9:30", "desk 1 parks 10 min", "at 9:50", "desk 2 calls next", "at 9:52", "desk 2 starts", "at 10:00", "desk 2 finishes",
	), stats.ByService, "")
	if f := row(t, r, "passport"); f.Wait.Longest != 0 || f.Served != 1 || f.Parked.Mean != 600 || f.Serving.Mean != 1080 {
		t.Errorf("the second matter is %+v", f)
	}
	if last := r.Queue[len(r.Queue)-1]; last.Minute != 540 {
		t.Errorf("somebody waits at %d, want 540", last.Minute)
	}
}

// Recorded outcomes count in the right rows, and unrecorded ones are not guessed.
func TestVisitOutcomes(t *testing.T) {
	s := runScenario(t, morning...)
	give := func(c queue.Command) {
		t.Helper()
		if _, _, r := s.State.Queue.Apply(c, s.State.Queue.Now); r != nil {
			t.Fatalf("%T: got %+v, want none", c, r)
		}
	}
	served := func(number string) queue.TicketID {
		for _, v := range s.State.Queue.Tickets {
			if v.Number() == number {
				return v.ID
			}
		}
		t.Fatal("there is no " + number)
		return ""
	}
	give(queue.CorrectFinish{Ticket: served("A001"), Outcome: queue.CouldBeDone, Done: []queue.Done{{Service: "id-card", Count: 2}, {Service: "tax", Count: 3}}})
	r := asked(s, stats.ByService, "")
	if r.All.Done != 1 || r.All.NotPossible != 0 || r.All.NotRecorded() != 1 || r.All.Services != 5 {
		t.Errorf("all are %+v", r.All.Counts)
	}
	if card, tax := row(t, r, "id-card"), row(t, r, "tax"); card.Services != 2 || tax.Services != 3 || card.Done != 1 || tax.Done != 0 {
		t.Errorf("the lines are %+v and %+v", card.Counts, tax.Counts)
	}
	if tax := asked(s, stats.ByNothing, "tax").All; tax.Services != 3 {
		t.Errorf("the tax office did %+v", tax.Counts)
	}
	give(queue.CorrectFinish{Ticket: served("A003"), Outcome: queue.NotPossible})
	if all := asked(s, stats.ByClass, "").All; all.NotPossible != 1 || all.NotRecorded() != 0 {
		t.Errorf("after the second: %+v", all.Counts)
	}
}

// Undone calls, overtakings and visits are not counted.
func TestUndoneMovesAreNotCounted(t *testing.T) {
	all := asked(runScenario(t,
		"at 9:00", "kiosk issues id-card", "at 9:01", "kiosk issues id-card preferential", "at 9:10",
		"desk 1 calls next", "desk 1 recalls", "at 9:10:20", "desk 1 undoes",
		"at 9:20", "desk 2 calls A001", "at 9:21", "desk 2 starts", "at 9:30", "desk 2 finishes", "at 9:30:10", "desk 2 undoes", "at 9:31", "desk 2 finishes",
	), stats.ByNothing, "").All
	want := stats.Counts{Issued: 2, People: 1, Visits: 2, Served: 1, Open: 1}
	if all.Counts != want || all.Wait.Longest != 1200 || all.Serving.Longest != 600 || all.LongestOver != 0 {
		t.Errorf("counted: got %+v", all)
	}
}

// Desk 1 is in turn busy, idle while people wait, and free with an empty queue. Desk 2 is only the
// last. A clerk who has left is not present.
func TestDeskActivity(t *testing.T) {
	s := runScenario(t,
		"desk 3 is left", "desk 4 is left", "at 9:00", "kiosk issues id-card", "kiosk issues id-card",
		"at 9:10", "desk 1 calls next", "at 9:15", "desk 1 starts", "at 9:30", "desk 1 finishes",
		"at 9:40", "desk 1 calls next", "at 9:41", "desk 1 reports absent", "at 10:00", "desk 2 is left", "at 17:00", "close the day",
	)
	r := asked(s, stats.ByDesk, "")
	for desk, want := range map[string]stats.Desks{
		"d1": {Present: 8 * 3600, Busy: 21 * 60, Idle: 20 * 60, Empty: 8*3600 - 41*60}, // until the office closes
		"d2": {Present: 2 * 3600, Idle: 40 * 60, Empty: 80 * 60},
	} {
		if got := row(t, r, desk).Desks; got != want {
			t.Errorf("%s: %+v, and not %+v", desk, got, want)
		}
	}
	if got := row(t, asked(s, stats.ByHour, ""), "09").Desks; got != (stats.Desks{Present: 7200, Busy: 1260, Idle: 3600, Empty: 2340}) {
		t.Errorf("from nine to ten: %+v", got)
	}
}

func TestQueueOverTheDay(t *testing.T) {
	got := asked(runScenario(t, "at 9:00", "kiosk issues id-card", "at 9:05", "kiosk issues id-card", "at 9:10", "desk 1 calls next", "at 9:20", "desk 2 calls next"), stats.ByNothing, "").Queue
	// 1 from 9:00, 2 from 9:05, 1 from 9:10 to 9:20.
	want := []stats.Quarter{{Minute: 540, Mean: 133, Most: 2}, {Minute: 555, Mean: 33, Most: 1}}
	if !reflect.DeepEqual(got, want) {
		t.Errorf("the queue was %+v, want %+v", got, want)
	}
}

func TestFairness(t *testing.T) {
	got := asked(runScenario(t, morning...), stats.ByNothing, "").Fair
	want := []stats.Fair{
		{Class: "ordinary", Wait: stats.Spread{Count: 2, Mean: 1800, Median: 1320, Ninetieth: 2280, Longest: 2280}, Longest: &stats.Overtaking{
			Date: monday, Number: "A001", Seconds: 240, By: "A003", ByClass: "preferential", Rail: "score",
		}},
		{Class: "preferential", Wait: stats.Spread{Count: 1, Mean: 360, Median: 360, Ninetieth: 360, Longest: 360}},
	}
	if !reflect.DeepEqual(got, want) {
		t.Errorf("the classes fared %+v, want %+v", got, want)
	}
}

// On the day the clocks go back, an arrival at 9:00 local time still counts at 9:00.
func TestHoursAreLocalTime(t *testing.T) {
	warsaw, err := time.LoadLocation("Europe/Warsaw")
	if err != nil {
		t.Fatal(err)
	}
	for _, date := range []string{"2026-03-29", "2026-10-25", "2026-11-23"} {
		at, err := time.ParseInLocation("2006-01-02 15:04:05", date+" 09:07:30", warsaw)
		if err != nil {
			t.Fatal(err)
		}
		day := history.Day{Date: date, Tickets: []history.Ticket{{
			ID: "1", Service: "tax", Phase: queue.Waiting, Issued: queue.At(at), Legs: []queue.Leg{{Service: "tax", Began: queue.At(at), Reference: queue.At(at)}},
			Moves: []queue.Move{{At: queue.At(at), What: "ticket_issued", Phase: queue.Waiting}},
		}}}
		if sum := stats.Summarize(day, warsaw, queue.At(at)+5000); sum.Visits[0].Began != 9*3600+7*60+30 || sum.Visits[0].Wait != 5 {
			t.Errorf("%s: it began at %d: %+v", date, sum.Visits[0].Began, sum.Visits[0])
		}
	}
}
