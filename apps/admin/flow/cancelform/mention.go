package cancelform

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"okienko/internal/text/periodtext"
	"okienko/internal/text/textmatch"
	"okienko/internal/text/timescan"
	"okienko/office/signage"
)

// These heuristics search the text of an item for an event's title or date. They only choose what
// to suggest, and the editor decides.

// mayMention reports whether an undated item may be about one of the events. Normally it must name
// the event. A poster or a film whose only title is a file's name cannot be searched, so for such
// an item it is enough that it stays published until the event.
func (o Env) mayMention(i signage.Item, events []signage.Announcement) bool {
	end := cmp.Or(i.Live, i.Draft).Schedule.Until
	lastsUntil := func(a signage.Announcement) bool { return end == 0 || startTime(a) <= end }
	return o.namesAny(i, events) || isUnreadable(i) && slices.ContainsFunc(events, lastsUntil)
}

// namesAny reports whether an undated item names one of the events, or shares words with their titles.
func (o Env) namesAny(i signage.Item, events []signage.Announcement) bool {
	isNamed := func(a signage.Announcement) bool { return o.namesEvent(i, a) }
	return sharedWords(signage.Announcement{Item: i}, events) > 0 || slices.ContainsFunc(events, isNamed)
}

// isUnreadable reports whether an item is a poster or a film whose only words are a file's name.
func isUnreadable(i signage.Item) bool {
	c := shownContent(i)
	return c.Untitled && c.Kind != signage.Gallery && c.Text.Own(c.Main()) == ""
}

// namesEvent reports whether an item without a date names an event's title, date or weekday, or ends on its day.
func (o Env) namesEvent(i signage.Item, event signage.Announcement) bool {
	c := shownContent(i)
	end := cmp.Or(i.Live, i.Draft).Schedule.Until
	begins := startTime(event)
	if begins <= end && end <= periodtext.EndOfDay(begins, o.Zone) {
		return true
	}

	day := begins.Time().In(o.Zone)
	text := strings.Join([]string{c.MainTitle(), c.Text.Own(c.Main()), c.Timing.AsTyped}, "\n")
	return textmatch.MatchesPrefixes(text, title(event)) || namesDay(text, day) || namesSingleWeekday(text, day.Weekday())
}

// namesSingleWeekday reports whether a text names a weekday, as in "w sobotę" (on Saturday). A
// repeated weekday, as in "w każdą sobotę" (every Saturday), does not count: a weekly class has
// nothing to do with other events of its day.
func namesSingleWeekday(text string, day time.Weekday) bool {
	for _, find := range timescan.Scan(text) {
		weekdays := find.PartsOfKind(timescan.Weekday)
		isRepeated := slices.ContainsFunc(weekdays, func(p timescan.Part) bool { return p.IsRepeated })
		if !isRepeated && slices.ContainsFunc(weekdays, func(p timescan.Part) bool { return p.Weekday == day }) {
			return true
		}
	}
	return false
}
