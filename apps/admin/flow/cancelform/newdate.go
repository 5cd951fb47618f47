package cancelform

import (
	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/office/signage"
)

// NewDatePrompt asks an editor who has changed a cancelled event whether it now takes place.
// The change may be a postponement, or only a correction.
type NewDatePrompt struct {
	Save     signage.SaveItem // the edit that waits for the answer
	DoneText phrase.Text      // the notice to show once it is saved
}

// IsNeeded reports whether the edit moves a cancelled item, or would remove the mark from a
// cancelled row.
func (q NewDatePrompt) IsNeeded(o Env) bool {
	item, known := o.Signage.Item(q.Save.Item)
	return known && (item.MovesCancelled(&q.Save.Edition) || len(o.Signage.UnmarkedBy(item, &q.Save.Edition, o.Now)) > 0)
}

// Build adds the question and its answers to a page. No answer has a shortcut,
// so that a double press of the key that saves cannot answer the question unread.
func (q NewDatePrompt) Build(b *builder.Builder, o Env, send func(signage.SaveItem)) {
	answer := func(id string, c signage.SaveItem) {
		b.FooterButton(b.Button(id, phrase.T("calloff.do."+id), func() { send(c) }), "")
	}
	item, known := o.Signage.Item(q.Save.Item)
	if !known {
		return
	}

	if item.MovesCancelled(&q.Save.Edition) {
		edited := signage.Item{Version: signage.Version{Draft: &q.Save.Edition}}
		b.Heading(phrase.Literal(o.DatedTitle(signage.Announcement{Item: edited})))
		b.Warning(phrase.T("calloff.moved"))
		reinstated := q.Save
		reinstated.Edition.Reinstates = item.Cancelled.At
		answer("still_cancelled", q.Save)
		answer("takes_place", reinstated)
		return
	}
	// Otherwise the item is a programme, whose cancelled rows would lose their marks by being renamed or moved.
	// Each is shown with the new rows that may replace it: those with the same name or the same beginning.
	added := except(o.datesIn(item, &q.Save.Edition), o.Rows(item))
	for _, row := range o.Signage.UnmarkedBy(item, &q.Save.Edition, o.Now) {
		b.Heading(phrase.Literal(o.DatedTitle(signage.Announcement{Item: item, Row: row})))
		oldName, _ := row.Name()
		for _, a := range added {
			if name, _ := a.Row.Name(); name == oldName || a.Row.From == row.From {
				b.Body(phrase.T("calloff.row_becomes", "Name", o.DatedTitle(a)))
			}
		}
	}

	b.Warning(phrase.T("calloff.row_changed"))
	answer("takes_place", q.Save)
}
