package content

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/office/signage"
)

// A stored draft remembers the user's place in the editor: a tab, perhaps the page of one row of a
// list, and the place of each field whose text was rejected. Earlier releases had other tabs and
// pages. This file moves those places to today's, once, so that no other code meets them.

// convertOld converts the drafts that the window has started with. It needs the office's time zone,
// so it is called whenever the office's state arrives, and acts only the first time.
func (ds *draftStore) convertOld() {
	if ds.isConverted {
		return
	}

	converted := Drafts{}
	for who, buffers := range ds.drafts {
		converted[who] = builder.Map(buffers, ds.office.convertedDraft)
	}
	ds.drafts = converted
	ds.isConverted = true
}

// convertedDraft returns a draft with today's places. A draft of this release stays as it is.
func (ov *officeView) convertedDraft(old EditBuffer) EditBuffer {
	w := old.clone()
	if w.Tab == "" || w.Tab == "where" { // the second had the choice of screens
		w.Tab = contentTab
	}

	// The first and the last day of showing have been on several tabs.
	for _, id := range []string{"from", "until"} {
		if typed, found := w.Typed[id]; found {
			typed.Tab = w.showingTab()
			w.Typed[id] = typed
		}
	}

	if w.List == "events" || w.List == "rows" {
		editedItem{buffer: &w, office: ov}.closeOldRow()
	}
	return w
}

// closeOldRow leaves the page that each event or table row once had. Today all rows are typed in one
// box, so any text that was rejected on that page becomes the box's last line.
func (it editedItem) closeOldRow() {
	w, data := it.buffer, &it.buffer.Edition.Content.Data
	if w.IsNewRow && w.Row < len(data.Events) { // the row was added, and is still blank
		data.Events = slices.Delete(data.Events, w.Row, w.Row+1)
	}
	slices.SortStableFunc(data.Events, func(a, b signage.Event) int { return cmp.Compare(a.From, b.From) })

	var rejected []string
	for _, id := range slices.Sorted(maps.Keys(w.Typed)) {
		typed := w.Typed[id]
		if typed.List != w.List {
			continue
		}
		delete(w.Typed, id)
		if !typed.Error.Empty() {
			rejected = append(rejected, typed.Text)
		}
	}

	w.Position = Position{Tab: contentTab}
	if len(rejected) > 0 {
		box := it.listBox()
		text := box.text() + "\n" + strings.Join(rejected, "; ")
		w.Typed[box.id()] = TypedText{Text: text, Error: phrase.T("lines.unfinished"), Position: w.Position}
		w.Lines = &listEdit{Before: w.list(), After: w.list()}
	}
}
