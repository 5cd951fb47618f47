package help

import (
	"slices"

	"okienko/apps/desk/flow/part"
	"okienko/office/queue"
)

// IsRinging reports whether a colleague calls for help, and nobody has accepted that.
func IsRinging(w part.Window) bool {
	return slices.ContainsFunc(calls(w), func(h queue.HelpCall) bool { return h.Desk != w.Seat.Desk && !h.Accepted() })
}

// IsCalling reports whether this desk calls for help.
func IsCalling(w part.Window) bool {
	h, some := currentCall(w)
	return some && h.Desk == w.Seat.Desk
}
