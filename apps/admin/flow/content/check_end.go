package content

import (
	"slices"
	"strings"

	"okienko/apps/admin/flow/pastetext"
	"okienko/internal/text/periodtext"
	"okienko/internal/text/phrase"
	"okienko/office/queue"
	"okienko/office/signage"
)

// An item usually gets its end from its event's date. This file prevents that when the text names a
// later day, so that publishing asks instead. It also notices when the user postpones an item's end
// and forgets the event's date.
//
// An item has two ends: Content.Until ends the event, and Schedule.Until takes the item off the
// screens. Zero means none. Ends are exclusive, so a last day ends at the following midnight, and
// endOfDay(end-1) rounds an end up to midnight without moving one that is at midnight already.

// timesOfWords returns what the edited item's title, text, footnote and table say about how long it
// is true. In the result, Last is the end of the last day that they name, and Candidates are the
// dates to offer as the item's end. UnclearWords holds words that name no certain day, and
// IsOpenEnded is set if those words may mean any later time.
func (it editedItem) timesOfWords() pastetext.Times {
	c, now := &it.buffer.Edition.Content, it.office.local(it.office.now)
	var table pastetext.Times
	if c.Source == "" { // a source brings new rows
		table = pastetext.TimesOfTable(c.Data.Table, now)
	}
	rowsEnd := table.Last
	for _, e := range c.Data.Events {
		rowsEnd = max(rowsEnd, e.ListedUntil())
	}

	words := pastetext.ReadTimesOfList(it.titleAndText()+"\n"+c.Footnote.Own(c.Main()), rowsEnd, now)

	// The table decides the last day, unless the text names a later one.
	if table.Last >= words.Last && table.Last != 0 {
		words.Last, words.LastDayText, words.Candidates = table.Last, table.LastDayText, table.Candidates
	}
	if table.IsOpenEnded {
		words.UnclearWords, words.IsOpenEnded = table.UnclearWords, true
	}

	// No date is offered that would end the item before its table does, and none at all if the
	// words are unclear.
	words.Candidates = slices.DeleteFunc(words.Candidates, func(d pastetext.Date) bool { return d.End < table.Last || words.UnclearWords != "" })
	return words
}

// wordsBeyond returns the part of the text that may still be true after the day of end, or "". Text
// that has already been published or was copied is not questioned again.
func (it editedItem) wordsBeyond(end queue.Moment) string {
	times := it.timesOfWords()
	var words string
	switch {
	case times.Last > it.office.endOfDay(end-1):
		words = times.LastDayText
	case times.IsOpenEnded:
		words = times.UnclearWords
	}

	earlier := it.earlierEdition()
	if earlier == nil {
		return words
	}
	hadWords := slices.ContainsFunc(textsOf(&earlier.Content), func(text *signage.Text) bool {
		return strings.Contains(text.Own(earlier.Content.Main()), words)
	})
	if hadWords && (it.buffer.CopyOf != nil || it.sentEdition() != nil) {
		return ""
	}
	return words
}

// outlivesEvent reports whether the text may stay true after the end that follows from the event,
// so that the user has to choose an end. If the user has typed a period of several days, only a
// later date in the text counts, and vague words do not.
func (it editedItem) outlivesEvent(end queue.Moment) bool {
	c := &it.buffer.Edition.Content
	if end <= it.office.now || !hasEvent(c) || !needsEnd(&it.buffer.Edition) || it.wordsBeyond(end) == "" {
		return false
	}
	if _, isCorrected := it.wordsAheadOfDate(); isCorrected { // laggingDateNote asks about that
		return false
	}

	times := it.timesOfWords()

	// A text such as "Zapraszamy od 30 grudnia" (we reopen on 30 December) only restates the
	// closure's end: its last date is a beginning.
	if c.Closes && times.Start != "" && times.Start == times.LastDayText {
		return false
	}
	return periodtext.PartsOf(*c, it.office.zone).IsOneDay() || times.Last > it.office.endOfDay(end-1)
}

// extendedEndPrompt asks whether the announced period lasts longer, if the user has postponed only
// the item's end, which used to equal the period's end. Otherwise the slide would go on naming the
// old last day.
func (it editedItem) extendedEndPrompt() (textPrompt, bool) {
	was, e := it.sentEdition(), &it.buffer.Edition
	c := e.Content

	// The question applies only if the event's end is unchanged, and the stored edition ended with
	// it.
	if was == nil || c.Until == 0 || c.Until != was.Content.Until || was.Schedule.Until != c.Until {
		return textPrompt{}, false
	}

	parts := periodtext.PartsOf(c, it.office.zone)
	isPutOff := e.Schedule.Until > it.office.endOfDay(c.Until-1)
	if !isPutOff || parts.IsOneDay() && c.Kind != signage.Outage {
		return textPrompt{}, false
	}

	q := textPrompt{
		id:        "extended",
		text:      phrase.T("wordcheck.extended.question", "When", it.office.typedPeriod(c), "Day", it.office.momentInSentence(e.Schedule.Until, dayEnd)),
		manualFix: dateMismatch{variant: it.mainVariant(), field: "at"},
		keepLabel: phrase.T("wordcheck.extended.no"),
	}

	// The new end can be filled in only for a period of whole days. One with a closing hour or
	// other details (Timing) must be corrected by hand, since new hours cannot be guessed.
	if parts.Ends == "" && c.Timing == (signage.Timing{}) {
		c.Until = e.Schedule.Until
		q.fixLabel = phrase.T("showtime.change_to", "When", it.office.typedPeriod(c))
		q.fix = func() {
			it.setEvent(c)
			delete(it.buffer.Typed, "at")
		}
	}
	return q, true
}
