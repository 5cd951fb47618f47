package now

import (
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/office"
	"okienko/office/plan"
	"okienko/office/queue"
)

// helpersField lists the departments that can help the current one or already do.
func (m Model) helpersField() page.Block {
	b := page.Block{Kind: page.Select, ID: helpersID, Text: phrase.T("now.field_helper"), Hint: phrase.T("now.helpers_how"), Empty: phrase.T("now.choose")}
	helps := m.office.Queue.HelpingNow(m.now)
	for _, d := range m.office.Queue.Plan.Departments {
		if d.ID != m.department {
			b.Rows = append(b.Rows, m.helperRow(d, helps))
		}
	}
	if b.Rows == nil {
		b.Off, b.Hint = true, phrase.T("now.helpers_none")
	}
	return b
}

// helperRow returns the row of a possible helper, disabled with a reason if it cannot help.
func (m Model) helperRow(d plan.Department, helps []queue.Helping) page.Row {
	s := &m.office.Queue
	helped, _ := s.Plan.Department(m.department)
	row := page.Row{ID: string(d.ID), Text: m.short(d), On: d.ID == m.form.helper}
	open := 0
	for _, place := range s.Plan.Desks {
		if place.Department != d.ID {
			continue
		}
		if desk, _ := s.Desk(place.ID); desk.Open() {
			open++
		}
	}
	desks := phrase.Plural("now.helper_desks", open)
	for _, h := range d.Helps {
		if h.Department == m.department {
			row.Detail = phrase.Plural("now.helper_by_plan", h.After)
		}
	}
	now, opened := m.helpsNow(d.ID, helps)
	switch {
	case opened:
		row.Detail = phrase.T("now.helper_opened")
	case now:
		row.Detail = phrase.T("now.helper_now")
	case d.Site != helped.Site:
		row.Detail, row.Off = phrase.T("now.helper_far"), true
	case !s.Plan.Heard(d.ID, m.department):
		row.Detail, row.Off = phrase.T("now.helper_unheard"), true
	}
	row.Detail = m.joined(desks, row.Detail)
	return row
}

// helpsNow reports whether a department is helping now, and whether staff enabled that manually.
func (m Model) helpsNow(id plan.DepartmentID, helps []queue.Helping) (now, opened bool) {
	for _, h := range helps {
		if h.Department == id && h.Helps == m.department {
			return true, h.Opened
		}
	}
	return false, false
}

// withHelper turns the form to starting a department's help, or to ending it if staff started it.
func (m Model) withHelper(id plan.DepartmentID) Model {
	m.form.helper, m.deed = id, helping
	if _, opened := m.helpsNow(id, m.office.Queue.HelpingNow(m.now)); opened {
		m.deed = helpOver
	}
	return m
}

func (m Model) helpPairs() []string {
	helper, _ := m.office.Queue.Plan.Department(m.form.helper)
	helped, _ := m.office.Queue.Plan.Department(m.department)
	return []string{"Helper", m.shortName(helper), "Helped", m.shortName(helped)}
}

func (m Model) overflow(on bool) []office.Command {
	return []office.Command{queue.OpenOverflow{Department: m.form.helper, Helps: m.department, On: on}}
}

// toHelp returns the decision to start overflow.
func (m Model) toHelp() decision {
	if m.form.helper == "" {
		return decision{fault: phrase.T("now.fault_helper")}
	}
	return decision{
		effects:  []phrase.Text{phrase.T("now.effect.help", m.helpPairs()...), phrase.T("now.effect.help_until")},
		commands: m.overflow(true), done: phrase.T("now.done.help", m.helpPairs()...),
		back: m.overflow(false), undone: phrase.T("now.done.help_over", m.helpPairs()...),
	}
}

// toEndHelp returns the decision to stop overflow.
func (m Model) toEndHelp() decision {
	return decision{
		effects:  []phrase.Text{phrase.T("now.effect.help_over", m.helpPairs()...)},
		commands: m.overflow(false), done: phrase.T("now.done.help_over", m.helpPairs()...),
		back: m.overflow(true), undone: phrase.T("now.done.help", m.helpPairs()...),
	}
}
