package content

import (
	"cmp"
	"slices"

	"okienko/office/calendar"
	"okienko/office/signage"
)

// A day or an hour often appears twice in an item: in its text, and in its date field. If the user
// corrects only one of the two, a warning offers to make the other agree. This file handles a date
// that lags behind the text, and check_olddate.go a text that lags behind the date.
//
// Both are compared as lists of the days and hours that they name ([namedTime]). For that, the date
// field is formatted as it would be typed, and read like any other text.

// earlierEdition returns the edition that the edited item corrects or was copied from, or nil.
func (it editedItem) earlierEdition() *signage.Edition {
	if item, isStored := it.office.signage.Item(it.buffer.Item); isStored {
		return cmp.Or(item.Live, item.Draft)
	}
	if it.buffer.CopyOf != nil {
		return &signage.Edition{Content: *it.buffer.CopyOf}
	}
	return nil
}

func (ov *officeView) namedTimes(text string) []namedTime { return namedTimes(text, ov.dateOf(ov.now)) }

// rewording is a title or a text before and after the user's changes.
type rewording struct{ was, is string }

// rewordings pairs the title and the text with the earlier edition's. A new item is compared with
// the text that was pasted into it.
func (it editedItem) rewordings() []rewording {
	c, main := &it.buffer.Edition.Content, it.mainVariant()
	earlier := it.earlierEdition()
	switch {
	case earlier == nil && it.buffer.pasted != nil:
		return []rewording{{it.buffer.pasted.text, it.titleAndText()}}
	case earlier == nil:
		return nil
	}

	all := []rewording{{earlier.Content.Text.Own(main), c.Text.Own(main)}}
	if !c.Untitled {
		all = append(all, rewording{earlier.Content.Title.Own(main), c.Title.Own(main)})
	}
	return all
}

func hasEvent(c *signage.Content) bool { return c.At != 0 || c.Until != 0 }

// typedDate returns the date that an edition's text may repeat: the date of its event, or else its last
// day on the screens.
func (ov *officeView) typedDate(e *signage.Edition) string {
	if hasEvent(&e.Content) {
		return ov.typedPeriod(e.Content)
	}
	return ov.typedMoment(e.Schedule.Until, dayEnd)
}

// wordsAheadOfDate finds text in which the user has replaced a day or an hour of the item's date,
// while the date field still has the old value. For example, the text went from "at 17:00" to "at
// 18:00", and the event still begins at 17:00.
func (it editedItem) wordsAheadOfDate() (dateMismatch, bool) {
	e := &it.buffer.Edition
	field := dateField{text: it.office.typedDate(e), isEvent: hasEvent(&e.Content)}
	if earlier := it.earlierEdition(); earlier != nil {
		field.earlierText = it.office.typedDate(earlier)
	}

	newDate, quote := field.correctedBy(it.rewordings(), it.office.dateOf(it.office.now))
	return dateMismatch{quote: quote, newDate: newDate}, quote != ""
}

// dateField is the date that a text may repeat, as it would be typed.
type dateField struct {
	text        string
	earlierText string // in the edition that is being corrected, if any
	isEvent     bool   // otherwise it is only the last day on the screens
}

// correctedBy returns the field's text with the replacements that the user has made in some texts, and
// quotes the last of them. The quote is empty if no replacement concerns the field.
func (f dateField) correctedBy(texts []rewording, today calendar.Date) (corrected, quote string) {
	// The old text repeated the earlier date, which differs from the current one when the user
	// corrects the hour a second time. It is used only if it has days and hours in the same
	// positions, so that one index serves both lists.
	current := namedTimes(f.text, today)
	repeated := namedTimes(f.earlierText, today)
	if !slices.EqualFunc(repeated, current, isSameKind) {
		repeated = current
	}

	result := slices.Clone(current)
	for _, text := range texts {
		if text.was == text.is {
			continue
		}

		named := namedTimes(text.is, today)
		for _, r := range replacements(namedTimes(text.was, today), named) {
			// A text may name the last day on the screens with or without "until".
			r.old.isUntil = r.old.isUntil && f.isEvent

			// The field lags if it had the replaced time, and the text no longer names its value.
			if i := indexInPeriod(repeated, r.old); i >= 0 && !isNamed(named, current[i].value) {
				result[i].value = r.new.value
				quote = excerpt(text.is, r.new.at)
			}
		}
	}
	return withValues(f.text, result), quote
}

func isSameKind(a, b namedTime) bool { return a.isHour == b.isHour }

// withValues returns text with each time's span replaced by that time's value. It works from the
// end of the text, so that a replacement does not move the spans that are still to be replaced.
func withValues(text string, times []namedTime) string {
	lastFirst := slices.SortedFunc(slices.Values(times), func(a, b namedTime) int { return b.at.From - a.at.From })
	for _, t := range lastFirst {
		text = text[:t.at.From] + t.value + text[t.at.To:]
	}
	return text
}
