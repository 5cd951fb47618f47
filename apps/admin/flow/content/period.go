package content

import (
	"time"
	"unicode"

	"okienko/internal/text/i18n"
	"okienko/internal/text/periodtext"
	"okienko/internal/text/phrase"
	"okienko/office/queue"
	"okienko/office/signage"
)

// eventField asks when something takes place: at a moment, or from one until another.
func (pb *pageBuilder) eventField() {
	c := &pb.work.Post.Content
	if c.Kind == signage.Countdown || pb.level < signage.ContentLevel {
		pb.date("at", c.At, dayStart, func(at queue.Moment) {
			next := *c
			next.At, next.Until = at, 0
			pb.setEvent(next)
		})
		return
	}
	b := pb.field("at", pb.typedPeriod(*c), func(text string) phrase.Text {
		next, ok := periodtext.Read(*c, text, pb.local(pb.now))
		var fault phrase.Text
		switch {
		case !ok && pb.level < signage.UpkeepLevel:
			fault = pb.dateFault(text, phrase.T("editor.fault.period"))
		case !ok:
			next = signage.Content{}
			fault = pb.dateFault(text, setText(&next.Timing.AsTyped, text, signage.MaxCell))
		case pb.level < signage.TimingLevel && next.Timing != signage.Timing{}:
			fault = phrase.T("period.after_upgrade")
		}
		if !fault.Empty() { // or the preview would keep what half of the text meant
			next = signage.Content{}
		}
		pb.setEvent(next)
		return fault
	})
	b.Text, b.Empty = phrase.T("editor.fact.when"), phrase.T("editor.period_example")
	b.Half, b.Today = c.Kind != signage.Outage, pb.dateOf(pb.now).String()
	pb.dateHint(b, pb.periodInFull(*c))
}

// typedPeriod formats a period as it would be typed.
func (m *Model) typedPeriod(c signage.Content) string { return periodtext.Typed(c, m.win.Lang, m.zone) }

// periodInFull says when an event takes place, as that was understood.
func (m *Model) periodInFull(c signage.Content) phrase.Text {
	if c.Timing.AsTyped != "" {
		return m.sentences(phrase.T("period.as_typed"))
	}
	p := periodtext.PartsOf(c, m.zone)
	day := func(t time.Time, clock string) string {
		return periodtext.Join(", ", i18n.LongDate(m.win.Lang, t), clock)
	}
	var days string
	switch {
	case p.OneDay():
		days = day(p.First, p.Hours())
	case !p.First.IsZero() && !p.Last.IsZero():
		days = day(p.First, p.Begins) + " – " + day(p.Last, p.Ends)
	case !p.First.IsZero():
		days = m.say(phrase.T("period.begins", "When", day(p.First, p.Begins)))
	case !p.Last.IsZero():
		days = m.say(phrase.T("period.ends", "When", day(p.Last, p.Ends)))
	}
	var goesOn phrase.Text
	if p.Ending == signage.FurtherNotice {
		goesOn = phrase.T("period.further_notice")
	}
	said := []rune(periodtext.Join(", ", days, p.DailyHours(m.win.Lang), m.say(goesOn)))
	if len(said) == 0 {
		return phrase.Text{}
	}
	said[0] = unicode.ToUpper(said[0])
	period := phrase.Words(string(said) + ".")
	if end := m.eventEnd(&c); end != 0 && end <= m.now {
		return m.sentences(period, phrase.T("period.over"))
	}
	if c.At != 0 && c.At < m.momentOn(m.dateOf(m.now), 0) {
		period = m.sentences(period, phrase.T("period.begun"))
	}
	return period
}

// setEvent sets the time of what is announced. Unless it has an end of its own, the item ends with that.
// "Until further notice" also replaces an end that was stored earlier, and so does the end of what was open.
func (m *Model) setEvent(to signage.Content) {
	p := &m.work.Post
	hadEventsEnd := !p.ForEver && !m.work.Endless && p.Schedule.Until == m.eventEnd(&p.Content)
	becomesEndless := isDatedFurtherNotice(&to) && !isDatedFurtherNotice(&p.Content) && !p.HidesOthers()
	item, isSaved := m.signage.Item(m.work.Item)
	getsItsEnd := isSaved && m.eventEnd(&to) != 0 && m.work.hasProvisionalEnd(item.Post(), m.zone)
	if (hadEventsEnd || becomesEndless || getsItsEnd) && m.work.Typed["until"].Text == "" {
		m.work.EndFollows = true
		delete(m.work.Typed, "until")
	}
	p.Content.At, p.Content.Until = to.At, to.Until
	p.Content.Timing = to.Timing
}

// hasProvisionalEnd reports whether the work still has the end that was chosen for an outage, or for something with a
// first day, before anybody knew when that would be over.
func (w Work) hasProvisionalEnd(saved *signage.Post, zone *time.Location) bool {
	c := saved.Content
	wasOpen := (c.Kind == signage.Outage || c.At != 0) && periodtext.End(c, zone) == 0
	return wasOpen && saved.Schedule.Until == w.Post.Schedule.Until && !w.Endless
}

// eventEnd returns when what is announced is over, or zero if it lasts until it is taken down.
func (m *Model) eventEnd(c *signage.Content) queue.Moment { return periodtext.End(*c, m.zone) }
