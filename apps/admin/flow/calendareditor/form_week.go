package calendareditor

import (
	"cmp"
	"slices"
	"time"

	"okienko/internal/text/calendartext"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/office/calendar"
	"okienko/office/plan"
)

// Hours can be typed into one field, or into a field for each weekday (form.byWeekday). This file
// handles the weekdays' fields. An empty field leaves its weekday as usual, except in a season
// (plan.OfferedOnly, which offers a service only on the entry's days), where it means "closed".
//
// A stored entry expresses this with two fields. Week has the hours of each weekday, and
// When.Weekdays lists the weekdays on which the entry applies, or is empty for all. In an OtherHours
// entry, a weekday on which the entry applies but which has no hours is closed.

// shownWeekdays returns the weekdays that have a field: all seven, unless the entry repeats only on
// some.
func (f *form) shownWeekdays() []time.Weekday {
	if chosen := f.period().Weekdays; len(chosen) > 0 {
		return chosen
	}
	return weekdays
}

func (pb *pageBuilder) weekdayFields() {
	f := &pb.form
	placeholder := answerName(asUsual)
	if f.is(plan.OfferedOnly) { // a season has no usual days
		placeholder = answerName(closed)
	}
	for _, day := range filter(weekdays, among(f.shownWeekdays())) {
		b := pb.textField(weekdayID(day), weekdayName(day))
		b.HalfWidth = true
		b.Empty = placeholder
	}
}

// setByWeekday switches between one hours field and the weekdays' fields. If the weekdays' fields
// are all empty, it fills them from the typed hours. A weekday stays empty if those hours would
// mean different things for the entry's subjects.
func (m *Model) setByWeekday(on bool) {
	f := &m.form
	f.byWeekday = on
	isBegun := slices.ContainsFunc(weekdays, func(day time.Weekday) bool { return f.text(weekdayID(day)) != "" })
	if isBegun || !on || !f.is(plan.OtherHours) {
		return
	}

	// Text that cannot be parsed is not reported here; compose validates the form afterwards.
	typed, _ := calendartext.ParseEntryHours(f.text(hoursID))
	if typed == (calendartext.EntryHours{}) {
		typed = hoursTypedWithDays(f.typed.During)
	}

	// Seven consecutive dates give one example of each weekday.
	first := cmp.Or(f.period().Bounds().From, m.today())
	for n := range len(weekdays) {
		d := first.AddDays(n)
		hours := cmp.Or(typed.Week[d.Weekday()], m.commonHours(typed, d))
		f.set(weekdayID(d.Weekday()), calendartext.FormatHours(hours))
	}

	for _, day := range f.typedClosedDays() {
		f.set(weekdayID(day), m.localize(answerName(closed)))
	}
}

// commonHours returns the hours that result from applying typed to the regular hours of the day d.
// It returns an empty span if the form's subjects get different hours, or if one of them is
// normally closed on that day.
func (m *Model) commonHours(typed calendartext.EntryHours, d calendar.Date) (common calendar.Span) {
	if !typed.Hours.Valid() && typed.Opens+typed.Closes == 0 {
		return calendar.Span{}
	}

	day := m.plan.On(d)
	for i, s := range m.form.who {
		_, usual := hoursOf(m.plan, day, s)
		// One end, as in "until 15", keeps the other end and the breaks.
		ends := calendar.Span{From: cmp.Or(typed.Opens, usual.From), To: cmp.Or(typed.Closes, usual.To)}
		breaks := calendar.Span{From: usual.From, To: usual.To}.Outside(usual)
		hours := cmp.Or(typed.Hours, ends.Outside(breaks))

		differs := i > 0 && hours != common
		if !usual.Valid() || differs {
			return calendar.Span{}
		}
		common = hours
	}
	return common
}

// loadWeek writes an entry's weekly hours into the weekdays' fields. It returns the weekdays to
// tick in the repetition control, or nil if empty fields are enough to show which days the entry
// leaves alone.
func (f *form) loadWeek(e *plan.CalendarEntry, lang string) []time.Weekday {
	repeats := e.When.Weekdays

	// fieldsSayAll stays true if readWeek could recover When.Weekdays from which fields are filled
	// in. It cannot for a rule such as "the second Tuesday", nor for a list of all seven weekdays.
	fieldsSayAll := e.What == plan.OtherHours && len(e.When.Nth) == 0 && len(repeats) < len(weekdays)
	for _, day := range weekdays {
		isOfEntry := len(repeats) == 0 || slices.Contains(repeats, day)
		hasHours := e.Week[day].Valid()
		switch {
		case hasHours && isOfEntry:
			f.set(weekdayID(day), calendartext.FormatHours(e.Week[day]))
		case hasHours: // hours on a weekday on which the entry never applies; no field shows them
			fieldsSayAll = false
		case isOfEntry && e.What == plan.OtherHours:
			f.set(weekdayID(day), i18n.Localize(lang, answerName(closed)))
		}
	}

	// Weekdays that are stored in an unusual order stay in the control, since reading them back
	// from the fields would look like an edit.
	if fieldsSayAll && slices.Equal(repeats, filter(weekdays, among(repeats))) {
		return nil
	}
	return repeats
}

// readWeek reads the weekdays' fields. An OtherHours entry applies only on the weekdays that are
// filled in, so that each subject keeps its own regular hours on the rest.
func (r *entryReader) readWeek() {
	f, e := r.form, &r.entry
	shown := f.shownWeekdays()
	filled := filter(shown, func(day time.Weekday) bool { return f.text(weekdayID(day)) != "" })

	// An imported entry may have hours for weekdays on which it never applies. Preserve them.
	if slices.Equal(e.When.Weekdays, f.old.When.Weekdays) {
		e.Week = f.old.Week
	}
	for _, day := range shown {
		e.Week[day] = r.span(weekdayID(day))
	}

	if !f.is(plan.OtherHours) {
		r.require(e.HasHours(), weekdayID(shown[0]), "problem.wrong_hours")
	}
	switch {
	case f.is(plan.OnDuty):
		// A duty only adds hours, so none of its weekdays may read "closed".
		for _, day := range filled {
			r.require(e.Week[day].Valid(), weekdayID(day), "dates.fault_duty_closes")
		}
	case f.is(plan.OtherHours) && filled == nil:
		r.refuse(weekdayID(shown[0]), phrase.T("dates.fault_no_weekday"))
	case f.is(plan.OtherHours) && len(filled) < len(shown):
		e.When.Weekdays = filled
	}
}

// closeIfNoHours turns the entry into a closure if all its filled-in weekdays read "closed".
func (r *entryReader) closeIfNoHours() {
	e := &r.entry
	if !r.form.byWeekday || e.What != plan.OtherHours || e.HasHours() {
		return
	}
	e.What = plan.Closed
	e.Access = ""
	e.TicketHours = calendar.Span{}
	e.BookingHours = calendar.Span{}
}
