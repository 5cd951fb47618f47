package statistics

import "okienko/internal/text/phrase"

// The office's figures are whole numbers: counts, seconds, and hundredths of a per cent. A unit says how
// such a number is shown, such as in minutes with one decimal place.

// unit is the unit of a column.
type unit int

// The units.
const (
	countUnit unit = iota
	minutesUnit
	hoursUnit
	percentUnit
)

// text returns the unit's label.
func (u unit) text() phrase.Text {
	switch u {
	case minutesUnit:
		return phrase.T("figures.unit.minutes")
	case hoursUnit:
		return phrase.T("figures.unit.hours")
	case percentUnit:
		return phrase.Literal("%")
	}
	return phrase.Text{}
}

// brief returns the unit's label for a narrow column.
func (u unit) brief() phrase.Text {
	switch u {
	case minutesUnit:
		return phrase.T("common.brief.in_minutes")
	case hoursUnit:
		return phrase.T("common.brief.in_hours")
	}
	return u.text()
}

// digits returns the number of decimal places shown.
func (u unit) digits() int {
	if u == countUnit {
		return 0
	}
	return 1
}

// rounded converts a raw value to multiples of the last decimal place shown. For example, 90
// seconds are 15 tenths of a minute.
func (u unit) rounded(n int) int {
	switch u {
	case minutesUnit:
		return round(10*n, 60)
	case hoursUnit:
		return round(10*n, 3600)
	case percentUnit:
		return round(n, 10)
	}
	return n
}

// round returns n/by rounded to the nearest integer, halves away from zero.
func round(n, by int) int {
	if n < 0 {
		return -round(-n, by)
	}
	return (2*n + by) / (2 * by)
}
