package calendareditor

import (
	"okienko/apps/admin/flow/section"
	"okienko/internal/text/phrase"
)

// Warnings returns a reminder for each entry that has begun and applies until further notice, if
// the user may end that entry.
func (m Model) Warnings(w section.Env) (all []section.Warning) {
	m.env = w
	today := m.today()
	for i := range m.plan.Calendar {
		e := &m.plan.Calendar[i]
		if !e.AwaitsEnd() || today.Before(e.When.Bounds().From) {
			continue
		}
		mayEdit := w.Forbids(m.commandFor(change{from: *e, to: *e})) == nil
		if !mayEdit {
			continue
		}

		item := entryItem + string(e.ID)
		link := section.Link("dates.do_end", section.Hours, item)
		reminder := section.NewWarning(item, section.Notice, phrase.T("dates.still_holds", "Entry", m.wording().describe(*e, m.today())), link)
		reminder.IsLongTerm = true
		all = append(all, reminder)
	}
	return all
}
