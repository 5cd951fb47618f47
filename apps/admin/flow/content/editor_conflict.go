package content

import (
	"okienko/internal/text/phrase"
	"okienko/office/signage"
)

// Two people may edit the same item at once. The buffer remembers the revision that it began with,
// and the office raises an item's revision with each change. If somebody else has saved meanwhile,
// the form says so, and the item cannot be saved until the user has chosen what becomes of her work.

// conflictingItem returns the stored item that is being edited, and whether somebody else has changed
// it meanwhile. A change by the user's own command, which is still under way, is no conflict.
func (ed *editor) conflictingItem() (signage.Item, bool) {
	item, known := ed.office.signage.Item(ed.buffer.Item)
	job, isBusy := ed.route.nav.Job()
	isOwnChange := isBusy && job.item.Item == item.ID
	hasNewerRevision := known && item.Revision > ed.buffer.Revision
	return item, hasNewerRevision && !isOwnChange && !sameEdition(item.Edition(), &ed.buffer.Edition)
}

// conflictNote offers three choices when somebody else has changed the item meanwhile: see their
// edition, overwrite it, or keep both. It also repeats the note with which the item was returned.
func (pb *editorPages) conflictNote() {
	item, hasConflict := pb.editor.conflictingItem()
	if item.Phase == signage.Returned {
		pb.Warning(phrase.T("editor.returned_with", "Note", item.Note))
	}
	if !hasConflict {
		return
	}

	pb.Warning(phrase.T("editor.overtaken", "Change", pb.office.changeText(item)),
		pb.button("see_theirs", func() {
			pb.list.choose(item.ID, false)
			pb.route.open(pageTheirs)
		}),
		pb.button("keep_mine", func() {
			pb.editor.buffer.Ref = item.Ref() // saving will now replace their revision
			pb.editor.markChanged()
		}),
		pb.button("keep_both", func() {
			pb.unsaved.forget(pb.office.owner, item.ID)
			pb.editor.buffer.Ref = signage.Ref{Item: pb.ids.newID()}
			pb.editor.markChanged()
		}),
	)
}
