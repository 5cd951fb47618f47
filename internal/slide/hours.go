package slide

import (
	"cmp"
	"time"

	"okienko/internal/calendartext"
	"okienko/internal/hours"
	"okienko/internal/i18n"
	"okienko/internal/phrase"
	"okienko/office/calendar"
)

// openingHours shows the next seven days as they will really be, and exceptions after them.
func (p *page) openingHours() {
	c := p.look.Plan.HoursOfUnit(p.Edition.Unit)
	p.indent()
	if _, opens := c.NextOpening(p.now, p.look.Zone); !opens {
		p.linked(p.Content.Link)
		p.set(stack(0.6, bold(2, p.ink).text(p.title()), p.prose(p.words())), p.free, 1.75, optical)
		return
	}
	head := airy(0.6, 0.4, p.heading(), p.openNow(c))
	if !p.wide() {
		p.linked(p.Content.Link)
		p.set(airy(0.6, 0.4, head, p.week(c), p.exceptions(c)), p.free, 1.35, start)
		return
	}
	p.set(p.week(c), p.aside(0.5*p.free.w), 1.3, start)
	p.below(p.linkRow(p.Content.Link), 0.6, 1)
	p.set(airy(0.7, 0.6, head, p.exceptions(c)), p.free, 1.1, start)
}

func (p *page) openNow(c calendar.Calendar) block {
	sign, colour, state := closedSign, plain, p.say("slide.closed_now")
	next, _ := c.NextOpening(p.now, p.look.Zone)
	day := p.weekday(next)
	if p.daysTo(next) >= 7 {
		day = i18n.DayOfMonth(p.lang, next)
	}
	detail := p.say("slide.opens", "Day", day, "Time", phrase.Clock(next))
	if c.OpenAt(p.now, p.look.Zone) {
		closes := c.Hours(calendar.DateOf(p.now, p.look.Zone)).Hours.To
		sign, colour, state, detail = checkSign, good, p.say("slide.open_now"), p.say("slide.until", "When", calendartext.Time(closes))
	}
	return sign.banner(colour, 2, stack(0, bold(1.2, colour.ink).text(state), light(0.9, colour.ink).text(detail)))
}

func (p *page) week(c calendar.Calendar) block {
	var rows []block
	for i, day := range hours.Week(c, hours.Today{}, p.now, p.look.Zone) {
		name, span, why := light(1, p.ink), bold(1, p.ink), light(0.8, p.accent)
		if day.Span == "" {
			name, span = light(1, p.soft), light(1, p.soft)
		}
		if i == 0 {
			name, span, why = bold(1, p.ink), bold(1, p.ink), light(0.8, p.ink)
		}
		label, text := i18n.Weekday(p.lang, day.Date.Weekday()), cmp.Or(day.Span, p.say("slide.closed"))
		if i == 0 {
			label = p.weekday(day.Date)
		}
		row := ending(name.line(capital(label)), 0.5, start, span.aligned(end).line(text), span.widest(text))
		if p.brief == 0 || p.brief > 7 {
			row = stack(0, row, why.atMost(1).text(i18n.Say(p.lang, day.Why)))
		}
		if i == 0 {
			rows = append(rows, tile(p.surface, 0.6, 0.3, row))
		} else if p.brief == 0 || i < p.brief || p.wide() {
			rows = append(rows, padded(0.6, 0.24, row))
		}
	}
	return stack(0.1, rows[0], ruled(p.surface, 0, rows[1:]...))
}

// exceptions lists the first days after this week, within a month, that differ from the usual ones.
func (p *page) exceptions(c calendar.Calendar) block {
	const ahead, most = 31, 3
	room := most
	if p.brief > 0 {
		room = min(most, p.brief-8)
	}
	var rows []block
	for i := 7; i <= ahead && len(rows) < room; i++ {
		date := calendar.DateOf(p.now, p.look.Zone).AddDays(i)
		if day := c.Hours(date); day.Hours != c.Week[date.Weekday()] {
			name := i18n.DayOfMonth(p.lang, time.Date(date.Year, date.Month, date.Day, 12, 0, 0, 0, time.UTC))
			rows = append(rows, p.fact(name, cmp.Or(calendartext.Hours(day.Hours), p.say("slide.closed"))))
		}
	}
	if len(rows) == 0 {
		return nil
	}
	return padded(0.6, 0, stack(0.15, bold(1, p.accent).text(p.say("slide.exceptions")), stack(0.1, rows...)))
}
