package flow_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"okienko/apps/desk/flow/viewmodel"
	"okienko/office"
	"okienko/office/queue"
)

func TestAfterClosingTheDeskNamesNoWaitForANewTicket(t *testing.T) {
	d := deskStates()["waiting"]()
	d.Office.Machines.Level = office.Level
	for range 6 {
		d.Issue("id", 1, queue.Ordinary)
	}
	d.MakesForecasts = true
	d.Issue("id", 1, queue.Ordinary)
	d.Wait(time.Second)
	if got := d.Screen().WaitTitle.Key; got != "desk.taken_now" {
		t.Errorf("in the morning the wait's title is %q, want desk.taken_now", got)
	}

	for _, c := range []struct {
		sinceClosing time.Duration
		notice       string
	}{{-5 * time.Minute, "deskstatus.offer_all"}, {time.Minute, "deskstatus.offer_all_closed"}} {
		d.Wait(d.Office.Queue.Day.Closes.Add(c.sinceClosing).Since(d.Now))
		d.Do(queue.TakeDesk{Desk: "d1", Clerk: "Anna Kowalska", Still: true, Presence: queue.Here})
		d.Wait(time.Second)

		s := d.Screen()
		if !slices.ContainsFunc(s.Notices, func(n viewmodel.Notice) bool { return n.Text.Key == c.notice }) {
			t.Errorf("%v after closing the notices are %+v, want %s", c.sinceClosing, s.Notices, c.notice)
		}
		if !s.WaitTitle.Empty() || strings.Contains(english(s.Wait), "usually") {
			t.Errorf("%v after closing the footer is %+v %+v, want no wait", c.sinceClosing, s.WaitTitle, s.Wait)
		}
	}
}
