package flow

import (
	"okienko/internal/page"
	"okienko/internal/phrase"
	"okienko/internal/screen"
)

// Closing the window leaves this machine's member running. This page stops the member too, after
// showing the consequences.

// SwitchOff asks to stop this machine's member and close the window.
type SwitchOff struct{}

// RunsAsService reports that SwitchOff failed because the member runs as a system service.
type RunsAsService struct{}

func (m Model) switchingOff() page.Page {
	off := onward("admin.do_switch_off_now", "warning")
	off.Primary = false
	p := page.Page{
		Title:   phrase.T("admin.title_switch_off"),
		Left:    []page.Block{{Kind: page.Lead, Text: phrase.T("admin.switch_off_lead")}},
		Buttons: []screen.Item{back(), off},
	}
	if m.stopsWithout() {
		p.Left = append(p.Left, page.Block{Kind: page.Note, Weight: page.Alarm, Glyph: "warning", Text: phrase.T("admin.switch_off_stops")})
		if m.office.waiting > 0 {
			p.Left = append(p.Left, page.Block{Kind: page.Lead, Text: phrase.Plural("admin.switch_off_waiting", m.office.waiting)})
		}
	} else {
		p.Left = append(p.Left, page.Block{Kind: page.Note, Glyph: "check", Text: phrase.T("admin.switch_off_others")})
	}
	p.Left = append(p.Left, page.Block{Kind: page.Body, Text: phrase.T("admin.switch_off_instead")})
	return p
}

// stopsWithout reports whether the office may stop working without this machine.
func (m Model) stopsWithout() bool {
	c, known := m.condition(m.cfg.Self)
	return !m.health.Known || m.health.Failures <= 0 && (!known || c.Votes)
}

func (m Model) switchingOffDoes(id string) (Model, []Intent) {
	switch id {
	case backID:
		return m.turn(more), nil
	case nextID:
		m, keep := m.keepDraft()
		return m, append(keep, SwitchOff{})
	}
	return m, nil
}
