package flow

import (
	"slices"
	"time"

	"okienko/office/queue"
)

// notices are the lines about what differs from the usual day. Finding them takes too long for every tick.
type notices struct {
	lines []string
	since queue.Moment // when they last changed, and their turns began

	// What they were made for.
	minute queue.Moment // zero once the office's days have changed
	lang   string
	layout Layout
}

func (m Model) currentNotices() notices {
	old := m.notices
	n := notices{since: old.since, minute: queue.At(m.now.Time().Truncate(time.Minute)), lang: m.config.Lang, layout: m.config.Layout}
	switch {
	case n.minute == old.minute && n.lang == old.lang && n.layout == old.layout:
		return old
	case n.layout == WholeHall:
		n.lines = m.audience.LinesBesideQueues(m.localTime(), n.lang)
	case n.layout != OverDesk:
		n.lines = m.audience.Lines(m.localTime(), n.lang)
	}
	if !slices.Equal(n.lines, old.lines) || m.now < n.since {
		n.since = m.now
	}
	return n
}

// shownNotices returns the line whose turn it is, and all of them. A closed hall that lists the week needs none.
func (m Model) shownNotices(scene Scene) (line string, all []string) {
	all = m.notices.lines
	if len(all) == 0 || scene == Starting || scene == Closed && !m.config.Layout.Alone() {
		return "", nil
	}
	turns := int(m.now.Since(m.notices.since) / rotationPeriod)
	return all[max(0, turns)%len(all)], all
}
