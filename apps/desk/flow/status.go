package flow

import (
	"okienko/internal/text/phrase"
	"okienko/internal/ui/refusal"
	"okienko/office/queue"
)

// Weight is the severity of a message.
type Weight int

// The weights.
const (
	Info Weight = iota
	Warning
	Alarm
)

// status is the message about the clerk's last action.
type status struct {
	weight Weight
	text   phrase.Text
	until  queue.Moment // expiry; 0 means at the next action
	key    Action       // the disabled key that the text explains, if any
}

func note(key string) status { return status{weight: Info, text: phrase.T(key)} }
func warn(key string) status { return status{weight: Warning, text: phrase.T(key)} }

// ourWords overrides the refusal texts that are written for residents and mean something else to a
// clerk.
var ourWords = map[queue.Code]string{
	queue.NoPlan:      "desk.no_plan",
	queue.DayIsClosed: "desk.line_closed",
}

// refused returns the status for a refusal, including the remedy.
func refused(r *queue.Refusal) status {
	if key, ok := ourWords[r.Code]; ok {
		return warn(key)
	}
	return status{weight: Warning, text: refusal.Text(r)}
}
