package meaning

import (
	"regexp"
	"slices"
	"strings"

	"okienko/office/signage"
)

var (
	planned  = regexp.MustCompile(`\b(plan|planowan\w+|zaplanowan\w+|planned|budzet|budget|limit|przyznan\w+)\b|план`)
	executed = regexp.MustCompile(`\b(wyk|wykonan\w+|realizacja|zrealizowan\w+|wydan[oe]|wydatkowan\w+|wykorzystan\w+|actual|spent|execution)\b|викона`)
	pending  = regexp.MustCompile(`\b(przewidywan|pozosta|do wyk)`)
	anyYear  = regexp.MustCompile(`20\d\d`)
	points   = regexp.MustCompile(`^(pkt|punkty|pts|points|очки)$`)
	sporting = regexp.MustCompile(`\b(druzyn[ay]|zespol|klub|zawodnik|team|club|mecze|bramki|sety)\b|^m$|команда`)
)

// Progress returns the series that hold a plan and its execution.
func Progress(g signage.Grid) (plan, done int, ok bool) {
	return planAndDone(g, withRole(g, signage.SeriesColumn))
}

// planAndDone pairs an execution with the nearest plan of its year, which is the one after amendments.
// Of several years it takes the last.
func planAndDone(g signage.Grid, among []int) (plan, done int, ok bool) {
	yearOf := func(n int) string { return anyYear.FindString(g.Header[n]) }
	isDone := func(n int) bool { return executed.MatchString(plain(g.Header[n])) }
	among = where(among, func(n int) bool { return !isRatio(g, n) && !pending.MatchString(plain(g.Header[n])) })
	for _, d := range where(among, isDone) {
		if ok && plan < done && yearOf(d) <= yearOf(done) {
			continue
		}
		for _, p := range among {
			a, b := g.Columns[p].Unit, g.Columns[d].Unit
			alike := (a == b || a == "" || b == "") && (yearOf(p) == yearOf(d) || yearOf(p) == "" || yearOf(d) == "")
			if alike && !isDone(p) && planned.MatchString(plain(g.Header[p])) && (p < d || !ok) {
				plan, done, ok = p, d, true
			}
		}
	}
	return plan, done, ok
}

// Points returns the column of a league table's points, or -1 for any other table.
func Points(g signage.Grid) int {
	if slices.ContainsFunc(g.Header, func(h string) bool { return sporting.MatchString(plain(h)) }) {
		for _, n := range withRole(g, signage.NumberColumn, signage.SeriesColumn) {
			if points.MatchString(plain(g.Header[n])) {
				return n
			}
		}
	}
	return -1
}

// Shape returns how a grid is best shown.
func Shape(g signage.Grid) (signage.Kind, signage.Shape) {
	if _, _, ok := Progress(g); ok {
		return signage.Chart, signage.Progress
	}
	if Points(g) >= 0 {
		return signage.Table, signage.League
	}
	return signage.Table, signage.Bars
}

var officeWord = regexp.MustCompile(`^(urzad|gmin|miast|miejsk|starostw|powiat|centrum|osrod|sport)`)

// HomeTeam returns the label that best matches an office's name, in any grammatical case, or "".
func HomeTeam(g signage.Grid, office string) (label string) {
	const shortest, ending = 3, 3
	most := 0
	for i := range g.Rows {
		score := 0
		for _, word := range strings.Fields(plain(labelOf(g, i))) {
			for _, town := range strings.Fields(plain(office)) {
				n := 0
				for n < min(len(word), len(town)) && word[n] == town[n] {
					n++
				}
				if n >= max(shortest, len(word)-ending+1, len(town)-ending) && !officeWord.MatchString(town) {
					score += n
				}
			}
		}
		if score > most {
			label, most = labelOf(g, i), score
		}
	}
	return label
}
