package flow

import (
	"slices"

	"okienko/internal/ui/helpcall"
	"okienko/internal/ui/page"
	"okienko/office/plan"
	"okienko/office/queue"
)

// helpCalls holds the open calls for help in all buildings. Every page shows them, even the PIN
// prompt, and they ring until someone responds.
type helpCalls struct {
	open []queue.HelpCall
	plan plan.Plan
	rang helpcall.Rung
}

// hearHelp updates the open calls for help and rings if that is due.
func (m Model) hearHelp(s *queue.State, now queue.Moment) (Model, []Intent) {
	m.help.open, m.help.plan = slices.Clone(s.HelpCalls), s.Plan
	return m.ringHelp(now)
}

func (m Model) ringHelp(now queue.Moment) (Model, []Intent) {
	rang, due := m.help.rang.Due(m.help.open, now)
	if !due || !m.runsOffice() {
		return m, nil
	}
	ring := rang.After(m.help.rang)
	m.help.rang = rang
	return m, []Intent{ring}
}

// helpNotes returns the alarms shown at the top of every page.
func (m Model) helpNotes() []page.Block {
	var all []page.Block
	for _, h := range m.help.open {
		all = append(all, page.Block{
			Kind: page.Note, Weight: page.Alarm, Glyph: "warning", Text: helpcall.Text(&m.help.plan, h, m.look.Lang),
		})
	}
	return all
}
