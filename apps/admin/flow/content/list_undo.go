package content

import (
	"reflect"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
	"okienko/office/plan"
	"okienko/office/signage"
)

// After each action the status line shows a notice, with a button that undoes the action. Only the
// user's last action can be undone in this way, and only while nobody has changed its subject since.

// undoable is the user's last action.
type undoable struct {
	// action is an itemChange, a discardedDraft, a plan.CalendarEntry that was saved, the
	// signage.CancelItems that was sent, or nil.
	action any
	notice phrase.Text
}

// itemChange is a command that has changed one item.
type itemChange struct {
	item         signage.Ref // as the change has left it
	copied       signage.Ref // the later copy that the same change has made of item, if any
	isWithdrawal bool
}

// discardedDraft is unsaved work that the user has thrown away.
type discardedDraft struct{ buffer EditBuffer }

// offerUndo shows the notice about an action, and remembers the action.
func (il *itemList) offerUndo(action any, notice phrase.Text) {
	il.undo = undoable{action: action, notice: notice}
	il.route.nav.Inform(notice)
}

// undoLast returns the function that undoes the user's last action, or nil if it cannot be undone.
func (sv *saver) undoLast() func() {
	switch action := sv.list.undo.action.(type) {
	case itemChange:
		return sv.undoChange(action)
	case discardedDraft:
		return func() { sv.restore(action.buffer) }
	case plan.CalendarEntry:
		return sv.undoClosure(action)
	case signage.CancelItems:
		return sv.undoCancellation(action)
	}
	return nil
}

func (sv *saver) undoChange(change itemChange) func() {
	item, known := sv.office.signage.Item(change.item.Item)
	if !known || item.Ref() != change.item {
		return nil
	}

	c := signage.UndoItem{Ref: change.item}
	if change.copied.Item != "" {
		return sv.undoCopy(c, change.copied)
	}
	if !canRevert(item) || sv.office.env.Forbids(c) != nil {
		return nil
	}
	return func() { sv.sender.revert(item) }
}

// canRevert reports whether undo would change an item. It would not change a new draft, or an item
// that was only confirmed.
func canRevert(i signage.Item) bool {
	return i.Before != nil && !reflect.DeepEqual(*i.Before, i.Version)
}

func (sv *saver) undoCancellation(done signage.CancelItems) func() {
	c, ok := sv.office.announced.UndoCommand(done)
	if !ok {
		return nil
	}

	prompt := undoPrompt{command: c, done: phrase.T("calloff.undone")}
	for _, target := range c.Items {
		prompt.changed = append(prompt.changed, target.Ref)
	}
	return func() { sv.sender.undoOrAsk(prompt) }
}

// discard throws away the unsaved changes and closes the editor. The list offers to undo that.
func (sv *saver) discard() {
	w := *sv.editor.buffer
	if sv.importer.awaitsFile() {
		sv.importer.stopImport()
	}
	sv.unsaved.forget(sv.office.owner, w.Item)
	sv.editor.goHome()
	sv.list.offerUndo(discardedDraft{w}, phrase.T("editor.line_discarded"))
}

// restore opens discarded work again.
func (sv *saver) restore(w EditBuffer) {
	sv.list.undo = undoable{}
	sv.editor.openEditor(w)
	sv.editor.markChanged()
}

// undoInNotice puts "Undo" into the notice of the user's last action, while that notice is shown.
func (sv *saver) undoInNotice(pb *pageBuilder) {
	notice := sv.list.undo.notice
	if undo := sv.undoLast(); undo != nil && sv.route.showsNotice(notice) {
		pb.Page.Line = page.StatusLine{Text: notice, Action: pb.button("undo", undo)}
	}
}

// restoreItem returns the menu's item that restores discarded work once its notice has gone, or nil.
func (sv *saver) restoreItem(pb *pageBuilder) []screen.Item {
	discarded, isDiscarded := sv.list.undo.action.(discardedDraft)
	if !isDiscarded || sv.route.showsNotice(sv.list.undo.notice) {
		return nil
	}
	return []screen.Item{pb.Button("undo", phrase.T("editor.do.restore"), func() { sv.restore(discarded.buffer) })}
}
