package setup

import (
	"cmp"
	"slices"

	"okienko/apps/admin/flow/tableform"
	"okienko/apps/admin/listimport"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
	"okienko/office/plan"
)

// The user can import services, people or departments from a spreadsheet, as a file or from the
// clipboard. Package listimport does the reading and merging. This file has the preview, which
// shows what each row would do and lets the user correct the meaning of the columns.

// ReadCopied is an intent to read a spreadsheet's cells from the clipboard. The result is a
// [FileRead] without a path.
type ReadCopied struct{}

func (m *Model) chooseListFile() {
	endings := []string{".xlsx", ".xls", ".ods", ".csv", ".tsv", ".txt"}
	m.request(page.ChooseFile{ID: importListID, Title: m.title(importPageID), Folder: m.folder, Endings: endings})
}

// previewList opens the preview of a spreadsheet. Pasted cells without headings are taken to list
// the same things as the table that is shown.
func (m *Model) previewList(f FileRead) {
	sheets := slices.Clone(f.Sheets)
	l, at, selected := m.selectedItem()
	for i := range sheets {
		sheets[i].OpenedFrom = l.importSubject // what the table that is shown lists
		if f.Path != "" {                      // a file says by itself what it lists
			continue
		}
		sheets[i].Subject = l.importSubject // what to assume without headings
		if selected && l.kind == "service" {
			sheets[i].DefaultDepartment = m.draft.Services[at].Department // for new services that name none
		}
	}

	m.files = fileState{sheets: sheets}
	_, m.files.lines = listimport.Merge(m.draft, sheets) // a dry run: the resulting plan is dropped
	m.openPage(homePageID)                               // closes other pages, so that going back leads home
	m.openPage(importPageID)
}

// encodingPage asks for the encoding of the file that was read, and passes the answer to readAgain.
func (pb *pageBuilder) encodingPage(sample []byte, readAgain func(path, encoding string)) {
	path := pb.files.path
	tableform.AskEncoding(pb.Builder, baseName(path), sample, pb.draft.Language, func(encoding string) {
		readAgain(path, encoding)
	})
	pb.Page.Buttons = []screen.Item{pb.backButton(pb.goBack)}
}

// importPage shows what each line of a list would do to the draft.
func (pb *pageBuilder) importPage() {
	if len(pb.files.sample) > 0 {
		pb.encodingPage(pb.files.sample, func(path, encoding string) {
			pb.awaitFile(ReadFile{Path: path, Encoding: encoding})
		})
		return
	}

	counts := make(map[listimport.Outcome]int)
	for _, l := range pb.files.lines {
		counts[l.Outcome]++
	}

	add := pb.nextButton("setup.do_list", pb.addList)
	add.Off = counts[listimport.Added]+counts[listimport.Changed] == 0

	const tableShare = 0.64 // of the page's width
	pb.Page = page.Page{
		Focus:     nextID,
		LeftShare: tableShare,
		Top:       []page.Block{{Kind: page.SecondaryText, Text: phrase.T("setup.list_how")}},
		Bar: phrase.T("setup.list_lead",
			"Added", itoa(counts[listimport.Added]),
			"Changed", itoa(counts[listimport.Changed]),
			"Same", itoa(counts[listimport.Unchanged]),
			"Left", itoa(counts[listimport.Skipped])),
		Buttons: []screen.Item{pb.backButton(pb.goBack), add},
	}

	pb.Add(page.Block{Kind: page.Table, ID: "lines", Columns: columns("item", "details", "line"), Rows: pb.lineRows()})
	pb.UseRightColumn()
	pb.layoutForm()
}

// layoutForm lets the user correct what a spreadsheet is taken to be about, and what each of its columns means.
func (pb *pageBuilder) layoutForm() {
	files := &pb.files
	if len(files.sheets) > 1 {
		var options []builder.Option
		for i, sheet := range files.sheets {
			options = append(options, builder.Option{
				ID:     itoa(i),
				Label:  phrase.Literal(sheet.Name),
				On:     i == files.sheet,
				Choose: func() { files.sheet = i },
			})
		}
		pb.Select("list_sheet", "table.field.sheet", options)
	}

	shown := files.sheets[files.sheet]
	layout := shown.Layout()
	set := func(changed listimport.Sheet) {
		files.sheets = slices.Clone(files.sheets)
		files.sheets[files.sheet] = changed
		_, files.lines = listimport.Merge(pb.draft, files.sheets)
	}

	setSubject := func(subject listimport.Subject) { set(shown.WithSubject(subject)) }
	subjectName := func(subject listimport.Subject) phrase.Text { return phrase.T("table.subject." + string(subject)) }
	subjects := builder.OneOf(layout.Subject, setSubject, subjectName, listimport.Services, listimport.People, listimport.Departments)
	pb.Select("list_subject", "table.list.subject", subjects)
	if layout.Subject == "" {
		return
	}
	if layout.HeadingsUnknown { // no heading was recognised
		pb.Checkbox("list_headings", "table.list.first_row", layout.FirstRowIsHeadings, func(on bool) { set(shown.WithFirstRow(on)) })
	}

	for _, c := range layout.Columns {
		setMeaning := func(meaning listimport.Meaning) { set(shown.WithMeaning(c.Index, meaning)) }
		meaningName := func(meaning listimport.Meaning) phrase.Text { return phrase.T("table.column." + string(meaning)) }
		meanings := builder.OneOf(c.Meaning, setMeaning, meaningName, layout.Meanings...)
		column := pb.Select("list_column:"+itoa(c.Index), "", meanings)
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

// ownerText describes where an imported item belongs and, for a person, their role.
func (m Model) ownerText(l listimport.RowResult) phrase.Text {
	if l.Role == "" {
		return phrase.Literal(l.Department)
	}
	text := localize(m.lang, roleName(&m.draft, l.Role, m.lang))
	if l.Department != "" {
		text += ", " + l.Department
	}
	return phrase.Literal(text)
}

// lineRows returns the rows of the preview, those with warnings first.
func (m Model) lineRows() []page.Row {
	var warned, others []page.Row
	for i, result := range m.files.lines {
		row := page.Row{
			ID:    itoa(i),
			Glyph: outcomeGlyphs[result.Outcome],
			Text:  phrase.Literal(cmp.Or(result.Name, result.Sheet)),
			Cells: []page.Cell{{Text: m.ownerText(result)}, {}},
		}

		if result.Line > 0 {
			row.Cells[1] = numberCell(result.Line)
		}
		row.Warn = len(result.Remarks) > 0
		if row.Warn {
			row.Cells[0] = page.Cell{Text: phrase.Literal(i18n.LocalizeAll(m.lang, result.Remarks)), Tone: page.Bad}
			warned = append(warned, row)
		} else {
			others = append(others, row)
		}
	}
	return append(warned, others...)
}

// addList merges the previewed spreadsheet into the draft, and opens the review. Enter then applies
// the draft, or leads to the first error.
func (m *Model) addList() {
	before := m.draft
	m.editDraft(func(p *plan.Plan) { *p, _ = listimport.Merge(*p, m.files.sheets) })
	m.openReview()
	m.remapTyped(&before)
	m.validate()
	if !m.hasProblems() {
		m.focusOn(applyID)
	}
}
