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

// startPage asks whether to join, create, restore or take over an office. Only Management has it.
func (m Model) startPage() page.Page {
	var ways []page.Row
	if m.keyCopy.Key != "" {
		ways = append(ways, page.Row{
			ID: finishRowID, Glyph: "arrow-right", Text: phrase.T("welcome.way_finish", "Name", m.field(officeID)),
			Detail: phrase.T("welcome.way_finish_detail"),
		})
	}
	ways = append(ways,
		page.Row{ID: joinRowID, Glyph: "key", Text: phrase.T("welcome.way_join"), Detail: phrase.T("welcome.way_join_detail")},
		page.Row{ID: newRowID, Glyph: "plus", Text: phrase.T("welcome.way_new"), Detail: phrase.T("welcome.way_new_detail")},
		page.Row{ID: restoreRowID, Glyph: "document", Text: phrase.T("welcome.way_restore"), Detail: phrase.T("welcome.way_restore_detail")},
		byKeyRow(),
	)

	return page.Page{
		Title: phrase.T("welcome.title"),
		Top:   m.notices(),
		Left: append([]page.Block{
			{Kind: page.Lead, Text: phrase.T("welcome.lead")},
			{Kind: page.Body, Text: phrase.T("welcome.question")},
			{Kind: page.List, ID: waysID, FullHeight: true, Rows: ways},
		}, page.Version(m.cfg.Version)...),
		Buttons: m.eraseButtons(),
	}
}

// notices returns what has happened to this computer before. The first page and the page for the code
// show them.
func (m Model) notices() []page.Block {
	all := m.removedNotice()
	if m.cfg.Belongs && !m.cfg.Removed && m.isAtHome() {
		all = append(all, page.Block{Kind: page.Note, Severity: page.Warning, Text: phrase.T("welcome.belongs")})
	}
	if m.cfg.WasJoining {
		all = append(all, page.Block{Kind: page.Note, ID: "interrupted", Glyph: "info", Text: phrase.T("welcome.interrupted")})
	}
	if m.answerFile.File != "" && m.isAtHome() {
		all = append(all,
			page.Block{Kind: page.Note, Severity: page.Warning, Text: phrase.T("welcome.answers_failed", "File", m.answerFile.File)},
			page.Block{Kind: page.Body, Text: m.detailText(m.answerFile.First)})
	}
	return all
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
	case m.step == stepStart && p.Row == newRowID:
		return m.goTo(stepNameOffice), nil
	case m.step == stepStart && p.Row == restoreRowID:
		return m.goTo(stepChooseBackup), []Intent{FindBackups{}}
	case m.step == stepStart && p.Row == keyRowID:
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
