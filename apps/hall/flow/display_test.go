package flow

import (
	"slices"
	"testing"
	"time"

	"okienko/apps/hall/flow/player"
	"okienko/internal/status/feed"
	"okienko/office/calendar"
	"okienko/office/queue"
	"okienko/office/signage"
)

// calledOn returns a display of 1920×1080 that has just heard of a call.
func calledOn(t *testing.T, i DisplayConfigured) Display {
	s := newTown(t)
	d := Display{Queue: New(Config{Display: "s", Distance: 5000}), Player: player.New(player.Config{Machine: "s", Distance: 5000})}
	news := feed.Update{State: s.state, Now: s.now}
	for _, msg := range []Msg{i, Resized{1920, 1080}, news} {
		d, _ = UpdateDisplay(d, msg)
	}
	s.call("d1")
	d, _ = UpdateDisplay(d, news)
	return d
}

func TestACallTakesItsZoneIfItIsLegibleThere(t *testing.T) {
	for inches, want := range map[float64]player.BoardPosition{55: player.InZone, 32: player.FullScreen} {
		d := calledOn(t, DisplayConfigured{BoardConfigured: BoardConfigured{Hall: "h", Diagonal: inches}, Content: signage.Beside})
		if f := d.Player.Frame(); f.Board != want || !f.Paused || d.Queue.Board().Zoned != (want == player.InZone) {
			t.Errorf("on %v inches it is %+v", inches, f)
		}
	}
}

func TestFourCallsStandBesideContentAtOnce(t *testing.T) {
	w := newWatched(t)
	w.hears(VoicesFound{Languages: languages})
	for _, d := range w.state.Queue.Plan.Desks[:4] {
		w.call(d.ID)
	}
	w.hears()
	if b, f := w.d.Queue.Board(), w.d.Player.Frame(); len(b.Calls) != 4 || f.Board != player.InZone {
		t.Errorf("it shows %+v in place %d, want four calls in the zone", b.Calls, f.Board)
	}
}

func TestALongListHasHalfOfTheScreenForAWhile(t *testing.T) {
	w := newWatched(t)
	wantSlides := func(when string, want int) {
		t.Helper()
		w.hears()
		if got, _ := w.d.Player.Frame().Main.Screen.Zone(); got != want {
			t.Errorf("%s the slides are %d pixels wide, want %d", when, got, want)
		}
	}

	var tickets []queue.TicketID
	for range 90 {
		tickets = append(tickets, w.issue("a1"))
	}
	wantSlides("beside one run", 1152)

	callAndServe := func(first int) {
		for i := first; i < len(tickets); i += 2 {
			w.mustApply(queue.CallTicket{Desk: "d1", Ticket: tickets[i]})
			w.visit("d1")
		}
	}
	callAndServe(0)
	wantSlides("beside scattered numbers", 960)

	callAndServe(1)
	wantSlides("just after the crowd has gone", 960)
	w.now = w.now.Add(wideDuration)
	wantSlides("later", 1152)
}

func TestAScreenWithoutAHallNeverShowsTheBoard(t *testing.T) {
	for _, layout := range []signage.Layout{signage.QueueAlone, signage.Beside, signage.ContentAlone} {
		d := calledOn(t, DisplayConfigured{BoardConfigured: BoardConfigured{Diagonal: 55}, Content: layout})
		if f := d.Player.Frame(); f.Board != player.Hidden || f.Main.Kind != player.IdlePicture {
			t.Errorf("set to %q it is %+v, want no board, and the idle picture", layout, f)
		}
	}
}

// watched is a town whose display of the queue is a whole one.
type watched struct {
	*town
	d Display
}

func newWatched(t *testing.T) *watched {
	band := func(signage.Screen) int { return 135 }
	w := &watched{newTown(t), Display{
		Queue: New(Config{Display: "s", Distance: 5000}), Player: player.New(player.Config{Machine: "s", Distance: 5000, BandHeight: band}),
	}}
	w.hears(DisplayConfigured{BoardConfigured: BoardConfigured{Hall: "h", Diagonal: 55}, Content: signage.Beside}, Resized{1920, 1080}, feed.Contact{Current: true})
	return w
}

// hears passes messages and then the news, and reports whether a chime was asked for.
func (w *watched) hears(msgs ...Msg) (chimed bool) {
	for _, msg := range append(msgs, feed.Update{State: w.state, Now: w.now}) {
		var intents []Intent
		w.d, intents = UpdateDisplay(w.d, msg)
		chimed = chimed || slices.ContainsFunc(intents, func(i Intent) bool { _, is := i.(PlayChime); return is })
	}
	return chimed
}

func (w *watched) alerted(level signage.Level) {
	w.state.Signage.Alerts = []signage.Alert{{ID: "a", Level: level, Audience: signage.Audience{Everywhere: true}, From: w.now, Until: w.now.Add(time.Hour)}}
	w.hears()
}

func TestACallStandsUnderALesserAlert(t *testing.T) {
	w := newWatched(t)
	w.alerted(signage.Yellow)
	w.call("d1")
	if !w.hears() {
		t.Error("no chime")
	}
	w.now = w.now.Add(time.Minute)
	w.hears()
	if f := w.d.Player.Frame(); f.Main.Kind != player.AlertPicture || f.Band.Call != "A001 → pokój 5, stanowisko 1" || f.Main.Screen.Panel.Height != 1080-135 {
		t.Errorf("it shows %q under a picture of kind %d, want the call of A001 under an alert", f.Band.Call, f.Main.Kind)
	}
}

func TestNobodyIsCalledDuringAnEvacuation(t *testing.T) {
	w := newWatched(t)
	w.alerted(signage.Red)
	w.call("d1")
	if w.hears() || w.d.Player.Frame().Band.Kind != player.NoPicture {
		t.Error("the call is announced")
	}
	w.state.Signage.Alerts = nil
	if !w.hears(feed.Update{State: w.state, Now: w.now}) {
		t.Error("the call is lost")
	}
}

func TestSlidesKnowThatStaffHaveClosedTheDay(t *testing.T) {
	w := newWatched(t)
	open := func() bool {
		return w.d.Player.Frame().Main.On(calendar.DateOf(w.now.Time(), warsaw)).Unit("").Includes(w.now.Time().In(warsaw))
	}
	if !open() {
		t.Fatal("closed from the start")
	}
	w.state.Queue.Day.Open, w.state.Queue.Day.Closed = false, w.now
	w.hears()
	if open() {
		t.Error("the hall is still open, want it closed")
	}
}

func TestAClosedHallListsItsWeekOnce(t *testing.T) {
	for name, c := range map[string]struct {
		before func(*watched)
		want   player.BoardPosition
	}{
		"nothing else to show": {func(*watched) {}, player.FullScreen},
		"a dropped ticket":     {func(w *watched) { w.issue("a1") }, player.InZone},
		"one number at a time": {func(w *watched) { w.d.Queue.config.Layout = OneNumber }, player.InZone},
	} {
		w := newWatched(t)
		c.before(w)
		w.hears()
		if w.d.Player.Frame().Board != player.InZone {
			t.Errorf("%s: the open hall has no hours beside it", name)
		}
		w.now = w.now.Add(8 * time.Hour)
		w.mustApply(queue.CloseDay{})
		w.hears()
		if got, b := w.d.Player.Frame().Board, w.d.Queue.Board(); got != c.want || b.Scene != Closed || b.Zoned != (got == player.InZone) {
			t.Errorf("%s: got the scene %s in place %d, want it closed in place %d", name, b.Scene, got, c.want)
		}
	}
}
