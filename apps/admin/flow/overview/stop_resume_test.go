package overview

import (
	"testing"

	"okienko/office/advice"
	"okienko/office/forecast"
)

func TestResumingEndsBothStopsOfAService(t *testing.T) {
	w := watch(t, "desk 3 finishes", "desk 3 is out until 15:00 without tickets", "stop tax")
	w.open("tax")
	w.press(shutID)
	w.press(doID)
	if isStopped(w.queue(), "tax") {
		t.Errorf("the kiosk still gives no tickets; the page says\n%s", w.pageText())
	}
}

func TestEnterResumesTickets(t *testing.T) {
	w := watch(t, "stop tax")
	w.open("tax")
	w.press(shutID)
	if got := w.m.Page(window).Focus; got != doID {
		t.Errorf("got the focus on %q, want it on the button that resumes", got)
	}
}

func TestNoAdviceAsksAClerkWhoIsOut(t *testing.T) {
	for line, want := range map[string]bool{
		"desk 3 is out until 15:00":                 false,
		"desk 3 is out for the day without tickets": false,
		"desk 3 is out for the day":                 true, // a colleague takes over
	} {
		q := watch(t, "desk 3 finishes", line).queue()
		if got := advice.Possible(q, forecast.Move{Desk: "d3", Department: "tax"}, q.Now); got != want {
			t.Errorf("%s: it may be asked: %t, want %t", line, got, want)
		}
	}
}
