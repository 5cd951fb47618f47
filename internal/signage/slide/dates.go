package slide

import (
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

// date returns the day and time of an event. Midnight stands for the whole day.
func (p *page) date(m queue.Moment) string {
	t := p.local(m)
	day := capital(i18n.ShortDate(p.lang, t))
	if days := p.daysTo(t); days < -300 || days > 300 {
		day = capital(i18n.LongDate(p.lang, t))
	}
	if t.Hour() == 0 && t.Minute() == 0 {
		return day
	}
	return day + ", " + phrase.Clock(t)
}
