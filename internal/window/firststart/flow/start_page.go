package flow

import (
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
)

// The list of the first page and its rows.
const (
	waysID       = "ways"
	finishRowID  = "finish"
	joinRowID    = "join"
	newRowID     = "new"
	restoreRowID = "restore"
)

// startPage asks whether to join, create, restore or take over an office.
func (m Model) startPage() page.Page {
	createRow := page.Row{
		ID: newRowID, Glyph: "plus", Text: phrase.T("welcome.way_new"), Detail: phrase.T("welcome.way_new_detail"),
	}
	if !m.cfg.MayCreateOffice() {
		createRow.Off = true
		createRow.Detail = phrase.T("welcome.way_new_elsewhere")
	}

	p := page.Page{
		Title: phrase.T("welcome.title"),
		Left: []page.Block{
			{Kind: page.Lead, Text: phrase.T("welcome.lead")},
			{Kind: page.Body, Text: phrase.T("welcome.question")},
			{Kind: page.List, ID: waysID, FullHeight: true, Rows: []page.Row{
				{ID: joinRowID, Glyph: "key", Text: phrase.T("welcome.way_join"), Detail: phrase.T("welcome.way_join_detail")},
				createRow, m.restoreRow(),
			}},
		},
	}

	ways := &p.Left[len(p.Left)-1]
	if m.cfg.MayCreateOffice() {
		ways.Rows = append(ways.Rows, byKeyRow())
	}
	if m.keyCopy.Key != "" {
		ways.Rows = append([]page.Row{{
			ID: finishRowID, Glyph: "arrow-right", Text: phrase.T("welcome.way_finish", "Name", m.field(officeID)),
			Detail: phrase.T("welcome.way_finish_detail"),
		}}, ways.Rows...)
	}
	p.Left = append(p.Left, page.Version(m.cfg.Version)...)

	if m.cfg.Belongs && !m.cfg.Removed {
		p.Top = []page.Block{{Kind: page.Note, Severity: page.Warning, Text: phrase.T("welcome.belongs")}}
	}
	p.Top = append(p.Top, m.removedNotice()...)
	p.Buttons = m.eraseButtons()
	if m.answerFile.File != "" {
		p.Top = append(p.Top,
			page.Block{Kind: page.Note, Severity: page.Warning, Text: phrase.T("welcome.answers_failed", "File", m.answerFile.File)},
			page.Block{Kind: page.Body, Text: m.detailText(m.answerFile.First)})
	}
	return p
}

// restoreRow returns the row for restoring from a backup. It is enabled only on a manager's machine.
func (m Model) restoreRow() page.Row {
	row := page.Row{ID: restoreRowID, Glyph: "document", Text: phrase.T("welcome.way_restore"), Detail: phrase.T("welcome.way_restore_detail")}
	if !m.cfg.MayCreateOffice() {
		row.Off = true
		row.Detail = phrase.T("welcome.way_restore_elsewhere")
	}
	return row
}

// removedNotice returns the notice that the office has removed this machine, or nil.
func (m Model) removedNotice() []page.Block {
	if m.cfg.StartsOver {
		return []page.Block{{Kind: page.Note, Glyph: "info", Text: phrase.T("startover.done")}}
	}
	if !m.cfg.Removed {
		return nil
	}
	return []page.Block{
		{Kind: page.Note, Severity: page.Alarm, Text: phrase.T("trouble.removed")},
		{Kind: page.Body, Text: m.cfg.holdings()},
	}
}

func (m Model) onPicked(p page.Picked) (Model, []Intent) {
	switch {
	case m.step == stepStart && p.Row == finishRowID && m.keyCopy.Key != "":
		return m.goTo(stepShowKey), nil
	case m.step == stepStart && p.Row == joinRowID:
		return m.goTo(stepEnterCode), nil
	case m.step == stepStart && p.Row == newRowID && m.cfg.MayCreateOffice():
		return m.goTo(stepNameOffice), nil
	case m.step == stepStart && p.Row == restoreRowID && !m.restoreRow().Off:
		return m.goTo(stepChooseBackup), []Intent{FindBackups{}}
	case m.step == stepStart && p.Row == keyRowID && m.cfg.MayCreateOffice():
		return m.goTo(stepEnterRecoveryKey), nil
	case m.step == stepChooseBackup:
		return m.chooseBackup(p.Row), nil
	case m.step == stepEnterCode, m.step == stepEnterRecoveryKey:
		m.selectedOffice = p.Row
		m.line = page.StatusLine{}
	}
	return m, nil
}

func (m Model) onStart(id string) (Model, []Intent) {
	if id == eraseID && m.cfg.mayErase() {
		return m.goTo(stepConfirmErase), nil
	}
	return m, nil
}

// onDiscovered records the discovered offices. The first is selected unless the current selection is still
// listed.
func (m Model) onDiscovered(h Discovered) Model {
	m.discovered = h.Offices
	m.hasDiscovered = true
	for _, o := range m.discovered {
		if o.ID == m.selectedOffice {
			return m
		}
	}
	m.selectedOffice = ""
	if len(m.discovered) > 0 {
		m.selectedOffice = m.discovered[0].ID
	}
	return m
}
