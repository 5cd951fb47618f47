package player_test

import (
	"fmt"
	"testing"
	"time"

	"pgregory.net/rapid"

	"okienko/apps/hall/flow/player"
	"okienko/office/queue"
	"okienko/office/signage"
	"okienko/test/kit/property"
)

func span(t *rapid.T, most time.Duration) time.Duration {
	return time.Duration(rapid.Int64Range(1, most.Milliseconds()).Draw(t, "milliseconds")) * time.Millisecond
}

// After a power cut the clock is right, or before the last time that was stored.
func TestNothingExpiredIsEverShown(t *testing.T) {
	property.Check(t, func(t *rapid.T) {
		r := newRig(t, signage.ContentAlone)
		r.pass(time.Second)
		ends := map[string]queue.Moment{}
		check := func(*rapid.T) {
			if end, slide := ends[r.title()]; slide && end <= r.now {
				t.Fatalf("%s is shown %v after its end", r.title(), r.now.Since(end))
			}
		}
		t.Repeat(map[string]func(*rapid.T){
			"": check,
			"publish": func(t *rapid.T) {
				title := fmt.Sprint("item", len(ends))
				ends[title] = r.now.Add(span(t, time.Minute))
				r.publish(title, until(ends[title]))
			},
			"pass": func(t *rapid.T) {
				for end := r.now.Add(span(t, 20*time.Second)); r.now < end; check(t) {
					r.pass(r.m.NextTick())
				}
			},
			"call": func(t *rapid.T) { r.tell(player.CallChanged{On: rapid.Bool().Draw(t, "on")}) },
			"line": func(t *rapid.T) { r.connect(!r.line) },
			"power cut": func(t *rapid.T) {
				r.now = r.now.Add(span(t, time.Minute))
				r.off = rapid.SampledFrom([]time.Duration{0, -time.Hour, -1000 * time.Hour}).Draw(t, "off")
				r.start()
			},
		})
	})
}

func TestCallsOnlyDelayTheRotation(t *testing.T) {
	property.Check(t, func(t *rapid.T) {
		called, quiet := newRig(t, signage.ContentAlone), newRig(t, signage.ContentAlone)
		for _, r := range []*rig{called, quiet} {
			r.publish("a")
			r.publish("b", func(e *signage.Edition) { e.Seconds = 11 })
		}
		for range 5 {
			d := span(t, 20*time.Second)
			called.pass(d)
			quiet.pass(d)
			called.tell(player.CallChanged{On: true})
			called.pass(span(t, 20*time.Second))
			called.tell(player.CallChanged{})
			if a, b := called.m.Frame(), quiet.m.Frame(); a.Turn != b.Turn || a.Elapsed != b.Elapsed || called.title() != quiet.title() {
				t.Fatalf("turn %d at %v, without calls %d at %v, want the same", a.Turn, a.Elapsed, b.Turn, b.Elapsed)
			}
		}
	})
}

// No second is counted twice. A restart loses none, and a power cut about a minute at most.
func TestPlaysAddUp(t *testing.T) {
	property.Check(t, func(t *rapid.T) {
		const slide = signage.ShortestPage
		r := newRig(t, signage.ContentAlone)
		r.publish("a")
		var shown, mayLose time.Duration
		for _, step := range rapid.SliceOfN(rapid.IntRange(0, 2), 1, 6).Draw(t, "steps") {
			d := span(t, 8*time.Minute).Truncate(time.Second)
			r.pass(d)
			switch shown += d; step {
			case 0:
				r.connect(!r.line)
			case 1:
				r.execute(player.SaveLedger{Ledger: r.m.LastLedger()})
				r.start()
			case 2:
				mayLose += time.Minute + slide
				r.start()
			}
		}
		r.do(signage.WithdrawItem{Ref: signage.Ref{Item: "a", Revision: 1}})
		r.connect(true)
		for range 16 {
			r.now = r.now.Add(time.Minute)
			r.news()
		}
		if got := time.Duration(r.counted().Seconds) * time.Second; got > shown || got < shown-mayLose {
			t.Fatalf("%v are counted of %v, of which %v may be lost", got, shown, mayLose)
		}
	})
}
