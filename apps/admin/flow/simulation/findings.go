package simulation

import (
	"math"
	"slices"
	"strconv"

	"okienko/office/plan"
	"okienko/office/rehearsal"
)

// The simulation gives each figure twice, without the change (Unchanged) and with it (Changed), as
// a range with a Middle. The figure's Verdict says whether the change makes it clearly better or
// worse. TooLittle marks a department with too few visits to judge. This file picks the few
// differences that the note above the changes reports.

// measure is a figure that every department has.
type measure struct {
	name string // the last part of its catalogue keys
	of   func(rehearsal.Result) rehearsal.Figure
}

// The indexes of measures.
const (
	longWait = iota
	meanWait
	turnedAway
	overtime
)

var measures = [...]measure{
	longWait:   {"long_wait", func(r rehearsal.Result) rehearsal.Figure { return r.LongWait }},
	meanWait:   {"mean_wait", func(r rehearsal.Result) rehearsal.Figure { return r.MeanWait }},
	turnedAway: {"turned_away", func(r rehearsal.Result) rehearsal.Figure { return r.TurnedAway }},
	overtime:   {"overtime", func(r rehearsal.Result) rehearsal.Figure { return r.Overtime }},
}

// finding is a clear difference that the change makes.
type finding struct {
	rehearsal.Figure
	measure    int
	department plan.DepartmentID // "" is the whole office
}

// findings returns what the manager must know: the largest gain, and the largest loss in people
// turned away, in waits and in overtime. So no gain is reported without its price. People turned
// away come first, since waits can fall merely because those people are gone.
func findings(r rehearsal.Report) []finding {
	return slices.Concat(
		largest(r, rehearsal.Worse, turnedAway),
		largest(r, rehearsal.Better, longWait, meanWait, turnedAway, overtime),
		largest(r, rehearsal.Worse, longWait, meanWait),
		largest(r, rehearsal.Worse, overtime),
	)
}

// largest returns at most one finding: the largest difference with the verdict v. The argument
// among lists indexes of measures in order of preference, and the first measure that has such a
// difference is used. Within a measure it prefers a department's figure, and falls back on the
// whole office's.
func largest(r rehearsal.Report, v rehearsal.Verdict, among ...int) []finding {
	for _, measure := range among {
		preferred := largestIn(r.Departments, v, measure)
		fallback := largestIn([]rehearsal.Result{r.Office}, v, measure)
		if measure == turnedAway { // a sum, which one department would understate, so the whole office comes first
			preferred, fallback = fallback, preferred
		}

		if found := slices.Concat(preferred, fallback); len(found) > 0 {
			return found[:1]
		}
	}
	return nil
}

// largestIn returns the largest difference in one measure that has the verdict v, or nil if there is none.
func largestIn(results []rehearsal.Result, v rehearsal.Verdict, measure int) (found []finding) {
	for _, result := range results {
		f := measures[measure].of(result)
		if !result.TooLittle && f.Verdict == v && (found == nil || difference(f) > difference(found[0].Figure)) {
			found = []finding{{Figure: f, measure: measure, department: result.Department}}
		}
	}
	return found
}

func difference(f rehearsal.Figure) float64 { return math.Abs(f.Changed.Middle - f.Unchanged.Middle) }

// isAffected reports whether the change makes any clear difference to a department.
func isAffected(d rehearsal.Result) bool {
	return !d.TooLittle && slices.ContainsFunc(measures[:], func(m measure) bool { return m.of(d).Verdict != rehearsal.Unclear })
}

func rounded(v float64) int { return int(math.Round(v)) }

func number(v float64) string { return strconv.Itoa(rounded(v)) }

// rangeText returns a text such as "9–14", or a single number if both ends round to it.
func rangeText(r rehearsal.Range) string {
	if rounded(r.Low) == rounded(r.High) {
		return number(r.High)
	}
	return number(r.Low) + "–" + number(r.High)
}
