package content

import (
	"fmt"
	"strings"
	"time"

	"okienko/internal/text/calendartext"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/office/queue"
)

// People type dates freely, as in "tomorrow 8:00" or "24.12", or pick them from a calendar. This file
// has the editor's fields for one moment. Below each field, a hint says how its text was understood.
// A dayEdge says whether a date without a time means the beginning of that day or its end.

// date adds a field for a day with an optional time. set gets zero for no text.
func (pb *formFields) date(id string, at queue.Moment, e dayEdge, set func(queue.Moment)) *page.Block {
	return pb.dateOrTime(id, at, e, func(at queue.Moment, _ bool) { set(at) })
}

// dateOrTime is like date, but also tells set whether a time was typed, since 0:00 may differ from
// a whole day.
func (pb *formFields) dateOrTime(id string, at queue.Moment, e dayEdge, set func(at queue.Moment, timed bool)) *page.Block {
	b := pb.parsedField(id, pb.office.typedMoment(at, e), func(text string) phrase.Text {
		at, ok := pb.office.readMoment(text, e)
		if !ok {
			return pb.office.dateError(text, phrase.T("editor.fault.date"))
		}
		read, _ := calendartext.ParseNearDateTime(text, pb.office.dateOf(pb.office.now))
		set(at, read.HasTime)
		return phrase.Text{}
	})

	b.HalfWidth = true
	b.Today = pb.office.dateOf(pb.office.now).String()
	if at != 0 {
		pb.dateHint(b, phrase.Literal(pb.office.momentInFull(at, e)))
	}
	return b
}

// dateError says that a rejected date has the wrong weekday, if it has. Otherwise it returns
// fallback.
func (ov *officeView) dateError(text string, fallback phrase.Text) phrase.Text {
	d, wrong := calendartext.WrongWeekday(text, ov.dateOf(ov.now))
	if !wrong {
		if key := calendartext.ErrorKey(text, ""); key != "" {
			return phrase.T(key)
		}
		return fallback
	}

	day := fmt.Sprint(d.Day, " ", i18n.Month(ov.env.Lang, d.Month), " ", d.Year)
	return phrase.T("editor.fault.weekday", "Day", day, "Weekday", i18n.Weekday(ov.env.Lang, d.Weekday()))
}

// dateHint shows below a field how its date was understood. It does nothing if the date was
// rejected.
func (pb *formFields) dateHint(b *page.Block, inFull phrase.Text) {
	if pb.editor.buffer.Typed[b.ID].Error.Empty() {
		b.Hint = inFull
	}
}

// withTimeOf returns a field's new text. If the date picker has replaced the day, the time of day
// from the text before is appended.
func (ov *officeView) withTimeOf(before, text string) string {
	at, ok := ov.readMoment(before, dayStart)
	hadTime := ok && at != 0 && !ov.isMidnight(at)
	// Typing adds to the text's end or takes from it, while the calendar replaces the whole text.
	isTyped := strings.HasPrefix(before, text) || strings.HasPrefix(text, before)
	if _, err := time.Parse(page.DateLayout, text); err != nil || !hadTime || isTyped {
		return text
	}
	return text + " " + phrase.Clock(ov.local(at))
}
