package content

import (
	"slices"
	"strings"
	"time"

	"okienko/internal/text/calendartext"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/page"
	"okienko/office/queue"
	"okienko/office/signage"
)

// Most items do harm if nobody takes them down, so they need an end: Edition.Schedule.Until. The end
// of the edited item is in one of these states:
//
//   - Implied (HasImpliedEnd): it follows from the item, such as from its event's date, and syncEnd
//     updates it after each change.
//   - Chosen: the user has typed or picked a last day.
//   - Endless: the user has chosen "until further notice", or the event's date says so.
//   - Missing (awaitsEnd): the item needs an end and has none, so publishing asks for it.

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

// awaitsEnd reports whether the user has yet to say until when the edited item is shown.
func (w EditBuffer) awaitsEnd() bool { return lacksEnd(&w.Edition) && !w.Endless }

// inheritsEnd reports whether a new file would leave the screens within a week, on the day that was
// chosen for the file that it replaces. Only the user knows whether it is a correction or next
// week's file.
func (w EditBuffer) inheritsEnd(item signage.Item, now queue.Moment) bool {
	end := w.Edition.Schedule.Until
	_, typed := w.Typed["until"]
	isUntouched := !typed && !w.HasImpliedEnd
	isEndOfLive := end != 0 && item.Live != nil && item.Live.Schedule.Until == end
	// The answer "a week" does not count its first day, so that end is up to eight days away.
	return w.HasNewFile && isUntouched && isEndOfLive && end.Since(now) <= (daysInWeek+1)*24*time.Hour
}

// hasImpliedEnd reports whether an item's end, or its lack of one, follows from the rest of it.
func (ov *officeView) hasImpliedEnd(item signage.Item) bool {
	e := item.Edition()
	return (!e.ForEver || impliesNoEnd(e)) && e.Schedule.Until == ov.impliedEnd(e, item.Changed)
}

// syncEnd keeps the end of the edited item in step with the rest of it, until the user sets a date.
func (ed *editor) syncEnd() {
	if w := &ed.buffer; w.HasImpliedEnd {
		end := ed.office.impliedEnd(&w.Edition, ed.office.now)
		if w.looksBack(end, ed.office.now) || ed.outlivesEvent(end) {
			end = 0
		}
		ed.setEnd(end, impliesNoEnd(&w.Edition))
	} else if end, isRelative := ed.office.endAfter(w.Typed["until"].Text, w.Edition.Schedule.From); isRelative {
		ed.setEnd(end, false)
	}
}

// looksBack reports whether the edited item is about an event that ended recently, as
// congratulations are. The event's end then says nothing about the item's. An older date is
// probably mistyped, and a date that was copied, or has passed since it was typed, is stale.
func (w EditBuffer) looksBack(end, now queue.Moment) bool {
	c := &w.Edition.Content
	onlyAnnounces := c.Closes || c.Kind == signage.Outage || c.Kind == signage.Countdown

	// The end is stale if the item already had it, so that it has passed since it was typed, or if
	// the date came with a copy.
	isStale := w.Edition.Schedule.Until == end || w.CopyOf != nil && w.CopyOf.At == c.At
	endedLately := end <= now && now < end.Add(oneMonth)
	return c.At != 0 && !onlyAnnounces && !isStale && endedLately
}

// setEnd sets the edited item's end.
func (ed *editor) setEnd(at queue.Moment, forEver bool) {
	w := &ed.buffer
	w.Edition.Schedule.Until = at
	w.Endless = forEver
	w.Edition.ForEver = forEver
}

// chooseEnd takes the user's answer. With neither an end nor forEver, it takes the answer back.
func (ed *editor) chooseEnd(at queue.Moment, forEver bool) {
	ed.setEnd(at, forEver)

	// Taking the answer back lets the end follow from the item again. If the item's date says
	// "until further notice", it stays missing instead, since following would make the item endless
	// again.
	ed.buffer.HasImpliedEnd = at == 0 && !forEver && !impliesNoEnd(&ed.buffer.Edition)
	delete(ed.buffer.Typed, "until")
	ed.markChanged()
}

// endAfter parses a relative end, and returns false for any other text. "10 days" begin when the
// item is first shown, and "in 10 days" begin today. The first day is not counted, so a notice that
// must be shown for 21 days gets 21 whole days. "Friday" means the first Friday on which the item
// is shown.
func (ov *officeView) endAfter(text string, shownFrom queue.Moment) (end queue.Moment, ok bool) {
	from := max(ov.now, shownFrom)
	if last, isWeekday := calendartext.ParseWeekday(text, ov.dateOf(from)); isWeekday {
		if !last.HasTime {
			last.Date = last.Date.AddDays(1)
		}
		return ov.momentOn(last.Date, last.Time), true
	}

	d, ok := calendartext.ParseDuration(text)
	if d.FromToday {
		from = ov.now
	}

	// One day is added, since an end is the midnight that follows the last day.
	return ov.momentOn(d.After(ov.dateOf(from)).AddDays(1), 0), ok
}

// untilField adds the field for the last day, which also takes "10 days" and "until further
// notice".
func (pb *formFields) untilField() *page.Block {
	w := &pb.editor.buffer
	b := pb.field("until", pb.office.typedMoment(w.Edition.Schedule.Until, dayEnd), func(text string) phrase.Text {
		at, ok := pb.office.readMoment(text, dayEnd)
		if end, isRelative := pb.office.endAfter(text, w.Edition.Schedule.From); isRelative {
			at, ok = end, true
		}
		switch {
		case ok:
			pb.editor.setEnd(at, false)
		case pb.office.saysNoEnd(text) && !w.Edition.HidesOthers():
			pb.editor.setEnd(0, true)
		default:
			return pb.office.dateError(text, phrase.T("editor.fault.date"))
		}
		w.HasImpliedEnd = false
		return phrase.Text{}
	})

	b.HalfWidth = true
	b.Today = pb.office.dateOf(pb.office.now).String()
	if at := w.Edition.Schedule.Until; at != 0 && !w.HasImpliedEnd { // otherwise nothing was typed that could be misread
		pb.dateHint(b, phrase.Literal(pb.office.momentInFull(at, dayEnd)))
	}
	if w.awaitsEnd() {
		b.Empty = phrase.T("editor.last_day")
	} else if end := editionEnd(w.item(), &w.Edition); end != 0 && w.Edition.Schedule.Until == 0 {
		b.Empty = phrase.Literal(pb.office.typedMoment(end, dayEnd))
	}
	return b
}

// showFields asks from when until when the edited item is shown.
func (pb *formFields) showFields() {
	from := &pb.editor.buffer.Edition.Schedule.From
	pb.date("from", *from, dayStart, builder.Setter(from))
	pb.untilField()
}

// saysNoEnd reports whether a text is "until further notice", or what the empty field says of an
// item without an end.
func (ov *officeView) saysNoEnd(text string) bool {
	period, isPeriod := calendartext.ParsePeriod(text, ov.dateOf(ov.now))
	return isPeriod && period.FurtherNotice || strings.EqualFold(text, ov.localize(phrase.T("editor.blank.until")))
}
