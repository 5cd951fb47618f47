// Package calendar computes an office's opening hours from its usual week, the public
// holidays (Poland's, or a list of its own), one-off closures and days with special hours.
//
// It has no clock and reads no files: the caller supplies the date or time, and the location.
//
//	c := calendar.Calendar{Week: week}
//	c.Hours(day)                    // whether it is open, the hours, and why
//	c.On(day, warsaw)               // the same hours as two times
//	c.NextOpening(now, warsaw)      // when it next opens
package calendar

import (
	"slices"
	"time"
)

// A Calendar holds the hours of one office. The order of precedence is closures, special hours,
// public holidays, then the week, so special hours can open an office on a holiday.
type Calendar struct {
	Week     Week        `json:"Week"`
	Closures []Closure   `json:"Closures"`
	Special  []Special   `json:"Special"`
	Holidays HolidayList `json:"Holidays,omitzero" level:"12"` // a plan keeps one list, with the office's hours
}

// A Closure is a date on which the office is exceptionally closed.
type Closure struct {
	Date   Date   `json:"Date"`
	Reason string `json:"Reason"` // free text, for display
}

// Special is a day with hours of its own: early closing, a working Saturday.
type Special struct {
	Date   Date   `json:"Date"`
	Hours  Span   `json:"Hours"`
	Reason string `json:"Reason"` // free text, for display
}

// Why identifies the rule that determined a day's hours.
type Why string

// The rules that can determine a day's hours.
const (
	ByWeek    Why = "week"    // the usual hours of the weekday, or none
	ByHoliday Why = "holiday" // a public holiday
	ByClosure Why = "closure" // a one-off closure
	BySpecial Why = "special" // special hours for this date
)

// A Day describes the opening hours of one date.
type Day struct {
	Open    bool
	Hours   Span // zero if closed
	Why     Why
	Holiday string // the key of the public holiday's name in the message catalogue; set even if open
	Reason  string // the reason for a closure or special hours, or the name of a holiday from the office's own list
}

// Hours returns the opening hours of d.
func (c Calendar) Hours(d Date) Day {
	holiday, name, isHoliday := c.Holidays.On(d)
	day := Day{Why: ByWeek, Hours: c.Week[d.Weekday()], Holiday: holiday}

	// Each rule overrides the ones before it.
	if isHoliday {
		day.Why = ByHoliday
		day.Hours = Span{}
		day.Reason = name
	}
	if special, ok := c.special(d); ok {
		day.Why = BySpecial
		day.Hours = special.Hours
		day.Reason = special.Reason
	}
	if closure, ok := c.closure(d); ok {
		day.Why = ByClosure
		day.Hours = Span{}
		day.Reason = closure.Reason
	}

	day.Open = day.Hours.Valid()
	return day
}

// IsInRange reports whether s seems to be part of a range of special days, such as summer hours. A
// range is stored only as its single working days, so this looks in all for the same hours and
// reason on another date, at most a week away.
func (s Special) IsInRange(all []Special) bool {
	return slices.ContainsFunc(all, func(other Special) bool {
		days := s.Date.DaysUntil(other.Date)
		isWithinAWeek := days != 0 && -7 <= days && days <= 7
		return isWithinAWeek && other.Hours == s.Hours && other.Reason == s.Reason
	})
}

func (c Calendar) special(d Date) (Special, bool) {
	for _, s := range c.Special {
		if s.Date == d {
			return s, true
		}
	}
	return Special{}, false
}

func (c Calendar) closure(d Date) (Closure, bool) {
	for _, cl := range c.Closures {
		if cl.Date == d {
			return cl, true
		}
	}
	return Closure{}, false
}

// On returns the opening and closing times on d, or false if the office does not open. See Span.On
// for days on which the clocks change.
func (c Calendar) On(d Date, loc *time.Location) (opens, closes time.Time, ok bool) {
	day := c.Hours(d)
	if !day.Open {
		return time.Time{}, time.Time{}, false
	}
	return day.Hours.On(d, loc)
}

// OpenAt reports whether the office is open at a moment. It is closed at the
// moment of closing, and during a break.
func (c Calendar) OpenAt(t time.Time, loc *time.Location) bool {
	opens, closes, ok := c.On(DateOf(t, loc), loc)
	_, onBreak := c.BreakAt(t, loc)
	return ok && !onBreak && !t.Before(opens) && t.Before(closes)
}

// maxSearchDays is how many days ahead NextOpening searches.
const maxSearchDays = 2 * 366

// NextOpening returns the first opening time after t; if the office is open at t, that is on a
// later day. During a break it is the break's end. It returns false if there is none within two years.
func (c Calendar) NextOpening(t time.Time, loc *time.Location) (time.Time, bool) {
	if ends, onBreak := c.BreakAt(t, loc); onBreak {
		return ends, true
	}

	d := DateOf(t, loc)
	for range maxSearchDays {
		if opens, _, ok := c.On(d, loc); ok && opens.After(t) {
			return opens, true
		}
		d = d.AddDays(1)
	}
	return time.Time{}, false
}
