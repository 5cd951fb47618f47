package flow

import (
	"okienko/internal/status/remote"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
	"okienko/office/machines"
)

// Rare and emergency actions have their own page, apart from routine ones.

// SaveSupport asks for a file for support, with the logs of the given programs' machines. The result
// is FileSaved.
type SaveSupport struct{ Logs []Order }

// FileSaved reports where a file was saved, or with a catalogue key why it was not.
type FileSaved struct{ Path, Why string }

// moreID is the button that opens the page, and waysID is its list.
const (
	moreID     = "more"
	waysID     = "ways"
	handbookID = "handbook"
)

// The rows of the list.
const (
	checkRow   = "check_key"
	newKeyRow  = "new_key"
	offRow     = "switch_off"
	rollOutRow = "roll_out"
	upgradeRow = "upgrade"
	supportRow = "support"
	aboutRow   = "about"
)

func moreButton() screen.Item { return page.Button(moreID, phrase.T("admin.do_more"), "") }

func (m Model) morePage() page.Page {
	way := func(id, glyph, text, detail string) page.Row {
		return page.Row{ID: id, Glyph: glyph, Text: phrase.T(text), Detail: phrase.T(detail)}
	}
	var rows []page.Row
	if m.cfg.CanRescue {
		rows = m.keyRows()
	}
	rows = append(append(rows, m.secretsRows()...),
		way(rollOutRow, "plus", "admin.way_roll_out", "admin.way_roll_out_detail"),
		way(upgradeRow, "arrow-up", "admin.way_upgrade", "admin.way_upgrade_detail"),
		way(supportRow, "save", "admin.way_support", "admin.way_support_detail"),
		way(aboutRow, "info", "admin.way_about", "admin.way_about_detail"),
	)
	if m.cfg.CanRescue {
		rows = append(rows, way(offRow, "cross", "admin.way_off", "admin.way_off_detail"))
	}
	return page.Page{
		Title:   phrase.T("admin.title_more"),
		Left:    []page.Block{{Kind: page.List, ID: waysID, Whole: true, Rows: rows}},
		Buttons: []screen.Item{back()},
	}
}

func (m Model) moreDoes(id string) (Model, []Intent) {
	if id == backID {
		return m.turn(overview), nil
	}
	return m, nil
}

// places maps each row to the page that it opens.
var places = map[string]place{
	checkRow: checkingKey, newKeyRow: replacingKey, offRow: switchingOff, rollOutRow: rollingOut, upgradeRow: upgrading, aboutRow: about,
	secretsRow: changingSecrets,
}

func (m Model) morePicked(row string) (Model, []Intent) {
	if row == supportRow {
		m.line = page.Line{Text: phrase.T("admin.line_running")}
		return m, []Intent{m.saveSupport()}
	}
	for _, one := range m.morePage().Left[0].Rows {
		if one.ID == row && !one.Off {
			m.invite = newInvite()
			return m.turn(places[row]), nil
		}
	}
	return m, nil
}

func (m Model) saveSupport() (s SaveSupport) {
	if m.auth.forbids(machines.RenameMachine{}) != nil {
		return s // only this computer's logs
	}
	for _, one := range m.list() {
		ask := func(p remote.Status) {
			s.Logs = append(s.Logs, Order{remote.Order{Machine: one.ID, Program: p.Program, Action: remote.Logs}, p.Member})
		}
		if p, runs := m.reporter(one); runs && one.ID != m.cfg.Self && p.Program != remote.Service {
			ask(p)
		}
		if p, runs := m.program(one.ID, remote.Service); runs { // its folder may be another than the window's
			ask(p)
		}
	}
	return s
}

func (m Model) fileSaved(f FileSaved) Model {
	switch m.invite.asked = false; {
	case m.at != more && m.at != rollingOut:
	case f.Why != "":
		return m.say(f.Why)
	default:
		m.line = page.Line{Text: phrase.T("admin.line_saved", "Path", f.Path)}
	}
	return m
}

func (m Model) aboutPage() page.Page {
	b := m.cfg.Build
	rows := []page.Row{{Text: phrase.T("admin.fact_version"), End: phrase.Words(b.Number)}}
	if b.Commit != "" {
		rows = append(rows,
			page.Row{Text: phrase.T("admin.fact_commit"), End: phrase.Words(b.Commit)},
			page.Row{Text: phrase.T("admin.fact_built"), End: phrase.Words(b.Date.Format(dateLayout))},
		)
	}
	p := page.Page{
		Title: phrase.T("admin.way_about"),
		Left: []page.Block{
			{Kind: page.Lead, Text: phrase.T("admin.about_lead")},
			{Kind: page.Facts, ID: "facts", Rows: append(rows, page.Row{Text: phrase.T("admin.fact_licence"), End: phrase.Words("EUPL-1.2")})},
		},
		Buttons: []screen.Item{back()},
	}
	if m.cfg.Handbook {
		p.Buttons = append(p.Buttons, page.Primary(handbookID, phrase.T("admin.do_handbook"), "document"))
	}
	return p
}

// backToMore handles the buttons of the pages that only show something.
func (m Model) backToMore(id string) (Model, []Intent) {
	if id == handbookID {
		return m, []Intent{OpenHandbook{Lang: m.look.Lang}}
	}
	return m.turn(more), nil
}
