package calendareditor

import (
	"slices"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/page"
	"okienko/office/calendar"
	"okienko/office/plan"
)

// listedEntry is a stored entry as it appears in the list below the calendar grid.
type listedEntry struct {
	plan.CalendarEntry
	text string        // its description in the window's language
	next calendar.Date // its next day, or its first if it is over
}

// listEntries returns the calendar's entries, including those in the plan's legacy fields, sorted
// by their next days.
func (m *Model) listEntries() []listedEntry {
	all := builder.Map(slices.Concat(m.plan.Calendar, m.plan.OldEntries()), m.newListedEntry)
	slices.SortStableFunc(all, func(a, b listedEntry) int { return a.next.Compare(b.next) })
	return all
}

func (m *Model) newListedEntry(e plan.CalendarEntry) listedEntry {
	for d := range e.When.Dates(m.today(), searchDays) { // only the first date is wanted, if there is one
		return listedEntry{e, m.wording().describe(e, m.today()), d}
	}
	return listedEntry{e, m.wording().describe(e, m.today()), e.When.Bounds().From}
}

// entryList lists the entries of the chosen days or, if no days are chosen, all entries that still
// have an effect. Picking a row opens the entry in the form.
func (pb *pageBuilder) entryList() {
	chosen := pb.form.period()
	today := pb.today()
	head, empty := "dates.coming", "dates.none_coming"
	if chosen.Days != nil {
		head, empty = "dates.on_these_days", "dates.none_on_these_days"
	}

	var rows []page.Row
	for i := range pb.entries {
		e := &pb.entries[i]
		isOver := e.When.EndsBefore(today)
		stillCloses := isOver && e.What == plan.OfferedOnly // a service stays closed after its season
		isListed := !isOver || stillCloses
		if chosen.Days != nil {
			isListed = overlap(chosen, e.When)
		}
		if !isListed || !pb.isInScope(&e.CalendarEntry) {
			continue
		}

		text := phrase.Literal(e.text)
		if stillCloses {
			text = phrase.T("dates.season_over", "Entry", e.text)
		}
		rows = append(rows, page.Row{ID: string(e.ID), Text: text})
	}
	// The ID is enough, since openEntry looks up the stored entry.
	open := func(i int) { pb.openEntry(plan.CalendarEntry{ID: plan.EntryID(rows[i].ID)}) }
	if rows == nil {
		pb.Note(page.Info, phrase.T(empty))
		return
	}
	pb.Rows(page.Block{Kind: page.List, ID: "entered", Text: phrase.T(head), HidesLabel: true, Rows: rows}, open)
}

// overlap reports whether two periods share a day. It searches at most [searchDays] days from the
// start of b.
func overlap(a, b calendar.Period) bool {
	for d := range a.Dates(b.Bounds().From, searchDays) {
		if b.Has(d) {
			return true
		}
		if b.EndsBefore(d) {
			return false
		}
	}
	return false
}
