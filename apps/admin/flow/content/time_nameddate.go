package content

import (
	"cmp"
	"slices"

	"okienko/apps/admin/flow/pastetext"
	"okienko/internal/text/periodtext"
	"okienko/office/signage"
)

// An item's text often names the day of its event or a deadline. Package pastetext finds such dates,
// and the user can take one with a button. This file enters it into the edited item. A date with a
// Period is the time of an event, and a date without one is only a deadline.

// namedDates returns the future dates that the title and the text name.
func (it editedItem) namedDates() []pastetext.Date {
	return pastetext.Dates(it.titleAndText(), it.office.local(it.office.now))
}

// solePeriod returns the only period among some dates. It returns false if there is not exactly
// one, if the period has slots, or if it would end the item before another of the dates.
func solePeriod(dates []pastetext.Date) (pastetext.Date, bool) {
	periods := slices.DeleteFunc(slices.Clone(dates), func(d pastetext.Date) bool { return d.Period == "" })
	if len(periods) != 1 || periods[0].HasSlots {
		return pastetext.Date{}, false
	}
	return periods[0], !slices.ContainsFunc(dates, func(d pastetext.Date) bool { return d.End > periods[0].End })
}

// hasDate reports whether the edited item's event, or its warning, has been given a time.
func (w *EditBuffer) hasDate() bool {
	if warning := w.openWarning(); warning != nil && warning.Until != 0 {
		return true
	}
	return hasEvent(&w.Edition.Content) || w.Typed["at"].Text != ""
}

// eventOf returns the edited item's content with d's period as its event.
func (it editedItem) eventOf(d pastetext.Date) signage.Content {
	event, _ := periodtext.Parse(it.buffer.Edition.Content, d.Period, it.office.local(it.office.now))
	return event
}

// setDate makes a date with a Period the time of the warning, or else of the event.
func (it editedItem) setDate(d pastetext.Date) {
	event := it.eventOf(d)
	if warning := it.buffer.openWarning(); warning != nil {
		it.office.setWarningsPeriod(warning, &event)
		delete(it.buffer.Typed, "begins")
		delete(it.buffer.Typed, "ends")
		return
	}

	it.setEvent(event)
	delete(it.buffer.Typed, "at")

	// The slide now shows the date by itself, so a first line that says only that date goes.
	text := it.shownText()
	if rest := pastetext.WithoutDateLine(text, d); rest != text {
		it.writeText(rest)
	}
}

// setWarningsPeriod gives a warning the time of an event.
func (ov *officeView) setWarningsPeriod(w *signage.Warning, event *signage.Content) {
	w.From = cmp.Or(event.At, w.From)
	w.Until = ov.eventEnd(event)
}
