package cancelform

import (
	"slices"
	"strconv"
	"strings"

	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/screen"
	"okienko/office/plan"
	"okienko/office/signage"
)

// A cancelled event may also be listed in a table on the screens, such as a timetable of classes. This
// file searches the tables' cells for the event's date or words, to remind the editor of them.

// maxTables is how many tables are named at once. Each has a button.
const maxTables = 3

// SuggestTables warns of the unit's tables that seem to list some of the cancelled events. A
// table's row cannot be marked as cancelled, so the table has to be edited. open does that, and is
// nil if the user may not.
func (o Env) SuggestTables(b *builder.Builder, events []signage.Announcement, open func(signage.Item)) {
	var names []string
	var buttons []screen.Item
	for _, i := range slices.Backward(o.Signage.Items) {
		if len(names) == maxTables || !o.tableMentions(i, events) {
			continue
		}
		name := shownContent(i).MainTitle()
		names = append(names, i18n.Localize(o.Lang, phrase.T("calloff.quoted", "Title", name)))
		if open != nil {
			id := "edit_table" + strconv.Itoa(len(buttons))
			buttons = append(buttons, b.Button(id, phrase.T("cells.edit_table", "Title", name), func() { open(i) }))
		}
	}

	if len(names) == 0 {
		return
	}
	b.Warning(phrase.T("cells.still_in_table", "Names", strings.Join(names, ", ")))
	if len(buttons) > 0 {
		b.Actions("tables", buttons...)
	}
}

// Cancelled returns an item's cancelled announcements that are not over: the item itself, or some
// of its rows.
func (o Env) Cancelled(i signage.Item) []signage.Announcement {
	return slices.DeleteFunc(o.announcements(i), func(a signage.Announcement) bool { return !a.IsCancelled() })
}

// tableMentions reports whether i is a published table of the events' unit, with a row that
// mentions one of them.
func (o Env) tableMentions(i signage.Item, events []signage.Announcement) bool {
	isUnitsTable := len(events) > 0 && i.Unit == events[0].Item.Unit && i.Live != nil && i.Live.Content.Kind == signage.Table
	if !isUnitsTable || !o.IsPublished(i) {
		return false
	}

	c := &i.Live.Content
	return slices.ContainsFunc(c.Data.Table.Rows, func(cells []string) bool {
		return slices.ContainsFunc(events, func(a signage.Announcement) bool { return o.rowMentions(cells, string(c.Main()), a) })
	})
}

// cancelledWords are the words with which an editor marks a row as cancelled, in each language.
var cancelledWords = plan.Names{PL: "odwołane", EN: "cancelled", UK: "скасовано"}

// rowMentions reports whether a table's row seems to be about an event, and does not yet say that
// it is cancelled. If both have dates, only the day counts. Otherwise they must share words. A row
// without a date, such as a fee, needs more than one, unless the title is a single word.
func (o Env) rowMentions(cells []string, lang string, a signage.Announcement) bool {
	text := strings.Join(cells, "\n")
	if hasWordOf(text, cancelledWords.In(lang)) {
		return false
	}

	words := strings.Fields(title(a))
	shared := len(slices.DeleteFunc(slices.Clone(words), func(word string) bool { return !hasWordOf(text, word) }))
	switch {
	case len(daysIn(text)) == 0:
		return shared > 1 || (shared == 1 && len(words) == 1)
	case isUndated(a):
		return shared > 0
	}

	day := startTime(a).Time().In(o.Zone)
	return slices.ContainsFunc(cells, func(cell string) bool { return namesDay(cell, day) })
}
