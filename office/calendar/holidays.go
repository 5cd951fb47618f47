package calendar

import "time"

// A Holiday is a statutory public holiday in Poland.
type Holiday struct {
	Date Date
	Key  string // the key of its name in the message catalogue
}

// fixedHolidays lists the holidays with a fixed date. For those introduced recently enough to matter,
// since is the first year.
var fixedHolidays = []struct {
	month time.Month
	day   int
	since int
	key   string
}{
	{time.January, 1, 0, "holiday.new_year"},
	{time.January, 6, 2011, "holiday.epiphany"},
	{time.May, 1, 0, "holiday.labour_day"},
	{time.May, 3, 0, "holiday.constitution_day"},
	{time.August, 15, 0, "holiday.assumption"},
	{time.November, 1, 0, "holiday.all_saints"},
	{time.November, 11, 0, "holiday.independence_day"},
	{time.December, 24, 2025, "holiday.christmas_eve"},
	{time.December, 25, 0, "holiday.christmas"},
	{time.December, 26, 0, "holiday.second_christmas"},
}

// movableHolidays are the holidays that follow Easter, by days after Easter Sunday.
var movableHolidays = []struct {
	days int
	key  string
}{
	{0, "holiday.easter"},
	{1, "holiday.easter_monday"},
	{49, "holiday.pentecost"},
	{60, "holiday.corpus_christi"},
}

// HolidayOn returns the catalogue key of the Polish public holiday on d, or false if there is none.
func HolidayOn(d Date) (key string, ok bool) {
	for _, holiday := range fixedHolidays {
		if d.Month == holiday.month && d.Day == holiday.day && d.Year >= holiday.since {
			return holiday.key, true
		}
	}

	sinceEaster := Easter(d.Year).DaysUntil(d)
	for _, m := range movableHolidays {
		if m.days == sinceEaster {
			return m.key, true
		}
	}
	return "", false
}

// Holidays returns the public holidays of a year in date order.
func Holidays(year int) []Holiday {
	var all []Holiday
	for d := (Date{year, time.January, 1}); d.Year == year; d = d.AddDays(1) {
		if key, ok := HolidayOn(d); ok {
			all = append(all, Holiday{Date: d, Key: key})
		}
	}
	return all
}

// Easter returns the date of Easter Sunday in the Gregorian calendar: the first Sunday after the
// first ecclesiastical full moon of spring. It uses the algorithm published in Nature in 1876.
func Easter(year int) Date {
	golden := year % 19 // position in the 19-year lunar cycle
	century := year / 100
	rest := year % 100
	moonShift := (century - (century+8)/25 + 1) / 3                    // corrects the drift of that cycle over the centuries
	epact := (19*golden + century - century/4 - moonShift + 15) % 30   // days from 21 March to the full moon
	toSunday := (32 + 2*(century%4) + 2*(rest/4) - epact - rest%4) % 7 // days from the day after it to Sunday
	late := (golden + 11*epact + 22*toSunday) / 451                    // 1 in the rare years in which Easter is a week earlier than that, else 0

	n := epact + toSunday - 7*late + 114 // 31 times the month, plus the day counted from zero
	return Date{Year: year, Month: time.Month(n / 31), Day: n%31 + 1}
}
