package content

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
	"unicode"

	"okienko/internal/text/i18n"
	"okienko/internal/text/timescan"
	"okienko/office/calendar"
	"okienko/office/signage"
)

// When the user moves an event, its title and text may still name the old day or hour. This file
// finds such text in every variant (a language, or easy-to-read wording), and proposes its new wording.
// The old day comes from the edition that is being corrected or was copied.

// dateMismatch is a part of the edited item's text that disagrees with its date. Usually the text
// names a day or an hour that the date no longer has.
type dateMismatch struct {
	variant signage.Variant
	field   string // the ID of the field, without the variant
	quote   string // the text to show in the warning

	newDay         string // the proposed replacement; empty unless the text is one plain day or hour
	was, rewritten string // the field's text with the old day, and with newDay

	newDate string // the proposed date, if it is the text that has changed
}

// dayMove is a date of the edited item that the user has moved to another day.
type dayMove struct {
	from, to calendar.Date // to is zero if there is no end any more
	wasNear  bool          // the old day was within a week of the writing, so its weekday alone names it
}

// keyDays returns the first and the last day of an edition's event, and the last day on which it is
// shown. Each may be zero.
func (ov *officeView) keyDays(e *signage.Edition) (days [3]calendar.Date) {
	if at := e.Content.At; at != 0 {
		days[0] = ov.dateOf(at)
	}
	if end := ov.eventEnd(&e.Content); end != 0 {
		days[1], _ = ov.dayAndClock(end, dayEnd)
	}
	if end := e.Schedule.Until; end != 0 {
		days[2], _ = ov.dayAndClock(end, dayEnd)
	}
	return days
}

// dayMoves compares the edited item's days with the edition that it corrects or was copied from. A
// day has not moved if it is still one of the item's days, or if its field is only empty for the
// moment.
func (it editedItem) dayMoves() (all []dayMove) {
	w := it.buffer
	item, isStored := it.office.signage.Item(w.Item)
	was := it.earlierEdition()
	if was == nil {
		return nil
	}

	before, after := it.office.keyDays(was), it.office.keyDays(&w.Edition)
	isEndless := w.Edition.ForEver
	for i, old := range before {
		isLeft := !old.IsZero() && !slices.Contains(after[:], old)

		// A day that is gone has moved if its field has another day now, or if the user has chosen
		// that the item has no end.
		if isLeft && (!after[i].IsZero() || isEndless) {
			wasNear := isStored && it.office.dateOf(item.Changed).DaysUntil(old) <= daysInWeek
			all = append(all, dayMove{old, after[i], wasNear})
		}
	}
	return all
}

// findIn returns the span in which a text names the old day. It returns false if the text also
// names the new day, since it then announces the move itself.
func (m dayMove) findIn(text string) (timescan.Span, bool) {
	hasNewDay := !m.to.IsZero()
	if hasNewDay && namesDate(text, m.to) {
		return timescan.Span{}, false
	}
	if _, f, found := findDate(text, m.from); found {
		dates := f.PartsOfKind(timescan.Date)
		return timescan.Span{From: dates[0].From, To: dates[len(dates)-1].To}, true
	}

	keepsWeekday := hasNewDay && m.to.Weekday() == m.from.Weekday()
	if !m.wasNear || keepsWeekday {
		return timescan.Span{}, false
	}
	return findWeekday(text, m.from)
}

// oldDayWords returns the titles and texts, in any variant, that still name an old day or hour.
// They are sorted by variant.
func (it editedItem) oldDayWords() (all []dateMismatch) {
	moves := it.dayMoves()
	for _, f := range it.shownFields() {
		words, found := it.oldDayIn(f, moves)
		if !found {
			words, found = it.oldHourIn(f)
		}

		// An item with one warning has that warning's title as its own, so the same mismatch can be
		// found twice.
		if found && !slices.Contains(all, words) {
			all = append(all, words)
		}
	}

	variants := it.variants()
	slices.SortStableFunc(all, func(a, b dateMismatch) int {
		return slices.Index(variants, a.variant) - slices.Index(variants, b.variant)
	})
	return all
}

// oldDayIn returns the first mention of a moved day in a field.
func (it editedItem) oldDayIn(f variantField, moves []dayMove) (dateMismatch, bool) {
	for _, m := range moves {
		if at, found := m.findIn(*f.value); found {
			return it.mismatchAt(f, at, it.office.newDayFor(*f.value, m, it.languageOf(f.variant))), true
		}
	}
	return dateMismatch{}, false
}

// mismatchAt quotes a span of a field, and proposes to replace it with instead if the result fits.
func (it editedItem) mismatchAt(f variantField, at timescan.Span, instead string) dateMismatch {
	text := *f.value
	words := dateMismatch{variant: f.variant, field: f.name, quote: excerpt(text, at)}
	rewritten := text[:at.From] + instead + text[at.To:]
	if instead != "" && it.canRewrite(f, rewritten) {
		words.newDay, words.was, words.rewritten = instead, text, rewritten
	}
	return words
}

// newDayFor formats the new day in the way that the text writes the old day. It returns "" unless
// the text names a single day without its weekday.
func (ov *officeView) newDayFor(text string, m dayMove, lang string) string {
	old, f, found := findDate(text, m.from)
	if m.to.IsZero() || !found || len(f.PartsOfKind(timescan.Date)) > 1 || namesWeekday(text, m.from) {
		return ""
	}

	day, beforeYear := i18n.DayOfMonth(lang, ov.local(ov.momentOn(m.to, 0))), " "
	if old.HasNumericMonth {
		day, beforeYear = fmt.Sprintf("%d.%02d", m.to.Day, int(m.to.Month)), "."
	}
	if old.Year == 0 {
		return day
	}

	// Whatever follows the year's last digit stays, such as the Polish "r." for "year".
	written := old.In(text)
	afterYear := written[strings.LastIndexFunc(written, unicode.IsDigit)+1:]
	return day + beforeYear + strconv.Itoa(m.to.Year) + afterYear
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
