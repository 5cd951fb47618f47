package slide

import (
	"strconv"
	"time"

	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/office/signage"
)

func (p *page) list(rows []block) {
	p.listed()
	p.headed(p.heading(), ruled(p.surface, 0.38, rows...), 1.3)
}

func (p *page) events() {
	var rows []block
	for _, e := range p.Content.Data.Events {
		words := stack(0, bold(1.15, p.ink).atMost(p.brief).text(e.Title), light(0.9, p.soft).atMost(p.brief).text(joined(capital(p.hoursOf(e)), e.Place)))
		rows = append(rows, beside(p.leaf(p.local(e.From)), smalls(2.9), 0.8, middle, words))
	}
	p.list(rows)
}

// leaf is a leaf of a calendar. It is lit from the day on which an event begins.
func (p *page) leaf(day time.Time) block {
	c := signal{p.surface, p.ink}
	if p.daysTo(day) <= 0 {
		c = signal{p.accent, p.bar}
	}
	month := string([]rune(i18n.Month(p.lang, day.Month()))[:3])
	return tile(c.ground, 0, 0.12, stack(-0.2, bold(1.5, c.ink).aligned(middle).line(strconv.Itoa(day.Day())), light(0.8, c.ink).aligned(middle).line(month)))
}

// hoursOf says when an event is, given that its first day is shown beside it.
func (p *page) hoursOf(e signage.Event) string {
	from, last := p.local(e.From), p.local(max(e.From, e.Until-1))
	day := p.weekday(from)
	switch {
	case p.daysTo(last) > p.daysTo(from) && (e.AllDay || last.Sub(from) > 12*time.Hour):
		return p.say("slide.until", "When", i18n.DayOfMonth(p.lang, last))
	case e.AllDay:
		return day
	}
	return day + ", " + phrase.Clock(from)
}

// contacts have two lines each: name and telephone, then role and mail.
func (p *page) contacts() {
	var names, phones, roles, mails []string
	for _, c := range p.Content.Data.Contacts {
		room := c.Room
		if room != "" && '0' <= room[0] && room[0] <= '9' {
			room = p.say("slide.room", "Number", room)
		}
		names, phones = append(names, c.Name), append(phones, c.Phone)
		roles, mails = append(roles, capital(joined(c.Role, room))), append(mails, c.Mail)
	}
	name, phone, detail := bold(1.15, p.ink), bold(1.15, p.accent), light(0.9, p.soft)
	upper := sum(name.widest(names...), phone.widest(phones...))
	var rows []block
	for i := range names {
		who, about := name.text(names[i]), detail.text(roles[i])
		lower := sum(detail.widest(roles[i]), detail.widest(mails[i]))
		rows = append(rows, func(width float64, s sizes) box {
			if upper(s)+0.5*s.step > width {
				return stack(0, who, about, phone.text(phones[i]), detail.text(mails[i])).in(width, s)
			}
			mail := detail.aligned(end).text(mails[i])
			second := stack(0, about, mail)
			if lower(s)+0.5*s.step <= width {
				second = ending(about, 0.5, start, mail, detail.widest(mails[i]))
			}
			return stack(0, ending(who, 0.5, start, phone.aligned(end).text(phones[i]), phone.widest(phones...)), second)(width, s)
		})
	}
	p.list(rows)
}
