package sim

import (
	"cmp"
	"flag"
	"fmt"
	"testing"
	"time"

	"okienko/test/kit/suite"
)

var workingDays = flag.Int("days", 6, "how many working days an innocent history has")

// TestInnocentHistories searches with ordinary events only. The long run "false-alarms" runs it for a time.
// It goes on after
// a failed office, so that a common fault does not hide a rare one.
func TestInnocentHistories(t *testing.T) {
	suite.Search(t)
	t.Parallel()
	sizes := []int{1, 2, 3, 3, 4, 4, 5}
	var all Totals
	began := time.Now()
	for run := 0; *runFor == 0 && run < len(sizes) || time.Since(began) < *runFor; run++ {
		seed := firstSeed() + uint64(run)
		s := Settings{
			Seed: seed, Members: cmp.Or(*members, sizes[seed%uint64(len(sizes))]), StartsAtOldLevel: seed%4 == 0, FastVoterChanges: seed%9 != 0,
		}
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			inBubble(t, s, func(dir string, s Settings) error {
				totals, err := RunOrdinaryDays(dir, s, *workingDays)
				all.Add(totals)
				return err
			})
		})
	}
	t.Log(all)
}
