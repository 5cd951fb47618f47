package content

import (
	"maps"
	"slices"

	"okienko/apps/admin/flow/sourceform"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/office/plan"
	"okienko/office/signage"
)

// editor holds the [EditBuffer] of the item that is being edited, and records each change as an
// unsaved draft. Controls write into the buffer directly, and then call markChanged.
type editor struct {
	*editorState

	office   *officeView
	approval *approval
	ids      *idSource
	route    *route
	unsaved  *draftStore
	list     *itemList
}

type editorState struct {
	buffer     EditBuffer // the zero value means that the editor is closed
	sourceForm sourceform.Form
}

// goHome closes the editor and returns to the list, where the edited item is selected.
func (ed *editor) goHome() {
	_, unsaved := ed.unsaved.unsavedBuffer(ed.buffer.Item)
	if ed.buffer.Item != "" {
		ed.list.choose(ed.buffer.Item, unsaved)
	}
	ed.route.open(pageList)
	ed.buffer = EditBuffer{}
}

// openEditor opens a copy of a buffer, at the tab and row where it was left. The buffer may have
// been stored by an earlier release, so its position is converted first.
func (ed *editor) openEditor(w EditBuffer) {
	ed.buffer = w.clone()
	ed.syncWeb()
	ed.listBox().closeOldRow()

	switch ed.buffer.Tab {
	case "":
		ed.buffer.Tab = contentTab
	case "where": // in drafts of earlier versions
		ed.buffer.Tab = whenTab
	}

	ed.route.open(pageList) // closes other pages, so that "Back" leads from the editor to the list
	ed.route.open(pageEdit)
	if ed.buffer.List != "" {
		ed.route.open(pageRow)
	}
}

// beginItem opens the editor with a new item for the screens of the user's unit.
func (ed *editor) beginItem(k signage.Kind) {
	unit := ed.office.homeUnit(ed.list.unit)
	edition := signage.Edition{
		Content:  signage.Content{Kind: k, Language: signage.Variant(ed.office.plan.Language)},
		Audience: ed.office.newAudience(unit),
	}
	isNamedAfterKind := k == signage.Hours || k == signage.Weather || k == signage.Air || k == signage.Warnings
	if isNamedAfterKind {
		*edition.Content.Title.At(edition.Content.Main()) = localizeFor(&edition.Content, kindName(k))
	}

	edition.Content.Style = ed.office.firstStyle(edition.Content, unit)
	ed.openEditor(EditBuffer{
		Ref:             signage.Ref{Item: ed.ids.newID()},
		Unit:            unit,
		Edition:         edition,
		HasImpliedEnd:   true,
		HasDefaultStyle: true,
	})
	ed.syncEnd()
}

// edit opens an item in the editor, with the user's unsaved changes if there are any.
func (ed *editor) edit(item signage.Item) {
	w, found := ed.unsaved.unsavedBuffer(item.ID)
	if !found {
		w = EditBuffer{Ref: item.Ref(), Unit: item.Unit, Edition: *item.Edition(), HasImpliedEnd: ed.office.hasImpliedEnd(item)}
		w.ErasedWith = ed.unsaved.erasedWith(w)
		w.ConsentFiles = ed.unsaved.filesUnderConsent(w)
	}

	w = w.clone()

	// Valid input is formatted anew from the edition, since "tomorrow" may be another day by now.
	maps.DeleteFunc(w.Typed, func(_ string, t TypedText) bool { return t.Error.Empty() })
	// Earlier releases also had these fields on other tabs.
	for _, id := range []string{"from", "until"} {
		if typed, isInvalid := w.Typed[id]; isInvalid {
			typed.Tab = contentTab
			w.Typed[id] = typed
		}
	}

	ed.openEditor(w)
	if found { // an earlier release may have guessed its end
		ed.syncEnd()
	}
}

// duplicate opens a copy of an edition as a new item. If the user may not write for unit, the copy
// moves to the user's own unit and its screens. endFollows says whether its end follows from its
// date.
func (ed *editor) duplicate(unit plan.UnitID, e signage.Edition, endFollows bool) {
	e.NewDate = false
	own := ed.office.homeUnit(unit)
	if own != unit {
		e.Audience = signage.Audience{Units: []plan.UnitID{own}}
		e.Content.Closes = false
	}
	ed.openEditor(EditBuffer{
		Ref:           signage.Ref{Item: ed.ids.newID()},
		Unit:          own,
		Edition:       e,
		HasImpliedEnd: endFollows,
		CopyOf:        &e.Content,
	})
	ed.markChanged()
}

// markChanged must be called after each change of the buffer. It updates what is derived from the
// content, and records the buffer as an unsaved draft.
func (ed *editor) markChanged() {
	ed.syncEnd()
	ed.syncWeb()
	ed.syncNewDate()
	ed.buffer.ErasedWith = ed.unsaved.erasedWith(ed.buffer)
	ed.buffer.ConsentFiles = ed.unsaved.filesUnderConsent(ed.buffer)
	ed.buffer.IsNewRow = false
	ed.buffer.removal = nil
	ed.buffer.dropStaleLines()
	ed.unsaved.store(ed.office.owner, ed.buffer)
	ed.route.nav.ClearNotice()
}

// dropErased discards the unsaved drafts and copies of items that the office has erased because a
// consent ended, even if that happened while the window was closed. If only some pictures were
// erased, the rest of a draft stays.
func (ed *editor) dropErased() {
	if !ed.office.env.IsConnected || ed.office.plan.Revision == 0 { // a missing item may only not have arrived yet
		return
	}

	// erased reports whether a buffer must go. When it was last edited, it noted the files
	// (ConsentFiles) and the items (ErasedWith) under consent on which it depends. It goes if the
	// office no longer has one of them.
	erased := func(w EditBuffer) bool {
		return ed.unsaved.hasErasedFile(w) || slices.ContainsFunc(w.ErasedWith, func(id signage.ItemID) bool {
			item, stays := ed.office.signage.Item(id)
			if !stays {
				return true
			}
			until := w.Edition.Consent.Until
			hasConsentEnded := until != 0 && until <= ed.office.now

			// If only the item's draft needed the consent, the office has erased that draft and
			// kept the item. The buffer must go all the same, if its own consent has ended.
			return hasConsentEnded && !isUnderConsent(item)
		})
	}

	// remainder takes the erased pictures out. A buffer that would have nothing left keeps them,
	// and so still counts as erased.
	remainder := func(w EditBuffer) EditBuffer {
		if ed.unsaved.hasErasedFile(w) {
			if rest, isLeft := w.withoutErased(ed.office.signage.Files()); isLeft {
				return rest
			}
		}
		return w
	}

	for who, buffers := range ed.unsaved.drafts {
		if slices.ContainsFunc(buffers, erased) {
			remainders := builder.Map(buffers, remainder)
			ed.unsaved.setDrafts(who, slices.DeleteFunc(remainders, erased))
		}
	}

	// The open buffer first loses its erased pictures, and is closed only if it still counts as
	// erased.
	if ed.unsaved.hasErasedFile(ed.buffer) {
		ed.openEditor(remainder(ed.buffer))
		ed.route.nav.Warn(phrase.T("editor.line_works_erased"))
	}
	if erased(ed.buffer) {
		ed.goHome()
		ed.route.nav.Warn(phrase.T("editor.line_gone"))
	}
}
