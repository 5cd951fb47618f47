package main

import (
	"errors"
	"fmt"
	"math"
	"strconv"
	"strings"
)

// target is one row of the table. It has at most one of the three limits.
type target struct {
	what string
	ours metric
	unit string // as printed

	peerName string
	peer     metric // measured in the same run

	most, mostRatio, leastRatio float64
}

// table returns the rows as Markdown. Its error names the figures that were not measured.
func table(targets []target, m measurements) (string, error) {
	var text strings.Builder
	var missing []error
	text.WriteString("| what | ours | beside | ratio | target | |\n|---|---|---|---|---|---|\n")
	for _, t := range targets {
		cells, err := t.cells(m)
		if err != nil {
			cells, missing = []string{"not measured", "", "", "", ""}, append(missing, err)
		}
		fmt.Fprintf(&text, "| %s | %s |\n", t.what, strings.Join(cells, " | "))
	}
	return text.String(), errors.Join(missing...)
}

func (m measurements) get(of metric) (float64, error) {
	value, known := m.values[of]
	if !known {
		return 0, fmt.Errorf("no line of Benchmark%s gives %s: see what it printed instead", of.bench, of.unit)
	}
	return value, nil
}

// cells returns the figure, its peer's, their ratio, the target and the verdict.
func (t target) cells(m measurements) ([]string, error) {
	ours, err := m.get(t.ours)
	if err != nil {
		return nil, err
	}
	var beside, times string
	var ratio float64
	if t.peerName != "" {
		peer, err := m.get(t.peer)
		if err != nil {
			return nil, err
		}
		ratio = ours / peer
		beside, times = t.peerName+": "+t.show(peer), fmt.Sprintf("%.2f", ratio)
	}
	limit, verdict := t.judge(ours, ratio)
	return []string{t.show(ours), beside, times, limit, verdict}, nil
}

func (t target) judge(ours, ratio float64) (limit, verdict string) {
	var met bool
	switch {
	case t.most > 0:
		limit, met = t.show(t.most), ours <= t.most
	case t.mostRatio > 0:
		limit, met = fmt.Sprintf("ratio at most %g", t.mostRatio), ratio <= t.mostRatio
	case t.leastRatio > 0:
		limit, met = fmt.Sprintf("ratio at least %.3g", t.leastRatio), ratio >= t.leastRatio
	default:
		return "", ""
	}
	if met {
		return limit, "met"
	}
	return limit, "**behind**"
}

// show prints a figure with two significant digits, or as a whole number if it has more.
func (t target) show(value float64) string {
	digits := strconv.FormatFloat(value, 'g', 2, 64)
	if value >= 10 {
		digits = strconv.Itoa(int(math.Round(value)))
	}
	return strings.TrimSpace(digits + " " + t.unit)
}
