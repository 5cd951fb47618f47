package hallmessage

import (
	"time"

	"okienko/apps/desk/flow/part"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/office/queue"
)

// durations are in the order in which action.Duration steps through them.
// The first is the default, so that a forgotten message expires; 0 is the rest of the day.
var durations = []time.Duration{30 * time.Minute, time.Hour, 2 * time.Hour, 0, 15 * time.Minute}

func nextDuration(w part.Env) {
	w.EditInput(func(in *input) { in.Duration = (in.Duration + 1) % len(durations) })
}

// durationEnd returns the end of the chosen duration, or 0 for the rest of the day.
func durationEnd(w part.Env) queue.Moment {
	if d := durations[inputOf(w).Duration]; d != 0 {
		return w.Now.Add(d)
	}
	return 0
}

// durationOptions returns the durations, the shortest first.
func durationOptions(w part.Env) (all []builder.Option) {
	shortest := len(durations) - 1
	for step := range durations {
		i := (shortest + step) % len(durations) // wraps round: 15, 30, 60 and 120 minutes, then the rest of the day
		d := durations[i]
		label := phrase.T("desk.message_today")
		if d != 0 {
			label = phrase.Plural("common.minutes", int(d.Minutes()))
		}
		choose := func() {
			w.EditInput(func(in *input) { in.Duration = i })
		}
		all = append(all, builder.Option{ID: d.String(), Label: label, On: i == inputOf(w).Duration, Choose: choose})
	}
	return all
}
