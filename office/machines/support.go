package machines

import (
	"strings"
	"unicode"
	"unicode/utf8"

	"okienko/office/queue"
)

// SetSupport records whom the office calls for support.
type SetSupport struct {
	Contact string `json:"contact,omitempty"` // free text; empty removes it
}

// MaxSupport is the longest contact, in characters.
const MaxSupport = 200

// Kind names the command in the log.
func (SetSupport) Kind() string { return "set_support" }

func (c SetSupport) apply(s *State, _ queue.Moment) ([]queue.Event, *queue.Refusal) {
	if utf8.RuneCountInString(c.Contact) > MaxSupport || strings.ContainsFunc(c.Contact, unicode.IsControl) {
		return nil, wrongField("contact")
	}
	s.Support = c.Contact
	return nil, nil
}
