package slide

import (
	"strconv"
	"time"

	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/office/calendar"
	"okienko/office/queue"
)

func (p *page) local(m queue.Moment) time.Time { return m.Time().In(p.look.Zone) }

// daysTo returns how many midnights lie between now and t.
func (p *page) daysTo(t time.Time) int {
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
	switch p.daysTo(t) {
	case 0:
		return p.say("slide.today")
	case 1:
		return p.say("slide.tomorrow")
	}
	return i18n.Weekday(p.lang, t.Weekday())
}

// distant reports whether a day needs its year.
func (p *page) distant(t time.Time) bool {
	const days = 300
	return distance(p.daysTo(t), 0) > days
}

// dayOfMonth returns "16 stycznia", with the year if that is distant.
func (p *page) dayOfMonth(t time.Time) string {
	if p.distant(t) {
		return i18n.DayOfMonth(p.lang, t) + " " + strconv.Itoa(t.Year())
	}
	return i18n.DayOfMonth(p.lang, t)
}

func midnight(t time.Time) bool { return t.Hour() == 0 && t.Minute() == 0 }

// timed adds the time to a day. Midnight stands for the whole day.
func timed(day string, t time.Time) string {
	if midnight(t) {
		return day
	}
	return day + ", " + phrase.Clock(t)
}

// clockRange returns the hours of something that ends within a day, or "" if it takes the whole day.
func clockRange(from, until time.Time) string {
	switch {
	case midnight(from) && (midnight(until) || !until.After(from)):
		return ""
	case !until.After(from):
		return phrase.Clock(from)
	case midnight(until):
		return phrase.Clock(from) + "–24:00"
	}
	return phrase.Clock(from) + "–" + phrase.Clock(until)
}

// untilDay returns "do 15 stycznia, 14:00". A midnight ends the day before.
func (p *page) untilDay(until queue.Moment) string {
	return p.say("slide.until", "When", timed(p.dayOfMonth(p.local(until-1)), p.local(until)))
}

// periodParts says from when until when, in two lines: the day and its hours, or the beginning and
// the end. Either moment may be zero, and the second line may be empty.
func (p *page) periodParts(from, until queue.Moment) (upper, lower string) {
	begins, ends, last := p.local(from), p.local(until), p.local(max(from, until-1))
	switch {
	case from == 0 && until == 0:
		return "", ""
	case from == 0:
		return capital(p.untilDay(until)), ""
	case p.daysTo(last) == p.daysTo(begins):
		return capital(p.weekday(begins)) + ", " + p.dayOfMonth(begins), clockRange(begins, ends)
	case midnight(begins) && midnight(ends) && begins.Month() == last.Month() && begins.Year() == last.Year():
		return strconv.Itoa(begins.Day()) + "–" + p.dayOfMonth(last), ""
	}
	return p.say("slide.data.from", "When", timed(p.dayOfMonth(begins), begins)), p.untilDay(until)
}

// period is periodParts in one line.
func (p *page) period(from, until queue.Moment) string {
	upper, lower := p.periodParts(from, until)
	switch {
	case lower == "":
		return upper
	case lower == p.untilDay(until):
		return upper + " " + lower
	}
	return upper + ", " + lower
}
