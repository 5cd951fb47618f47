package sim

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"
)

// Totals holds the statistics of one or more runs.
type Totals struct {
	Seeds           []uint64       `json:"seeds"`
	Virtual         time.Duration  `json:"virtual"` // total
	Asleep          time.Duration  `json:"asleep"`  // time with everything switched off
	Nights          int            `json:"nights"`
	Operations      int            `json:"operations"` // answered
	Unanswered      int            `json:"unknown"`    // without an answer
	Repeats         int            `json:"repeats"`    // commands that reached the log more than once
	Commands        uint64         `json:"commands"`   // in the log
	WindowStates    int            `json:"states"`     // of windows, looked up in the log
	FullComparisons int            `json:"whole"`      // states compared in full
	Elections       int            `json:"elections"`
	Faults          map[Fault]int  `json:"faults"`
	Tickets         int            `json:"tickets"`
	Actions         map[Action]int `json:"actions"`
	Served          int            `json:"served"` // times that a ticket had to be given after an action, and was
	FailedRuns      int            `json:"broken"` // runs that ended with a violation
}

func newTotals(s Settings) Totals {
	return Totals{Seeds: []uint64{s.Seed}, Faults: make(map[Fault]int), Actions: make(map[Action]int)}
}

// collectTotals copies the counters of the windows and ledgers into the site's totals.
func (site *Site) collectTotals(virtual time.Duration) {
	t := &site.totals
	t.Virtual = virtual
	t.Operations = int(site.answers.Load())
	t.Unanswered = int(site.unanswered.Load())
	t.Elections = int(site.elections.Load())
	for _, l := range site.allLedgers() {
		t.Repeats += l.repeats
		t.Commands += l.commandCount
		t.Tickets += l.tickets
		t.WindowStates += l.lookups
		t.FullComparisons += l.fullComparisons
	}
}

// Add adds the totals of other runs to t.
func (t *Totals) Add(other Totals) {
	t.Seeds = append(t.Seeds, other.Seeds...)
	t.Virtual += other.Virtual
	t.Asleep += other.Asleep
	t.Nights += other.Nights
	t.Operations += other.Operations
	t.Unanswered += other.Unanswered
	t.Repeats += other.Repeats
	t.Commands += other.Commands
	t.WindowStates += other.WindowStates
	t.FullComparisons += other.FullComparisons
	t.Elections += other.Elections
	t.FailedRuns += other.FailedRuns
	t.Tickets += other.Tickets
	t.Served += other.Served
	t.Faults = sum(t.Faults, other.Faults)
	t.Actions = sum(t.Actions, other.Actions)
}

func sum[K comparable](a, b map[K]int) map[K]int {
	all := make(map[K]int)
	maps.Copy(all, a)
	for k, n := range b {
		all[k] += n
	}
	return all
}

// Missing returns the actions that have not happened.
func (t Totals) Missing() []Action {
	return slices.DeleteFunc(Actions(), func(a Action) bool { return t.Actions[a] > 0 })
}

// FaultCount returns the number of faults injected.
func (t Totals) FaultCount() int { return total(t.Faults) }

func total[K comparable](counts map[K]int) int {
	n := 0
	for _, count := range counts {
		n += count
	}
	return n
}

func (t Totals) String() string {
	return fmt.Sprintf("seeds %v: %.1f virtual hours (%.1f switched off, %d nights), %d operations (%d without an answer), "+
		"%d commands (%d repeats), %d states of windows, %d whole states, %d elections, %d tickets, %d faults: %s; people: %s",
		t.Seeds, t.Virtual.Hours(), t.Asleep.Hours(), t.Nights, t.Operations, t.Unanswered,
		t.Commands, t.Repeats, t.WindowStates, t.FullComparisons, t.Elections, t.Tickets, t.FaultCount(), formatCounts(t.Faults), formatCounts(t.Actions))
}

// Table formats the totals as Markdown for the docs.
func (t Totals) Table() string {
	var b strings.Builder
	row := func(what string, value any) { fmt.Fprintf(&b, "| %s | %v |\n", what, value) }

	b.WriteString("| of all runs | |\n|---|---|\n")
	row("runs", len(t.Seeds))
	row("virtual hours", fmt.Sprintf("%.1f", t.Virtual.Hours()))
	row("commands answered", t.Operations)
	row("faults injected", t.FaultCount())
	row("changes and repairs by people", total(t.Actions))
	row("runs that violated an invariant", t.FailedRuns)
	return b.String()
}

func formatCounts[K ~string](counts map[K]int) string {
	var list []string
	for _, k := range slices.Sorted(maps.Keys(counts)) {
		list = append(list, fmt.Sprintf("%s %d", k, counts[k]))
	}
	return strings.Join(list, ", ")
}
