package flow

import (
	"slices"

	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/text/textmatch"
	"okienko/internal/ui/screen"
	"okienko/office/queue"
)

// needs lists the assistance needs in display order.
var needs = []queue.Need{
	queue.WriteAndSpeakSlowly, queue.SignLanguage, queue.HearingLoop, queue.TimeToWalk,
	queue.GroundFloor, queue.FetchMe, queue.LargePrint, queue.WithoutVoice,
}

// askNeeds asks for a ticket's assistance needs.
func (m Model) askNeeds(id queue.TicketID) (Model, []Intent) {
	t, _ := m.office.Ticket(id)
	if m, _ = m.askAbout(needing, id); m.ask.hasInput() {
		return m, nil
	}
	m.ask.needs, m.ask.page = slices.Clone(t.Needs), needsPage
	return m, nil
}

// askNeedsHere asks for the needs of the ticket being issued, or else of the one that notable
// returns.
func (m Model) askNeedsHere() (Model, []Intent) {
	if m.ask.about != issuing {
		return m.askNeeds(m.noteTarget())
	}
	return m.turnPage(needsPage, ""), nil
}

// needsFound returns the needs that match the typed text.
func (m Model) needsFound() []queue.Need {
	return slices.DeleteFunc(slices.Clone(needs), func(n queue.Need) bool {
		return !m.knows(queue.NoteTicket{Needs: []queue.Need{n}}) || !textmatch.Begins(i18n.Say(m.lang, needText(n)), m.ask.typed)
	})
}

func needText(n queue.Need) phrase.Text { return phrase.T("desk.need." + string(n)) }

func (m Model) needsShown() []Choice {
	var all []Choice
	for _, n := range m.needsFound() {
		all = append(all, Choice{
			ID: string(n), Letter: decimal(1 + slices.Index(needs, n)), Text: needText(n),
			On: slices.Contains(m.ask.needs, n),
		})
	}
	return all
}

// tick toggles a need.
func (m Model) tick(n queue.Need) Model {
	list := slices.Clone(m.ask.needs)
	if i := slices.Index(list, n); i >= 0 {
		list = slices.Delete(list, i, i+1)
	} else {
		list = append(list, n)
	}
	m.ask.needs, m.ask.typed, m.ask.at, m.ask.aimed = list, "", 0, false
	return m
}

// tickByNumber toggles the need whose number was typed.
func (m Model) tickByNumber() Model {
	for i, n := range needs {
		if m.ask.typed == decimal(i+1) && m.knows(queue.NoteTicket{Needs: []queue.Need{n}}) {
			return m.tick(n)
		}
	}
	return m
}

// sayNeeds toggles the selected need, or submits the answer if none is selected.
func (m Model) sayNeeds() (Model, []Intent) {
	if m.ask.aimed {
		if found := m.needsFound(); m.ask.at < len(found) {
			return m.tick(found[m.ask.at]), nil
		}
		return m, nil
	}
	if m.ask.about == issuing {
		return m.turnBack(), nil
	}
	list := m.ask.needs
	if list == nil {
		list = []queue.Need{} // an empty list clears them
	}
	return m.send(queue.NoteTicket{Desk: m.seat.desk, Ticket: m.ask.ticket, Needs: list})
}

// needingShown returns the prompt for assistance needs.
func (m Model) needingShown() Line {
	yes, field := m.item(Accept), m.field("desk.ask_needs_new", "")
	yes.Primary, yes.Label = true, phrase.T("desk.do.keep")
	if m.ask.aimed {
		yes.Label = phrase.T("desk.do.tick")
	}
	if t, known := m.office.Ticket(m.ask.ticket); known {
		field = m.field("desk.ask_needs", t.Number())
	}
	return Line{Field: field, Items: []screen.Item{yes, m.cancelItem()}}
}
