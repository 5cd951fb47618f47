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

// An item has two kinds of time. The event's time, such as the hour of a concert, is printed on the
// slide. The schedule says when the slide is shown. This file edits the event's time.

// eventField asks when the event takes place: at a moment, or from one moment until another.
func (pb *formFields) eventField() {
	c := &pb.editor.buffer.Edition.Content
	if c.Kind == signage.Countdown {
		pb.date("at", c.At, dayStart, func(at queue.Moment) {
			next := *c
			next.At, next.Until = at, 0
			pb.editor.setEvent(next)
		}).Text = eventLabel(c)
		return
	}

	b := pb.parsedField("at", pb.office.typedPeriod(*c), func(text string) phrase.Text {
		next, ok := periodtext.Parse(*c, text, pb.office.local(pb.office.now))
		var problem phrase.Text
		if !ok { // screens show it as it was typed, unless it is too long or has the wrong weekday
			next = signage.Content{}
			tooLong := setText(&next.Timing.AsTyped, text, signage.MaxCell)
			problem = pb.office.dateError(text, tooLong)
		}

		if !problem.Empty() { // otherwise the preview would keep the date that was read while the text was half typed
			next = signage.Content{}
		}
		pb.editor.setEvent(next)
		return problem
	})

	b.Text = eventLabel(c)
	b.Empty = phrase.T("editor.period_example")
	b.HalfWidth = c.Kind != signage.Outage
	b.Today = pb.office.dateOf(pb.office.now).String()
	pb.dateHint(b, pb.office.periodInFull(*c))
}

// eventLabel returns the label of the event's field, chosen so that nobody takes it for the time of
// showing.
func eventLabel(c *signage.Content) phrase.Text {
	switch {
	case c.Kind == signage.Countdown:
		return phrase.T("showtime.date.countdown")
	case c.Kind == signage.Outage:
		return phrase.T("showtime.date.outage")
	case c.Closes:
		return phrase.T("showtime.date.closure")
	}
	return phrase.T("showtime.date.event")
}

// typedPeriod formats a period as it would be typed.
func (ov *officeView) typedPeriod(c signage.Content) string {
	return periodtext.FormatForInput(c, ov.env.Lang, ov.zone)
}

// periodInFull says how an event's time was understood, and whether it has begun or is over.
func (ov *officeView) periodInFull(c signage.Content) phrase.Text {
	if c.Timing.AsTyped != "" {
		return ov.sentences(phrase.T("period.as_typed"))
	}

	p := periodtext.PartsOf(c, ov.zone)
	day := func(t time.Time, clock string) string {
		return periodtext.Join(", ", i18n.LongDate(ov.env.Lang, t), clock)
	}
	var days string
	switch {
	case p.IsOneDay():
		days = day(p.First, p.Hours())
	case !p.First.IsZero() && !p.Last.IsZero():
		days = day(p.First, p.Begins) + " – " + day(p.Last, p.Ends)
	case !p.First.IsZero():
		days = ov.localize(phrase.T("period.begins", "When", day(p.First, p.Begins)))
	case !p.Last.IsZero():
		days = ov.localize(phrase.T("period.ends", "When", day(p.Last, p.Ends)))
	}

	var goesOn phrase.Text
	if p.Ending == signage.FurtherNotice {
		goesOn = phrase.T("period.further_notice")
	}
	said := []rune(periodtext.Join(", ", days, p.DailyHours(ov.env.Lang), ov.localize(goesOn)))
	if len(said) == 0 {
		return phrase.Text{}
	}
	said[0] = unicode.ToUpper(said[0])
	period := phrase.Literal(string(said) + ".")

	if end := ov.eventEnd(&c); end != 0 && end <= ov.now {
		return ov.sentences(period, phrase.T("period.over"))
	}
	if c.At != 0 && c.At < ov.momentOn(ov.dateOf(ov.now), 0) {
		period = ov.sentences(period, phrase.T("period.begun"))
	}
	return period
}

// eventEnd returns when what is announced is over, or zero if it lasts until it is taken down.
func (ov *officeView) eventEnd(c *signage.Content) queue.Moment { return periodtext.End(*c, ov.zone) }
