package slide

import (
	"strconv"
	"time"

	"okienko/internal/i18n"
	"okienko/internal/phrase"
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
		rows = append(rows, beside(p.leaf(p.local(e.From)), func(s sizes) float64 { return 2.9 * s.of(1) }, 0.8, middle, words))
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

func (p *page) contacts() {
	name, detail, phone := bold(1.15, p.ink), light(0.9, p.soft), bold(1.15, p.accent)
	var phones, mails []string
	for _, c := range p.Content.Data.Contacts {
		phones, mails = append(phones, c.Phone), append(mails, c.Mail)
	}
	reach := func(s sizes) float64 { return max(phone.widest(phones...)(s), detail.widest(mails...)(s)) }
	var rows []block
	for _, c := range p.Content.Data.Contacts {
		room := c.Room
		if room != "" && '0' <= room[0] && room[0] <= '9' {
			room = p.say("slide.room", "Number", room)
		}
		who := stack(0, name.text(c.Name), detail.text(capital(joined(c.Role, room))))
		rows = append(rows, func(width float64, s sizes) box {
			if reach(s) > 0.45*width {
				return stack(0, who, phone.text(c.Phone), detail.text(c.Mail)).in(width, s)
			}
			return ending(who, 1, start, stack(0, phone.aligned(end).text(c.Phone), detail.aligned(end).text(c.Mail)), reach)(width, s)
		})
	}
	p.list(rows)
}
