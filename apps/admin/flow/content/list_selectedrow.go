package content

import (
	"slices"

	"okienko/apps/admin/flow/cancelform"
	"okienko/internal/text/calendartext"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/office/signage"
)

// A programme is an item with a list of events. The list of items can show those events as rows of
// their own, so that a single event can be found and cancelled.

// chosenRow is the row of a programme that is selected in the list, if any.
type chosenRow struct {
	key   string // see cancelform.Key; empty if no row is selected
	isNew bool   // the preview has yet to turn to it
}

// find returns the chosen row of a programme, or false if none is chosen or the programme has lost it.
func (r chosenRow) find(o cancelform.Env, id signage.ItemID) (signage.Announcement, bool) {
	item, known := o.Signage.Item(id)
	if !known || r.key == "" {
		return signage.Announcement{}, false
	}
	return o.Row(item, r.key)
}

// listRow returns a programme's row for the list of items, which shows it if it is cancelled,
// selected or searched for.
func (r chosenRow) listRow(o cancelform.Env, a signage.Announcement, status page.Cell) page.Row {
	if a.IsCancelled() {
		status.Text = phrase.T("calloff.status")
		status.Tone = page.Strong
	}

	key, end := cancelform.Key(a), a.Row.ListedUntil()
	lastDay, _ := localTime{o.Zone}.dayAndClock(end, dayEnd)
	until := page.Cell{Text: phrase.Literal(calendartext.FormatDate(lastDay)), Order: int64(end)}
	return page.Row{
		ID:                  rowHit + key,
		Glyph:               kindGlyphs[signage.Events],
		Text:                phrase.Literal(o.DatedTitle(a)),
		On:                  key == r.key,
		HiddenUnlessMatched: !a.IsCancelled(),
		Cells:               []page.Cell{status, until, {Text: phrase.T("calloff.row")}},
	}
}

// slideWith returns the index of the slide that lists an event, or zero.
func slideWith(all []signage.Slide, e signage.Event) int {
	isSought := func(one signage.Event) bool { return one.Title == e.Title && one.From == e.From }
	for i, s := range all {
		for _, row := range s.Content.Data.Events {
			if slices.ContainsFunc(s.Agenda.Occurrences(row), isSought) {
				return i
			}
		}
	}
	return 0
}
