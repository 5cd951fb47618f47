package meaning

import (
	"cmp"
	"slices"
	"strings"

	"okienko/office/signage"
)

// Place is where a row stands among the sections of a table.
type Place struct {
	IsTitle bool  // the row only names those below it
	Under   []int // the titles and parent rows above it, outermost first
}

// Places returns the place of each row of a grid that has its Columns. It groups rows as charts do, but needs no amounts.
func Places(g signage.Grid) []Place {
	t := newTree(g)
	t.isTitle = t.sectionTitles()
	places := make([]Place, len(g.Rows))
	var open []int
	for row := range g.Rows {
		open = filter(open, func(head int) bool {
			if t.isTitle[head] {
				return t.isInSection(row, head, places[head].Under)
			}
			return t.isPartOf(row, head)
		})
		places[row] = Place{t.isTitle[row], slices.Clone(open)}
		open = append(open, row)
	}
	return places
}

// sectionTitles returns a chart's titles that have one text alone, and any such row that ends in a colon or after which
// the labels begin again. In a table whose rows are mostly like that, they are only rows with empty cells.
func (t *tree) sectionTitles() []bool {
	titles, lone := make([]bool, len(t.Rows)), 0
	for row, cells := range t.Rows {
		texts := filter(cells, func(cell string) bool { return cell != "" })
		numbered := len(texts) == 2 && len(cells) > 2 && isCode(texts[0])
		onlyOrdinal := ordinal.MatchString(t.label(row)) && !isTime(t.label(row))
		hasOnlyLabel := (len(texts) == 1 || numbered) && texts[len(texts)-1] == t.label(row)
		if !hasOnlyLabel || onlyOrdinal {
			continue
		}
		lone++
		opens := row+1 < len(t.Rows) && (strings.HasSuffix(t.label(row), ":") || slices.Contains(t.labels[:row], t.label(row+1)))
		// "Sauna" without a price is no title if it has one in another section.
		isItem := slices.ContainsFunc(t.Rows, func(other []string) bool {
			return other[t.labelColumn] == t.label(row) && cmp.Or(other[t.labelColumn+1:]...) != ""
		})
		titles[row] = (t.isTitle[row] || opens) && !isItem && !slices.Contains(t.Reading.Parts, t.names[row])
	}
	if 5*lone > 3*len(t.Rows) {
		clear(titles)
	}
	return titles
}

// isInSection reports whether a title, which stands under some rows, still holds for a row.
func (t *tree) isInSection(row, title int, under []int) bool {
	if row == title+1 {
		return true
	}
	if !t.isOfWhich(title) {
		return row != t.total && !t.endsTitle(row, title)
	}
	// A lone "w tym:" holds for as long as the rows break down the one above it.
	if len(under) == 0 {
		return false
	}
	parent := under[len(under)-1]
	return !t.isTitle[parent] && t.isPartOf(row, parent)
}

// isPartOf reports whether a row breaks down one above it, as all rows between them do.
func (t *tree) isPartOf(row, head int) bool {
	if at := slices.IndexFunc(t.groups, func(g Group) bool { return g.Sum == head }); at >= 0 {
		last := slices.Max(t.groups[at].Parts)
		if parent, detail := t.parents[row]; row <= last || detail && parent == last {
			return true
		}
	}
	parent, detail := t.parents[row]
	switch {
	case detail && parent == head, t.isOfWhich(row) && !t.isOfWhich(head) && row == head+1:
		return true
	case t.isTitle[row] || t.label(head) == "" || t.label(row) == "":
		return false
	}
	// A name that comes again, such as "women", means nothing without its parent.
	dependent := t.hasNamesake(row) && !t.hasNamesake(head)
	needsParent := detail || dependent || bulleted.MatchString(t.label(row))
	if needsParent && t.looksLower(row, head) {
		return true
	}
	return dependent && slices.Contains(t.runAround(head, nil, filter(t.body, func(i int) bool { return i > head }), 2, true), row)
}

func (t *tree) hasNamesake(row int) bool {
	return slices.Contains(t.labels[:row], t.label(row)) || slices.Contains(t.labels[row+1:], t.label(row))
}

// Resumed returns a row as it begins a page. Where the first columns name each group of rows only once, as merged
// cells do in a text file, it has those names again.
func Resumed(g signage.Grid, places []Place, row int) []string {
	cells := slices.Clone(g.Rows[row])
	if slices.ContainsFunc(cells, func(cell string) bool { return claimOf(cell) > noClaim }) {
		return cells // a total may be of all groups
	}
	first := 0 // the group's first row
	for n := 0; n < len(cells)-1 && cells[n] == "" && len(g.Columns[n].Values) == 0; n++ {
		above := row
		for above > first && g.Rows[above][n] == "" && !places[above].IsTitle {
			above--
		}
		empty := filter(g.Rows, func(other []string) bool { return other[n] == "" })
		if places[above].IsTitle || slices.Contains(places[row].Under, above) || 3*len(empty) < len(g.Rows) {
			break
		}
		cells[n], first = g.Rows[above][n], above
	}
	return cells
}
