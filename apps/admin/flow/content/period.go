package content

import (
	"cmp"
	"strings"

	"okienko/internal/text/calendartext"
	"okienko/internal/text/phrase"
	"okienko/office/queue"
	"okienko/office/signage"
)

// eventField asks when something takes place: at a moment, or from one until another.
func (s *sheet) eventField() {
	c := &s.work.Post.Content
	if c.Kind == signage.Countdown || s.level < signage.ContentLevel {
		s.date("at", c.At, dayStart, func(at queue.Moment) { s.setEvent(at, 0) })
		return
	}
	typed := s.typedPeriod(c.At, c.Until)
	if c.Kind == signage.Outage && c.At != 0 && c.Until == 0 {
		typed = s.say(phrase.T("editor.period_open", "From", typed))
	}
	b := s.field("at", typed, func(text string) phrase.Text {
		p, ok := calendartext.ReadPeriod(text, s.dateOf(s.now))
		from, begins := s.momentOf(p.From, dayStart)
		until, ends := s.momentOf(p.Until, dayEnd)
		if text != "" && !(ok && begins && ends) || until != 0 && until <= from {
			return phrase.T("editor.fault.period")
		}
		if c.Kind == signage.Outage && until == 0 && !p.Open && !p.From.Timed {
			until = s.endOfDay(from)
		}
		s.setEvent(from, until)
		return phrase.Text{}
	})
	b.Text, b.Empty = phrase.T("editor.fact.when"), phrase.T("editor.period_example")
	b.Half, b.Today = true, s.dateOf(s.now).String()
}

// typedPeriod formats a period as it would be typed.
func (m *Model) typedPeriod(from, until queue.Moment) string {
	a, b := m.typedMoment(from, dayStart), m.typedMoment(until, dayEnd)
	switch {
	case until == 0 || a == b:
		return a
	case !m.midnight(from) && m.dateOf(from) == m.dateOf(until):
		return a + "–" + phrase.Clock(m.local(until))
	}
	return strings.TrimSpace(a + " – " + b)
}

// setEvent sets the time of what is announced. Unless it has an end of its own, the item ends with that.
func (m *Model) setEvent(from, until queue.Moment) {
	p := &m.work.Post
	follows := p.Schedule.Until == m.eventEnd(&p.Content) && m.work.Typed["until"].Text == ""
	if p.Content.At, p.Content.Until = from, until; follows {
		p.Schedule.Until = m.eventEnd(&p.Content)
		delete(m.work.Typed, "until")
	}
}

// eventEnd returns when what is announced is over. An outage without an end lasts until it is taken down.
func (m *Model) eventEnd(c *signage.Content) queue.Moment {
	if c.Kind == signage.Outage {
		return c.Until
	}
	return cmp.Or(c.Until, m.endOfDay(c.At))
}
