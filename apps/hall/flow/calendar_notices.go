package flow

import (
	"slices"
	"time"

	"okienko/internal/text/hourstext"
	"okienko/office/plan"
	"okienko/office/public"
	"okienko/office/queue"
)

// notices holds the lines that tell visitors what differs from a regular day, such as shorter hours
// or a closed department. Computing them takes too long for every tick, so they are cached for a
// minute.
//
// A duty is a service that is open although its building is closed, for example on a Saturday.
type notices struct {
	lines       []string
	today       []string // the lines about today; set only for the WholeHall layout
	duty        string   // the sentence about today's duty, if any
	nextDuty    string   // the sentence about a duty on a day before the building opens again
	breakReason string
	whileClosed []string     // what the list of the week's hours cannot say
	since       queue.Moment // when the lines last changed, and their rotation began

	// The cache is valid for these values.
	minute queue.Moment // zero once the office's days have changed
	lang   string
	layout Layout
}

// currentNotices returns the cached notices if they are still valid, or else computes new ones.
func (m Model) currentNotices() notices {
	old := m.notices
	n := notices{
		since:  old.since,
		minute: queue.At(m.now.Time().Truncate(time.Minute)),
		lang:   m.config.Lang,
		layout: m.config.Layout,
	}

	// An OverDesk display gets no lines.
	switch {
	case n.minute == old.minute && n.lang == old.lang && n.layout == old.layout:
		return old
	case n.layout == WholeHall:
		n.lines, n.today = m.audience.HallLines(m.localTime(), n.lang)
	case n.layout != OverDesk:
		n.lines = m.audience.Lines(m.localTime(), n.lang)
	}

	n.duty, n.whileClosed = m.closedLines()

	// On a day with a duty, the usual lines would say that the building is open, so they are
	// replaced.
	if n.duty != "" {
		n.lines = append([]string{n.duty}, n.whileClosed...)
		n.today = n.lines
	}

	if a := m.audience; a.Days.Plan != nil && n.layout != OverDesk { // Plan is nil before the first state
		n.breakReason = a.BreakReason(m.localTime()).In(n.lang)
		if duty, is := a.NextDuty(m.localTime()); is {
			n.nextDuty = a.Sentence(duty.WithoutSentences(), n.lang, hourstext.NamesIn(n.lang))
		}
	}

	// The turns begin anew when the lines change, or the clock has gone back.
	if !slices.Equal(n.lines, old.lines) || m.now < n.since {
		n.since = m.now
	}
	return n
}

// closedLines returns the sentence about today's duty, if there is one, and the lines for
// notices.whileClosed. These are the office's own sentences for the rest of today, or all the
// regular lines if the hall is shut in an open building.
func (m Model) closedLines() (duty string, lines []string) {
	audience := m.audience
	now := m.localTime()
	lang := m.config.Lang
	day := audience.Days.On(m.today())
	if len(day.Entries()) == 0 || m.config.Layout == OverDesk {
		return "", nil
	}

	entries := day.SiteSentences(audience.Site)
	if notice, ok := audience.Duty(now); ok {
		duty = audience.Sentence(notice.WithoutSentences(), lang, hourstext.NamesIn(lang))
		for _, one := range notice.Duties {
			entries = append(entries, day.ServiceSentences(one.Services[0])...)
		}
	}

	for _, s := range hourstext.Sentences(entries, day.Site(audience.Site).Hours, hourstext.RestOfDay(now)) {
		lines = append(lines, s.In(lang))
	}
	if m.isShut() {
		lines = audience.Lines(now, lang)
	}
	return duty, lines
}

// isShut reports whether calendar entries have closed all of the hall's departments in an open building.
func (m Model) isShut() bool {
	a := m.audience
	day := m.audience.Days.Plan.On(m.today())
	works := func(id plan.DepartmentID) bool { return !public.IsShut(a.Days.Plan, day, id) }
	return len(a.Departments) > 0 && day.Site(a.Site).Open && !slices.ContainsFunc(a.Departments, works)
}

// shownNotices returns all the lines that take turns, and the lines about today. A closed hall that
// lists the week's hours, and a greeting that names the duty, say most of it already. They get only
// the lines of whileClosed.
func (m Model) shownNotices(scene Scene) (all, today []string) {
	listsWeek := scene == Closed && !m.config.Layout.ShowsSingleNumber()
	greetsWithDuty := scene == Welcome && m.notices.duty != ""
	switch {
	case scene == Starting:
		return nil, nil
	case listsWeek || greetsWithDuty:
		return m.notices.whileClosed, m.notices.whileClosed
	}
	return m.notices.lines, m.notices.today
}

// noticeInTurn returns the line whose turn it is, or "" if there are no lines.
func (m Model) noticeInTurn(lines []string) string {
	if len(lines) == 0 {
		return ""
	}
	turns := int(m.now.Since(m.notices.since) / rotationPeriod)
	return lines[max(0, turns)%len(lines)]
}
