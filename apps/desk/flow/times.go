package flow

import (
	"time"

	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/office/queue"
)

// busyFor is how long after its start or any input the window may still be changing its form.
const busyFor = 10 * time.Second

// NextTick returns how soon the model needs the time again. A still desk shows nothing finer than seconds.
func (m Model) NextTick() time.Duration {
	if _, counts := m.hand(); counts || !m.pending.none() || m.begun == 0 || m.now.Since(max(m.begun, m.touched)) < busyFor {
		return 200 * time.Millisecond
	}
	return time.Second
}

// clock formats a time of day in the office's zone: "10:42".
func (m Model) clock(at queue.Moment) string {
	return phrase.Clock(at.Time().In(m.cfg.Zone))
}

// ago formats an elapsed time: "0:35".
func (m Model) ago(since queue.Moment) string {
	return phrase.Stopwatch(max(0, m.now.Since(since)))
}

// minutesAgo words an elapsed time: "4 minutes ago".
func (m Model) minutesAgo(since queue.Moment) string {
	if n := m.waited(since); n > 0 {
		return i18n.Say(m.lang, phrase.Plural("desk.ago", n))
	}
	return i18n.Say(m.lang, phrase.T("desk.ago_now"))
}

// waited returns an elapsed time in whole minutes.
func (m Model) waited(since queue.Moment) int {
	return int(max(0, m.now.Since(since)).Minutes())
}

func minutesUp(d time.Duration) int {
	return int((max(0, d) + time.Minute - time.Millisecond) / time.Minute)
}

func minutesText(n int) phrase.Text { return phrase.Plural("common.minutes", n) }
