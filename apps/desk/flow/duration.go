package flow

import (
	"time"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/screen"
	"okienko/office/queue"
)

// The durations on offer. The first is the default; 0 means until ended manually.
var (
	messageLasts = []time.Duration{30 * time.Minute, time.Hour, 2 * time.Hour, 0, 15 * time.Minute} // a forgotten message expires
	breakLasts   = []time.Duration{15 * time.Minute, 30 * time.Minute, time.Hour, 0}
)

// offeredDurations returns the durations that the open question offers.
func (m Model) offeredDurations() []time.Duration {
	switch {
	case m.ask.about == hallMessage:
		return messageLasts
	case m.ask.about == breaking && m.knows(queue.BeginBreak{Until: 1}):
		return breakLasts
	}
	return []time.Duration{0}
}

func (m Model) nextLasting() Model {
	m.ask.lasts = (m.ask.lasts + 1) % len(m.offeredDurations())
	return m
}

// lastsUntil returns the end of the chosen duration, or 0 if it is open-ended.
func (m Model) lastsUntil() queue.Moment {
	if d := m.offeredDurations()[m.ask.lasts]; d != 0 {
		return m.now.Add(d)
	}
	return 0
}

// lastingItem returns the button that cycles through the durations, labelled with the current one.
func (m Model) lastingItem() screen.Item {
	it := m.item(Lasting)
	switch d := m.offeredDurations()[m.ask.lasts]; {
	case d != 0:
		it.Label = phrase.Plural("desk.lasts", int(d.Minutes()))
	case m.ask.about == breaking:
		it.Label = phrase.T("desk.lasts_until_ended")
	default:
		it.Label = phrase.T("desk.lasts_until_back")
	}
	return it
}
