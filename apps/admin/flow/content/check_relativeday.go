package content

import (
	"regexp"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/text/timescan"
	"okienko/office/signage"
)

// "Tomorrow" is true for one day only, but an item may be shown for a week. This file finds such
// relative days in the edited item, and offers to write the actual day instead.

const relativeDayID = "relative"

// beforeNowadays matches lower-case text after which "today" means "these days", such as the "do "
// of "do dziś".
var beforeNowadays = regexp.MustCompile(`(?:^|\PL)(?:do|po|na|już|jeszcze|to|до|на|вже|уже)(?: dzień)? $`)

// nightFollows matches text after "today" that makes it "tonight", such as " w nocy".
var nightFollows = regexp.MustCompile(`(?i)^ (?:w nocy|nocą|вночі)`)

// relativeWords returns the parts of a text that name a day relative to today, such as "jutro"
// (tomorrow) and "w dniu jutrzejszym". Each part's Count is the number of days from today, so 0 is
// "today". A "today" that means "these days" is left out.
func relativeWords(text string) []timescan.Part {
	const reach = 30 // bytes
	return slices.DeleteFunc(partsOf(text, timescan.NearDay), func(p timescan.Part) bool {
		return p.Count == 0 && beforeNowadays.MatchString(strings.ToLower(text[max(0, p.From-reach):p.From]))
	})
}

// dayInPlaceOf returns the text that can replace a relative day, such as "on Friday, 5 March". It
// leaves out a date that already follows, and returns "" if there is nothing to add, as when the
// weekday follows. It also returns "" for an adjective such as "jutrzejsza", where no date fits.
func (ov *officeView) dayInPlaceOf(text string, relative timescan.Part, lang string) string {
	if relative.IsAdjective {
		return ""
	}

	const near = 30 // bytes
	day := ov.dateOf(ov.now).AddDays(relative.Count)
	after := text[relative.To:min(len(text), relative.To+near)]
	weekday := i18n.Localize(lang, phrase.T("wordcheck.on."+strings.ToLower(day.Weekday().String())))
	date := i18n.DayOfMonth(lang, ov.local(ov.momentOn(day, 0)))

	hasDate := namesDate(after, day)

	// Lead spans the words that lead up to the relative day, such as "until" in "until tomorrow".
	// After those, only the bare date fits, without "on Friday".
	isBare := relative.Lead.From < relative.Lead.To
	words := weekday + ", " + date
	switch {
	case namesWeekday(after, day) || hasDate && isBare:
		return ""
	case hasDate:
		words = weekday
	case isBare:
		words = date
	}
	return inCaseOf(relative.In(text), words)
}

// inCaseOf returns words capitalised like old, which they replace.
func inCaseOf(old, words string) string {
	switch old {
	case strings.ToLower(old):
		return words
	case strings.ToUpper(old):
		return strings.ToUpper(words)
	}
	first, size := utf8.DecodeRuneInString(words)
	return string(unicode.ToUpper(first)) + words[size:]
}

// wasWrittenEarlier reports whether a text was stored before today, when "tomorrow" was another day.
func (it editedItem) wasWrittenEarlier(f variantField, word string) bool {
	item, isStored := it.office.signage.Item(it.buffer.Item)
	if !isStored || it.office.dateOf(item.Changed) == it.office.dateOf(it.office.now) {
		return false
	}
	return slices.ContainsFunc(textsOf(&item.Edition().Content), func(text *signage.Text) bool { return strings.Contains(text.Own(f.variant), word) })
}

// showingSpan is how long the edited item is shown, as far as that matters for a relative day.
type showingSpan struct {
	beginsToday   bool
	isOneDay      bool
	endsByMorning bool // of its second day
}

func (it editedItem) showingSpan() showingSpan {
	const morningEnds = 9 * 60 // 9:00, in minutes
	ov, schedule := it.office, it.buffer.Edition.Schedule
	first, end := max(ov.now, schedule.From), schedule.Until
	if w := it.buffer.openWarning(); w != nil && end == 0 {
		end = w.Until
	}

	return showingSpan{
		beginsToday:   ov.dateOf(first) == ov.dateOf(ov.now),
		isOneDay:      end != 0 && end <= ov.endOfDay(first),
		endsByMorning: end != 0 && end <= ov.momentOn(ov.dateOf(first).AddDays(1), morningEnds),
	}
}

// staysTrue reports whether a relative day of a text is true for as long as the item is shown. An
// item that is shown on a single later day is planned for the day that it calls "today".
func (s showingSpan) staysTrue(text string, day timescan.Part) bool {
	if s.isOneDay && s.beginsToday {
		return true
	}
	isTonight := nightFollows.MatchString(text[day.To:])
	return day.Count == 0 && (s.isOneDay || s.endsByMorning && isTonight)
}

// relativeField is a title or a text with relative days that would become false.
type relativeField struct {
	variantField
	word, day string // the first of them, and its replacement
	rewritten string // the field's text with all of them replaced
	isSafe    bool   // each has a sure replacement, and the result fits the field
}

// relativeDaysIn examines one field. It returns false if the field has no such day.
func (it editedItem) relativeDaysIn(f variantField, span showingSpan) (relativeField, bool) {
	text := *f.value
	result := relativeField{variantField: f, isSafe: true}
	done := 0 // result.rewritten stands for text[:done]

	for _, r := range relativeWords(text) {
		if span.staysTrue(text, r) {
			continue
		}

		word, day := r.In(text), it.office.dayInPlaceOf(text, r, it.languageOf(f.variant))
		if result.word == "" {
			result.word, result.day = word, day
		}
		result.isSafe = result.isSafe && day != "" && !it.wasWrittenEarlier(f, word)
		result.rewritten += text[done:r.From] + day
		done = r.To
	}

	result.rewritten += text[done:]
	result.isSafe = result.isSafe && it.canRewrite(f, result.rewritten)
	return result, result.word != ""
}

// relativeDayPrompt asks about the first relative day that would become false.
func (it editedItem) relativeDayPrompt() (textPrompt, bool) {
	span := it.showingSpan()
	var fields []relativeField
	for _, f := range it.shownFields() {
		if field, found := it.relativeDaysIn(f, span); found {
			fields = append(fields, field)
		}
	}
	if len(fields) == 0 {
		return textPrompt{}, false
	}

	first := fields[0]
	q := textPrompt{
		id:        relativeDayID,
		text:      phrase.T("wordcheck.relative.question", "Word", first.word),
		manualFix: dateMismatch{variant: first.variant, field: first.name},
		keepLabel: phrase.T("wordcheck.relative.keep"),
	}

	// If the item begins on a later day, the user may have counted from that day, so nothing is sure.
	if span.beginsToday && !slices.ContainsFunc(fields, func(f relativeField) bool { return !f.isSafe }) {
		q.fixLabel = phrase.T("wordcheck.write", "Day", first.day)
		q.fix = func() {
			for _, f := range fields {
				it.buffer.write(f.textField, f.rewritten)
			}
		}
	}
	return q, true
}
