package statistics

import (
	"strconv"
	"time"

	"okienko/internal/text/calendartext"
	"okienko/internal/text/phrase"
	"okienko/office/calendar"
	"okienko/office/stats"
)

// period is a run of days, both ends included.
type period struct{ from, to calendar.Date }

func periodOf(q stats.Query) period { return period{dateOf(q.From), dateOf(q.To)} }

// dateOf parses a date such as "2027-01-04". It ignores errors, since the program itself has
// written the date.
func dateOf(text string) calendar.Date {
	d, _ := calendar.ParseDate(text)
	return d
}

func midnight(d calendar.Date) time.Time {
	return time.Date(d.Year, d.Month, d.Day, 0, 0, 0, 0, time.UTC)
}

func addMonths(d calendar.Date, n int) calendar.Date {
	return calendar.DateOf(midnight(d).AddDate(0, n, 0), time.UTC)
}

// weekOf returns the week from Monday to Sunday that contains d.
func weekOf(d calendar.Date) period {
	daysSinceMonday := (int(d.Weekday()) + 6) % 7
	monday := d.AddDays(-daysSinceMonday)
	return period{monday, monday.AddDays(6)}
}

func monthOf(d calendar.Date) period {
	d.Day = 1
	return period{d, addMonths(d, 1).AddDays(-1)}
}

func yearOf(d calendar.Date) period {
	d.Month, d.Day = time.January, 1
	return period{d, addMonths(d, 12).AddDays(-1)}
}

// in returns q with its dates set to p.
func (p period) in(q stats.Query) stats.Query {
	q.From, q.To = p.from.String(), p.to.String()
	return q
}

func (p period) days() int {
	return int((midnight(p.to).Unix()-midnight(p.from).Unix())/(24*60*60)) + 1
}

// months returns how many whole months p consists of, or 0 if it begins or ends within one.
func (p period) months() int {
	if p.from.Day != 1 || p.to.AddDays(1).Day != 1 {
		return 0
	}
	return 12*(p.to.Year-p.from.Year) + int(p.to.Month-p.from.Month) + 1
}

// shift moves p by a multiple of its own length, so that a month stays a month and a quarter a
// quarter.
func (p period) shift(by int) period {
	if n := p.months(); n > 0 {
		return period{addMonths(p.from, by*n), addMonths(p.from, (by+1)*n).AddDays(-1)}
	}
	return period{p.from.AddDays(by * p.days()), p.to.AddDays(by * p.days())}
}

var monthKeys = [...]string{
	"month.january", "month.february", "month.march", "month.april", "month.may", "month.june",
	"month.july", "month.august", "month.september", "month.october", "month.november", "month.december",
}

// text names the period as briefly as it can.
func (p period) text() phrase.Text {
	year := strconv.Itoa(p.from.Year)
	switch {
	case p.months() == 1:
		return phrase.T(monthKeys[p.from.Month-1], "Year", year)
	case p == yearOf(p.from):
		return phrase.Literal(year)
	}
	return phrase.Literal(p.dates())
}

// dates names the first and the last day.
func (p period) dates() string {
	last := calendartext.FormatDate(p.to)
	switch {
	case p.from == p.to:
		return last
	case monthOf(p.from) == monthOf(p.to):
		return strconv.Itoa(p.from.Day) + "–" + last
	}
	return calendartext.FormatDate(p.from) + " – " + last
}
