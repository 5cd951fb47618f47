package sim

import (
	"flag"
	"fmt"
	"testing"
	"testing/synctest"
	"time"

	"okienko/test/kit/results"
)

var days = flag.Duration("level", 0, "how long memory and descriptors are watched, by the run's own clock; 73h compares the third day with the second")

// TestLevel measures an office with three members and 57 windows over days. The state grows with
// the day's tickets, so each hour is compared with the same hour a day earlier. The first day is
// ignored: windows started each morning are new clients, and the previous day's are remembered too.
func TestLevel(t *testing.T) {
	if *days == 0 {
		t.Skip("it takes many minutes; \"make long-run NAME=leaks\" runs it")
	}
	dir := t.TempDir()
	var hours []results.Usage
	synctest.Test(t, func(t *testing.T) {
		totals, err := Run(dir, Settings{
			Seed: firstSeed(), Members: 3, Windows: 57, Pace: 250 * time.Second, ClosingHour: 14, Virtual: *days, NoFaults: true,
			OnSettled: func(at time.Duration) {
				for len(hours) <= int(at.Hours()) {
					hours = append(hours, results.MeasureUsage())
					t.Logf("hour %d: %v", len(hours)-1, hours[len(hours)-1])
				}
			},
		})
		if err != nil {
			t.Error(err)
		}
		t.Log(totals)
	})
	if *write != "" {
		if err := results.Rewrite(*write, "make long-run NAME=leaks WRITE=1", fmt.Sprintf("Over %d virtual hours: %s.\n", len(hours)-1, results.Range(hours))); err != nil {
			t.Error(err)
		}
	}
	for h := 49; h < len(hours); h++ {
		before, now := hours[h-24], hours[h]
		if now.Heap > before.Heap*5/4 || now.Goroutines > before.Goroutines+20 || now.Descriptors > before.Descriptors+5 {
			t.Errorf("at hour %d there are %v, and a day before there were %v", h, now, before)
		}
	}
}
