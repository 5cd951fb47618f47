package main

import (
	"fmt"
	"maps"
	"slices"
	"strings"
)

// count is the outcome of tests. Subtests count as part of their test.
type count struct {
	Passed   int            `json:"Passed"`
	Skipped  map[string]int `json:"Skipped"`  // by reason
	Failed   []string       `json:"Failed"`   // tests, and packages or commands that failed outside any test
	Messages []string       `json:"Messages"` // the first error of each failed test, since the logs that follow bury it
}

func (c *count) add(other count) {
	c.Passed += other.Passed
	for reason, n := range other.Skipped {
		c.skip(reason, n)
	}
	c.Failed = append(c.Failed, other.Failed...)
	c.Messages = append(c.Messages, other.Messages...)
}

func (c *count) skip(reason string, n int) {
	if c.Skipped == nil {
		c.Skipped = make(map[string]int)
	}
	c.Skipped[reason] += n
}

// String returns the closing lines of a run.
func (c count) String() string {
	var text strings.Builder
	text.WriteString("\n")
	for _, line := range c.Messages {
		fmt.Fprintln(&text, line)
	}

	skipped := 0
	expected := make([]int, len(expectedSkips))
	for _, reason := range slices.Sorted(maps.Keys(c.Skipped)) {
		n := c.Skipped[reason]
		skipped += n
		if i := slices.IndexFunc(expectedSkips, func(s expectedSkip) bool { return strings.Contains(reason, s.mark) }); i >= 0 {
			expected[i] += n
		} else {
			fmt.Fprintf(&text, "skipped %d: %s\n", n, reason)
		}
	}
	text.WriteString(summarise(expected))

	for _, name := range c.Failed {
		fmt.Fprintln(&text, "FAILED", name)
	}
	fmt.Fprintf(&text, "%d passed, %d failed, %d skipped\n", c.Passed, len(c.Failed), skipped)
	return text.String()
}

// expectedSkip is a kind of test that is skipped on every machine. Its reason contains mark.
type expectedSkip struct{ mark, summary string }

// expectedSkips are tried in order, so the bare `"make ` takes every target that is not named before it.
var expectedSkips = []expectedSkip{
	{`"make test-all"`, `in "make test-all" (tests that take seconds)`},
	{`"make test-system"`, `in "make test-system" (windows, sound, real processes)`},
	{`"make test-sweeps"`, `in "make test-sweeps" (slow cases)`},
	{`"make search-faults"`, `in "make search-faults" (random searches)`},
	{`"make `, `in "make test-long" (upgrades, packages, outside programs)`},
	{"it only ", "used only as tools"},
}

// summarise returns one line for the counts of expectedSkips, or nothing if all are zero.
func summarise(counts []int) string {
	var parts []string
	for i, n := range counts {
		if n > 0 {
			parts = append(parts, fmt.Sprint(n, " ", expectedSkips[i].summary))
		}
	}
	if parts == nil {
		return ""
	}
	return "Other tests: " + strings.Join(parts, ", ") + ".\n"
}
