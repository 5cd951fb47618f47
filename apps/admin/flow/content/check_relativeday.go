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

// variantField is a title or a text in one variant.
type variantField struct {
	textField
	variant signage.Variant
	name    string
}

// shownFields returns the titles and texts that screens show, in all variants.
func (it editedItem) shownFields() (all []variantField) {
	c := &it.buffer.Edition.Content
	add := func(name string, text *signage.Text, maxLength int) {
		for _, v := range it.variants() {
			id := name
			if v != it.mainVariant() {
				id += ":" + string(v)
			}
			all = append(all, variantField{textField{id, text.At(v), maxLength}, v, name})
		}
	}

	if !c.Untitled {
		add("title", &c.Title, signage.MaxTitle)
	}
	add("text", &c.Text, it.maxOwnText())
	if w := it.buffer.openWarning(); w != nil {
		add("title", &w.Title, signage.MaxTitle)
		add("text", &w.Text, signage.MaxText)
	}
	return all
}

// languageOf returns the language of a variant. Easy-to-read text is in the item's own language.
func (it editedItem) languageOf(v signage.Variant) string {
	if v == signage.Easy {
		return string(it.mainVariant())
	}
	return string(v)
}

// canRewrite reports whether a field can take a text, without losing what was typed into it.
func (it editedItem) canRewrite(f variantField, text string) bool {
	return it.buffer.Typed[f.id].Error.Empty() && utf8.RuneCountInString(text) <= f.maxLength
}

// wasWrittenEarlier reports whether a text was stored before today, when "tomorrow" was another day.
func (it editedItem) wasWrittenEarlier(f variantField, word string) bool {
	item, isStored := it.office.signage.Item(it.buffer.Item)
	if !isStored || it.office.dateOf(item.Changed) == it.office.dateOf(it.office.now) {
		return false
	}
	return slices.ContainsFunc(textsOf(&item.Edition().Content), func(text *signage.Text) bool { return strings.Contains(text.Own(f.variant), word) })
}

// relativeDayPrompt offers the day in place of "tomorrow", if the edited item is shown on another
// day than today.
func (it editedItem) relativeDayPrompt() (textPrompt, bool) {
	e := &it.buffer.Edition

	// The item is shown from first until end. An end of zero means that it has none.
	first := max(it.office.now, e.Schedule.From)
	end := e.Schedule.Until
	if w := it.buffer.openWarning(); w != nil && end == 0 {
		end = w.Until
	}

	isOneDay := end != 0 && end <= it.office.endOfDay(first)
	beginsToday := it.office.dateOf(first) == it.office.dateOf(it.office.now)
	if isOneDay && beginsToday {
		return textPrompt{}, false
	}

	const morningEnds = 9 * 60 // 9:00, in minutes
	endsByMorning := end != 0 && end <= it.office.momentOn(it.office.dateOf(first).AddDays(1), morningEnds)

	q := textPrompt{id: relativeDayID, keepLabel: phrase.T("wordcheck.relative.keep")}

	// isKnown stays true only if every relative day can be replaced safely. Otherwise the prompt has
	// no automatic fix, and leads to the first such word. If the item begins on a later day, the user
	// may have counted from that day, so nothing is known.
	isKnown := beginsToday
	var rewrites []func()
	for _, f := range it.shownFields() {
		text := *f.value
		rewritten := "" // replaces text[:done]
		done := 0
		for _, r := range relativeWords(text) {
			if isOneDay && r.Count == 0 { // the item is planned for the day that it calls "today"
				continue
			}
			if endsByMorning && r.Count == 0 && nightFollows.MatchString(text[r.To:]) { // "dziś w nocy" is true until the morning
				continue
			}

			word := r.In(text)
			day := it.office.dayInPlaceOf(text, r, it.languageOf(f.variant))
			if q.text.Empty() {
				q.text = phrase.T("wordcheck.relative.question", "Word", word)
				q.fixLabel = phrase.T("wordcheck.write", "Day", day)
				q.manualFix = dateMismatch{variant: f.variant, field: f.name}
			}
			isKnown = isKnown && day != "" && !it.wasWrittenEarlier(f, word)
			rewritten += text[done:r.From] + day
			done = r.To
		}

		if done > 0 {
			rewritten += text[done:]
			isKnown = isKnown && it.canRewrite(f, rewritten)
			rewrites = append(rewrites, func() { it.buffer.write(f.textField, rewritten) })
		}
	}

	if isKnown {
		q.fix = func() {
			for _, rewrite := range rewrites {
				rewrite()
			}
		}
	}
	return q, len(rewrites) > 0
}
