package flow

import (
	"slices"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/screen"
	"okienko/office/plan"
	"okienko/office/queue"
)

// parkReasons returns the reasons for parking in cycling order, starting with none. Free text is not
// allowed, because reasons stay in the history.
func (m Model) parkReasons() []string {
	all := []string{""}
	for _, r := range m.office.Plan.Parking() {
		all = append(all, string(r.ID))
	}
	return all
}

func (m Model) nextWhy() Model {
	all := m.parkReasons()
	m.ask.why, m.ask.aimed = all[(slices.Index(all, m.ask.why)+1)%len(all)], false
	return m
}

// whyText returns the text of a parking reason. The default reasons are in the catalogue.
func (m Model) whyText(id string) (phrase.Text, bool) {
	r, known := m.office.Plan.ParkReason(plan.ReasonID(id))
	if known && r.Name == (plan.Names{}) {
		return phrase.T("desk.why." + id), true
	}
	return phrase.Words(r.Name.In(m.lang)), known
}

// whysShown returns the reasons as choices, or nil in the bar.
func (m Model) whysShown() []Choice {
	var all []Choice
	if m.thin {
		return nil
	}
	for _, id := range m.parkReasons()[1:] {
		text, _ := m.whyText(id)
		all = append(all, Choice{ID: id, Glyph: "pause", Text: text, On: id == m.ask.why})
	}
	return all
}

// tickWhy toggles the selected reason.
func (m Model) tickWhy() Model {
	all := m.whysShown()
	if !m.ask.aimed || m.ask.at >= len(all) {
		return m
	}
	why := all[m.ask.at].ID
	if why == m.ask.why {
		why = ""
	}
	m.ask.why, m.ask.aimed = why, false
	return m
}

// parkShown returns the question how long to park a ticket. The bar has no space for the other
// options.
func (m Model) parkShown() Line {
	t, _ := m.office.Ticket(m.ask.hand)
	l := Line{Text: phrase.T("desk.ask_park", "Number", t.Number())}
	for _, a := range []Action{Park5, Park15, Park30, Park60} {
		it := m.item(a)
		it.Label = minutesText(int(parkings[a].Minutes()))
		l.Items = append(l.Items, it)
	}
	l.Items = append(l.Items, m.item(ParkBack))
	if !m.thin {
		mine, why := m.item(ParkMine), m.item(ParkWhy)
		mine.Role, mine.On = screen.Toggle, m.ask.mine
		// The reason is ticked in the list; naming it here would shift the duration buttons.
		l.Items = append(l.Items, mine, why)
	}
	l.Items = append(l.Items, m.cancelItem())
	return l
}

// aside returns the mark with a parked ticket's reason.
func (m Model) aside(t queue.Ticket) []Mark {
	text, known := m.whyText(t.ParkedReason)
	if t.Phase != queue.Parked || !known {
		return nil
	}
	return []Mark{{Glyph: "pause", Text: text}}
}
