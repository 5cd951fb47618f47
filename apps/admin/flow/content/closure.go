package content

import (
	"okienko/internal/text/phrase"
	"okienko/office/plan"
	"okienko/office/signage"
)

// closedHoursLevel is the feature level from which a notice can close part of a day. Older screens would close all of it.
const closedHoursLevel = 16

// canClose reports whether a notice can close a unit. The office itself closes with its queue.
func (m *Model) canClose(u plan.UnitID) bool {
	return m.level >= signage.UpkeepLevel && u != "" && m.plan.HasUnit(u)
}

// beginClosure opens a notice that the user's unit is closed today. Publishing it usually makes an entry; see closureEntry.
func (m *Model) beginClosure() {
	m.beginItem(signage.Notice)
	if m.keepsDays(m.work.Unit) { // an entry's notice has the usual look
		m.work.Post.Content.Style, m.work.StyleFollows = "", false
	}
	m.setClosureTitle(&m.work.Post.Content)
	m.setCloses(true)
}

func (m *Model) setClosureTitle(c *signage.Content) {
	unit, _ := m.plan.Unit(m.work.Unit)
	setText(m.mainText(&c.Title), sayFor(c, phrase.T("editor.closed_title", "Unit", unit.Name.In(string(c.Main())))), signage.MaxTitle)
}

func (m *Model) setCloses(on bool) {
	p := &m.work.Post
	if p.Content.Closes = on; on && m.typedPeriod(p.Content) == "" {
		delete(m.work.Typed, "at")
		m.setEvent(signage.Content{At: m.momentOn(m.dateOf(m.now), 0)})
	}
	if !p.HidesOthers() {
		p.Often = on
	}
	m.markChanged()
}

func (m *Model) offersClosure() bool {
	c := &m.work.Post.Content
	return c.Kind == signage.Notice && (c.Closes || m.canClose(m.work.Unit))
}

func (pb *pageBuilder) closureCheck() {
	if !pb.offersClosure() {
		return
	}
	b := pb.Check("closes", "editor.field.closes", pb.work.Post.Content.Closes, pb.setCloses)
	switch _, isEntry := pb.closureEntry(); {
	case isEntry:
		b.Hint = phrase.T("unitdays.hint")
	case b.On && pb.level >= closedHoursLevel && pb.isWholeDays(&pb.work.Post.Content):
		b.Hint = phrase.T("editor.closes_all_day")
	case b.On:
		b.Hint = phrase.T("editor.closes_hint")
	}
}

// isWholeDays reports whether content names its first and last day, and no hours.
func (m *Model) isWholeDays(c *signage.Content) bool {
	return isOnePeriod(c) && m.isMidnight(c.At) && m.isMidnight(m.eventEnd(c))
}

// isOnePeriod reports whether content names an unbroken time that has a beginning and an end.
func isOnePeriod(c *signage.Content) bool { return c.At != 0 && c.Timing == signage.Timing{} }
