package content

import (
	"maps"
	"slices"

	"okienko/internal/text/phrase"
	"okienko/office/signage"
)

// When a consent ends, such as a parent's consent to show a child's drawing, the office erases the
// item or some of its pictures. Unsaved drafts on this computer must then lose them too, even if the
// window was closed at the time. A draft records the items (ErasedWith) and the files (ConsentFiles)
// under consent that it depends on. This file looks whether the office still has them.

// erasure says what the end of a consent has done to a draft.
type erasure int

const (
	nothingErased  erasure = iota
	picturesErased         // it has lost some pictures, and the rest stays
	allErased              // it must go
)

// erasureOf returns what has been erased of a buffer, and what is left of it.
func (ov *officeView) erasureOf(w EditBuffer) (erasure, EditBuffer) {
	if slices.ContainsFunc(w.ErasedWith, func(id signage.ItemID) bool { return ov.isErasedWith(w, id) }) {
		return allErased, EditBuffer{}
	}
	if !ov.hasErasedFile(w) {
		return nothingErased, w
	}
	if rest, isLeft := w.withoutErased(ov.signage.Files()); isLeft {
		return picturesErased, rest
	}
	return allErased, EditBuffer{}
}

// isErasedWith reports whether the office has erased an item that a buffer depends on.
func (ov *officeView) isErasedWith(w EditBuffer, id signage.ItemID) bool {
	item, exists := ov.signage.Item(id)
	if !exists {
		return true
	}

	// If only the item's draft needed the consent, the office has erased that draft and kept the
	// item. The buffer must go all the same, if its own consent has ended.
	until := w.Edition.Consent.Until
	return until != 0 && until <= ov.now && !isUnderConsent(item)
}

// hasErasedFile reports whether a buffer has a picture that the office kept under consent, and
// keeps no longer. The item stays if a parent withdraws the consent for only one child's drawing.
func (ov *officeView) hasErasedFile(w EditBuffer) bool {
	if len(w.ConsentFiles) == 0 {
		return false
	}
	kept := ov.signage.Files()
	return slices.ContainsFunc(w.ConsentFiles, func(f signage.File) bool { return !slices.Contains(kept, f) })
}

// dropErased takes what the office has erased out of everybody's drafts and out of the editor.
func (ed *editor) dropErased() {
	if !ed.office.env.IsConnected || ed.office.plan.Revision == 0 { // a missing item may only not have arrived yet
		return
	}

	for who, buffers := range ed.unsaved.drafts {
		if left, isChanged := ed.office.draftsAfterErasure(buffers); isChanged {
			ed.unsaved.setDrafts(who, left)
		}
	}

	switch erased, rest := ed.office.erasureOf(*ed.buffer); erased {
	case picturesErased:
		ed.openEditor(rest)
		ed.route.nav.Warn(phrase.T("editor.line_works_erased"))
	case allErased:
		ed.goHome()
		ed.route.nav.Warn(phrase.T("editor.line_gone"))
	}
}

// draftsAfterErasure returns what is left of some drafts, and whether anything was erased.
func (ov *officeView) draftsAfterErasure(drafts []EditBuffer) (left []EditBuffer, isChanged bool) {
	for _, w := range drafts {
		erased, rest := ov.erasureOf(w)
		if erased != allErased {
			left = append(left, rest)
		}
		isChanged = isChanged || erased != nothingErased
	}
	return left, isChanged
}

// withoutErased returns the buffer without the pictures that the office has erased, and without
// their captions and descriptions. kept lists the files that the office still has. isLeft reports
// whether the rest has anything to show.
func (w EditBuffer) withoutErased(kept []signage.File) (rest EditBuffer, isLeft bool) {
	isKept := func(f signage.File) bool { return slices.Contains(kept, f) }
	erased := slices.DeleteFunc(slices.Clone(w.ConsentFiles), isKept)

	w = w.clone()
	c := &w.Edition.Content
	// Cropping was chosen for the first picture, and goes with it.
	c.Cropped = c.Cropped && len(c.Media) > 0 && !slices.Contains(erased, c.Media[0].File)
	w.setPictures(withoutFiles(c.Media, erased))
	w.ConsentFiles = slices.DeleteFunc(slices.Clone(w.ConsentFiles), func(f signage.File) bool { return !isKept(f) })

	// The user may be typing in a row of a list, such as the caption of an erased picture. So the
	// texts typed in any list are dropped, and only the tab and the language remain of the
	// position.
	maps.DeleteFunc(w.Typed, func(_ string, t TypedText) bool { return t.List != "" })
	w.Position = Position{Tab: w.Tab, Variant: w.Variant}
	w.PosterTitles = nil // it holds the titles of pictures

	// A buffer that began as a copy remembers the original, which must lose the pictures too.
	if w.CopyOf != nil {
		original := *w.CopyOf
		original.Media = withoutFiles(original.Media, erased)
		w.CopyOf = &original
	}
	return w, c.Kind.TakesPictures() && (len(c.Media) > 0 || c.StandsWithoutPictures())
}
