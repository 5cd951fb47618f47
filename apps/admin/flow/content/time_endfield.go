package content

import (
	"slices"
	"strings"

	"okienko/internal/text/calendartext"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/page"
	"okienko/office/queue"
	"okienko/office/signage"
)

// The fields "Show from" and "Show until" say when an item is on the screens. The second also takes
// a length such as "10 days", a weekday, and "until further notice". This file reads its text into
// an [endChoice], from which the edition's end is then derived.

// showingTab returns the tab that has the two fields. A single warning has times of its own on the
// first tab, which usually suffice.
func (w EditBuffer) showingTab() editorTab {
	if isOneWarning(&w.Edition.Content) {
		return whenTab
	}
	return contentTab
}

// showFields asks from when until when the edited item is shown.
func (pb *formFields) showFields() {
	from := &pb.editor.buffer.Edition.Schedule.From
	pb.date("from", *from, dayStart, builder.Setter(from)).Empty = phrase.T("editor.blank.from")
	pb.untilField()
}

// untilField adds the field for the last day.
func (pb *formFields) untilField() *page.Block {
	w := pb.editor.buffer
	until := w.Edition.Schedule.Until
	b := pb.parsedField("until", pb.office.typedMoment(until, dayEnd), pb.editor.typeEnd)
	b.HalfWidth = true
	b.Today = pb.office.dateOf(pb.office.now).String()
	if w.end == endChosen { // otherwise nothing was typed that could be misread
		pb.dateHint(b, phrase.Literal(pb.office.momentInFull(until, dayEnd)))
	}

	// The empty field asks for a day, or shows the day on which the item ends by its own dates, as
	// a programme does after its last event.
	b.Empty = phrase.T("editor.blank.until")
	if w.awaitsEnd() {
		b.Empty = phrase.T("editor.last_day")
	} else if end := editionEnd(w.item(), &w.Edition); end != 0 && until == 0 {
		b.Empty = phrase.Literal(pb.office.typedMoment(end, dayEnd))
	}
	return b
}

// typeEnd stores the end that the field's text names, or returns why the text names none.
func (it editedItem) typeEnd(text string) (problem phrase.Text) {
	choice, at, ok := it.office.readEnd(text, &it.buffer.Edition)
	if !ok {
		return it.office.dateError(text, phrase.T("editor.fault.date"))
	}
	it.buffer.end = choice
	it.buffer.Edition.Schedule.Until = at
	return phrase.Text{}
}

// readEnd parses the end of an edition. at is set only for endChosen. An edition that hides all
// others must end, so "until further notice" is not accepted for it.
func (ov *officeView) readEnd(text string, e *signage.Edition) (choice endChoice, at queue.Moment, ok bool) {
	if text == "" {
		return endAbsent, 0, true
	}
	if at, isRelative := ov.endAfter(text, e.Schedule.From); isRelative {
		return endChosen, at, true
	}
	if at, isDate := ov.readMoment(text, dayEnd); isDate {
		return endChosen, at, true
	}
	return endNever, 0, ov.saysNoEnd(text) && !e.HidesOthers()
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

// noEndWords are the ways to type that an item has no end, besides "until further notice". The empty
// field shows one of them.
var noEndWords = []string{"bezterminowo", "no end date", "безстроково"}

// saysNoEnd reports whether a typed text means that the item has no end.
func (ov *officeView) saysNoEnd(text string) bool {
	period, isPeriod := calendartext.ParsePeriod(text, ov.dateOf(ov.now))
	return isPeriod && period.FurtherNotice || slices.Contains(noEndWords, strings.ToLower(text))
}
