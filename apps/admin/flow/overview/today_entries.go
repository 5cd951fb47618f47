package overview

import (
	"slices"
	"strings"

	"okienko/apps/admin/flow/section"
	"okienko/internal/text/hourstext"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
	"okienko/office/plan"
)

// Calendar entries, such as a closure or an absence, often explain why a queue behaves unusually. So
// the overview and a department's page name today's entries in notes above their tables.

// maxNamedEntries is how many of today's entries a note names. It counts the rest, so that the queues stay in sight.
const maxNamedEntries = 3

// entryNotes returns up to two notes about the calendar entries for which isRelevant is true. One
// names the entries that wait for somebody to end them, and the other names today's other temporary
// entries.
func (pb *pageBuilder) entryNotes(isRelevant func(*plan.CalendarEntry) bool) (notes []page.Block) {
	var endless, todays []*plan.CalendarEntry
	p := &pb.office.Queue.Plan
	today := pb.planned.Date
	for i := range p.Calendar {
		e := &p.Calendar[i]
		switch {
		case e.AwaitsEnd() && e.When.Bounds().Has(today) && isRelevant(e):
			endless = append(endless, e)
		case e.When.Has(today) && !e.IsLasting() && isRelevant(e):
			todays = append(todays, e)
		}
	}

	if endless != nil {
		notes = append(notes, pb.entryNote("no_end", "now.entries_no_end", endless, len(endless)))
	}
	if todays != nil {
		notes = append(notes, pb.entryNote("entries", "now.entries_today", todays, maxNamedEntries))
	}
	return notes
}

// entryNote returns a note that names up to maxNamed entries. Its button opens the entry if there
// is only one, and the calendar otherwise.
func (pb *pageBuilder) entryNote(id, key string, entries []*plan.CalendarEntry, maxNamed int) page.Block {
	var texts []string
	for _, e := range entries[:min(len(entries), maxNamed)] {
		brief := *e
		if e.What != plan.OnlySentence {
			brief.Sentence = plan.Names{}
		}
		texts = append(texts, hourstext.Effect(&pb.office.Queue.Plan, brief, pb.lang, hourstext.NamesIn(pb.lang)))
	}
	text := strings.Join(texts, " · ")
	if more := len(entries) - maxNamed; more > 0 {
		text = pb.localize(phrase.T("review.more_names", "Names", text, "Number", itoa(more)))
	}

	label := "frame.hours"
	open := Intent(section.Open{NavItem: section.Hours})
	if len(entries) == 1 {
		label = "usual.do_entry"
		open = section.OpenCalendarEntry{Entry: *entries[0]}
	}
	button := pb.Button(id, phrase.T(label), func() { pb.intents = []Intent{open} })

	return page.Block{
		Kind:  page.Note,
		ID:    "note_" + id,
		Glyph: "calendar",
		Text:  phrase.T(key, "Entries", text),
		Items: []screen.Item{button},
	}
}

// isAboutQueues reports whether an entry names anything but units, which have no queues.
func isAboutQueues(e *plan.CalendarEntry) bool {
	who := e.Who
	who.Units = nil
	return !who.IsZero()
}

// isAboutDepartment reports whether an entry names the shown department or a part of it, also as a stand-in or an exception.
func (m Model) isAboutDepartment(e *plan.CalendarEntry) bool {
	// This copy has no exceptions and includes the stand-ins, so ServicesOf finds every service that is touched.
	all := plan.CalendarEntry{Who: e.Who}
	all.Who.Desks = slices.Concat(e.Who.Desks, e.StandIns)
	return slices.ContainsFunc(m.office.Queue.Plan.ServicesOf(all), func(id plan.ServiceID) bool {
		return m.departmentOf(id) == m.department
	})
}
