package content

import (
	"cmp"

	"okienko/internal/text/phrase"
	"okienko/office"
	"okienko/office/plan"
	"okienko/office/queue"
	"okienko/office/signage"
)

// The section sends one command at a time, and remembers it as a [job]. This file handles the office's
// answer if the command has succeeded: it discards the saved draft, leaves the page, shows a notice
// and offers an undo. Package nav shows a refusal by itself.
//
// An answer may come late. By then the user may have typed on or opened another item, or another
// person may have signed in, whose pages are left alone.

// job is the command whose answer is awaited.
type job struct {
	command office.Command
	by      plan.PersonID
	item    signage.Ref
	notice  phrase.Text

	isFromEditor bool
	undoneCopy   signage.ItemID // the later copy of item that the job deletes; see undoCopy
}

// onSucceeded handles the answer to a command.
func (sv *saver) onSucceeded(done job) {
	switch c := done.command.(type) {
	case signage.OrderRound, signage.SetScreen, queue.RemoveEntry:
		sv.route.nav.Inform(done.notice)
	case signage.SetWeb, signage.AddToWeb:
		sv.list.webForm = webForm{unit: sv.list.webForm.unit}
		sv.route.nav.Inform(done.notice)
	case queue.SaveEntry:
		sv.onClosureSaved(done, c.Entry)
	case signage.CancelItems:
		sv.onCancelled(done, c)
	case signage.SetSource:
		sv.onSourceSaved(done, c.Origin.ID)
	default:
		// Any other command has changed an item, and so raised its revision.
		done.item.Revision++
		if done.undoneCopy != "" {
			sv.onCopyUndone(done)
		} else {
			sv.onItemChanged(done)
		}
	}
}

func (sv *saver) onCancelled(done job, c signage.CancelItems) {
	if done.by != sv.office.owner {
		return
	}
	if sv.route.current() == pageCancel {
		sv.editor.goHome()
	}
	sv.list.offerUndo(c, done.notice)
}

// onItemChanged returns to the list if the user is still at the item: in the editor with everything
// saved, or on a page that acts on the item, but not on the playlist.
func (sv *saver) onItemChanged(done job) {
	_, isWithdrawal := done.command.(signage.WithdrawItem)
	change := itemChange{item: done.item, isWithdrawal: isWithdrawal}
	isStillAtItem := sv.list.chosen == done.item.Item && !sv.route.nav.Contains(pageEdit) && sv.route.current() != pagePlaylist

	if save, isSave := done.command.(signage.SaveItem); isSave && done.isFromEditor {
		isAllSaved := sv.settleDraft(done, &save.Edition)
		isStillAtItem = isAllSaved && sv.editor.buffer.Item == done.item.Item
		if save.Item != done.item.Item { // the edition was saved as a copy that begins later
			change.copied = signage.Ref{Item: save.Item, Revision: 1}
		}
	}
	if done.by != sv.office.owner {
		return
	}

	if isStillAtItem {
		sv.editor.goHome()
		sv.list.choose(cmp.Or(change.copied.Item, change.item.Item), false)
	}
	sv.list.offerUndo(change, done.notice)
	sv.followUpClosure(done)
}

// settleDraft discards the unsaved draft of an edition that the office now has. If something was
// typed while the command was under way, the draft stays for the new revision, and the result is false.
func (sv *saver) settleDraft(done job, saved *signage.Edition) (isAllSaved bool) {
	w, found := sv.unsaved.drafts.find(done.by, done.item.Item)

	// Reinstates marks an edition of a cancelled event that takes place after all. It is set by a
	// question during saving, so it must not count as something typed since.
	w.Edition.Reinstates = saved.Reinstates

	_, hasInvalidField := w.firstInvalidField()
	if !found || !hasInvalidField && sameEdition(&w.Edition, saved) {
		sv.unsaved.forget(done.by, done.item.Item)
		return true
	}

	w.Ref = done.item
	sv.unsaved.store(done.by, w)
	if done.by == sv.office.owner && sv.editor.buffer.Item == done.item.Item {
		sv.editor.buffer.Ref = done.item
	}
	return false
}

// doneText returns the notice of success for an action on an edition.
func (ov *officeView) doneText(what string, e *signage.Edition) phrase.Text {
	return phrase.T("editor.done."+what, "Title", ov.localize(titleOf(e)))
}
