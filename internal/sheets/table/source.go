package table

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"okienko/internal/sheets/table/meaning"
	"okienko/office/feature"
	"okienko/office/signage"
)

// ReadSource reads the table of a source, which is a spreadsheet that the office fetches regularly.
// Anything may have been added to the file since the editor last saw it, so only the columns and
// lines of text in o.Selection are shown. The others are listed in the grid's outline, so that the
// editor can be asked about them.
//
// o.Reading.Level is the office's feature level, which limits what can be stored. Zero means the
// newest level.
func ReadSource(data []byte, o signage.Origin) (signage.Data, error) {
	b, err := OpenIn(ToUTF8(data, o.Encoding), o.Reading.Language)
	if err != nil {
		return signage.Data{}, err
	}

	// A level is the version of the rules that all computers of the office support.
	level := cmp.Or(o.Reading.Level, feature.SpreadsheetSelection)
	var selection signage.Selection
	// At an older feature level an editor cannot agree to a new column, which would wait for ever.
	// So no selection applies.
	if o.Selection != nil && level >= feature.SpreadsheetSelection {
		selection = *o.Selection
	}

	t, err := b.table(o.Columns, selection, o.Reading)
	if err != nil {
		return signage.Data{}, err
	}

	t.setCaption(o.Selection, level)
	return signage.Data{Table: t.Grid, Notes: t.Notes[:min(len(t.Notes), signage.MaxNotes)]}, nil
}

// setCaption puts the lines around the table into the grid, as far as the office's feature level
// can store them:
//
//	level                               shown              the other lines
//	before feature.TableCaptions        none               a warning names them, except the title
//	from feature.TableCaptions          the agreed lines   a warning names the undecided lines
//	from feature.SpreadsheetSelection   the agreed lines   the outline lists all, and the editor is asked
//
// Without a selection, all lines count as agreed.
func (t *Table) setCaption(selection *signage.Selection, level int) {
	g := &t.Grid
	g.Caption = strings.TrimSpace(t.Title + "\n" + t.Text)
	lines := g.CaptionLines()

	var missing []string
	switch {
	case level < feature.TableCaptions:
		g.Caption = ""
		missing = signage.Grid{Caption: t.Text}.CaptionLines()
	case selection != nil:
		all := LinesOf(lines, selection.Lines)
		g.Caption = strings.Join(all.TextsWith(Shown), "\n")
		missing = all.TextsWith(Waiting)
	}

	if level >= feature.SpreadsheetSelection {
		g.Outline.Lines = lines
		g.Outline.Below = len(signage.Grid{Caption: t.Below}.CaptionLines())
	} else if len(missing) > 0 {
		t.Notes = slices.Insert(t.Notes, 0, noteOf(NoteLines, missing))
	}
}

// severalWords matches a phrase, but no date or grouped number.
var severalWords = regexp.MustCompile(`\pL\pL.* .*\pL\pL`)

// moveRemarksToFootnotes moves remarks from the table's body to its footnotes, which are shown only if the
// editor agrees:
//
//	Basen;12 zł
//	Sauna;20 zł
//	zapytać panią Anię      typed later below a published price list
//
// A row with a single text is moved if the editor has hidden that text, or if it is a phrase among
// rows that have values. keep lists the line numbers of rows that must stay in the table.
func (f *frame) moveRemarksToFootnotes(selection signage.Selection, keep []int) {
	isAlone := func(r row) bool { return count(r.cells, cell.hasOwnText) == 1 }
	// Phrases are moved only once columns have been selected, and only if most rows have more than one text.
	rowsHaveValues := len(selection.Columns.Shown) > 0 && 2*count(f.body, isAlone) < len(f.body)

	for i := len(f.body) - 1; i > 0; i-- {
		r := f.body[i]
		if !isAlone(r) || slices.Contains(keep, r.line) {
			continue
		}

		text := r.String()
		isAgreed := slices.ContainsFunc(selection.Lines.Shown, func(line string) bool { return sameWording(line, text) })

		// A phrase between rows stays if the editor has agreed to it. It also stays if the table
		// begins with a section's name: it may name the next section, whose rows would otherwise
		// fall under the previous name.
		staysInBody := i < len(f.body)-1 && (isAgreed || isAlone(f.body[0]))
		isHidden := slices.ContainsFunc(selection.Lines.Hidden, func(line string) bool { return sameName(line, text) })
		isRemark := rowsHaveValues && severalWords.MatchString(text) && !staysInBody
		if isHidden || isRemark {
			f.body = slices.Delete(f.body, i, i+1)
			f.footnotes = slices.Insert(f.footnotes, 0, r)
			f.leftOut = append(f.leftOut, r)
		}
	}
}

// selectColumns returns the columns to show. headings has the name of each column in all. names
// lists the columns that the source's settings ask for, which are always shown and keep that order.
// choice holds the editor's answers about the other headings, and adds the columns that it shows.
// If choice shows none, names alone decide, and no names mean all columns.
//
// It returns no columns and no error if the whole table has to wait for the editor's decision on a
// new heading.
func selectColumns(all []column, headings, names []string, choice signage.Choice, reading signage.Reading) ([]column, error) {
	chosen, err := chooseColumns(all, headings, names)
	if err != nil || len(choice.Shown) == 0 {
		return chosen, err
	}
	if len(names) == 0 {
		chosen = nil // without names, chooseColumns has returned all columns
	}

	entries := ColumnsOf(headings, names, choice)
	for i, e := range entries {
		if e.Status == Shown && ColumnIndex(names, e.Text) < 0 {
			// Insert it before the last chosen columns, as far as they stand to its right in the sheet.
			at := len(chosen)
			for at > 0 && chosen[at-1].index > all[i].index {
				at--
			}
			chosen = slices.Insert(chosen, at, all[i])
		}
	}

	isGone := func(name string) bool { return len(Renamed([]string{name}, headings)) == 0 }
	switch {
	// A shown heading is gone and a new one waits, so a column may have been renamed. The table
	// makes no sense without it if fewer than two columns are left, or if it is the one that names
	// the rows.
	case len(entries.TextsWith(Waiting)) > 0 && slices.ContainsFunc(choice.Shown, isGone):
		whole, _ := gridOf(all, reading)
		if len(chosen) < 2 || entries[meaning.LabelColumn(whole)].Status == Waiting {
			return nil, nil
		}
	case len(chosen) == 0:
		return nil, &MissingColumn{Name: choice.Shown[0], Header: headings}
	}
	return chosen, nil
}
