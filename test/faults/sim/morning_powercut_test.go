package sim

import (
	"flag"
	"fmt"
	"testing"

	"okienko/test/kit/results"
	"okienko/test/kit/suite"
)

var mornings = flag.Int("mornings", 8, "how many mornings begin with a power cut")

// After a power cut a member may start with yesterday's state, in which the day is open and long over. Each office
// has one morning with lost writes, and one with zeros.
func TestEachMorning(t *testing.T) {
	suite.Long(t)
	t.Parallel()
	offices := map[string]bool{"at the present level": false, "at the previous level": true}
	for name, isOld := range offices {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := Settings{Scripted: true, Members: 3, Roles: twoDesks, StartsAtOldLevel: isOld}
			inBubble(t, s, func(dir string, s Settings) error {
				_, err := RunMorningPowerCuts(dir, s, 2)
				return err
			})
		})
	}
}

// TestAPowerCutClosesNoDay searches such mornings, with random roles, delays and orders of starting.
func TestAPowerCutClosesNoDay(t *testing.T) {
	suite.Search(t)
	t.Parallel()
	var all Mornings
	each := min(20, max(2, *mornings/2))
	for run := 0; all.Lost+all.Zeroed < *mornings && !t.Failed(); run++ {
		s := Settings{Seed: firstSeed() + uint64(run), Members: 3, StartsAtOldLevel: run%2 == 0}
		inBubble(t, s, func(dir string, s Settings) error {
			one, err := RunMorningPowerCuts(dir, s, min(each, *mornings-all.Lost-all.Zeroed))
			all = Mornings{Lost: all.Lost + one.Lost, Zeroed: all.Zeroed + one.Zeroed, Closed: all.Closed + one.Closed}
			return err
		})
	}
	t.Logf("%+v", all)
	if *write != "" {
		table := fmt.Sprintf("| mornings with a power cut | |\n|---|---|\n| unflushed writes lost | %d |\n"+
			"| `committed` of zeros, over yesterday's snapshot | %d |\n| days closed | %d |\n", all.Lost, all.Zeroed, all.Closed)
		if err := results.Rewrite(*write, "make long-run NAME=power-cuts WRITE=1", table); err != nil {
			t.Error(err)
		}
	}
}
