// Package sheetimport is the page that imports services, people or departments from a spreadsheet into
// an office's configuration, its plan. It shows what each row would do, and lets the user correct the
// meaning of the columns. Package listimport does the reading and merging.
package sheetimport

import (
	"cmp"
	"reflect"
	"slices"
	"strconv"

	"okienko/apps/admin/flow/setup/controls"
	"okienko/apps/admin/flow/setup/forms"
	"okienko/apps/admin/listimport"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
	"okienko/office/plan"
	"okienko/office/plan/edit"
)

// Preview is the state of the page.
type Preview struct {
	sheets []listimport.Sheet
	shown  int // the index of the sheet whose columns are shown

	// These fields say what importing the sheets would do.
	before, after plan.Plan
	rows          []listimport.RowResult
}

// Origin is the table from which the import was begun.
type Origin struct {
	Subject    listimport.Subject // what the table lists
	Department plan.DepartmentID  // of the selected service, if any
	IsPasted   bool               // the cells come from the clipboard, and not from a file
}

// New returns the preview of importing sheets into p. A file says by itself what it lists, but pasted
// cells without headings are taken to belong where they were pasted.
func New(p *plan.Plan, sheets []listimport.Sheet, from Origin) Preview {
	sheets = slices.Clone(sheets)
	for i := range sheets {
		sheets[i].OpenedFrom = from.Subject
		if from.IsPasted {
			sheets[i].Subject = from.Subject
			sheets[i].DefaultDepartment = cmp.Or(from.Department, sheets[i].DefaultDepartment)
		}
	}

	v := Preview{sheets: sheets}
	v.tryOn(p)
	return v
}

// tryOn works out what importing the sheets into p would do.
func (v *Preview) tryOn(p *plan.Plan) {
	v.before = *p
	v.after, v.rows = listimport.Merge(*p, v.sheets)
}

// MergeInto imports the sheets into p.
func (v Preview) MergeInto(p *plan.Plan) {
	if !reflect.DeepEqual(*p, v.before) { // somebody has changed the office since the preview
		v.tryOn(p)
	}
	*p = edit.Clone(v.after)
}

// correct replaces the shown sheet, and works out again what importing into p would do.
func (v *Preview) correct(p *plan.Plan, sheet listimport.Sheet) {
	v.sheets = slices.Clone(v.sheets)
	v.sheets[v.shown] = sheet
	v.tryOn(p)
}

// Facts is what the page needs to know.
type Facts struct {
	Plan *plan.Plan // into which the sheets would be imported
	Lang string
}

// Exits is how the page reports what the user has done.
type Exits struct {
	Import func(change func(*plan.Plan))
	Leave  func()
}

// Build draws the preview on p. Its controls change only v, and report everything else to exits.
func (v *Preview) Build(b *builder.Builder, p *page.Page, facts Facts, exits Exits) {
	counts := make(map[listimport.Outcome]int)
	for _, row := range v.rows {
		counts[row.Outcome]++
	}

	add := controls.Next(b, "setup.do_list", func() { exits.Import(v.MergeInto) })
	add.Off = counts[listimport.Added]+counts[listimport.Changed] == 0

	const tableShare = 0.64 // of the page's width
	p.Focus = controls.NextID
	p.LeftShare = tableShare
	p.Top = []page.Block{{Kind: page.SecondaryText, Text: phrase.T("setup.list_how")}}
	p.Buttons = []screen.Item{controls.Back(b, exits.Leave), add}
	p.Bar = phrase.T("setup.list_lead",
		"Added", strconv.Itoa(counts[listimport.Added]),
		"Changed", strconv.Itoa(counts[listimport.Changed]),
		"Same", strconv.Itoa(counts[listimport.Unchanged]),
		"Left", strconv.Itoa(counts[listimport.Skipped]))

	b.Add(page.Block{Kind: page.Table, ID: "lines", Columns: controls.Columns("item", "details", "line"), Rows: tableRows(v.rows, facts)})
	b.UseRightColumn()
	v.sheetSelect(b)
	layoutForm(b, v.sheets[v.shown], func(corrected listimport.Sheet) { v.correct(facts.Plan, corrected) })
}

