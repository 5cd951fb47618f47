package phrase

import "strconv"

// byTheMinute is the longest wait shown in minutes: nobody plans a longer one by the minute.
const byTheMinute = 90

// Wait describes an expected wait, given as a range in minutes: "at once", "up to 5 minutes",
// "10–25 minutes", "up to 2 hours", "2–4 hours", or "over an hour" if the upper end is very
// uncertain.
func Wait(from, to int) Text {
	switch {
	case to > byTheMinute:
		return hours(from, to)
	case to <= 0:
		return T("common.at_once")
	case from <= 0:
		return Plural("common.minutes_up_to", to)
	case from >= to:
		return Plural("common.minutes", to)
	}
	return Plural("common.minutes_range", to, "From", strconv.Itoa(from))
}

// hours describes a long wait. The lower end is rounded down, so that someone who leaves is back
// in time. The upper end is rounded up, unless it is at most 15 minutes over a whole hour.
func hours(from, to int) Text {
	const hour, quarter = 60, 15
	least, most := from/hour, (to+hour-1-quarter)/hour
	switch {
	case least == 0:
		return Plural("common.hours_up_to", most)
	case least >= most:
		return Plural("common.hours", most)
	case most > 2*least:
		return Plural("common.hours_over", least)
	}
	return Plural("common.hours_range", most, "From", strconv.Itoa(least))
}
