package forms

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

// Weekdays lists the weekdays from Monday, with their names in plan paths.
var Weekdays = []struct {
	Day  time.Weekday
	Name string
	role Role
}{
	{time.Monday, "mon", Monday},
	{time.Tuesday, "tue", NoRole},
	{time.Wednesday, "wed", NoRole},
	{time.Thursday, "thu", NoRole},
	{time.Friday, "fri", NoRole},
	{time.Saturday, "sat", NoRole},
	{time.Sunday, "sun", Sunday},
}

// hours adds a field for each weekday's hours. Empty means closed.
func (f *form) hours(name string, at week) {
	for _, d := range Weekdays {
		f.add(name+"."+d.Name, Field{
			Label:         d.Name,
			Role:          d.role,
			IsHalfWidth:   true,
			ChangesOthers: true,
			EmptyKey:      "setup.closed",
			ParseErrorKey: "problem.wrong_hours",
			Get:           func(p *plan.Plan) string { return calendartext.FormatHours(at(p)[d.Day]) },
			Set: func(p *plan.Plan, text string, _ Context) bool {
				span, ok := calendartext.ParseHours(text)
				if ok {
					at(p)[d.Day] = span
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
		set := day.Set
		day.Set = func(p *plan.Plan, text string, c Context) bool {
			before := *at(p)
			isValid := set(p, text, c)
			if *at(p) != (calendar.Week{}) {
				return isValid
			}
			*at(p) = before // the text would have closed the last open day
			return false
		}

		// The field of the last open day explains that refusal, in place of the usual error.
		otherDays := *at(p)
		otherDays[Weekdays[i].Day] = calendar.Span{}
		isLastOpenDay := *at(p) != (calendar.Week{}) && otherDays == (calendar.Week{})
		if isLastOpenDay {
			day.ParseErrorKey = "setup.line_never_open"
		}
	}
}
