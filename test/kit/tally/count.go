package main

import (
	"fmt"
	"strings"
)

// count is the outcome of tests. Subtests count as part of their test.
type count struct {
	Passed, Skipped int
	Failed          []string // tests, and packages or commands that failed outside any test
}

func (c *count) add(other count) {
	c.Passed += other.Passed
	c.Skipped += other.Skipped
	c.Failed = append(c.Failed, other.Failed...)
}

// String returns the closing lines of a run.
func (c count) String() string {
	var text strings.Builder
	text.WriteString("\n")
	for _, name := range c.Failed {
		fmt.Fprintln(&text, "FAILED", name)
	}
	fmt.Fprintf(&text, "%d passed, %d failed, %d skipped\n", c.Passed, len(c.Failed), c.Skipped)
	return text.String()
}
