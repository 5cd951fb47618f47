package meaning

import (
	"regexp"
	"slices"
	"strings"

	"okienko/office/signage"
)

var (
	// points matches the normalized heading of a league table's points, such as "pkt".
	points = regexp.MustCompile(`^((razem|ogolem|suma|liczba|total) )?(pkt|punkty|punktow|pts|points|очки)( razem| ogolem)?$`)

	// leagueHeading matches another normalized heading of a league table, such as "druzyna" or "mecze".
	leagueHeading = regexp.MustCompile(`\b(druzyn[ay]|zespol|klub|zawodnik|team|club|mecze|bramki|sety)\b|^m$|команда`)
)

// PointsColumn returns the column of a league table's points, or -1 for any other table.
func PointsColumn(g signage.Grid) int {
	if slices.ContainsFunc(g.Header, func(h string) bool { return leagueHeading.MatchString(normalize(h)) }) {
		for _, n := range withRole(g, signage.NumberColumn, signage.SeriesColumn) {
			if points.MatchString(normalize(g.Header[n])) {
				return n
			}
		}
	}
	return -1
}

// BestShape returns the kind of item and the shape to propose for a grid: a progress chart for a
// budget, a league table for a league, and otherwise a plain table.
func BestShape(g signage.Grid) (signage.Kind, signage.Shape) {
	if _, _, ok := Progress(g); ok {
		return signage.Chart, signage.Progress
	}
	if PointsColumn(g) >= 0 {
		return signage.Table, signage.League
	}
	return signage.Table, signage.Bars // a plain table; Bars matters only if it is made a chart
}

// officeWord matches the words of an office's name that do not name its town.
var officeWord = regexp.MustCompile(`^(urzad|gmin|miast|miejsk|starostw|powiat|centrum|osrod|sport)`)

// HomeTeam returns the label of the town's own team in a league table, or "". It goes by the
// office's name, in which the town may be inflected: "Urząd Gminy w Piasecznie" finds
// "MKS Piaseczno".
func HomeTeam(g signage.Grid, office string) (label string) {
	const minPrefix, maxEnding = 3, 3

	bestScore := 0
	for i := range g.Rows {
		score := 0
		for word := range strings.FieldsSeq(normalize(labelOf(g, i))) {
			for town := range strings.FieldsSeq(normalize(office)) {
				prefix := 0
				for prefix < min(len(word), len(town)) && word[prefix] == town[prefix] {
					prefix++
				}
				// The words must begin alike, and differ only in their endings: up to three letters
				// in the office's name, and up to two in the team's.
				sharesStem := prefix >= max(minPrefix, len(word)-maxEnding+1, len(town)-maxEnding)
				if sharesStem && !officeWord.MatchString(town) {
					score += prefix
				}
			}
		}

		if score > bestScore {
			label = NameOf(labelOf(g, i))
			bestScore = score
		}
	}
	return label
}
