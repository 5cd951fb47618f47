package playout_test

import (
	"image/color"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"okienko/apps/hall/flow/player"
	"okienko/apps/hall/view"
	"okienko/office/signage"
	"okienko/test/kit/suite"
)

func fading(l view.Layers) bool { return l.Previous != nil }

func TestSlidesFadeUnlessTheMachineIsSlow(t *testing.T) {
	for slow, fadesAgain := range map[time.Duration]bool{10 * time.Millisecond: true, 150 * time.Millisecond: false} {
		synctest.Test(t, func(t *testing.T) {
			r := newRig(t, signage.ContentAlone)
			r.publish("a", signage.Notice, 0)
			r.publish("b", signage.Notice, 0)
			r.slow, r.shows = slow, nil
			r.pass(signage.ShortestPage + 2*time.Second)
			first := r.shows
			r.shows = nil
			r.pass(signage.ShortestPage)
			if !slices.ContainsFunc(first, fading) || slices.ContainsFunc(r.shows, fading) != fadesAgain || fading(r.layers) {
				t.Errorf("at %v a frame, the changes take %d and %d steps", slow, len(first), len(r.shows))
			}
			if slices.ContainsFunc(append(first, r.shows...), func(l view.Layers) bool { return l.Main == nil }) {
				t.Error("there is a gap between slides")
			}
		})
	}
}

func TestAStillPageIsPaintedOnlyForItsClock(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		r := newRig(t, signage.ContentAlone)
		r.publish("a", signage.Notice, 0)
		r.shows = nil
		r.pass(3*time.Minute + 30*time.Second)
		if len(r.shows) != 3 {
			t.Errorf("it is painted %d times in three minutes, want 3", len(r.shows))
		}
	})
}

func TestAFilmWaitsSilentlyForACall(t *testing.T) {
	suite.System(t, "ffmpeg")
	film := shortFilm(t)
	synctest.Test(t, func(t *testing.T) {
		r := newRig(t, signage.Beside)
		r.set(signage.Settings{Layout: signage.Beside, Volume: 50})
		r.publish("film", signage.Film, 0, r.store(film, 4000))
		at := func(frame, sounds int) {
			t.Helper()
			if got := int(r.layers.Film.RGBAAt(30, 20).R) / 2; got < frame-3 || got > frame+3 || r.sounds != sounds {
				t.Fatalf("frame %d with %d sounds, want %d with %d", got, r.sounds, frame, sounds)
			}
		}
		r.pass(2 * time.Second)
		at(50, 1)
		r.call()
		r.pass(8 * time.Second)
		at(50, 0)
		r.pass(2 * time.Second) // the call is held for nine seconds
		at(75, 1)
		r.slow = 200 * time.Millisecond // it skips frames, and keeps time
		r.pass(time.Second + 420*time.Millisecond)
		r.slow = 0
		r.pass(580 * time.Millisecond)
		at(25, 1)
	})
}

func TestABrokenFileIsSkippedAndReported(t *testing.T) {
	for _, kind := range []signage.Kind{signage.Picture, signage.Film} {
		synctest.Test(t, func(t *testing.T) {
			r := newRig(t, signage.ContentAlone)
			r.publish("good", signage.Picture, 0, r.store(poster(color.White), 0))
			good := r.layers.Main
			r.pass(time.Second)
			r.shows = nil
			r.publish("bad", kind, 0, r.store([]byte("rubbish"), map[signage.Kind]int{signage.Film: 4000}[kind]))
			if r.status.Broken != "bad" || r.status.Showing != "good" || r.layers.Main != good || len(r.shows) > 0 {
				t.Errorf("%s: the status is %+v, after %d changes of the screen", kind, r.status, len(r.shows))
			}
		})
	}
}

func TestAnOutageLosesOnlyThePageOfABrokenPicture(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		r := newRig(t, signage.ContentAlone)
		good := r.store(poster(color.White), 0)
		r.publish("detour", signage.Outage, 0, r.store([]byte("rubbish"), 0), good)
		var sawWords, sawGood bool
		for range 60 {
			r.pass(time.Second)
			files := r.display.Player.Frame().Main.Slide.Content.Files()
			isWords, isGood := len(files) == 0, slices.Contains(files, good.File)
			if r.status.Showing != "detour" || !isWords && !isGood {
				t.Fatalf("got %+v with the files %v, want the words or the sound picture", r.status, files)
			}
			sawWords, sawGood = sawWords || isWords, sawGood || isGood
		}
		if !sawWords || !sawGood || r.status.Broken != "detour" {
			t.Errorf("got words: %v, picture: %v, fault: %q, want all three", sawWords, sawGood, r.status.Broken)
		}
	})
}

func TestAnAlertIsLitOncePainted(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		r := newRig(t, signage.QueueAlone)
		r.set(signage.Settings{Brightness: 60})
		dimmed := r.layers
		r.slow = 3 * time.Second
		r.do(signage.RaiseAlert{Alert: "a", Title: signage.Text{PL: "Pożar"}, Audience: signage.Audience{Everywhere: true}, Minutes: 1})
		r.pass(2 * time.Second)
		early, _ := r.state.Signage.Alert("a")
		r.pass(2 * time.Second)
		if a, _ := r.state.Signage.Alert("a"); early.HasLit("s") || !a.HasLit("s") {
			t.Errorf("before painting %+v, after it %+v, want it lit only after painting", early.Lit, a.Lit)
		}
		if l := r.layers; dimmed != (view.Layers{Dimming: 40}) || l.Dimming != 0 || l.Board != player.Hidden || l.Main.Rect.Dx() != width {
			t.Errorf("the queue is %+v, the alert %+v", dimmed, l)
		}
	})
}
