package player_test

import (
	"encoding/json"
	"errors"
	"os"
	"testing"
	"time"

	"okienko/office/calendar"
	"okienko/office/plan"
	"okienko/office/signage"
)

var wednesday = calendar.Date{Year: 2026, Month: time.November, Day: 25}

// rigOf starts a screen without contact, from what a release has kept.
func rigOf(t *testing.T, release string) *rig {
	var file struct{ Kept json.RawMessage }
	text, err := os.ReadFile("testdata/" + release + "/hall-content.json")
	if err := errors.Join(err, json.Unmarshal(text, &file)); err != nil {
		t.Fatal(err)
	}
	r := newRig(t, signage.ContentAlone)
	r.stock, r.line = file.Kept, false
	r.start()
	return r
}

// Release 0.3.2201 (08358cb87) wrote the sample. Never regenerate it.
func TestTheStockOfRelease2201Opens(t *testing.T) {
	r := rigOf(t, "0.3.2201")
	r.shows("Dożynki")
	if got := r.m.Frame().Main.On(wednesday).Unit("gok"); got.Open || got.Reason != "Remont" || !got.Usual.Valid() {
		t.Errorf("got %+v, want the unit's day off", got)
	}
}

// Release 0.3.2745 (6d891a97c) wrote the sample. Never regenerate it.
func TestTheStockOfRelease2745Opens(t *testing.T) {
	r := rigOf(t, "0.3.2745")
	r.shows("Teatr")
	shown := r.m.Frame().Main
	if events := shown.Slide.Content.Data.Events; len(events) != 1 || !events[0].Cancelled {
		t.Errorf("got %+v, want one cancelled event", events)
	}
	want := calendar.Span{From: 10 * 60, To: 14 * 60}
	if got := shown.On(wednesday).Unit("gok").Hours; got != want {
		t.Errorf("got %v, want the entry's hours, %v", got, want)
	}
}

func TestAnEntryOutlastsARestartWithoutContact(t *testing.T) {
	hours := calendar.Span{From: 10 * 60, To: 14 * 60}
	for _, who := range []plan.Subjects{{Office: true}, {Units: []plan.UnitID{"gok"}}} {
		r := newRig(t, signage.ContentAlone)
		r.state.Queue.Plan.Calendar = []plan.CalendarEntry{{ID: "e", What: plan.OtherHours, When: calendar.Between(wednesday, wednesday), Who: who, Hours: hours}}
		r.news()
		r.line = false
		r.start()
		if got := r.m.Frame().Main.On(wednesday).Unit("gok").Hours; got != hours {
			t.Errorf("%+v: got %v, want %v", who, got, hours)
		}
	}
}

func TestACancellationOutlastsARestartWithoutContact(t *testing.T) {
	row := signage.Event{Title: "Hamlet", From: monday.Add(time.Hour), Until: monday.Add(3 * time.Hour)}
	for kind, rows := range map[signage.Kind][]signage.Event{signage.Notice: nil, signage.Events: {row}} {
		r := newRig(t, signage.ContentAlone)
		r.publish("Teatr", func(e *signage.Edition) { e.Content.Kind, e.Content.Data.Events = kind, rows })
		r.do(signage.CancelItems{Items: []signage.Cancellation{{Ref: r.state.Signage.Items[0].Ref(), Rows: rows}}})
		r.line = false
		r.start()
		r.shows("Teatr")
		slide := r.m.Frame().Main.Slide
		if rows == nil && !slide.Cancelled || rows != nil && !slide.Content.Data.Events[0].Cancelled {
			t.Errorf("%s: the screen invites again", kind)
		}
	}
}
