package content

import (
	"encoding/json"
)

// Unsaved drafts are stored on this computer as JSON, and must open in every later release. Most
// fields of an [EditBuffer] are stored as they are. This file handles the two choices that are
// stored in another form: the end of the item, and whether it goes to the web.

// storedBuffer is an EditBuffer as it is stored.
type storedBuffer struct {
	bufferFields

	EndFollows bool `json:"EndFollows"` // the end is implied
	Endless    bool `json:"Endless"`    // the lack of an end was chosen in this draft, or is implied
}

// bufferFields has the fields of EditBuffer without its methods, so encoding it does not recurse.
type bufferFields EditBuffer

// MarshalJSON implements [json.Marshaler].
func (w EditBuffer) MarshalJSON() ([]byte, error) {
	return json.Marshal(storedBuffer{
		bufferFields: bufferFields(w),
		EndFollows:   w.end == endImplied,
		Endless:      w.Edition.ForEver && w.end != endNeverAsSaved,
	})
}

// UnmarshalJSON implements [json.Unmarshaler].
func (w *EditBuffer) UnmarshalJSON(data []byte) error {
	var stored storedBuffer
	if err := json.Unmarshal(data, &stored); err != nil {
		return err
	}

	*w = EditBuffer(stored.bufferFields)
	w.end = stored.endChoice()

	// Earlier releases stored only one value of each of these pairs.
	w.Edition.ForEver = w.Edition.ForEver || stored.Endless
	w.IsWebTicked = w.IsWebTicked || w.goesToWeb()
	return nil
}

// endChoice returns what the user had said about the end when the draft was stored.
func (s storedBuffer) endChoice() endChoice {
	if s.EndFollows {
		return endImplied
	}
	if s.Endless {
		return endNever
	}
	return savedEnd(&s.Edition)
}
