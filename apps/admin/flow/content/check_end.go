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

// Some items get their end automatically: from the event's date, or from the last row of a
// programme, which is a list of events. This file prevents that when the text names a later day. It
// also notices when the user postpones an item's end and forgets the event's date.
//
// An item has two ends: Content.Until ends the event, and Schedule.Until takes the item off the
// screens. Zero means none. Ends are exclusive, so a last day ends at the following midnight, and
// endOfDay(end-1) rounds an end up to midnight without moving one that is at midnight already.

// timesOfWords returns what the edited item's title, text, footnote and table say about how long it
// is true. In the result, Last is the end of the last day that they name, and Candidates are the
// dates to offer as the item's end. UnclearWords holds words that name no certain day, and
// IsOpenEnded is set if those words may mean any later time.
func (ed *editor) timesOfWords() pastetext.Times {
	c, now := &ed.buffer.Edition.Content, ed.office.local(ed.office.now)
	var table pastetext.Times
	if c.Source == "" { // a source brings new rows
		table = pastetext.TimesOfTable(c.Data.Table, now)
	}
	rowsEnd := table.Last
	for _, e := range c.Data.Events {
		rowsEnd = max(rowsEnd, e.ListedUntil())
	}

	words := pastetext.ReadTimesOfList(ed.titleAndText()+"\n"+c.Footnote.Own(c.Main()), rowsEnd, now)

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
func (ed *editor) wordsBeyond(end queue.Moment) string {
	times := ed.timesOfWords()
	var words string
	switch {
	case times.Last > ed.office.endOfDay(end-1):
		words = times.LastDayText
	case times.IsOpenEnded:
		words = times.UnclearWords
	}

	earlier := ed.earlierEdition()
	if earlier == nil {
		return words
	}
	hadWords := slices.ContainsFunc(textsOf(&earlier.Content), func(text *signage.Text) bool {
		return strings.Contains(text.Own(earlier.Content.Main()), words)
	})
	if hadWords && (ed.buffer.CopyOf != nil || ed.sentEdition() != nil) {
		return ""
	}
	return words
}

// outlivesEvent reports whether the text may stay true after the end that follows from the event,
// so that the user has to choose an end. If the user has typed a period of several days, only a
// later date in the text counts, and vague words do not.
func (ed *editor) outlivesEvent(end queue.Moment) bool {
	c := &ed.buffer.Edition.Content
	if end <= ed.office.now || !hasEvent(c) || !needsEnd(&ed.buffer.Edition) || ed.wordsBeyond(end) == "" {
		return false
	}
	if _, isCorrected := ed.wordsAheadOfDate(); isCorrected { // laggingDateNote asks about that
		return false
	}

	times := ed.timesOfWords()

	// A text such as "Zapraszamy od 30 grudnia" (we reopen on 30 December) only restates the
	// closure's end: its last date is a beginning.
	if c.Closes && times.Start != "" && times.Start == times.LastDayText {
		return false
	}
	return periodtext.PartsOf(*c, ed.office.zone).IsOneDay() || times.Last > ed.office.endOfDay(end-1)
}

// programmeEndPrompt asks before a programme is published whose text goes on after its last row.
// The rules end a programme with that row, so only a notice can stay longer.
func (ed *editor) programmeEndPrompt() (textPrompt, bool) {
	c := &ed.buffer.Edition.Content
	if c.Kind != signage.Events || c.Source != "" || ed.buffer.Edition.Schedule.Until != 0 {
		return textPrompt{}, false
	}
	end := editionEnd(ed.buffer.item(), &ed.buffer.Edition)
	if end <= ed.office.now {
		return textPrompt{}, false
	}

	// A month in the title, such as "Zajęcia przez cały grudzień", only heads the rows.
	title, text := ed.textFields()
	words := ed.wordsBeyond(end)
	isMonthInTitle := strings.Contains(ed.buffer.fieldText(title), words) && !strings.ContainsAny(words, "0123456789")
	if words == "" || isMonthInTitle {
		return textPrompt{}, false
	}

	lastDay := ed.office.momentInSentence(ed.office.endOfDay(end-1), dayEnd)
	return textPrompt{
		id:        "programme_end",
		text:      phrase.T("wordcheck.programme.question", "Day", lastDay, "Words", words),
		fixLabel:  phrase.T("wordcheck.programme.as_notice"),
		fix:       func() { ed.makeNoticeOfProgramme(text) },
		keepLabel: phrase.T("wordcheck.programme.keep"),
	}, true
}

// makeNoticeOfProgramme turns a programme into a notice, with the rows at the top of its text.
func (ed *editor) makeNoticeOfProgramme(text textField) {
	words := ed.listBox().text() + "\n" + ed.buffer.fieldText(text)
	if p := ed.buffer.pasted; p != nil && ed.formText() == p.result { // the pasted lines are still in their order
		words = strings.TrimPrefix(p.pasted, p.result.title)
	}

	ed.listBox().set("")
	delete(ed.buffer.Typed, eventLines)
	ed.buffer.Lines, ed.buffer.pasted = nil, nil
	ed.setKind(signage.Notice)
	_, text = ed.textFields() // a notice takes a longer text
	ed.buffer.write(text, strings.TrimSpace(words))
}

// extendedEndPrompt asks whether the announced period lasts longer, if the user has postponed only
// the item's end, which used to equal the period's end. Otherwise the slide would go on naming the
// old last day.
func (ed *editor) extendedEndPrompt() (textPrompt, bool) {
	was, e := ed.sentEdition(), &ed.buffer.Edition
	c := e.Content

	// The question applies only if the event's end is unchanged, and the stored edition ended with
	// it.
	if was == nil || c.Until == 0 || c.Until != was.Content.Until || was.Schedule.Until != c.Until {
		return textPrompt{}, false
	}

	parts := periodtext.PartsOf(c, ed.office.zone)
	isPutOff := e.Schedule.Until > ed.office.endOfDay(c.Until-1)
	if !isPutOff || parts.IsOneDay() && c.Kind != signage.Outage {
		return textPrompt{}, false
	}

	q := textPrompt{
		id:        "extended",
		text:      phrase.T("wordcheck.extended.question", "When", ed.office.typedPeriod(c), "Day", ed.office.momentInSentence(e.Schedule.Until, dayEnd)),
		manualFix: dateMismatch{variant: ed.mainVariant(), field: "at"},
		keepLabel: phrase.T("wordcheck.extended.no"),
	}

	// The new end can be filled in only for a period of whole days. One with a closing hour or
	// other details (Timing) must be corrected by hand, since new hours cannot be guessed.
	if parts.Ends == "" && c.Timing == (signage.Timing{}) {
		c.Until = e.Schedule.Until
		q.fixLabel = phrase.T("showtime.change_to", "When", ed.office.typedPeriod(c))
		q.fix = func() {
			ed.setEvent(c)
			delete(ed.buffer.Typed, "at")
		}
	}
	return q, true
}
