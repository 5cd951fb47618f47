package table

import (
	"cmp"
	"math"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"okienko/internal/sheets/table/meaning"
	"okienko/office/signage"
)

// unit returns the unit that the nearest title or a remark states for the whole table.
func (f frame) unit() (unit string) {
	for _, r := range slices.Concat(f.leftOut, f.titles) {
		text := r.String()
		if !r.hidden && (r.line < f.body[0].line || count(r.cells, cell.hasOwnText) == 1) {
			unit = cmp.Or(statedUnit(text), unit)
		}
	}
	return unit
}

var (
	enumeration = regexp.MustCompile(`(?i)[,;] | (i|oraz|and|і|й|та) `)
	unitMarker  = regexp.MustCompile(`(?i)(^| )(w|in|у|в) |[(\[]`)
	afterFigure = regexp.MustCompile(`^\S*\d `)
)

// statedUnit returns a caption's unit if it certainly holds for all that the caption names. A unit may
// also be a mere word of it, one of two, or a percentage that belongs to the last thing of a list.
func statedUnit(caption string) string {
	unit := meaning.UnitIn(caption)
	rest := meaning.Bare(caption)
	switch other := meaning.UnitIn(rest); {
	case unit == "", other != "" && other != unit:
		return ""
	case unit == "%" && enumeration.MatchString(rest):
		return ""
	case len(unit) == 1 && unit != strings.ToLower(unit): // "Racibórz (M)" is a town
		return ""
	}
	// The unit is words[from:to], which is what remains once the words at both ends are matched.
	words := strings.Fields(caption)
	others := strings.Fields(rest)
	from, to := 0, len(words)
	for n := len(others); n > 0 && to > 0 && others[n-1] == words[to-1]; n-- {
		to, others = to-1, others[:n-1]
	}
	for from < min(to, len(others)) && others[from] == words[from] {
		from++
	}
	withWordBefore := strings.Join(words[max(from-1, 0):to], " ")
	isWholeCaption := from == 0 && len(others) == 0
	endsClause := to == len(words) || strings.HasSuffix(withWordBefore, ",")
	standsAlone := endsClause && !afterFigure.MatchString(withWordBefore) // "500 zł" is an amount
	if isWholeCaption || unitMarker.MatchString(withWordBefore) || standsAlone {
		return unit
	}
	return ""
}

var quotient = regexp.MustCompile(`\( ?(kol\. ?)?\d\d? ?[:/] ?(kol\. ?)?\d\d? ?\)`)

// hasOtherUnit reports whether a column is likely in another unit than its table: it divides two columns,
// as in "(7:3)", or has whole numbers beside fractions a thousand times larger, and so counts things.
func hasOtherUnit(g signage.Grid, n int) bool {
	measure := func(c signage.Column) (largest float64, fractions bool) {
		for _, text := range c.Values {
			v, _ := strconv.ParseFloat(text, 64) // an empty one is zero
			largest = max(largest, math.Abs(v))
			fractions = fractions || v != math.Trunc(v)
		}
		return largest, fractions
	}
	if quotient.MatchString(g.Header[n]) {
		return true
	}
	own, fractions := measure(g.Columns[n])
	hasWholeNumbers := own > 0 && !fractions
	return hasWholeNumbers && slices.ContainsFunc(g.Columns, func(c signage.Column) bool {
		largest, fractions := measure(c)
		return fractions && largest > 1000*own
	})
}

// localUnit writes the scale of hryvnias in Cyrillic.
func localUnit(unit string) string {
	if !strings.Contains(unit, "грн") {
		return unit
	}
	return strings.NewReplacer("tys.", "тис.", "mln", "млн", "mld", "млрд").Replace(unit)
}

// withoutUnit takes the unit out of a caption if it was added to the headings. Any other unit stays.
func withoutUnit(caption, added string) string {
	if bare := meaning.Bare(caption); bare == "" || added != "" && statedUnit(caption) == added {
		return bare
	}
	return caption
}

// caption returns a row's only text, apart from a unit or a formality beside it, or "".
func (r row) caption() string {
	isSideNote := func(text string) bool { return isUnit(text) || isFormality(text) || IsRemark(text) }
	var texts []string
	for _, c := range r.cells {
		if c.hasOwnText() && (len(texts) == 0 || !isSideNote(c.text)) {
			texts = append(texts, c.text)
		}
	}
	if len(texts) != 1 {
		return ""
	}
	return texts[0]
}
