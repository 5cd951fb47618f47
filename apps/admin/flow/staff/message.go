package staff

import (
	"okienko/office/people"
	"okienko/office/plan"
)

// Msg is an input to Update: feed.Update, feed.Tick, feed.Answered, a message of package page,
// Drawn or DrawFailed.
type Msg = any

// Intent is a side effect that Update requests: feed.Send or Draw.
type Intent = any

// Draw asks to generate a random PIN for a person, or to prepare the PIN that she has chosen. The
// result is Drawn or DrawFailed.
type Draw struct {
	Tag    string
	Person plan.PersonID
	Pepper people.Secret
	Digits string // the chosen PIN, if any
}

// Drawn is a generated PIN. It takes effect when the office accepts Command. The digits are shown
// once and never stored.
type Drawn struct {
	Tag     string
	Digits  string
	Command people.SetPIN
}

// DrawFailed reports that Draw failed: the secret for PINs is not shared with this machine yet.
type DrawFailed struct {
	Tag string
}
