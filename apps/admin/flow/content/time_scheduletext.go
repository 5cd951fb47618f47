package content

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"okienko/apps/admin/flow/screenform"
	"okienko/internal/text/calendartext"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/office/queue"
	"okienko/office/signage"
)

// An edition's schedule says when it is shown: from when until when, at which hours, and on which days.
// It may end earlier than that by its own dates, as a programme does after its last event. This file
// finds the actual end, and describes a schedule in words. An end of zero means none.

// actualSchedule returns an item's schedule, cut short by its own dates and by the end of its consent.
func actualSchedule(item signage.Item) signage.Schedule {
	e := item.Edition()
	when := e.Schedule
	when.Until = earlierEnd(editionEnd(item, e), e.Consent.Until)
	return when
}

// editionEnd returns when an edition has nothing more to show, or zero if it stays.
// Typed warnings are over with the last of them, unless one has no end.
func editionEnd(item signage.Item, e *signage.Edition) queue.Moment {
	var last queue.Moment
	if c := &e.Content; c.Kind == signage.Warnings && c.Source == "" {
		for _, w := range c.Data.Warnings {
			if w.Until == 0 {
				return item.End(e)
			}
			last = max(last, w.Until)
		}
	}
	return earlierEnd(item.End(e), last)
}

// earlierEnd returns the earlier of two ends. Zero means no end, so the other is returned.
func earlierEnd(a, b queue.Moment) queue.Moment { return min(cmp.Or(a, b), cmp.Or(b, a)) }

// hasEnded reports whether an edition of an item has left the screens for good.
func (ov *officeView) hasEnded(item signage.Item, e *signage.Edition) bool {
	end := editionEnd(item, e)
	return end != 0 && end <= ov.now
}

// hasPastDate reports whether the end that was typed for an edition, or the moment that it counts down
// to, has passed.
func (ov *officeView) hasPastDate(e *signage.Edition) bool {
	until := e.Schedule.Until
	isOver := until != 0 && until <= ov.now
	hasCountedDown := e.Content.Kind == signage.Countdown && e.Content.At != 0 && e.Content.At <= ov.now
	return isOver || hasCountedDown
}

// spanText says from when until when something is shown.
func (ov *officeView) spanText(when signage.Schedule) phrase.Text {
	from, until := ov.momentInSentence(when.From, dayStart), ov.momentInSentence(when.Until, dayEnd)
	switch {
	case when.From == 0 && when.Until == 0:
		return phrase.T("editor.when.always")
	case when.From == 0 && when.Until <= ov.now:
		return phrase.T("editor.when.ended", "Until", until)
	case when.From == 0:
		return phrase.T("editor.when.until", "Until", until)
	case when.Until == 0:
		return phrase.T("editor.when.from", "From", from)
	}
	return phrase.T("editor.when.between", "From", from, "Until", until)
}

// whenText describes a whole schedule.
func (ov *officeView) whenText(when signage.Schedule) phrase.Text {
	all := []phrase.Text{ov.spanText(when)}
	add := func(applies bool, key, what string) {
		if applies {
			all = append(all, phrase.T(key, "What", what))
		}
	}
	days := slices.DeleteFunc(slices.Clone(weekdays), func(d time.Weekday) bool { return !slices.Contains(when.Weekdays, d) })
	add(len(days) > 0, "editor.when.weekdays", strings.Join(builder.Map(days, ov.weekdayName), ", "))
	add(repeatOf(when) != repeat{every: 1}, "editor.when.repeat", ov.localize(repeatOf(when).name()))
	add(when.WorkingDays, "editor.when.working_days", "")
	add(len(when.Parts) > 0, "editor.when.parts", screenform.FormatHours(when.Parts))
	add(len(when.Except) > 0, "editor.when.except", ov.joinFew(builder.Map(when.Except, calendartext.FormatDate)))
	return ov.sentences(all...)
}
