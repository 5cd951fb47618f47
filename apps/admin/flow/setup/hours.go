package setup

import (
	"cmp"
	"time"

	"okienko/internal/text/calendartext"
	"okienko/office/calendar"
	"okienko/office/plan"
)

// This file has the fields for weekly hours. They are shared by the forms of the office, and of
// buildings, units, departments, services and offers.

// week locates a set of weekly hours in a plan.
type week func(p *plan.Plan) *calendar.Week

// wholeOffice locates the office's own week.
func wholeOffice(p *plan.Plan) *calendar.Week { return &p.Hours.Week }

// weekdays lists the weekdays from Monday, with their names in plan paths.
var weekdays = []struct {
	day  time.Weekday
	name string
}{
	{time.Monday, "mon"}, {time.Tuesday, "tue"}, {time.Wednesday, "wed"}, {time.Thursday, "thu"},
	{time.Friday, "fri"}, {time.Saturday, "sat"}, {time.Sunday, "sun"},
}

// hours adds a field for each weekday's hours. Empty means closed.
func (f *form) hours(name string, at week) {
	for _, d := range weekdays {
		f.add(name+"."+d.name, field{
			label:         d.name,
			isHalfWidth:   true,
			changesOthers: true,
			emptyKey:      "setup.closed",
			parseErrorKey: "problem.wrong_hours",
			get:           func(p *plan.Plan) string { return calendartext.FormatHours(at(p)[d.day]) },
			set: func(p *plan.Plan, text string, _ calendar.Date) bool {
				span, ok := calendartext.ParseHours(text)
				if ok {
					at(p)[d.day] = span
				}
				return ok
			},
		})
	}
}

// narrowWeek adds a tick box that gives a department or service weekly hours of its own, and their fields if it is ticked.
// The own hours start as a copy of inherited, the week that the item has followed so far,
// or of the office's week if that is empty.
func (f *form) narrowWeek(p *plan.Plan, at week, inherited func(*plan.Plan) calendar.Week) {
	isOwn := func(p *plan.Plan) bool { return *at(p) != (calendar.Week{}) }
	f.derivedCheck("own_hours", isOwn, func(p *plan.Plan, own bool) {
		*at(p) = calendar.Week{}
		if own {
			*at(p) = cmp.Or(inherited(p), p.Hours.Week)
		}
	})

	if isOwn(p) {
		f.ownHours(p, at)
	}
}

// ownHours adds fields for hours that override the office's. The last open day cannot be cleared,
// because an empty week means "use the office's hours".
func (f *form) ownHours(p *plan.Plan, at week) {
	first := len(f.fields)
	f.hours("hours", at)

	for i := range f.fields[first:] {
		day := &f.fields[first+i]
		set := day.set
		day.set = func(p *plan.Plan, text string, today calendar.Date) bool {
			before := *at(p)
			isValid := set(p, text, today)
			if *at(p) != (calendar.Week{}) {
				return isValid
			}
			*at(p) = before // the text would have closed the last open day
			return false
		}

		// The field of the last open day explains that refusal, in place of the usual error.
		otherDays := *at(p)
		otherDays[weekdays[i].day] = calendar.Span{}
		isLastOpenDay := *at(p) != (calendar.Week{}) && otherDays == (calendar.Week{})
		if isLastOpenDay {
			day.parseErrorKey = "setup.line_never_open"
		}
	}
}
