package calendareditor

import (
	"cmp"
	"strconv"
	"strings"
	"time"

	"okienko/internal/text/calendartext"
	"okienko/internal/text/hourstext"
	"okienko/internal/text/phrase"
	"okienko/internal/text/textlimit"
	"okienko/office/calendar"
	"okienko/office/plan"
)

// The form's first field takes an entry's days as free text, such as "4-8 May" or "every Friday". A fold
// below it offers the same with ticks, and a field for a part of the day. This file has those controls,
// and keeps the text and the ticks in step.

var (
	weekdays     = []time.Weekday{time.Monday, time.Tuesday, time.Wednesday, time.Thursday, time.Friday, time.Saturday, time.Sunday}
	weeksOfMonth = []int{1, 2, 3, 4, 5, calendar.Last}
)

// weekdayName returns a weekday's label. Its catalogue key ends in three letters, such as "mon".
func weekdayName(day time.Weekday) phrase.Text {
	return phrase.T("setup.field." + strings.ToLower(day.String()[:3]))
}

// nthName returns the label of an element of weeksOfMonth.
func nthName(n int) phrase.Text {
	// calendar.Last is negative, and so gets the first word.
	return phrase.T("dates.nth." + []string{"last", "first", "second", "third", "fourth", "fifth"}[max(0, n)])
}

// whenFields adds the days field and, in a fold below it, the controls for repetition and for a
// part of the day.
func (pb *pageBuilder) whenFields() {
	f := &pb.form
	field := pb.Field(daysID, phrase.T("dates.days"), f.texts[daysID], pb.Model.onEdit(pb.typeDays))
	field.MaxLength = textlimit.MaxList
	field.Form = true

	p := f.period()
	field.Hint = phrase.T("dates.when_hint")
	if p.Days != nil { // The hint shows how the typed days were understood.
		field.Hint = phrase.Literal(hourstext.When(p, pb.today(), pb.env.Lang))
		isAnswered := pb.draft.dates != nil && !pb.draft.lacksEnd()
		if isAnswered || f.typed.ForGood {
			field.Hint = phrase.Literal(hourstext.WhenOf(pb.draft.entry, pb.today(), pb.env.Lang))
		}
	}

	allowsPartOfDay := !f.givesHours() && !f.is(plan.OtherRoom)
	label := "dates.repeat"
	if allowsPartOfDay {
		label = "dates.repeat_or_part"
	}
	pb.fold(repeatID, label, &f.showsRepeat)
	if !f.showsRepeat {
		return
	}

	pb.multiSelect(weekdaysID, "dates.weekdays", weekdays, p.Weekdays, weekdayName, func(ticked []time.Weekday) {
		p.Weekdays = ticked
		pb.repeat(p)
	})
	pb.multiSelect(nthID, "dates.weeks", weeksOfMonth, p.Nth, nthName, func(ticked []int) {
		p.Nth = ticked
		pb.repeat(p)
	})
	if allowsPartOfDay {
		text := cmp.Or(calendartext.FormatHours(f.typed.During), f.texts[duringID])
		field = pb.Field(duringID, phrase.T("dates.during"), text, pb.Model.onEdit(func(text string) {
			f.setPeriod(p, pb.env.Lang)
			f.set(duringID, text)
		}))
		field.Form = true
		field.Empty = phrase.T("dates.all_day")
	}
}

// typeDays handles typing in the days field. If the text can be parsed, the grid scrolls to its
// days.
func (m *Model) typeDays(text string) {
	f := &m.form
	f.set(daysID, text)
	f.typed = calendartext.When{}
	f.picked = ""

	when, ok := calendartext.ParseWhen(text, m.today())
	if !ok {
		when, ok = calendartext.ParseHalfDays(text, m.today())
	}
	if ok {
		f.typed = when
		m.revealPeriod()
	}
}

// daysError returns the error for a days field that cannot be parsed.
func (f *form) daysError(today calendar.Date) phrase.Text {
	withYear := f.text(daysID) + " " + strconv.Itoa(today.Year+1) // a list may lack only its year
	if when, ok := calendartext.ParseWhen(withYear, today); ok && len(when.Period.Days) > 1 {
		return phrase.T("dates.fault_year")
	}
	return phrase.T(calendartext.ErrorKey(f.text(daysID), "dates.fault_days"))
}

// repeat gives the form a period from the controls. If p has weekdays or weeks but at most one
// date, it runs from that date, or from today, without an end: "4 May" with Fridays ticked means
// every Friday from 4 May on.
func (m *Model) repeat(p calendar.Period) {
	days := p.Bounds()
	isUnparsed := p.Days == nil && m.form.text(daysID) != ""
	repeats := len(p.Weekdays)+len(p.Nth) > 0
	if days.From == days.To && repeats && !isUnparsed {
		p.Days = []calendar.Range{{From: cmp.Or(days.From, m.today())}}
	}
	m.form.setPeriod(p, m.env.Lang)
}
