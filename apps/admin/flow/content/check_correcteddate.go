package content

import (
	"cmp"
	"slices"
	"strings"

	"okienko/internal/text/periodtext"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/screen"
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
// while the date field still has the old value. The result's newDate is the date with the same
// replacements. For example, the text went from "at 17:00" to "at 18:00", and the event still
// begins at 17:00.
func (it editedItem) wordsAheadOfDate() (words dateMismatch, found bool) {
	e := &it.buffer.Edition
	typed := it.office.typedDate(e)
	current := it.office.namedTimes(typed)

	// repeated has the times that the old text may have repeated, and current the times that the
	// date field has now. They differ if the date field has changed too, as when the user corrects
	// the hour a second time. The earlier edition's times are used only if they have days and hours
	// in the same positions, so that one index serves both lists.
	repeated := current
	if earlier := it.earlierEdition(); earlier != nil {
		if times := it.office.namedTimes(it.office.typedDate(earlier)); slices.EqualFunc(times, current, isSameKind) {
			repeated = times
		}
	}

	corrected := slices.Clone(current)
	for _, text := range it.rewordings() {
		if text.was == text.is {
			continue
		}

		named := it.office.namedTimes(text.is)
		for _, r := range replacements(it.office.namedTimes(text.was), named) {
			// In an item without an event, the date is only its last day on the screens. The text
			// may name that day with or without "until", so that word is ignored.
			r.old.isUntil = r.old.isUntil && hasEvent(&e.Content)
			i := indexInPeriod(repeated, r.old)

			// Nothing lags if the replaced time was not in the date, or the text still names the
			// date's value.
			if i < 0 || isNamed(named, current[i].value) {
				continue
			}
			corrected[i].value = r.new.value
			words.quote = excerpt(text.is, r.new.at)
		}
	}

	words.newDate = withValues(typed, corrected)
	return words, words.quote != ""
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

// oldHourIn finds text in a field that still names the event's earlier hour.
func (it editedItem) oldHourIn(f variantField) (dateMismatch, bool) {
	earlier, text := it.earlierEdition(), *f.value
	if earlier == nil || text == "" {
		return dateMismatch{}, false
	}

	before := it.office.namedTimes(it.office.typedPeriod(earlier.Content))
	after := it.office.namedTimes(it.office.typedPeriod(it.buffer.Edition.Content))
	for _, r := range replacements(before, after) {
		named := it.office.namedTimes(text)

		// The field must name the old hour in the role that it had in the old date, as a beginning
		// or an end. A field that also names the new hour is taken to announce the change.
		i := slices.IndexFunc(named, func(t namedTime) bool { return t.value == r.old.value && indexInPeriod(before, t) >= 0 })
		if !r.old.isHour || i < 0 || isNamed(named, r.new.value) {
			continue
		}

		at, hour := named[i].at, r.new.value

		// The new hour is written as the old one was: "18.00" or "18:00".
		if strings.Contains(at.In(text), ".") {
			hour = strings.Replace(hour, ":", ".", 1)
		}
		return it.mismatchAt(f, at, hour), true
	}
	return dateMismatch{}, false
}

// laggingDateNote warns that the text has a new date and the date field has the old one.
func (pb *editorPages) laggingDateNote() {
	words, found := pb.editor.wordsAheadOfDate()
	if !found {
		return
	}

	e := &pb.editor.buffer.Edition
	key, fixButton := "showtime.old_end", pb.endAsInWords
	if hasEvent(&e.Content) {
		key, fixButton = "showtime.old_date", pb.eventAsInWords
	}
	pb.Warning(phrase.T(key, "Words", words.quote, "When", pb.office.typedDate(e)), fixButton(words.newDate))
}

const asInWordsID = "date_as_words"

// eventAsInWords returns the button that gives the event a new period. If that makes no sense, as
// when it would begin after its end, the button only leads to the field.
func (pb *editorPages) eventAsInWords(period string) screen.Item {
	ed, c := pb.editor, pb.editor.buffer.Edition.Content
	event, isRead := periodtext.Parse(c, period, pb.office.local(pb.office.now))
	becomesOvernight := periodtext.PartsOf(c, pb.office.zone).IsOneDay() && !periodtext.PartsOf(event, pb.office.zone).IsOneDay()
	if !isRead || becomesOvernight {
		field := dateMismatch{variant: ed.mainVariant(), field: "at"}
		return pb.Button(asInWordsID, phrase.T("editor.do.correct"), func() { pb.focusMismatch(field) })
	}

	return pb.Button(asInWordsID, phrase.T("showtime.change_to", "When", pb.office.typedPeriod(event)), func() {
		ed.setEvent(event)
		delete(ed.buffer.Typed, "at")
		ed.markChanged()
	})
}

// endAsInWords returns the button that makes lastDay the item's last day on the screens.
func (pb *editorPages) endAsInWords(lastDay string) screen.Item {
	end, _ := pb.office.readMoment(lastDay, dayEnd)
	return pb.Button(asInWordsID, phrase.T("showtime.change_to", "When", lastDay), func() {
		pb.editor.buffer.chooseEnd(end)
		pb.editor.markChanged()
	})
}