// sheetSelect adds the choice of the shown sheet, if there are several.
func (v *Preview) sheetSelect(b *builder.Builder) {
	if len(v.sheets) < 2 {
		return
	}

	var options []builder.Option
	for i, sheet := range v.sheets {
		options = append(options, builder.Option{
			ID:     strconv.Itoa(i),
			Label:  phrase.Literal(sheet.Name),
			On:     i == v.shown,
			Choose: func() { v.shown = i },
		})
	}
	b.Select("list_sheet", "table.field.sheet", options)
}

// layoutForm lets the user correct what a sheet is taken to be about, and what each of its columns
// means. set is called with the corrected sheet.
func layoutForm(b *builder.Builder, shown listimport.Sheet, set func(listimport.Sheet)) {
	layout := shown.Layout()
	setSubject := func(subject listimport.Subject) { set(shown.WithSubject(subject)) }
	subjectName := func(subject listimport.Subject) phrase.Text { return phrase.T("table.subject." + string(subject)) }
	subjects := builder.OneOf(layout.Subject, setSubject, subjectName, listimport.Services, listimport.People, listimport.Departments)
	b.Select("list_subject", "table.list.subject", subjects)
	if layout.Subject == "" {
		return
	}
	if layout.HeadingsUnknown { // no heading was recognised
		b.Checkbox("list_headings", "table.list.first_row", layout.FirstRowIsHeadings, func(on bool) { set(shown.WithFirstRow(on)) })
	}

	for _, c := range layout.Columns {
		setMeaning := func(meaning listimport.Meaning) { set(shown.WithMeaning(c.Index, meaning)) }
		meaningName := func(meaning listimport.Meaning) phrase.Text { return phrase.T("table.column." + string(meaning)) }
		meanings := builder.OneOf(c.Meaning, setMeaning, meaningName, layout.Meanings...)
		column := b.Select("list_column:"+strconv.Itoa(c.Index), "", meanings)
		column.Text = phrase.T("table.list.column", "Name", cmp.Or(c.Heading, c.Example))
		column.HalfWidth = true
	}
}

var outcomeGlyphs = map[listimport.Outcome]string{
	listimport.Added:     "plus",
	listimport.Changed:   "repeat",
	listimport.Unchanged: "check",
	listimport.Skipped:   "cross",
}

// tableRows returns the rows of the preview, those with warnings first.
func tableRows(results []listimport.RowResult, facts Facts) []page.Row {
	var warned, others []page.Row
	for i, result := range results {
		row := page.Row{
			ID:    strconv.Itoa(i),
			Glyph: outcomeGlyphs[result.Outcome],
			Text:  phrase.Literal(cmp.Or(result.Name, result.Sheet)),
			Cells: []page.Cell{{Text: ownerText(result, facts)}, {}},
		}

		if result.Line > 0 {
			row.Cells[1] = forms.NumberCell(result.Line)
		}
		row.Warn = len(result.Remarks) > 0
		if row.Warn {
			row.Cells[0] = page.Cell{Text: phrase.Literal(i18n.LocalizeAll(facts.Lang, result.Remarks)), Tone: page.Bad}
			warned = append(warned, row)
		} else {
			others = append(others, row)
		}
	}
	return append(warned, others...)
}

// ownerText describes where an imported item belongs and, for a person, their role.
func ownerText(l listimport.RowResult, facts Facts) phrase.Text {
	if l.Role == "" {
		return phrase.Literal(l.Department)
	}
	text := i18n.Localize(facts.Lang, forms.RoleName(facts.Plan, l.Role, facts.Lang))
	if l.Department != "" {
		text += ", " + l.Department
	}
	return phrase.Literal(text)
}
