package content

import (
	"encoding/json"

	"okienko/office/signage"
)

// Unsaved drafts are stored on this computer as JSON, and must open in every later release. The
// exported fields of an [EditBuffer] are stored under the keys of their tags. This file adds the one
// private field that is stored: the user's choice of the item's end, which is an [endChoice].

// storedBuffer is an EditBuffer as it is stored. The keys of both parts are in one JSON object.
type storedBuffer struct {
	exportedFields
	storedEnd
}

// exportedFields has the fields of EditBuffer without its methods, so encoding it does not call
// MarshalJSON again.
type exportedFields EditBuffer

// storedEnd is an endChoice as it is stored:
//
//	endImplied   EndFollows, and also Endless if the implied end is "until further notice"
//	endNever     Endless
//	the others   neither, since the edition's own Schedule.Until and ForEver tell them apart
type storedEnd struct {
	EndFollows bool `json:"EndFollows"`
	Endless    bool `json:"Endless"`
}

// encodeEnd returns the stored form of the choice for an edition.
func encodeEnd(choice endChoice, e *signage.Edition) storedEnd {
	return storedEnd{EndFollows: choice == endImplied, Endless: e.ForEver && choice != endNeverAsSaved}
}

// decodeEnd is the reverse of encodeEnd.
func decodeEnd(s storedEnd, e *signage.Edition) endChoice {
	if s.EndFollows {
		return endImplied
	}
	if s.Endless {
		return endNever
	}
	return savedEnd(e)
}

// MarshalJSON implements [json.Marshaler].
func (w EditBuffer) MarshalJSON() ([]byte, error) {
	return json.Marshal(storedBuffer{exportedFields(w), encodeEnd(w.end, &w.Edition)})
}

// UnmarshalJSON implements [json.Unmarshaler].
func (w *EditBuffer) UnmarshalJSON(data []byte) error {
	var stored storedBuffer
	if err := json.Unmarshal(data, &stored); err != nil {
		return err
	}

	*w = EditBuffer(stored.exportedFields)
	w.end = decodeEnd(stored.storedEnd, &w.Edition)

	// An earlier release's draft may have Endless without ForEver.
	w.Edition.ForEver = w.Edition.ForEver || stored.Endless

	// It may also have the web in its audience without IsWebTicked.
	w.IsWebTicked = w.IsWebTicked || w.goesToWeb()
	return nil
}
