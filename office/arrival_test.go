package office_test

import (
	"strings"
	"testing"
	"time"

	"okienko/office"
	"okienko/office/feature"
	"okienko/office/forecast"
	"okienko/office/history"
	"okienko/office/officetest"
	"okienko/office/queue"
	"okienko/office/stats"
)

// played runs a scenario in an open office that assumes arrival, from A001's call at 9:00.
func played(t *testing.T, lines ...string) *office.State {
	t.Helper()
	script := officetest.NewScript()
	begin := "the office opens\nadopt plan 2 where arrival is assumed\nat 9:00\nkiosk issues id-card\nkiosk issues id-card\ndesk 1 calls next\n"
	if told, err := script.Run(begin + strings.Join(lines, "\n")); err != nil || strings.Contains(told, "refused") {
		t.Fatal(told, err)
	}
	return script.State
}

func TestAnEarlierLevelWantsTheArrivalMarked(t *testing.T) {
	q := &played(t).Queue
	q.Level = feature.AssumedArrival - 1
	for _, c := range []queue.Command{
		queue.FinishServing{Desk: "d1"}, queue.ParkTicket{Desk: "d1"}, queue.ContinueWith{Desk: "d1", Service: "passport"},
		queue.TransferTicket{Desk: "d1", Ticket: q.Tickets[0].ID, Service: "tax"},
	} {
		if _, _, r := q.Apply(c, q.Now); r == nil || r.Code != queue.NotFromHere {
			t.Errorf("%s: %v", c.Kind(), r)
		}
	}
}

func TestTheFiguresSayWhichVisitsCountFromTheCall(t *testing.T) {
	q := &played(t, "at 9:10", "desk 1 finishes", "desk 1 calls next", "at 9:11", "desk 1 starts", "at 9:13", "desk 1 finishes").Queue
	var sum stats.Summary
	if err := sum.Decode(stats.Summarize(history.Of(q.Today()), time.UTC, q.Now).Encode()); err != nil {
		t.Fatal(err)
	}
	fold := stats.NewFold(stats.Query{From: sum.Date, To: sum.Date})
	fold.Add(&sum)
	if f := fold.Report().All; f.Served != 2 || f.FromCall != 1 || f.Serving.Mean != 6*60 || f.Way.Count != 1 || f.Way.Mean != 60 {
		t.Errorf("%+v", f)
	}
}

func TestAVisitFromTheCallIsNotLearnedAsAnAbsence(t *testing.T) {
	l := played(t, "at 9:10", "desk 1 finishes", "close the day", "at 8:00 on day 2", "open 2026-11-24").Queue.Learned
	if l.First.Calls == 0 || l.First.Absent != 0 || l.Service("id-card").Visits.Sum() != l.First.Calls {
		t.Errorf("%+v", l)
	}
}

func TestAnAssumedArrivalIsForecastLikeAMarkedOne(t *testing.T) {
	wait := func(lines ...string) forecast.Wait {
		q := &played(t, lines...).Queue
		f := forecast.Of(q, q.Now.Add(3*time.Minute))
		r, _ := f.Ticket(q.Tickets[1].ID)
		return r
	}
	if assumed, marked := wait("desk 2 is left"), wait("desk 2 is left", "desk 1 starts"); assumed != marked {
		t.Errorf("%v, and with the arrival marked %v", assumed, marked)
	}
}

func TestAClerkWhoLeavesMidVisitSpoilsNoAverage(t *testing.T) {
	for after, served := range map[time.Duration]bool{time.Minute: false, 5 * time.Minute: true} {
		q := &played(t).Queue
		q.Apply(queue.LeaveDesk{Desk: "d1", LetGo: true}, q.Now.Add(after))
		if got := q.Tickets[0]; got.Phase != queue.Waiting || !got.SentFirst || got.AllLegs()[0].Flagged != served {
			t.Errorf("after %v: %+v", after, got)
		}
	}
}
