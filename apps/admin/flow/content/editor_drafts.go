package content

import (
	"maps"
	"slices"
	"time"

	"okienko/office/plan"
	"okienko/office/queue"
	"okienko/office/signage"
)

// What a person types in the editor is never lost. Each change is recorded as an unsaved draft, which
// stays on this computer, also over a restart, until the person saves, publishes or discards it.
// Several people may sign in at one computer, so each has a list of drafts.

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

// draftStore holds everybody's unsaved drafts, and has them stored on this computer.
type draftStore struct {
	*draftState

	office *officeView
	out    *outbox
}

type draftState struct {
	drafts      Drafts
	isDirty     bool // drafts has changed since it was last stored
	persistedAt queue.Moment
	isConverted bool // convertOld has run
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

// persist asks to store the unsaved drafts on this computer, if they have changed.
func (ds *draftStore) persist() {
	if ds.isDirty {
		ds.isDirty = false
		ds.persistedAt = ds.office.now
		ds.out.request(SaveDrafts{ds.drafts})
	}
}
