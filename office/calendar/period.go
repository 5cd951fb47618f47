package calendar

import (
	"slices"
	"time"
)

// A Range is the days from one date to another, both inclusive. A single day has the same date twice.
type Range struct {
	From Date `json:"from"`
	To   Date `json:"to,omitzero"` // zero if it has no end
}

// Has reports whether d is one of its days.
func (r Range) Has(d Date) bool {
	return r.From.key() <= d.key() && (d.key() <= r.To.key() || r.To.IsZero())
}

// Includes reports whether it has all days of another range.
func (r Range) Includes(o Range) bool { return r.Has(o.From) && (r.To.IsZero() || r.Has(o.To)) }

// Last stands for the last such weekday of a month, in Period.Nth.
const Last = -1

// A Period is some days as somebody has named them.
type Period struct {
	Days     []Range        `json:"days"`               // in order, and apart
	Weekdays []time.Weekday `json:"weekdays,omitempty"` // if set, only these
	Nth      []int          `json:"nth,omitempty"`      // if set, only these of each month's Weekdays: 1 to 5, or Last

	// FurtherNotice says that days without an end will get one. Otherwise they are meant for good.
	FurtherNotice bool `json:"further_notice,omitempty"`
}

// Between returns the period of one range.
func Between(from, to Date) Period { return Period{Days: []Range{{from, to}}} }

// RangeOf returns the range by which the period has a date, or false if it lacks the date.
func (p *Period) RangeOf(d Date) (Range, bool) {
	for i := range p.Days {
		r := &p.Days[i]
		if d.key() < r.From.key() {
			break
		}
		if r.Has(d) {
			return *r, len(p.Weekdays) == 0 || p.repeatsOn(d)
		}
	}
	return Range{}, false
}

// repeatsOn reports whether a date is one of the period's weekdays, in one of its weeks of the month.
func (p *Period) repeatsOn(d Date) bool {
	isNth := func(n int) bool {
		if n == Last {
			return d.AddDays(7).Month != d.Month
		}
		return n == (d.Day+6)/7 // days 1 to 7 are the first of their weekdays
	}
	return slices.Contains(p.Weekdays, d.Weekday()) && (len(p.Nth) == 0 || slices.ContainsFunc(p.Nth, isNth))
}

// Has reports whether d is one of its days.
func (p Period) Has(d Date) bool {
	_, has := p.RangeOf(d)
	return has
}

// Bounds returns the range from its beginning to its end.
func (p Period) Bounds() Range {
	if len(p.Days) == 0 {
		return Range{}
	}
	return Range{p.Days[0].From, p.Days[len(p.Days)-1].To}
}

// HasEnd reports whether it has a last day.
func (p Period) HasEnd() bool { return !p.Bounds().To.IsZero() }

// EndsBefore reports whether all its days are before d.
func (p Period) EndsBefore(d Date) bool { return p.HasEnd() && p.Bounds().To.Compare(d) < 0 }

// Dates returns its days from a date on. It looks at no more than limit days of its ranges.
func (p Period) Dates(from Date, limit int) func(yield func(Date) bool) {
	return func(yield func(Date) bool) {
		left := limit
		for _, r := range p.Days {
			d := r.From
			if d.Compare(from) < 0 {
				d = from
			}
			for ; left > 0 && r.Has(d); d = d.AddDays(1) {
				left--
				if p.Has(d) && !yield(d) {
					return
				}
			}
		}
	}
}
