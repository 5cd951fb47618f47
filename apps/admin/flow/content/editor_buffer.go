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

// EditBuffer is an edition of an item that is being edited, and that the office does not have yet.
// It holds the edition, the raw input of its fields, and the user's place in the editor. The exported
// fields are stored on this computer as an unsaved draft; the others last until the window closes.
type EditBuffer struct {
	signage.Ref
	Unit          plan.UnitID          `json:"Unit"`
	Edition       signage.Edition      `json:"Post"`
	Typed         map[string]TypedText `json:"Typed"`           // the raw input, by field ID
	HiddenColumns []table.Column       `json:"Spare"`           // of its table; they are not saved in the office
	Lines         *listEdit            `json:"Lines,omitempty"` // set once its events or table are typed as text
	file          tableFile            // where its table came from
	pasted        *proposal            // what was made of the last pasted text
	pastedCells   table.Workbook       // what pasted was read from, if it was cells
	mailCut       *mailCut             // the last paste into a field that has left out a mail's lines
	checks        checkState
	removal       *removal // undoes the removal of a row, until the next change
	Position

	HasImpliedEnd bool             `json:"EndFollows"` // its end follows from its kind and dates, and moves with them
	Endless       bool             `json:"Endless"`    // like Edition.ForEver, which a draft of an earlier release may lack
	HasNewFile    bool             `json:"NewFile"`    // a file has replaced its earlier file
	CopyOf        *signage.Content `json:"CopyOf"`     // the original content, if it began as a copy

	// PosterTitles holds the titles of pictures that were imported together, by checksum, until the
	// user says whether they are one gallery or separate posters.
	PosterTitles map[string]string `json:"Posters"`

	HasDefaultStyle bool `json:"StyleFollows"` // the user has not chosen a style

	MayBeNotice   bool `json:"MayBeNotice"`   // it began as a picture in a blank item, so a title would make it a notice
	ShowsChildren bool `json:"ShowsChildren"` // the user has said so, and must enter a consent

	IsWebSuspended      bool `json:"WebGivesWay,omitempty"`         // the web is ticked, but the content cannot go there for now
	DeclinesWeb         bool `json:"DeclinesWeb,omitempty"`         // the user has unticked the web; this outlasts a change of unit
	DeclinesDescription bool `json:"DeclinesDescription,omitempty"` // its picture may go to the web without a description

	UrgentUnits []plan.UnitID `json:"UrgentUnits,omitempty"` // the units that marking it as urgent has added to its audience

	ErasedWith   []signage.ItemID `json:"ErasedWith"` // items under consent that it edits or shares a file with; erasing one erases it too
	ConsentFiles []signage.File   `json:"Works"`      // its files that the office keeps under consent, such as pupils' drawings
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
