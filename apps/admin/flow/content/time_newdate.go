package content

import (
	"okienko/internal/text/phrase"
	"okienko/office/signage"
)

// People who have seen an invitation do not read it again, so they would miss a corrected date. The
// form therefore offers the stamp "New date". It never sets the stamp by itself, since the
// correction may only fix a slip that nobody has seen.

// movedEvent returns the published content of the edited item, and whether the user has given its
// event another beginning.
func (it editedItem) movedEvent() (published signage.Content, isMoved bool) {
	item, _ := it.office.signage.Item(it.buffer.Item)
	if item.Live == nil {
		return published, false
	}

	was, is := item.Live.Content, it.buffer.Edition.Content
	isReplaced := was.At != is.At || was.Timing.AsTyped != is.Timing.AsTyped
	return was, hasBeginning(was) && hasBeginning(is) && isReplaced
}

func hasBeginning(c signage.Content) bool { return c.At != 0 || c.Timing.AsTyped != "" }

// offersNewDate reports whether the edited item may have the stamp: its event has moved, or it was
// saved with the stamp.
func (it editedItem) offersNewDate() bool {
	item, _ := it.office.signage.Item(it.buffer.Item)
	wasStamped := item.Revision > 0 && item.Edition().NewDate
	_, isMoved := it.movedEvent()
	return wasStamped || isMoved
}

// newDateCheckbox adds the stamp's tick box, if the stamp is offered.
func (pb *editorPages) newDateCheckbox() {
	ed := pb.editor
	if !ed.offersNewDate() {
		return
	}

	check := pb.Checkbox("new_date", "editor.field.new_date", ed.buffer.Edition.NewDate, func(on bool) {
		ed.buffer.Edition.NewDate = on
		ed.markChanged()
	})
	if published, isMoved := ed.movedEvent(); isMoved {
		check.Hint = phrase.T("editor.new_date_hint", "When", pb.office.typedPeriod(published))
	}
}
