package statistics

import (
	"slices"
	"strings"

	"okienko/apps/admin/flow/saving"
	"okienko/apps/admin/flow/section"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/internal/ui/refusal"
	"okienko/internal/ui/screen"
)

const (
	printID = "print"
	fairID  = "fair"
	fair    = -1
)

// Page describes what the section shows.
func (m Model) Page(w section.Window) page.Page {
	m.w = w
	m = m.withhold()
	save := page.Primary(string(saving.XLSX), phrase.T("figures.format.xlsx"), "document")
	save.Value = "F2"
	p := page.Page{Name: m.nav.At(), Title: phrase.T("figures.title"), Top: m.filters(true), Line: m.line(),
		Header: []screen.Item{page.Button(printID, phrase.T("figures.do_print"), "printer"), save},
		Menu:   []screen.Item{page.Button(string(saving.PDF), phrase.T("figures.format.pdf"), ""), page.Button(string(saving.CSV), phrase.T("figures.format.csv"), "")},
	}
	for i, t := range topics {
		p.Tabs = append(p.Tabs, screen.Item{ID: t.name, Role: screen.Tab, Label: phrase.T(t.name), On: i == m.topic})
	}
	p.Tabs = append(p.Tabs, screen.Item{ID: fairID, Role: screen.Tab, Label: phrase.T("figures.do_fair"), On: m.topic == fair})
	switch {
	case !m.known:
		p.Left = []page.Block{{Kind: page.Body, Text: phrase.T("figures.wait")}}
		return p
	case m.topic == fair:
		p = m.fairPage(p)
	default:
		p.Left = []page.Block{{Kind: page.Sheet, ID: "table", Sheet: m.sheet(topics[m.topic])}}
		p.Right = []page.Block{{Kind: page.Chart, ID: "chart", Text: phrase.T(topics[m.topic].title), Chart: m.chartOf(m.topic)}}
	}
	p.Under = periodOf(m.report.Question).text()
	return p
}

func (m Model) line() page.Line {
	switch why := m.forbids(m.asked); {
	case why != nil:
		return page.Line{Weight: page.Warning, Text: refusal.Text(why)}
	case m.wrong:
		return page.Warn("figures.line_wrong_date")
	case m.failed != "":
		return page.Warn(m.failed)
	case m.report.Missing > 0:
		return page.Line{Weight: page.Warning, Text: phrase.Plural("figures.missing", m.report.Missing)}
	}
	return m.nav.Line()
}

func (m Model) pressed(id string) (Model, []any) {
	if open, ok := saving.Opens(name, id); ok {
		return m, []any{open}
	}
	switch {
	case id == earlierID:
		return m.show(periodOf(m.asked).shift(-1))
	case id == laterID:
		return m.show(periodOf(m.asked).shift(1))
	case id == printID:
		return m.record(saving.Print{ID: name, Name: m.fileName(), Document: m.document(), Lang: m.w.Lang})
	case strings.HasPrefix(id, "."):
		return m, []any{saving.Choose(id, phrase.T("figures.title_save"), m.w.Folder, m.fileName(), saving.Format(id))}
	}
	m.topic = slices.IndexFunc(topics, func(t topic) bool { return t.name == id })
	return m, nil
}

func (m Model) save(f page.FileChosen) (Model, []any) {
	return m.record(saving.Save{ID: name, Path: f.Path, Format: saving.Format(f.ID), Document: m.document(), Lang: m.w.Lang})
}

// record puts an export into the audit trail, and holds its intent back until that has succeeded.
func (m Model) record(intent any) (_ Model, sends []any) {
	if m = m.withhold(); m.known {
		sends = m.nav.Send(intent, exportOf(m.report.Question))
	}
	return m, sends
}
