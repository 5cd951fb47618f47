package slide

import (
	"strconv"
	"time"

	"okienko/internal/text/i18n"
	"okienko/internal/text/periodtext"
	"okienko/internal/text/phrase"
	"okienko/office/calendar"
	"okienko/office/queue"
	"okienko/office/signage"
)

func (p *page) local(m queue.Moment) time.Time { return m.Time().In(p.look.Zone) }

// daysTo returns how many midnights lie between now and t.
func (p *page) daysTo(t time.Time) int {
	// Dates are compared in UTC, where no change of the clocks makes a day longer or shorter.
	noon := func(t time.Time) int64 {
		d := calendar.DateOf(t, p.look.Zone)
		return time.Date(d.Year, d.Month, d.Day, 12, 0, 0, 0, time.UTC).Unix()
	}
	return int((noon(t) - noon(p.now)) / (24 * 60 * 60))
}

// moment returns a time, with its date unless that is today.
func (p *page) moment(m queue.Moment) string {
	t := p.local(m)
	if p.daysTo(t) == 0 {
		return phrase.Clock(t)
	}
	return i18n.DayOfMonth(p.lang, t) + ", " + phrase.Clock(t)
}

// weekday returns "today", "tomorrow" or the name of the day.
func (p *page) weekday(t time.Time) string {
	switch days := p.daysTo(t); {
	case p.isCancelled(): // the day gets its plain name, since "today" would read as an invitation
	case days == 0:
		return p.say("slide.today")
	case days == 1:
		return p.say("slide.tomorrow")
	}
	return i18n.Weekday(p.lang, t.Weekday())
}

// needsYear reports whether a day is so far from today, either way, that it is written with its year.
func (p *page) needsYear(t time.Time) bool {
	const days = 300
	return distance(p.daysTo(t), 0) > days
}

// dayOfMonth returns "16 stycznia", with the year if that is distant.
func (p *page) dayOfMonth(t time.Time) string {
	if p.needsYear(t) {
		return i18n.DayOfMonth(p.lang, t) + " " + strconv.Itoa(t.Year())
	}
	return i18n.DayOfMonth(p.lang, t)
}

// period says when what a content announces takes place.
func (p *page) period(c signage.Content) string {
	if c.Timing.AsTyped != "" {
		return c.Timing.AsTyped
	}
	v := periodtext.PartsOf(c, p.look.Zone)
	// bound words one end of the period, as "from" or "until" a day and time. It is empty if there is no such end.
	bound := func(key string, day time.Time, clock string) string {
		if day.IsZero() {
			return ""
		}
		return p.say(key, "When", periodtext.Join(", ", p.dayOfMonth(day), clock))
	}
	isWholeDays := !v.First.IsZero() && v.Begins == "" && v.Ends == ""
	isInOneMonth := v.First.Month() == v.Last.Month() && v.First.Year() == v.Last.Year()
	days := periodtext.Join(" ", bound("period.from", v.First, v.Begins), bound("period.until", v.Last, v.Ends))
	switch {
	case v.OneDay():
		days = periodtext.Join(", ", p.weekday(v.First), p.dayOfMonth(v.First), v.Hours())
	case v.Ending == signage.FurtherNotice:
		days = periodtext.Join(" ", days, p.say("period.further_notice"))
	case isWholeDays && isInOneMonth: // "3–5 maja"
		days = strconv.Itoa(v.First.Day()) + "–" + p.dayOfMonth(v.Last)
	}
	return periodtext.Join(", ", days, v.DailyHours(p.lang))
}
