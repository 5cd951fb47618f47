package content

import (
	"okienko/internal/text/phrase"
	"okienko/office/plan"
	"okienko/office/signage"
)

// A notice whose Closes flag is set announces that a unit, such as a library, is closed. This file
// has the flag's tick box. closure_unit.go and closure_office.go connect such a notice with the
// calendar.

// canClose reports whether a notice can close a unit. Only the calendar closes the office itself.
func (ov *officeView) canClose(u plan.UnitID) bool {
	return u != "" && ov.plan.HasUnit(u)
}

// canAnnounceClosure reports whether a notice can say that a unit, or the office, is closed.
func (ov *officeView) canAnnounceClosure(u plan.UnitID) bool {
	return ov.canClose(u) || u == ""
}

// beginClosure opens a new notice that the user's unit is closed today. Publishing it usually makes
// a calendar entry instead of an item; see closureEntry.
func (ed *editor) beginClosure() {
	ed.beginItem(signage.Notice)
	if ed.office.mayEditUnitCalendar(ed.buffer.Unit) { // the notice of a calendar entry has no style
		ed.buffer.Edition.Content.Style = ""
		ed.buffer.HasDefaultStyle = false
	}
	ed.setClosureTitle(&ed.buffer.Edition.Content)
	ed.setCloses(true)
	ed.markChanged()
}

func (it editedItem) setClosureTitle(c *signage.Content) {
	unit, _ := it.office.plan.Unit(it.buffer.Unit)
	title := phrase.T("editor.closed_title", "Unit", unit.Name.In(string(c.Main())))
	setText(it.mainText(&c.Title), localizeFor(c, title), signage.MaxTitle)
}

// setCloses sets whether the notice announces a closure, which screens repeat often. A unit's
// closure without a date is for today, unless a pasted text names days. The office's days are never
// guessed, since they go on to its calendar.
func (it editedItem) setCloses(on bool) {
	e := &it.buffer.Edition
	e.Content.Closes = on

	// AllowsEnd(0) is true only for a text that names no coming day and is not open-ended.
	namesDays := it.buffer.pasted != nil && !it.timesOfWords().AllowsEnd(0)
	if on && it.buffer.Unit != "" && !namesDays && it.office.typedPeriod(e.Content) == "" {
		delete(it.buffer.Typed, "at")
		it.setEvent(signage.Content{At: it.office.momentOn(it.office.dateOf(it.office.now), 0)})
	}

	// Often gives an item extra turns on the screens. An item that is shown alone needs none.
	if !e.HidesOthers() {
		e.Often = on
	}
}

func (it editedItem) offersClosure() bool {
	c := &it.buffer.Edition.Content
	return c.Kind == signage.Notice && (c.Closes || it.office.canAnnounceClosure(it.buffer.Unit))
}

func (pb *editorPages) closureCheckbox() {
	if !pb.editor.offersClosure() {
		return
	}

	b := pb.Checkbox("closes", "editor.field.closes", pb.editor.buffer.Edition.Content.Closes, func(on bool) {
		pb.editor.setCloses(on)
		pb.editor.markChanged()
	})
	b.HalfWidth = true // beside the link

	switch _, isEntry := pb.editor.closureEntry(); {
	case pb.editor.buffer.Unit == "": // the office itself gets no hint here, but a warning from openOfficeNote
	case isEntry:
		b.Hint = phrase.T("unitdays.hint")
	case b.On && pb.office.isWholeDays(&pb.editor.buffer.Edition.Content):
		b.Hint = phrase.T("editor.closes_all_day")
	case b.On:
		b.Hint = phrase.T("editor.closes_hint")
	}
}

// isWholeDays reports whether content names its first and last day, and no hours.
func (ov *officeView) isWholeDays(c *signage.Content) bool {
	return isOnePeriod(c) && ov.isMidnight(c.At) && ov.isMidnight(ov.eventEnd(c))
}

// isOnePeriod reports whether content names an unbroken time that has a beginning and an end.
func isOnePeriod(c *signage.Content) bool { return c.At != 0 && c.Timing == signage.Timing{} }
