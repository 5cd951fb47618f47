package content

import (
	"maps"

	"okienko/internal/text/phrase"
	"okienko/office/plan"
	"okienko/office/signage"
)

// The editor has one item open at a time, in an [EditBuffer]. The buffer stores only what the user
// has written or chosen. A control writes into it and then calls markChanged, which computes all
// that follows from it (see [officeView.derived]) and records it as an unsaved draft.

// editedItem is a buffer together with the office that it is meant for. Its methods read or change
// only the buffer, and need not be about the item that is open.
type editedItem struct {
	buffer *EditBuffer
	office *officeView
}

// editor opens and closes the edited item, and records its changes.
type editor struct {
	editedItem

	approval *approval
	ids      *idSource
	route    *route
	unsaved  *draftStore
	list     *itemList
}

// markChanged must be called after each change of the open buffer.
func (ed *editor) markChanged() {
	*ed.buffer = ed.keep(*ed.buffer)
	ed.route.nav.ClearNotice()
}

// finishChange ends a change that may have been refused. It shows the problem if there is one, and
// otherwise marks the buffer as changed.
func (ed *editor) finishChange(problem phrase.Text) {
	if !problem.Empty() {
		ed.route.nav.Warn(problem)
		return
	}
	ed.markChanged()
}

// keep records a changed buffer as the user's unsaved draft, and returns it as it was recorded.
func (ed *editor) keep(changed EditBuffer) EditBuffer {
	w := ed.office.derived(changed)

	// These two last only until the next change.
	w.IsNewRow = false
	w.removal = nil

	ed.unsaved.store(ed.office.owner, w)
	return w
}

// derived returns a buffer with every value computed anew that follows from the user's choices.
func (ov *officeView) derived(w EditBuffer) EditBuffer {
	it := editedItem{buffer: &w, office: ov}
	w.Edition.Schedule.Until, w.Edition.ForEver = it.derivedEnd()
	w.Edition.NewDate = w.Edition.NewDate && it.offersNewDate()

	w = ov.withWeb(w)
	w = ov.withConsentRecords(w)
	return w.withoutStaleLines()
}

// openEditor opens a copy of a buffer, at the tab and row where it was left.
func (ed *editor) openEditor(w EditBuffer) {
	*ed.buffer = ed.office.withWeb(w.clone())

	ed.route.open(pageList) // closes other pages, so that "Back" leads from the editor to the list
	ed.route.open(pageEdit)
	if w.List != "" {
		ed.route.open(pageRow)
	}
}

// goHome closes the editor and returns to the list, where the edited item is selected.
func (ed *editor) goHome() {
	_, unsaved := ed.unsaved.unsavedBuffer(ed.buffer.Item)
	if ed.buffer.Item != "" {
		ed.list.choose(ed.buffer.Item, unsaved)
	}
	ed.route.open(pageList)
	*ed.buffer = EditBuffer{}
}

// beginItem opens the editor with a new item.
func (ed *editor) beginItem(k signage.Kind) { ed.openEditor(ed.newBuffer(k)) }

// newBuffer returns a new item for the screens of the user's unit.
func (ed *editor) newBuffer(k signage.Kind) EditBuffer {
	unit := ed.office.homeUnit(ed.list.unit)
	c := signage.Content{Kind: k, Language: signage.Variant(ed.office.plan.Language)}
	if k == signage.Hours || k == signage.Weather || k == signage.Air { // their name says all there is to say
		*c.Title.At(c.Main()) = kindTitle(&c)
	}
	c.Style = ed.office.firstStyle(c, unit)

	edition := signage.Edition{Content: c, Audience: ed.office.newAudience(unit)}
	w := bufferOf(signage.Ref{Item: ed.ids.newID()}, unit, edition, endImplied)
	w.HasDefaultStyle = true
	return ed.office.derived(w)
}

// edit opens a stored item in the editor, with the user's unsaved changes if there are any.
func (ed *editor) edit(item signage.Item) {
	w, found := ed.unsaved.unsavedBuffer(item.ID)
	if !found {
		ed.openEditor(ed.office.bufferOfItem(item.Ref(), item))
		return
	}

	// Valid input is formatted anew from the edition, since "tomorrow" may be another day by now.
	w = w.clone()
	maps.DeleteFunc(w.Typed, func(_ string, t TypedText) bool { return t.Error.Empty() })
	ed.openEditor(ed.office.derived(w))
}

// bufferOfItem returns a buffer with an item's newest edition, which will be saved as ref.
func (ov *officeView) bufferOfItem(ref signage.Ref, item signage.Item) EditBuffer {
	end := savedEnd(item.Edition())
	if ov.hasImpliedEnd(item) {
		end = endImplied
	}
	return ov.withConsentRecords(bufferOf(ref, item.Unit, *item.Edition(), end))
}

// duplicate opens a copy of an edition as a new item. If the user may not write for unit, the copy
// moves to the user's own unit and its screens.
func (ed *editor) duplicate(unit plan.UnitID, e signage.Edition, end endChoice) {
	e.NewDate = false
	own := ed.office.homeUnit(unit)
	if own != unit {
		e.Audience = signage.Audience{Units: []plan.UnitID{own}}
		e.Content.Closes = false
	}

	w := bufferOf(signage.Ref{Item: ed.ids.newID()}, own, e, end)
	w.CopyOf = &e.Content
	ed.openEditor(w)
	ed.markChanged()
}
