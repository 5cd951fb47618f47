package cancelform

import (
	"slices"

	"okienko/office/signage"
)

// After an editor has cancelled or restored some announcements, a notice offers to undo that. An item's
// Before is the item as it was before its last change, and a remark is the editor's note on why an
// event is cancelled.

// UndoCommand returns the command that reverses done, which has succeeded. ok is false if an item
// has changed since, or if done has replaced an earlier cancellation of a single day. If done has
// restored something, the result cancels it again, with the day and the remark that it had before.
func (o Env) UndoCommand(done signage.CancelItems) (undo signage.CancelItems, ok bool) {
	undo.Restore = !done.Restore
	undo.For = done.For
	for _, target := range done.Items {
		target.Revision++ // the command itself has raised the item's revision by one
		item, _ := o.Signage.Item(target.Item)
		if item.Ref() != target.Ref {
			return undo, false
		}

		formerDay := item.Before.Cancelled.Day
		if !done.Restore && !formerDay.IsZero() { // restoring would not bring back the day that was replaced
			return undo, false
		}

		target.Remark = ""
		target.Day = formerDay
		if done.Restore {
			target.Remark = formerRemark(item, target.Rows)
		}
		undo.Items = append(undo.Items, target)
	}
	return undo, true
}

// formerRemark returns the remark that an item or its rows had before the last change. It returns
// "" if the rows had different remarks.
func formerRemark(i signage.Item, rows []signage.Event) string {
	i.Version = *i.Before
	if len(rows) == 0 {
		return signage.Announcement{Item: i}.Remark().Text
	}
	textOf := func(row signage.Event) string { return signage.Announcement{Item: i, Row: row}.Remark().Text }
	if slices.ContainsFunc(rows, func(row signage.Event) bool { return textOf(row) != textOf(rows[0]) }) {
		return ""
	}
	return textOf(rows[0])
}
