package flow

import (
	"time"

	"okienko/internal/page"
	"okienko/internal/phrase"
	"okienko/internal/screen"
	"okienko/office/queue"
)

// outageShownFor is how long the overview tells that the web pages could not book: a working day.
const outageShownFor = 8 * time.Hour

// bookingNotes returns the most pressing matter about residents' appointments. The next one takes its
// place once it is dealt with, so that the queues stay in sight.
func (m Model) bookingNotes() []page.Block {
	c := m.watch.Calendar()
	note := func(id string, text phrase.Text, label, glyph string) []page.Block {
		return []page.Block{
			{Kind: page.Note, ID: id + "_note", Weight: page.Warning, Text: text},
			{Kind: page.Actions, Items: []screen.Item{page.Button(id, phrase.T(label), glyph)}},
		}
	}
	if c.Flood() != 0 {
		return note(floodID, phrase.T("flood.note", "When", m.dateAndTime(c.Flood())), "flood.do_open", "calendar")
	}
	if stranded := m.strandedNote(); stranded != nil {
		return stranded
	}
	if n := len(c.Unreached(m.now)); n > 0 {
		return note(unreachedID, phrase.Plural("unreached.note", n), "displaced.do_open", "phone")
	}
	return m.outageNote()
}

// outageNote tells when the web pages could not book.
func (m Model) outageNote() []page.Block {
	o := m.watch.Calendar().Outage()
	if o.To == 0 || m.now.Since(o.To) > outageShownFor {
		return nil
	}
	text := phrase.T("outage.note", "From", m.dateAndTime(o.From), "To", m.dateAndTime(o.To))
	return []page.Block{{Kind: page.Note, ID: "outage_note", Weight: page.Warning, Glyph: "globe", Text: text}}
}

func (m Model) dateAndTime(at queue.Moment) string { return m.date(at) + " " + m.clock(at) }

// copiesAlarm warns while one running computer alone stores contacts or pictures, which the log does not hold.
func (m Model) copiesAlarm() []page.Block {
	if m.holderAlarm() != nil {
		return nil // it has the same remedy
	}
	var names []string
	for _, one := range m.list() {
		if c, _ := m.condition(one.ID); one.Keeps && one.Trusted() && c.Reachable {
			names = append(names, nameOf(one))
		}
	}
	if len(names) != 1 || !m.contact.Current || !m.watch.Calendar().HasContacts() && !m.office.pictures {
		return nil
	}
	return []page.Block{{Kind: page.Note, ID: "copies_alarm", Weight: page.Warning, Glyph: "warning", Text: phrase.T("copies.alarm", "Name", names[0])}}
}
