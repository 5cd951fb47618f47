package statistics

import (
	"cmp"
	"slices"
	"strings"

	"okienko/apps/admin/flow/saving"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
	"okienko/office/plan/edit"
	"okienko/office/stats"
)

// export is a way to take the figures out of the window: a printout or a file. Every export is
// recorded in the audit trail before it happens.
type export struct {
	id       string
	key      string        // its keyboard shortcut, if any
	format   saving.Format // empty if it is printed
	report   int           // the index of the report whose query names the file and goes into the audit trail
	document func(Model) screen.Document
}

// exports are the buttons of the page's header and, from the index firstInMenu, the items of its
// menu.
var exports = []export{
	{id: "print", key: "Ctrl+P", report: parts, document: Model.summaryDocument},
	{id: "xlsx", key: "F2", format: saving.XLSX, report: detail, document: Model.workbook},
	{id: "pdf", format: saving.PDF, report: parts, document: Model.summaryDocument},
	{id: "csv", format: saving.CSV, report: detail, document: Model.csvDocument},
	{id: "tables", report: detail, document: Model.tablesDocument},
}

const firstInMenu = 2

func (e export) name() phrase.Text { return phrase.T("figures.export." + e.id) }

func findExport(id string) (export, bool) {
	i := slices.IndexFunc(exports, func(e export) bool { return e.id == id })
	return exports[max(i, 0)], i >= 0
}

// beginExport prints, or asks where to save the file. If the figures are not the current ones, the
// export waits for them in m.pendingExport.
func (m Model) beginExport(id string) (Model, []Intent) {
	e, found := findExport(id)
	m = m.withoutForbidden()
	switch {
	case !found || m.shown == nil:
		return m, nil
	case m.isCounting: // what is shown may be of another period
		m.pendingExport = id
		return m, nil
	case m.holdsHiddenClerks():
		m.pendingExport = id
		return m.count()
	case e.format == "":
		return m.record(e, saving.Print{ID: name, Name: m.fileName(e), Document: e.document(m), Lang: m.env.Lang})
	}
	return m, []Intent{saving.ChoosePath(id, phrase.T("figures.title_save"), m.env.Folder, m.fileName(e), e.format)}
}

// holdsHiddenClerks reports whether the stored figures are still by clerk, although the user has
// turned to another grouping. That happens when the request for the new figures fails.
func (m Model) holdsHiddenClerks() bool {
	return m.shown.Queries[detail].By == stats.ByClerk && m.query.By != stats.ByClerk
}

// save records and writes the export for which the user has chosen a path.
func (m Model) save(f page.FileChosen) (Model, []Intent) {
	e, found := findExport(f.ID)
	m = m.withoutForbidden()
	if !found || m.shown == nil {
		return m, nil
	}
	return m.record(e, saving.Save{ID: name, Path: f.Path, Format: e.format, Document: e.document(m), Lang: m.env.Lang})
}

// record puts an export into the audit trail, and holds its intent back until that has succeeded.
func (m Model) record(e export, intent Intent) (Model, []Intent) {
	sends := m.nav.Send(job{export: intent}, exportRecord(m.shown.Queries[e.report]))
	return m, sends
}

// fileName returns a name without an extension, made of the period, the department and the
// grouping.
func (m Model) fileName(e export) string {
	q := m.shown.Queries[e.report]
	words := slices.Compact([]string{"okienko", q.From, q.To})
	if q.Department != "" {
		words = append(words, cmp.Or(edit.Slug(m.localize(m.department(q.Department))), string(q.Department)))
	}
	if e.report == detail && q.By != stats.ByNothing {
		words = append(words, cmp.Or(edit.Slug(m.localize(phrase.T("figures.do_by."+string(q.By)))), string(q.By)))
	}
	return strings.Join(words, "-")
}

func (m Model) summaryDocument() screen.Document {
	return screen.Document{Title: phrase.T("figures.report"), Summary: m.summary()}
}

// tablesDocument returns a document with a table for each topic that has data.
func (m Model) tablesDocument() screen.Document {
	q := m.shown.Queries[detail]
	d := screen.Document{
		Title:     phrase.T("figures.title"),
		Subtitles: []phrase.Text{m.officeName(), m.periodText(), m.department(q.Department)},
		Notes:     slices.Concat(m.beginningNote(), m.overtakings(), m.timedFromCall(), m.notTimed()),
		Gaps:      m.warnings(),
	}
	for _, t := range topics {
		if t.id != summaryID && m.hasData(t) {
			d.Tables = append(d.Tables, m.tableOf(t))
		}
	}
	return d
}

// workbook returns the XLSX document: the summary, the topics' tables, a wide table of all
// measures, and a glossary.
func (m Model) workbook() screen.Document {
	d := m.tablesDocument()
	r := &m.shown.reports[detail]
	all := m.table(r, allMeasures)
	all.Title = phrase.T("figures.table_all")
	all.Wide = true
	d.Summary = m.summary()
	d.Tables = append(d.Tables, all)
	d.Glossary = glossary(append(recordedIn(&r.All, allMeasures), unserved, queueMean, queueMax))
	return d
}

// csvDocument returns the table of the CSV file. Its columns, headings and zeros never change, whatever the office records.
func (m Model) csvDocument() screen.Document {
	r := &m.shown.reports[detail]
	t := screen.Table{Columns: []screen.Column{{Header: byText(r.By)}}}
	for _, c := range allMeasures {
		t.Columns = append(t.Columns, screen.Column{Header: phrase.T("figures.csv." + c.id), Unit: c.unit.text()})
	}

	rows := r.Rows
	if r.By == stats.ByNothing {
		rows = []stats.Row{{Figures: r.All}}
	}
	for i := range rows {
		t.Rows = append(t.Rows, cells(m.label(r.By, &rows[i]), &rows[i].Figures, allMeasures, measure.csvCell))
	}

	// Programs read the file, so it gets a line about the beginning only if that cuts its period short.
	gaps := append(m.gaps(), m.erasedNamesNote()...)
	if r.From < m.shown.begins {
		gaps = append(gaps, m.beginningNote()...)
	}
	return screen.Document{Tables: []screen.Table{t}, Gaps: gaps}
}

// glossary returns the glossary of the given measures.
func glossary(of []measure) screen.Table {
	t := screen.Table{Title: phrase.T("figures.terms")}
	for _, c := range of {
		t.Rows = append(t.Rows, []phrase.Cell{phrase.TextCell(c.header()), phrase.TextCell(phrase.T("figures.means." + c.id))})
	}
	return t
}
