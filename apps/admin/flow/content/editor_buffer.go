package content

import (
	"bytes"
	"encoding/json"
	"maps"
	"slices"

	"okienko/internal/sheets/table"
	"okienko/internal/text/phrase"
	"okienko/office/plan"
	"okienko/office/signage"
)

// An item is one piece of content for the screens, and an edition is one state of it. This file
// defines what the editor holds while a person writes an edition. Copies of a buffer share its
// slices and maps, so whoever changes a buffer clones it first.

// EditBuffer is an edition of an item that is being edited, and that the office does not have yet.
// Drafts are stored as JSON, so the keys must not change; see editor_storedformat.go.
type EditBuffer struct {
	signage.Ref                        // the item, and the revision that the edition will replace
	Unit          plan.UnitID          `json:"Unit"`
	Edition       signage.Edition      `json:"Post"`
	Typed         map[string]TypedText `json:"Typed"`           // the raw input, by field ID
	HiddenColumns []table.Column       `json:"Spare"`           // of its table; they are not saved in the office
	Lines         *listEdit            `json:"Lines,omitempty"` // set once its events or table are typed as text
	Position

	// These are the user's choices that the edition has no field for.
	end                 endChoice     // decides the edition's Schedule.Until and ForEver
	IsWebTicked         bool          `json:"WebGivesWay,omitempty"`         // it goes to the web whenever its content allows
	DeclinesWeb         bool          `json:"DeclinesWeb,omitempty"`         // the user has unticked the web; this outlasts a change of unit
	DeclinesDescription bool          `json:"DeclinesDescription,omitempty"` // its picture may go to the web without a description
	HasDefaultStyle     bool          `json:"StyleFollows"`                  // the user has not chosen a style
	ShowsChildren       bool          `json:"ShowsChildren"`                 // the user has said so, and must enter a consent
	UrgentUnits         []plan.UnitID `json:"UrgentUnits,omitempty"`         // the units that marking it as urgent has added to its audience

	// These say where the edition came from.
	CopyOf      *signage.Content `json:"CopyOf"`      // the original content, if it began as a copy
	HasNewFile  bool             `json:"NewFile"`     // a file has replaced its earlier file
	MayBeNotice bool             `json:"MayBeNotice"` // it began as a picture in a blank item, so a title would make it a notice

	// PosterTitles holds the titles of pictures that were imported together, by checksum, until the
	// user says whether they are one gallery or separate posters.
	PosterTitles map[string]string `json:"Posters"`

	// These let the buffer be erased when a consent ends, such as a parent's to show a drawing.
	ErasedWith   []signage.ItemID `json:"ErasedWith"` // items under consent that it edits or shares a file with
	ConsentFiles []signage.File   `json:"Works"`      // its files that the office keeps under consent

	// These are not stored, and last until the window closes.
	file    tableFile    // where its table came from
	pasted  *pasteRecord // the last text that was pasted as its whole content
	mailCut *mailCut     // the last paste into a field that has left out a mail's lines
	checks  checkState   // what the user has been asked before publishing
	removal *removal     // undoes the removal of a row, until the next change
}

// bufferOf returns a buffer with a copy of an edition, open at the editor's first tab.
func bufferOf(ref signage.Ref, unit plan.UnitID, e signage.Edition, end endChoice) EditBuffer {
	w := EditBuffer{Ref: ref, Unit: unit, Edition: e, end: end, Position: Position{Tab: contentTab}}
	w.IsWebTicked = w.goesToWeb()
	return w.clone()
}

// Position is the user's place in the editor.
type Position struct {
	Tab      editorTab       `json:"Part"`
	Variant  signage.Variant `json:"Variant"` // the variant on the languages tab
	List     string          `json:"List"`    // the ID of the listing whose row is open, if any
	Row      int             `json:"Row"`
	IsNewRow bool            `json:"Fresh"` // the row has been added and not touched
}

// TypedText is the text of a field as it was typed.
type TypedText struct {
	Text  string      `json:"Text"`
	Error phrase.Text `json:"Fault"` // why the text was not accepted; empty if it was
	Position
}

// encoded returns an edition as the log stores it, in which an empty list and none are the same.
func encoded(e *signage.Edition) []byte {
	text, _ := json.Marshal(e) // fails only for a number that no field accepts
	return text
}

func sameEdition(a, b *signage.Edition) bool { return bytes.Equal(encoded(a), encoded(b)) }

func cloneEdition(e *signage.Edition) (clone signage.Edition) {
	if json.Unmarshal(encoded(e), &clone) != nil {
		return *e
	}
	return clone
}

// clone returns a copy whose edition and typed texts can be modified without affecting w.
func (w EditBuffer) clone() EditBuffer {
	typed := map[string]TypedText{}
	maps.Copy(typed, w.Typed)
	w.Edition = cloneEdition(&w.Edition)
	w.Typed = typed
	return w
}

// item returns the buffer as an item that has only a draft.
func (w EditBuffer) item() signage.Item {
	return signage.Item{ID: w.Item, Unit: w.Unit, Version: signage.Version{Phase: signage.Draft, Draft: &w.Edition}}
}

// firstInvalidField returns the ID of the first field, in the order of IDs, whose text was
// rejected.
func (w EditBuffer) firstInvalidField() (id string, found bool) {
	for _, id := range slices.Sorted(maps.Keys(w.Typed)) {
		if !w.Typed[id].Error.Empty() {
			return id, true
		}
	}
	return "", false
}
