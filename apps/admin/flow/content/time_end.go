package content

import (
	"slices"
	"time"

	"okienko/internal/text/calendartext"
	"okienko/office/queue"
	"okienko/office/signage"
)

// Most items do harm if nobody takes them down, so they need an end: Edition.Schedule.Until. Often
// that end is implied by the content, as an invitation ends with its event. This file has the rules
// that say which editions need an end, and which end they imply. An edition is one state of an item,
// and an end of zero means none.

const (
	readingLifetime = 3 * time.Hour // how long a typed weather or air reading is shown
	daysInWeek      = 7
	daysInMonth     = 30
)

// impliedEnd returns the end that follows from an edition that was written at some moment: the end of
// its event, or of its weather or air reading. It returns zero if only the user can know.
func (ov *officeView) impliedEnd(e *signage.Edition, written queue.Moment) queue.Moment {
	switch c := &e.Content; {
	case !needsEnd(e): // it has no implied end, unless its event gives it one below
	case c.Source == "" && (c.Kind == signage.Weather || c.Kind == signage.Air):
		begins := max(measuredAt(&c.Data, written), e.Schedule.From)
		return queue.At(begins.Add(readingLifetime).Time().Round(time.Hour))
	case saysFurtherNotice(c): // its date may be only its first day
		return 0
	}
	return ov.eventEnd(&e.Content)
}

// isDatedFurtherNotice reports whether the event's date says "until further notice".
func isDatedFurtherNotice(c *signage.Content) bool {
	return c.Ending() == signage.FurtherNotice || calendartext.MentionsFurtherNotice(c.Timing.AsTyped)
}

// saysFurtherNotice reports whether the date or any text says "until further notice". A text may
// say it of something else, so this is a reason to ask, and never an answer.
func saysFurtherNotice(c *signage.Content) bool {
	return isDatedFurtherNotice(c) || slices.ContainsFunc(textsOf(c), func(text *signage.Text) bool {
		return calendartext.MentionsFurtherNotice(text.Own(c.Main()))
	})
}

// impliesNoEnd reports whether an edition's date leaves it without an end. One that hides all others
// always needs an end.
func impliesNoEnd(e *signage.Edition) bool {
	return isDatedFurtherNotice(&e.Content) && !e.HidesOthers()
}

// beginning returns when an edition that is published at some moment is both shown and in force.
func beginning(e *signage.Edition, published queue.Moment) queue.Moment {
	begins := max(published, e.Schedule.From, e.Content.At)
	for _, w := range e.Content.Data.Warnings {
		begins = max(begins, w.From)
	}
	return begins
}

func measuredAt(d *signage.Data, otherwise queue.Moment) queue.Moment {
	switch {
	case d.Weather != nil:
		return d.Weather.At
	case d.Air != nil:
		return d.Air.At
	}
	return otherwise
}

// needsEnd reports whether an edition would do harm if nobody took it down. Others stay true, or end by
// their own dates.
func needsEnd(e *signage.Edition) bool {
	switch c := &e.Content; {
	case c.Kind == signage.Countdown || e.Class == signage.Fallback:
		return false
	case e.HidesOthers():
		return true
	case c.Source != "":
		return false
	case c.Kind == signage.Warnings:
		return slices.ContainsFunc(c.Data.Warnings, func(w signage.Warning) bool { return w.Until == 0 })
	default:
		return !slices.Contains([]signage.Kind{signage.Hours, signage.Map, signage.Contacts, signage.Events}, c.Kind)
	}
}

// lacksEnd reports whether an edition stays for ever although nobody chose that.
func lacksEnd(e *signage.Edition) bool { return e.Schedule.Until == 0 && !e.ForEver && needsEnd(e) }

// hasImpliedEnd reports whether an item's end, or its lack of one, follows from the rest of it.
func (ov *officeView) hasImpliedEnd(item signage.Item) bool {
	e := item.Edition()
	return (!e.ForEver || impliesNoEnd(e)) && e.Schedule.Until == ov.impliedEnd(e, item.Changed)
}
