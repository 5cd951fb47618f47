package flow

import (
	"slices"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/screen"
	"okienko/office/people"
	"okienko/office/plan"
	"okienko/office/queue"
)

// longestNote is the queue's limit on a note in bytes, less the encryption overhead.
const longestNote = 4<<10 - 64

// NotEncrypted reports that a command was not sent, because this computer does not have the day's
// note key yet.
type NotEncrypted struct{ Tag string }

// notSealed restores the input so that it can be sent again.
func (m Model) notSealed(n NotEncrypted) Model {
	if n.Tag != m.pending.tag || m.pending.none() {
		return m
	}
	m = m.saveDraft()
	m.ask, m.pending = m.pending.asked, sent{}
	m.line = warn("desk.line_not_sealed")
	return m
}

// decryptNotes decrypts the notes in s, which must be a copy. Notes that cannot be decrypted become
// empty.
func (m Model) decryptNotes(s *queue.State, day people.Secret) *queue.State {
	if m.cfg.Opens == nil {
		return s
	}
	for i := range s.Tickets {
		t := &s.Tickets[i]
		t.Notes = slices.Clone(t.Notes)
		for j, n := range t.Notes {
			text, _ := m.cfg.Opens(day, t.ID, n.Text)
			t.Notes[j].Text = queue.Sealed(text)
		}
	}
	return s
}

// cut truncates text to at most the given number of bytes, at a rune boundary.
func cut(text string, most int) string {
	for len(text) > most {
		runes := []rune(text)
		text = string(runes[:len(runes)-1])
	}
	return text
}

// truncateRunes truncates text to the given number of runes.
func truncateRunes(text string, most int) string {
	if runes := []rune(text); len(runes) > most {
		return string(runes[:most])
	}
	return text
}

// noteTarget returns the ticket that the Note key acts on: the focused one, the one in hand, or the
// next.
func (m Model) noteTarget() queue.TicketID {
	if t, ok := m.focused(); ok {
		return t.ID
	}
	if t, busy := m.hand(); busy {
		return t.ID
	}
	t, _ := m.nextTicket()
	return t.ID
}

// write saves the typed note.
func (m Model) write() (Model, []Intent) {
	if m.ask.typed == "" {
		m.ask = ask{}
		return m, nil
	}
	return m.send(queue.NoteTicket{Desk: m.seat.desk, Ticket: m.ask.ticket, Note: queue.Sealed(m.ask.typed)})
}

// noteInHand returns the unsent note on the ticket in hand, which is saved when the visit
// finishes.
func (m Model) noteInHand() queue.Sealed {
	if t, busy := m.hand(); busy && m.ask.about == noting && m.ask.ticket == t.ID {
		return queue.Sealed(m.ask.typed)
	}
	return nil
}

// writeAlong switches the field to the attached note.
func (m Model) writeAlong() Model {
	return m.turnPage(notePage, m.ask.note)
}

// written stores the attached note and returns to the main page.
func (m Model) written() Model {
	m.ask.note = m.ask.typed
	return m.turnBack()
}

// alongShown returns the prompt for the attached note.
func (m Model) alongShown(label string, t queue.Ticket) Line {
	yes := m.item(Accept)
	yes.Primary = true
	return Line{Field: m.field(label, t.Number()), Items: []screen.Item{yes, m.cancelItem()}}
}

// noteOf formats a note with its author and time.
func (m Model) noteOf(n queue.Note) phrase.Text {
	if len(n.Text) == 0 {
		return phrase.T("desk.note_closed", "Clerk", n.By, "Time", m.clock(n.At))
	}
	return phrase.T("desk.note", "Clerk", n.By, "Time", m.clock(n.At), "Text", string(n.Text))
}

// noteLines returns a ticket's notes, newest first.
func (m Model) noteLines(t queue.Ticket) []phrase.Text {
	var all []phrase.Text
	if !m.mayDo(plan.SeeNotes) {
		return nil
	}
	for i := len(t.Notes) - 1; i >= 0; i-- {
		all = append(all, m.noteOf(t.Notes[i]))
	}
	return all
}

// notesShown returns a ticket's existing notes, shown while a new one is written.
func (m Model) notesShown() []Choice {
	t, _ := m.office.Ticket(m.ask.ticket)
	var all []Choice
	for i := len(t.Notes) - 1; i >= 0; i-- {
		n := t.Notes[i]
		all = append(all, Choice{
			ID: decimal(i), Glyph: "document", Text: phrase.Words(string(n.Text)),
			Detail: phrase.Words(n.By), End: phrase.Words(m.clock(n.At)), Off: true,
		})
	}
	return all
}

// needInstructions returns instructions for calling and meeting a ticket's holder. They never state the
// reason.
func (m Model) needInstructions(t queue.Ticket) []phrase.Text {
	var all []phrase.Text
	for _, n := range t.Needs {
		how := phrase.T("desk.how." + string(n))
		if n == queue.TimeToWalk {
			how = phrase.Plural("desk.how.time_to_walk", max(1, m.office.Plan.Rules.AbsentPauseSlow))
		}
		all = append(all, how)
	}
	return all
}
