package content

import (
	"slices"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/page"
	"okienko/office/signage"
)

// An item can be written in several variants: its own language, other languages, and easy-to-read
// wording. The title's field carries the tabs that lead from one variant to the next. This file adds
// that field, in whichever of its three roles the item needs.

// titleField adds the title in one variant, with the tabs that lead to the others.
func (pb *editorPages) titleField(id string, shown signage.Variant) *page.Block {
	w, c := pb.editor.buffer, &pb.editor.buffer.Edition.Content
	pb.Page.Focus = id

	var field *page.Block
	switch {
	case w.awaitsTitle() && shown == c.Main(): // a title would make the poster a notice
		field = pb.openTitleField()
		field.Empty = phrase.T("editor.begin.poster_title")
	case isOneWarning(c): // the title is the warning's, and the item is named after it
		field = pb.fields.warningTitle(id, shown)
		field.Empty = phrase.Literal(pb.editor.soleWarning().Title.Own(c.Main()))
	default:
		field = pb.fields.text(id, c.Title.At(shown), signage.MaxTitle)
		field.Empty = phrase.Literal(c.MainTitle())
		if c.Untitled { // screens do not show it
			field.Text = phrase.T("editor.name_in_list")
		}
	}

	b := pb.WithOptions(field, builder.OneOf(shown, pb.openVariant, pb.editor.tabName, pb.editor.variants()...))
	b.KeepsTextOnFocus = w.Revision > 0 || c.Kind == signage.Notice // a new item of another kind may be named after its file
	return b
}

// openVariant opens the tab on which a variant is written, with the cursor in its title.
func (pb *editorPages) openVariant(v signage.Variant) {
	if v == pb.editor.mainVariant() {
		pb.preview.showTab(contentTab)
	} else {
		pb.editor.buffer.Variant = v
		pb.preview.showTab(languageTab)
	}
	pb.route.focusCount++
}

// variants returns the variants in the order of their tabs: the item's language, the other
// languages, and easy-to-read wording.
func (it editedItem) variants() []signage.Variant {
	const easyAt = 1 // screens show easy-to-read wording straight after the item's language
	languages := slices.Delete(signage.VariantsIn(it.mainVariant()), easyAt, easyAt+1)
	return append(languages, signage.Easy)
}

// tabName returns the label of a variant's tab, with a tick if it is a translation that has text.
func (it editedItem) tabName(v signage.Variant) phrase.Text {
	if c := &it.buffer.Edition.Content; v != c.Main() && c.Title.Own(v)+c.Text.Own(v) != "" {
		return phrase.Literal(it.office.localize(variantName(v)) + " ✓")
	}
	return variantName(v)
}
