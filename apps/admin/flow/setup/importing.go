package setup

import (
	"slices"

	"okienko/internal/sheets/lists"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
	"okienko/office/plan"
	"okienko/office/plan/edit"
)

// ReadCopied asks for the spreadsheet list on the clipboard. The result is a FileRead without a
// path.
type ReadCopied struct{}

const pasteID = "paste"

func pasteButton() screen.Item {
	b := page.Button(pasteID, phrase.T("setup.do_paste"), "document")
	b.Value = page.PasteKey
	return b
}

// copiesInto returns the list on this page that accepts pasted data.
func (m Model) copiesInto() (list, bool) {
	if m.at != things {
		return list{}, false
	}
	all := m.lists(len(m.trail) - 1)
	i := slices.IndexFunc(all, func(l list) bool { return l.pasted != "" || l.lines != nil })
	if i < 0 {
		return list{}, false
	}
	return all[i], true
}

// copied handles data pasted on an item page.
func (m Model) copied(l list, f FileRead) Model {
	if l.lines != nil {
		texts := lists.Things(f.Copied)
		if len(texts) == 0 {
			return m.say(page.Warning, phrase.T(string(lists.Empty)))
		}
		m.draft = edit.Clone(m.draft)
		l.lines(&m.draft, texts)
		m.trail = slices.Clone(m.trail)
		m.trail[len(m.trail)-1] = spot{l.path, l.size(&m.draft) - 1}
		return m.leave().turn(things)
	}
	if len(f.Mistakes) > 0 {
		return m.say(page.Warning, f.Mistakes[0].Says[0])
	}
	var beside plan.DepartmentID
	if at := m.trail[0]; at.list == "services" && at.i < len(m.draft.Services) {
		beside = m.draft.Services[at.i].Department
	}
	f.Sheets = slices.Clone(f.Sheets)
	for i := range f.Sheets {
		f.Sheets[i].About, f.Sheets[i].Beside = l.pasted, beside
	}
	return m.listRead(f)
}

// listRead opens the import preview of a list.
func (m Model) listRead(f FileRead) Model {
	from := m.at
	m = m.turn(listing)
	m.focus = nextID
	m.files = files{path: f.Path, sheets: f.Sheets, from: from, found: m.files.found, looked: m.files.looked}
	_, m.files.lines = lists.Into(m.draft, f.Sheets)
	return m
}

func (m Model) listingPage() page.Page {
	n := make(map[lists.Fate]int)
	for _, l := range m.files.lines {
		n[l.Fate]++
	}
	add := onward("setup.do_list", "plus")
	add.Off = n[lists.Added]+n[lists.Changed] == 0
	return page.Page{
		Title: phrase.T("setup.title_list"),
		Left: []page.Block{
			{Kind: page.Lead, Text: phrase.T("setup.list_lead",
				"Added", itoa(n[lists.Added]), "Changed", itoa(n[lists.Changed]), "Same", itoa(n[lists.Same]), "Left", itoa(n[lists.Left]))},
			{Kind: page.Body, Text: phrase.T("setup.list_how")},
			{Kind: page.List, ID: "lines", Rows: m.lineRows()},
		},
		Buttons: []screen.Item{back(), add},
	}
}

var fateGlyphs = map[lists.Fate]string{lists.Added: "plus", lists.Changed: "repeat", lists.Same: "check", lists.Left: "cross"}

// lineRows returns the rows of the preview, those with warnings first.
func (m Model) lineRows() (rows []page.Row) {
	for i, l := range m.files.lines {
		row := page.Row{ID: itoa(i), Glyph: fateGlyphs[l.Fate], Text: phrase.Words(l.Name), Detail: m.belongs(l), Warn: len(l.Says) > 0}
		if row.Warn {
			row.Detail = phrase.Words(i18n.SayAll(m.lang, l.Says))
		}
		if l.Name == "" {
			row.Text, row.Detail = row.Detail, phrase.Words(l.Sheet)
		}
		if l.Line > 0 {
			row.End = phrase.T("setup.list_line", "Line", itoa(l.Line))
		}
		rows = append(rows, row)
	}
	slices.SortStableFunc(rows, func(a, b page.Row) int {
		switch {
		case a.Warn == b.Warn:
			return 0
		case a.Warn:
			return -1
		}
		return 1
	})
	return rows
}

// belongs describes where an imported item belongs and, for a person, their role.
func (m Model) belongs(l lists.Line) phrase.Text {
	if l.Role == "" {
		return phrase.Words(l.Of)
	}
	text := say(m.lang, roleName(&m.draft, l.Role, m.lang))
	if l.Of != "" {
		text += ", " + l.Of
	}
	return phrase.Words(text)
}

func (m Model) listDoes(id string) Model {
	switch id {
	case backID:
		return m.turn(m.files.from).settle()
	case nextID:
		was := m.draft
		m.draft, _ = lists.Into(m.draft, m.files.sheets)
		m = m.leave().moveTyped(&was).turn(home)
		if len(m.problems()) > 0 || len(m.invalidInputs()) > 0 {
			m.focus = changeRows
			return m.say(page.Warning, phrase.T("setup.line_listed_mend"))
		}
		m.focus = applyID
		return m.say(page.Info, phrase.T("setup.line_listed"))
	}
	return m
}
