package content

import (
	"maps"
	"slices"
	"time"

	"okienko/office/plan"
	"okienko/office/queue"
	"okienko/office/signage"
)

// Drafts holds what each person has edited for the screens and not saved yet, the most recently
// changed first. In an office where nobody signs in, the person's ID is "".
type Drafts map[plan.PersonID][]EditBuffer

// Files returns the pictures and films of all unsaved work.
func (d Drafts) Files() (files []signage.File) {
	for _, who := range slices.Sorted(maps.Keys(d)) {
		for _, w := range d[who] {
			files = append(files, w.Edition.Content.Files()...)
		}
	}
	return files
}

// autosavePeriod is the autosave interval, which limits the edited item lost in a crash.
const autosavePeriod = 2 * time.Second

func (d Drafts) find(who plan.PersonID, id signage.ItemID) (EditBuffer, bool) {
	if i := slices.IndexFunc(d[who], func(w EditBuffer) bool { return w.Item == id }); i >= 0 {
		return d[who][i], true
	}
	return EditBuffer{}, false
}

// draftStore holds everybody's unsaved drafts, has them stored on this computer, and knows which of
// them the end of a consent erases.
type draftStore struct {
	*draftState

	office *officeView
	out    *outbox
}

type draftState struct {
	drafts      Drafts
	isDirty     bool // drafts has changed since it was last stored
	persistedAt queue.Moment
}

// unsavedBuffer returns the current user's unsaved draft of an item.
func (ds *draftStore) unsavedBuffer(id signage.ItemID) (EditBuffer, bool) {
	return ds.drafts.find(ds.office.owner, id)
}

// store puts a buffer first among a person's drafts, replacing any earlier draft of the same item.
func (ds *draftStore) store(who plan.PersonID, w EditBuffer) {
	ds.forget(who, w.Item)
	ds.setDrafts(who, append([]EditBuffer{w}, ds.drafts[who]...))
}

func (ds *draftStore) forget(who plan.PersonID, id signage.ItemID) {
	if _, found := ds.drafts.find(who, id); found {
		ds.setDrafts(who, slices.DeleteFunc(slices.Clone(ds.drafts[who]), func(w EditBuffer) bool { return w.Item == id }))
	}
}

// setDrafts replaces a person's drafts. It copies the map, which other copies of the model share.
func (ds *draftStore) setDrafts(who plan.PersonID, buffers []EditBuffer) {
	all := Drafts{}
	maps.Copy(all, ds.drafts)
	all[who] = buffers
	if len(buffers) == 0 {
		delete(all, who)
	}
	ds.drafts = all
	ds.isDirty = true
}

// inheritDrafts gives what was written before anybody had a PIN to the first writer who signs in.
func (ds *draftStore) inheritDrafts() {
	if anonymous := ds.drafts[""]; len(anonymous) > 0 && len(ds.office.writableUnits()) > 0 {
		ds.setDrafts(ds.office.owner, slices.Concat(ds.drafts[ds.office.owner], anonymous))
		ds.setDrafts("", nil)
	}
}

// An item for the screens has editions: the published ones, which Published returns, and a saved
// Draft. An edition is under consent if its Consent.Until is set, as when parents allow their
// children's drawings to be shown until June. When the consent ends, the office erases those
// pictures.
//
// That does not reach unsaved drafts, which are on this computer. And once an item is erased, the
// office no longer knows which files it had. So on each edit, the buffer's ErasedWith records the
// items under consent that it depends on, and its ConsentFiles the files under consent.
// editor.dropErased acts when one of them is gone.

// erasedWith returns the items whose end of consent must also erase an unsaved draft, including
// those whose consent has ended already.
//
// For example, a teacher copies a published gallery of pupils' drawings and leaves the copy
// unsaved. When the gallery is erased, her copy goes too. A file that is only in somebody's draft
// counts only if her work needs a consent itself. Otherwise a draft with the school's crest could
// erase everybody's work that has the crest.
func (ds *draftStore) erasedWith(w EditBuffer) []signage.ItemID {
	// Of the items noted earlier, keep those that the office no longer has, since the loop below
	// cannot find them. The others are looked for anew, since the user may have removed the shared
	// picture meanwhile.
	ids := slices.DeleteFunc(slices.Clone(w.ErasedWith), func(id signage.ItemID) bool {
		_, exists := ds.office.signage.Item(id)
		return exists
	})

	files := w.Edition.Content.Files()
	shares := func(e *signage.Edition) bool {
		return e != nil && slices.ContainsFunc(e.Content.Files(), func(f signage.File) bool { return slices.Contains(files, f) })
	}

	for _, item := range ds.office.signage.Items {
		if !isUnderConsent(item) {
			continue
		}
		isSameItem := item.ID == w.Item
		sharesPublishedFile := slices.ContainsFunc(item.Published(), shares)
		sharesDraftsFile := shares(item.Draft) && w.Edition.Consent.Until != 0
		if isSameItem || sharesPublishedFile || sharesDraftsFile {
			ids = append(ids, item.ID)
		}
	}
	return ids
}

// filesUnderConsent returns the files of a buffer that the office keeps under consent, or did.
// As in erasedWith, the files of a draft count only for work that needs a consent itself.
func (ds *draftStore) filesUnderConsent(w EditBuffer) []signage.File {
	workNeedsConsent := w.Edition.Consent.Until != 0
	known := slices.Clone(w.ConsentFiles) // the files under consent that were noted earlier
	for _, item := range ds.office.signage.Items {
		for _, e := range append(item.Published(), item.Draft) {
			if e == nil || e.Consent.Until == 0 {
				continue
			}
			isPublished := e != item.Draft
			if isPublished || workNeedsConsent {
				known = append(known, e.Content.Files()...)
			}
		}
	}
	return slices.DeleteFunc(w.Edition.Content.Files(), func(f signage.File) bool { return !slices.Contains(known, f) })
}

// hasErasedFile reports whether a buffer has a picture that the office kept under consent, and
// keeps no longer. That also happens while the item stays, when a parent withdraws the consent for
// one child's drawing.
func (ds *draftStore) hasErasedFile(w EditBuffer) bool {
	if len(w.ConsentFiles) == 0 {
		return false
	}
	kept := ds.office.signage.Files()
	return slices.ContainsFunc(w.ConsentFiles, func(f signage.File) bool { return !slices.Contains(kept, f) })
}

// persist asks to store the unsaved drafts on this computer, if they have changed.
func (ds *draftStore) persist() {
	if ds.isDirty {
		ds.isDirty = false
		ds.persistedAt = ds.office.now
		ds.out.request(SaveDrafts{ds.drafts})
	}
}

// isUnderConsent reports whether the newest or any published edition of an item needs a consent.
func isUnderConsent(i signage.Item) bool {
	return i.Edition().Consent.Until != 0 || slices.ContainsFunc(i.Published(), func(e *signage.Edition) bool { return e.Consent.Until != 0 })
}
