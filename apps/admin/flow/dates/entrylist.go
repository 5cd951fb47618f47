package dates

import (
	"slices"

	"okienko/apps/admin/flow/builder"
	"okienko/internal/text/hours"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/office/calendar"
	"okienko/office/plan"
)

// wordedEntry is a stored entry as the list says it.
type wordedEntry struct {
	plan.CalendarEntry
	days, effect string
}

// wordEntries returns the calendar's entries and the plan's older ones, by their first days.
func (m *Model) wordEntries() []wordedEntry {
	all := builder.Map(slices.Concat(m.plan.Calendar, m.plan.OldEntries()), m.worded)
	slices.SortStableFunc(all, func(a, b wordedEntry) int { return a.When.Bounds().From.Compare(b.When.Bounds().From) })
	return all
}

func (m *Model) worded(e plan.CalendarEntry) wordedEntry {
	lang := m.win.Lang
	return wordedEntry{e, hours.When(e.When, m.today(), lang), hours.Effect(m.plan, e, lang, hours.In(lang))}
}

func (m *Model) sentenceOf(e plan.CalendarEntry) string {
	w := m.worded(e)
	return w.days + " · " + w.effect
}

// entryList lists the entries of the chosen days, or else all that still do something. Each leads to its form.
func (pb *pageBuilder) entryList() {
	chosen, today := pb.form.period(), pb.today()
	head, empty := "dates.coming", "dates.none_coming"
	if chosen.Days != nil {
		head, empty = "dates.on_these_days", "dates.none_on_these_days"
	}
	var rows []page.Row
	for i := range pb.entries {
		e := &pb.entries[i]
		isOver := e.When.EndsBefore(today)
		stillCloses := isOver && e.What == plan.OfferedOnly
		if chosen.Days == nil && isOver && !stillCloses || chosen.Days != nil && !overlap(chosen, e.When) || !pb.isInScope(&e.CalendarEntry) {
			continue
		}
		effect := phrase.Words(e.effect)
		if stillCloses {
			effect = phrase.T("dates.season_over", "Entry", e.effect)
		}
		rows = append(rows, page.Row{ID: string(e.ID), Text: phrase.Words(e.days), Order: int64(i), Cells: builder.Cells(effect)})
	}
	open := func(i int) { pb.openEntry(plan.CalendarEntry{ID: plan.EntryID(rows[i].ID)}) }
	pb.Table("entered", rows, open, "dates.days", head).Empty = phrase.T(empty)
}

func overlap(a, b calendar.Period) bool {
	for d := range a.Dates(b.Bounds().From, searchDays) {
		if b.Has(d) || b.EndsBefore(d) {
			return b.Has(d)
		}
	}
	return false
}
