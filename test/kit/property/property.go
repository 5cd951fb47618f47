// Package property runs property tests from the suite's seed, so that each run tries the same cases.
//
// rapid saves a failing case under testdata/rapid and tries it first from then on. Commit it with
// the fix.
package property

import (
	"flag"
	"fmt"

	"pgregory.net/rapid"

	"okienko/test/kit/suite"
)

// rapid takes its seed only from a flag. The command line is parsed later, so it still wins.
func init() {
	if err := flag.Set("rapid.seed", fmt.Sprint(suite.Seed())); err != nil {
		panic(err)
	}
}

// Check is rapid.Check with the suite's seed.
func Check(t rapid.TB, holds func(*rapid.T)) {
	t.Helper()
	rapid.Check(t, holds)
}
