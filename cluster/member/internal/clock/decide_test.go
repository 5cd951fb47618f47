package clock

import (
	"os"
	"strings"
	"testing"
	"testing/synctest"
	"time"
)

// The table in DESIGN.md has both the facts and the verdicts. Each row must hold whichever member leads.
func TestTheBelievedClocksAreThoseOfTheDesign(t *testing.T) {
	design, err := os.ReadFile("DESIGN.md")
	if err != nil {
		t.Fatal(err)
	}
	_, table, found := strings.Cut(string(design), "| case | staff clocks | public clocks | log | believed |\n|---|---|---|---|---|\n")
	if !found {
		t.Fatal("the design has no table of clocks")
	}
	table, _, _ = strings.Cut(table, "\n\n")
	for row := range strings.SplitSeq(table, "\n") {
		cells := strings.Split(strings.Trim(row, "| "), " | ")
		t.Run(cells[0], func(t *testing.T) {
			clocks, log, want := append(clocksIn(t, cells[1], false), clocksIn(t, cells[2], true)...), cells[3], cells[4]
			for _, leader := range clocks {
				reached := offsetIn(t, log) - leader.Ahead
				f := Inputs{
					Reached: reached, Office: reached, HasTime: strings.Contains(log, "running"),
					HasWaited: strings.Contains(log, "five minutes"), LeavesQueue: strings.Contains(log, "queue"),
				}
				for _, r := range clocks {
					r.Ahead -= leader.Ahead
					f.Clocks = append(f.Clocks, r)
				}
				v := Decide(f)
				if v.IsFound == (want == "none") || v.IsFound && v.Believed+leader.Ahead != offsetIn(t, want) ||
					v.GoesBack != strings.Contains(want, "going back") || v.IsContested != strings.Contains(want, "if it lasts") {
					t.Errorf("under the leader %+v: got %+v, want %s", leader, v, want)
				}
			}
		})
	}
}

func clocksIn(t *testing.T, cell string, isPublic bool) (list []Reading) {
	if cell == "" {
		return nil
	}
	for text := range strings.SplitSeq(cell, ", ") {
		isSet := strings.HasSuffix(text, " set back")
		list = append(list, Reading{Ahead: offsetIn(t, text), IsPublic: isPublic, KeptRunning: isSet || strings.HasSuffix(text, " ran"), WasSetBack: isSet})
	}
	return list
}

// offsetIn reads the duration with which a text begins.
func offsetIn(t *testing.T, text string) time.Duration {
	offset, err := time.ParseDuration(strings.TrimSuffix(strings.Fields(text)[0], ","))
	if err != nil {
		t.Fatal(err)
	}
	return offset
}

func TestAKioskThatLeadsIgnoresABriefJumpOfThePCsClock(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		clock := clockAfter(0, time.Now)
		pcShows := func(ahead, period time.Duration) {
			for range period / time.Second {
				clock.Compare([]Reading{{IsPublic: true, KeptRunning: clock.KeptRunning()}, {Ahead: ahead}}, time.Now())
				time.Sleep(time.Second)
			}
		}
		for range 2 { // the waits do not add up
			pcShows(0, time.Minute)
			pcShows(time.Hour, minSteadyPeriod)
			isOff(t, clock, 0, "the PC's clock has just jumped")
		}
		pcShows(time.Hour, time.Second)
		isOff(t, clock, time.Hour, "it has lasted")
	})
}

func TestWhatShowsThatAClockHasNotStoodStill(t *testing.T) {
	for what, c := range map[string]struct {
		happen func(*Clock, *wallClock)
		want   bool
	}{
		"it has only run for hours":      {func(*Clock, *wallClock) { time.Sleep(8 * time.Hour) }, false},
		"the network sets it":            {func(_ *Clock, wall *wallClock) { wall.off = time.Hour }, true},
		"it agrees with a backed time":   {func(c *Clock, _ *wallClock) { c.Adopt(time.Now(), true) }, true},
		"it agrees with a stopped clock": {func(c *Clock, _ *wallClock) { c.Adopt(time.Now(), false) }, false},
		"better clocks come later": {func(c *Clock, _ *wallClock) {
			c.Adopt(time.Now(), true)
			c.Adopt(time.Now().Add(time.Hour), true)
		}, false},
	} {
		synctest.Test(t, func(t *testing.T) {
			var wall wallClock
			clock := clockAfter(0, wall.now)
			time.Sleep(time.Second)
			c.happen(clock, &wall)
			if clock.KeptRunning() != c.want {
				t.Errorf("%s: got %t, want %t", what, !c.want, c.want)
			}
		})
	}
}
