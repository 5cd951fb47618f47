package phrase

import "strconv"

// byTheMinute is the latest beginning of a range that is shown in minutes. Rounding an earlier one to
// hours would hide when to be back.
const byTheMinute = 120

// Wait describes an expected wait, given as a range in minutes: "at once", "up to 5 minutes",
// "10–25 minutes" or "2–4 hours". A longer wait never reads shorter, at either end of its range.
func Wait(from, to int) Text {
	switch {
	case from > byTheMinute:
		return Plural("common.hours_range", max(from/60+1, (to+59)/60), "From", strconv.Itoa(from/60))
	case to <= 0:
		return T("common.at_once")
	case from <= 0:
		return Plural("common.minutes_up_to", to)
	case from >= to:
		return Plural("common.minutes", to)
	}
	return Plural("common.minutes_range", to, "From", strconv.Itoa(from))
}

var briefs = map[string]string{
	"common.hours_range": "common.brief.hours_range", "common.minutes_up_to": "common.brief.minutes_up_to",
	"common.minutes": "common.brief.minutes", "common.minutes_range": "common.brief.minutes_range",
}

// BriefWait is Wait with the unit abbreviated, for a narrow column that is never spoken.
func BriefWait(from, to int) Text {
	t := Wait(from, to)
	if key, has := briefs[t.Key]; has {
		t.Key = key
	}
	return t
}
