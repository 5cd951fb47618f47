package plan_test

import (
	"slices"
	"testing"
	"time"

	"okienko/office/calendar"
	"okienko/office/officetest"
	"okienko/office/plan"
)

func TestTheExceptionsOfAServiceAreChecked(t *testing.T) {
	monday := calendar.Date{Year: 2027, Month: time.January, Day: 11}
	breakAt := func(hour calendar.TimeOfDay) calendar.Span {
		return calendar.Span{From: 8 * 60, To: 16 * 60, Break: calendar.Break{From: hour * 60, To: hour*60 + 30}}
	}
	for want, exceptions := range map[plan.Fault][]plan.Exception{
		"":                  {{From: monday, To: monday.AddDays(365), Hours: breakAt(12)}, {From: monday, To: monday}},
		plan.Missing:        {{To: monday}},
		plan.WrongDates:     {{From: monday}},
		plan.OverAYear:      {{From: monday, To: monday.AddDays(400)}},
		plan.WrongHours:     {{From: monday, To: monday, Hours: calendar.Span{From: 600, To: 540}}},
		plan.TwoBreaks:      {{From: monday, To: monday.AddDays(20), Hours: breakAt(10)}},
		plan.ManyExceptions: slices.Repeat([]plan.Exception{{From: monday, To: monday}}, 201),
	} {
		p := officetest.Plan()
		p.Hours.Week[time.Tuesday], p.Services[0].Exceptions = breakAt(12), exceptions
		var got plan.Fault
		for _, problem := range p.Check() {
			got += problem.Fault
		}
		if got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}
