package calendar

import (
	"cmp"
	"fmt"
	"time"
)

// A Date is a calendar day without a time or location. Dates are comparable with == and are
// created by ParseDate or DateOf.
type Date struct {
	Year  int
	Month time.Month
	Day   int
}

// ParseDate reads a date as String writes it: "2026-11-23".
func ParseDate(s string) (Date, error) {
	t, err := time.Parse(time.DateOnly, s)
	if err != nil {
		return Date{}, fmt.Errorf("%q is not a date like 2026-11-23", s)
	}
	return dateIn(t), nil
}

// DateOf returns the date of t in loc.
func DateOf(t time.Time, loc *time.Location) Date { return dateIn(t.In(loc)) }

// dateIn returns the date of t in t's own location.
func dateIn(t time.Time) Date {
	y, m, d := t.Date()
	return Date{y, m, d}
}

// String formats the date as "2026-11-23".
func (d Date) String() string {
	// The rules format a date for each appointment and slot, and fmt is too slow for that.
	y, m, n := uint(d.Year), uint(d.Month), uint(d.Day)
	if y > 9999 || m > 99 || n > 99 { // no real date
		return fmt.Sprintf("%04d-%02d-%02d", d.Year, int(d.Month), d.Day)
	}

	digit := func(n uint) byte { return '0' + byte(n%10) }
	return string([]byte{digit(y / 1000), digit(y / 100), digit(y / 10), digit(y), '-', digit(m / 10), digit(m), '-', digit(n / 10), digit(n)})
}

// utc returns midnight UTC on d, for date arithmetic: UTC has no days of 23 or 25 hours.
func (d Date) utc() time.Time { return time.Date(d.Year, d.Month, d.Day, 0, 0, 0, 0, time.UTC) }

// Weekday returns the day of the week.
func (d Date) Weekday() time.Weekday { return d.utc().Weekday() }

// AddDays returns the date n days later, or earlier if n is negative.
func (d Date) AddDays(n int) Date { return dateIn(d.utc().AddDate(0, 0, n)) }

// Before reports whether the date is earlier than another.
func (d Date) Before(other Date) bool { return d.utc().Before(other.utc()) }

// Compare returns -1, 0 or +1 as the date is before, the same as or after another.
func (d Date) Compare(other Date) int { return cmp.Compare(d.key(), other.key()) }

// key returns a number that sorts like the date, and is cheaper to compute than a time.Time. The
// day takes five bits, and the month the four above them.
func (d Date) key() int { return d.Year<<9 + int(d.Month)<<5 + d.Day }

// DaysUntil returns how many days other is after d. It is negative if other is earlier.
func (d Date) DaysUntil(other Date) int {
	const secondsPerDay = 24 * 60 * 60
	return int((other.utc().Unix() - d.utc().Unix()) / secondsPerDay)
}

// IsZero reports whether the date was never set.
func (d Date) IsZero() bool { return d == Date{} }

// MarshalText writes the date as String does.
func (d Date) MarshalText() ([]byte, error) { return []byte(d.String()), nil }

// UnmarshalText reads the date as ParseDate does.
func (d *Date) UnmarshalText(text []byte) (err error) {
	*d, err = ParseDate(string(text))
	return err
}
