package table

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"okienko/internal/sheets/table/meaning"
	"okienko/office/signage"
)

// ReadSource returns a file's table as a source reports it at the level of its Reading. With a Selection, it has only
// the columns and lines that screens may show, and its outline names the others.
func ReadSource(data []byte, o signage.Origin) (signage.Data, error) {
	b, err := OpenIn(data, o.Reading.Language)
	if err != nil {
		return signage.Data{}, err
	}
	level := cmp.Or(o.Reading.Level, signage.SelectionLevel)
	var selection signage.Selection
	if o.Selection != nil && level >= signage.SelectionLevel { // below it, nobody could agree to a further column
		selection = *o.Selection
	}
	t, err := b.table(o.Columns, selection, o.Reading)
	if err != nil {
		return signage.Data{}, err
	}
	t.setCaption(o.Selection, level)
	return signage.Data{Table: t.Grid, Notes: t.Notes[:min(len(t.Notes), signage.MaxNotes)]}, nil
}

// setCaption gives the grid the lines that are selected. An office that cannot ask about the others yet is warned of them.
func (t *Table) setCaption(selection *signage.Selection, level int) {
	g := &t.Grid
	g.Caption = strings.TrimSpace(t.Title + "\n" + t.Text)
	lines := g.CaptionLines()
	var missing []string
	switch {
	case level < signage.CaptionLevel:
		g.Caption = ""
		missing = signage.Grid{Caption: t.Text}.CaptionLines()
	case selection != nil:
		all := LinesOf(lines, selection.Lines)
		g.Caption = strings.Join(all.With(Shown), "\n")
		missing = all.With(Waiting)
	}
	if level >= signage.SelectionLevel {
		g.Outline.Lines = lines
		g.Outline.Below = len(signage.Grid{Caption: t.Below}.CaptionLines())
	} else if len(missing) > 0 {
		t.Notes = slices.Insert(t.Notes, 0, noteOf(NoteLines, missing))
	}
}

// severalWords matches a phrase, but no date or grouped number.
var severalWords = regexp.MustCompile(`\pL\pL.* .*\pL\pL`)

// takeOutLines keeps a source's remarks out of its table, unless the editor keeps their rows. Those are the hidden
// lines that the table has grown up to, and the phrases that stand alone among rows with values. Between rows, one that
// she has agreed to keeps its place. So does any in a table of sections, or its rows would fall under another name.
//
// For example, somebody types "zapytać panią Anię" below a published price list. It becomes a line that waits for the
// editor, and no row on the screens.
func (f *frame) takeOutLines(selection signage.Selection, keep []int) {
	isAlone := func(r row) bool { return count(r.cells, cell.hasOwnText) == 1 }
	rowsHaveValues := len(selection.Columns.Shown) > 0 && 2*count(f.body, isAlone) < len(f.body)
	for i := len(f.body) - 1; i > 0; i-- {
		r := f.body[i]
		if !isAlone(r) || slices.Contains(keep, r.line) {
			continue
		}
		text := r.String()
		isAgreed := slices.ContainsFunc(selection.Lines.Shown, func(line string) bool { return sameWording(line, text) })
		keepsPlace := i < len(f.body)-1 && (isAgreed || isAlone(f.body[0]))
		isHidden := slices.ContainsFunc(selection.Lines.Hidden, func(line string) bool { return sameName(line, text) })
		isRemark := rowsHaveValues && severalWords.MatchString(text) && !keepsPlace
		if isHidden || isRemark {
			f.body = slices.Delete(f.body, i, i+1)
			f.footnotes = slices.Insert(f.footnotes, 0, r)
			f.leftOut = append(f.leftOut, r)
		}
	}
}

// selectColumns returns the named columns, and the others that a choice shows. It returns none while the table would
// make no sense without a column that waits, as when its labels or its only figures have a new heading.
func selectColumns(all []column, headings, names []string, c signage.Choice, r signage.Reading) ([]column, error) {
	chosen, err := chooseColumns(all, headings, names)
	if err != nil || len(c.Shown) == 0 {
		return chosen, err
	}
	if len(names) == 0 {
		chosen = nil
	}
	entries := ColumnsOf(headings, names, c)
	for i, e := range entries {
		if e.Status == Shown && ColumnIndex(names, e.Text) < 0 {
			at := len(chosen)
			for at > 0 && chosen[at-1].index > all[i].index {
				at--
			}
			chosen = slices.Insert(chosen, at, all[i])
		}
	}
	isGone := func(name string) bool { return len(Renamed([]string{name}, headings)) == 0 }
	switch {
	case len(entries.With(Waiting)) > 0 && slices.ContainsFunc(c.Shown, isGone):
		if whole, _ := gridOf(all, r); len(chosen) < 2 || entries[meaning.Labels(whole)].Status == Waiting {
			return nil, nil
		}
	case len(chosen) == 0:
		return nil, &MissingColumn{c.Shown[0], headings}
	}
	return chosen, nil
}
