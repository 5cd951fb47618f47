package content

import (
	"slices"

	"okienko/office/signage"
)

// Some pictures may be shown only with a consent, as when parents allow their children's drawings
// to be shown until June. An edition, which is one saved state of an item, is "under consent" if its
// Consent.Until is set. When the consent ends, the office erases the item or those pictures.
//
// That does not reach unsaved drafts, which are only on this computer. And once an item is erased,
// the office no longer knows which files it had. So each draft keeps two records of what it depends
// on, which this file computes. editor_erased.go acts when something in them is gone.

// withConsentRecords returns a buffer with both records brought up to date.
func (ov *officeView) withConsentRecords(w EditBuffer) EditBuffer {
	w.ErasedWith = itemsErasing(w, &ov.signage)
	w.ConsentFiles = filesUnderConsent(w, &ov.signage)
	return w
}

// itemsErasing returns the items whose end of consent must also erase a buffer: the item itself,
// and the items with which it shares a file.
//
// For example, a teacher copies a published gallery of pupils' drawings and leaves the copy
// unsaved. When the gallery is erased, her copy goes too.
func itemsErasing(w EditBuffer, s *signage.State) []signage.ItemID {
	// Of the items noted earlier, those that the office no longer has stay. The others are looked
	// for anew, since the user may have removed the shared picture meanwhile.
	ids := slices.DeleteFunc(slices.Clone(w.ErasedWith), func(id signage.ItemID) bool {
		_, exists := s.Item(id)
		return exists
	})

	files := w.Edition.Content.Files()
	sharesFile := func(e *signage.Edition) bool { return len(intersection(e.Content.Files(), files)) > 0 }
	for _, item := range s.Items {
		if !isUnderConsent(item) {
			continue
		}
		if item.ID == w.Item || slices.ContainsFunc(bindingEditions(item, &w.Edition), sharesFile) {
			ids = append(ids, item.ID)
		}
	}
	return ids
}

// filesUnderConsent returns the files of a buffer that the office keeps under consent, or did.
func filesUnderConsent(w EditBuffer, s *signage.State) []signage.File {
	known := slices.Clone(w.ConsentFiles)
	for _, item := range s.Items {
		for _, e := range bindingEditions(item, &w.Edition) {
			if e.Consent.Until != 0 {
				known = append(known, e.Content.Files()...)
			}
		}
	}
	return intersection(w.Edition.Content.Files(), known)
}

// bindingEditions returns the editions of an item whose files can bind a person's work. The item's
// unpublished draft counts only if the work needs a consent itself. Otherwise a draft with the
// school's crest could erase everybody's work that has the crest.
func bindingEditions(item signage.Item, work *signage.Edition) []*signage.Edition {
	if item.Draft != nil && work.Consent.Until != 0 {
		return append(item.Published(), item.Draft)
	}
	return item.Published()
}

// intersection returns those of files that are among others too. It modifies files.
func intersection(files, others []signage.File) []signage.File {
	return slices.DeleteFunc(files, func(f signage.File) bool { return !slices.Contains(others, f) })
}

// isUnderConsent reports whether the newest or any published edition of an item needs a consent.
func isUnderConsent(i signage.Item) bool {
	return i.Edition().Consent.Until != 0 || slices.ContainsFunc(i.Published(), func(e *signage.Edition) bool { return e.Consent.Until != 0 })
}
