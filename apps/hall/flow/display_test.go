package flow

import (
	"testing"

	"okienko/apps/hall/flow/player"
	"okienko/internal/feed"
	"okienko/office/signage"
)

// calledOn returns a display of 1920×1080 that has just heard of a call.
func calledOn(t *testing.T, i Installed) Display {
	s := newTown(t)
	d := Display{Queue: New(Config{Display: "s", Distance: 5000}), Player: player.New(player.Config{Machine: "s", Distance: 5000})}
	news := feed.News{State: s.state, Now: s.now}
	for _, msg := range []Msg{i, Resized{1920, 1080}, news} {
		d, _ = UpdateDisplay(d, msg)
	}
	s.call("d1")
	d, _ = UpdateDisplay(d, news)
	return d
}

func TestACallTakesItsZoneIfItIsLegibleThere(t *testing.T) {
	for inches, want := range map[float64]player.Board{55: player.InZone, 32: player.Whole} {
		d := calledOn(t, Installed{Placed: Placed{Hall: "h", Diagonal: inches}, Content: signage.Beside})
		if f := d.Player.Frame(); f.Board != want || !f.Paused || d.Queue.Board().Zoned != (want == player.InZone) {
			t.Errorf("on %v inches it is %+v", inches, f)
		}
	}
}

func TestAScreenWithoutAHallNeverShowsTheBoard(t *testing.T) {
	for _, layout := range []signage.Layout{signage.QueueAlone, signage.Beside, signage.ContentAlone} {
		d := calledOn(t, Installed{Placed: Placed{Diagonal: 55}, Content: layout})
		if f := d.Player.Frame(); f.Board != player.Hidden || f.Main.Kind != player.OfIdle {
			t.Errorf("set to %q it is %+v", layout, f)
		}
	}
}
