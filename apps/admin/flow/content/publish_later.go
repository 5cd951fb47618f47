package content

import (
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/office/signage"
)

// An item has only one published edition, so a correction that begins next week would empty its
// place on the screens until then. Such a correction is therefore published as a copy, and the
// original ends when the copy begins.

// postponedItem returns the stored item that is being edited, and whether it is shown now although
// the edited edition begins later.
func (it editedItem) postponedItem() (signage.Item, bool) {
	item, _ := it.office.signage.Item(it.buffer.Item)
	isUp := item.Live != nil && item.Live.Schedule.From <= it.office.now && !it.office.hasEnded(item, item.Live)
	return item, isUp && it.buffer.Edition.Schedule.From > it.office.now
}

// isSavedAsCopy reports whether publishing the edited item makes a copy. It does not if
//   - the content is the same, since the user then wants the item itself to wait;
//   - something is cancelled, since a copy would invite people to it again;
//   - units show different editions, since saving the original would replace them with one.
func (it editedItem) isSavedAsCopy() bool {
	item, isPostponed := it.postponedItem()
	if !isPostponed || sameContent(item.Live, &it.buffer.Edition) {
		return false
	}

	hasCancellation := item.IsCancelled(item.Live) || item.HasCancelledDay(item.Live) || item.Cancelled.Rows != nil
	isDivided := item.Approved != nil || item.Earlier != nil
	return !hasCancellation && !isDivided
}

// endedForCopy returns an item's published edition, ending no later than the edited copy begins.
func (it editedItem) endedForCopy(item signage.Item) signage.Edition {
	original := *item.Live
	original.Schedule.Until = earlierEnd(original.Schedule.Until, it.buffer.Edition.Schedule.From)
	original.ForEver = false
	return original
}

// laterStartNote says what becomes of the published edition if the edited edition begins later.
func (pb *editorPages) laterStartNote() {
	item, isPostponed := pb.editor.postponedItem()
	switch {
	case pb.editor.isSavedAsCopy():
		end := pb.office.momentInSentence(pb.editor.endedForCopy(item).Schedule.Until, dayEnd)
		pb.Add(page.Block{Kind: page.Note, ID: "as_copy", Text: phrase.T("editor.later_copy", "Day", end)})
	case isPostponed:
		pb.Warning(phrase.T("editor.starts_later"))
	}
}

// sendAsCopy publishes or submits the edited edition as a new item, and then the original with its
// new end. In this order, a refusal never ends the original without a successor.
func (sv *saver) sendAsCopy(item signage.Item) {
	ed := sv.editor
	copied := signage.SaveItem{
		Ref:      signage.Ref{Item: ed.ids.newID()},
		Unit:     item.Unit,
		Edition:  ed.buffer.Edition,
		Phase:    signage.Published,
		Corrects: item.ID,
	}
	copied = ed.approval.orSubmitted(copied)
	ended := ed.approval.orSubmitted(signage.SaveItem{Ref: item.Ref(), Edition: ed.endedForCopy(item), Phase: signage.Published})

	fate := phrase.T("editor.original_ends", "Day", sv.office.momentInSentence(ended.Edition.Schedule.Until, dayEnd))
	if ended.Phase == signage.Submitted && ended.For == nil {
		fate = phrase.T("editor.original_awaits")
	}
	done := sv.office.doneText(sv.office.saveID(copied, string(copied.Phase)), &copied.Edition)
	sv.sender.send(copied, item.Ref(), sv.office.sentences(done, fate), ended)
}

// undoCopy returns the function that gives the original its former end back, and deletes its copy.
// The correction becomes unsaved work on the original again, so publishing it once more also ends
// the original once more. It returns nil if the copy has changed since, or the user may not do both.
func (sv *saver) undoCopy(original signage.UndoItem, copied signage.Ref) func() {
	item, _ := sv.office.signage.Item(copied.Item)
	remove := signage.DeleteItem{Ref: copied}
	if item.Ref() != copied || sv.office.env.Forbids(original) != nil || sv.office.env.Forbids(remove) != nil {
		return nil
	}

	return func() {
		done := sv.office.doneText("revert", item.Edition())
		sv.sender.sendJob(job{command: original, item: original.Ref, notice: done, undoneCopy: copied.Item}, remove)
	}
}

// onCopyUndone keeps the edition of a deleted copy as unsaved work on its original, unless the user
// has begun other work on it. It offers no undo, which would bring back only one of the two changes.
func (sv *saver) onCopyUndone(done job) {
	copied, isKnown := sv.office.signage.Item(done.undoneCopy)
	if _, hasOtherWork := sv.unsaved.drafts.find(done.by, done.item.Item); isKnown && !hasOtherWork {
		sv.unsaved.store(done.by, sv.office.bufferOfItem(done.item, copied))
	}

	if done.by == sv.office.owner {
		sv.list.undo = undoable{}
		sv.list.choose(done.item.Item, true)
		sv.route.nav.Inform(done.notice)
	}
}
