package slide

import (
	"strings"
	"time"

	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/office/signage"
)

// optical is the alignment at which a short text seems to stand in the middle.
const optical = 0.4

func (p *page) notice() {
	p.announce(stack(0.8, bold(2, p.ink).text(p.title()), p.prose(p.words()), p.whenAndWhere()))
}

// prose sets the main text. In plain words each sentence begins a paragraph.
func (p *page) prose(text string) block {
	if p.Variant == signage.Easy {
		text = sentenceEnd.ReplaceAllString(text, "$1\n\n$2")
	}
	return light(1, p.ink).atMost(p.brief).text(text)
}

func (p *page) whenAndWhere() block {
	t, when := bold(1, p.accent), ""
	if p.Content.At != 0 {
		when = p.date(p.Content.At)
	}
	return stack(0.25, calendarSign.labelled(t, when), placeSign.labelled(t, p.Content.Place))
}

// announce sets a message with the content's picture and link, if it has them.
func (p *page) announce(message block) {
	stage := p.free
	p.indent()
	most := 1.4
	switch m, found := p.toHang(); {
	case !found:
		p.linked(p.Content.Link)
		most = 1.75
	case p.wide():
		p.pictureAside(m, stage)
	default:
		p.pictureAbove(m, stage, message)
	}
	p.set(message, p.free, most, optical)
}

// pictureAside sets a picture in a column that reaches the edges of the stage. The link goes below the
// picture if there is room, or else below the text.
func (p *page) pictureAside(m signage.Media, stage rect) {
	column := p.aside(max(0.25*p.free.w, rect{w: 0.44 * p.free.w, h: p.free.h}.contain(m).w))
	area := rect{column.x, 0, stage.right() - column.x, stage.h}
	link := p.linkRow(p.Content.Link)
	laid := p.fit(link, column, 1)
	room := column.bottom() - laid.height - 0.7*p.unit
	if link != nil && m.Width > m.Height && room > 0 && column.contain(m).h+laid.height < 1.1*column.h {
		p.put(laid, column.x, column.bottom()-laid.height)
		area.h = min(area.contain(m).h, room)
	} else {
		p.below(link, 0.6, 1)
	}
	p.mount(m, area)
}

// pictureAbove gives a picture the height that a message can spare. The link stands beside the
// picture, unless that can have the whole width of a tall page.
func (p *page) pictureAbove(m signage.Media, stage rect, message block) {
	link, area := p.Content.Link, stage
	var code box
	if link != "" && (m.Width < m.Height || p.free.h < signage.WideZone*p.free.w) {
		area.w = max(0, p.free.right()-p.linkWidth(link)-p.unit)
		code = p.fit(p.linkColumn(link), rect{w: p.linkWidth(link), h: 0.6 * p.free.h}, 1)
	} else {
		p.linked(link)
	}
	gap := 0.8 * p.unit
	needed := p.fit(message, p.free, 0.85).height + gap
	area.h = p.free.y + max(0.25*p.free.h, min(0.62*p.free.h, p.free.h-needed))
	area.h = max(area.contain(m).h, p.free.y+code.height)
	p.mount(m, area)
	p.put(code, area.w+p.unit, area.h-code.height)
	p.free.y, p.free.h = area.h+gap, p.free.bottom()-area.h-gap
}

func (p *page) countdown() {
	left := bold(3.6, p.accent).wrapped(strings.ReplaceAll(i18n.Say(p.lang, p.timeLeft()), " ", glue)) // shrinks alone
	p.announce(stack(0.6, stack(0.1, bold(1.6, p.ink).text(p.title()), left), p.prose(p.words()), p.whenAndWhere()))
}

// timeLeft counts days as a calendar does, and on the last day hours and then minutes.
func (p *page) timeLeft() phrase.Text {
	at := p.local(p.Content.At)
	left, days := at.Sub(p.now), p.daysTo(at)
	switch {
	case left < time.Minute:
		return phrase.T("slide.now")
	case left < 2*time.Hour:
		return phrase.Plural("slide.in_minutes", int(left/time.Minute))
	case days == 0:
		return phrase.Plural("slide.in_hours", int(left/time.Hour))
	case days == 1:
		return phrase.T("slide.tomorrow")
	}
	return phrase.Plural("slide.in_days", days)
}

func (p *page) news() {
	p.indent()
	story := first(p.Content.Data.News)
	day := ""
	if story.At != 0 {
		day = i18n.DayOfMonth(p.lang, p.local(story.At))
	}
	link := story.Link
	if link == "" {
		link = p.Content.Link
	}
	p.credited("")
	p.linked(link)
	label := bold(0.8, p.accent).text(joined(p.title(), day))
	p.set(stack(0.55, label, bold(1.7, p.ink).text(story.Title), p.prose(story.Text)), p.free, 1.4, optical)
}

func first[T any](list []T) (v T) {
	if len(list) > 0 {
		return list[0]
	}
	return v
}
