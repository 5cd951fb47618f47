package content

import (
	"slices"
	"strconv"

	"okienko/apps/admin/flow/pastetext"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
	"okienko/office/queue"
	"okienko/office/signage"
)

// When the user publishes an item that needs an end and has none, a page asks until when it is
// shown. It offers the dates that the text names, and a day, a week or a month.
//
// An answer's button sets the end and goes on to publish the item, or to submit it if the user may
// not publish. It changes nothing on the slide, which the user has seen. The user may instead type a
// date and press the main button. An item that hides all others (HidesOthers) is not offered "no end".

// askForEnd opens that page. If it is open already, it says that the answer is missing.
func (sv *saver) askForEnd() {
	if sv.route.current() == pageEnd {
		sv.route.nav.Warn(phrase.T("editor.lacks.end"))
		return
	}
	sv.preview.showTab(contentTab) // where a mistyped date is fixed
	sv.route.open(pageEnd)
}

// endPage asks until when the edited item is shown. The focus is in the date field, and no answer has
// a key. Otherwise a second press of the key that opened this page would give an answer by accident.
func (pb *editorPages) endPage() {
	e := &pb.editor.buffer.Edition
	times := pb.editor.timesOfWords()
	pb.Page.Focus = "until"
	pb.Page.Bar = pb.editor.summary()
	pb.Heading(titleOf(e))

	if e.HidesOthers() {
		pb.Body(phrase.T("editor.alone_hint"))
	}
	if saysFurtherNotice(&e.Content) {
		pb.Warning(phrase.T("editor.end.further_notice"))
	}
	if end := pb.office.eventEnd(&e.Content); end != 0 && end <= pb.office.now { // it may be an invitation with the wrong month
		pb.Warning(pb.office.periodInFull(e.Content))
	}

	pb.fields.untilField().HalfWidth = false
	if item, _ := pb.office.signage.Item(pb.editor.buffer.Item); pb.editor.buffer.inheritsEnd(item, pb.office.now) {
		pb.Warning(phrase.T("editor.end.inherited"))
	}
	if pb.editor.furthestPhase() == signage.Published {
		pb.Body(phrase.T("editor.end.or_publish"))
	} else {
		pb.Body(phrase.T("editor.end.or_submit"))
	}
	for _, answer := range pb.endAnswers(times) {
		pb.Actions("answer:"+answer.ID, answer)
	}

	pb.UseRightColumn()
	pb.promptNote()
	pb.mismatchNote()
	pb.openOfficeNote()
	pb.pane.previewColumn(pb.editor.buffer.item())

	pb.FooterButton(pb.Back(pb.route.back), page.BackKey)
	pb.publishButton()
	pb.Page.Keys = append(pb.Page.Keys, builder.WithKey(pb.Button("end_typed", phrase.T("screens.do_next"), pb.leaveDate), page.ForwardKey))
}

// leaveDate leads Enter from the date to the main button.
// Otherwise Enter would move to the answer "today", and a second Enter would replace the typed date.
func (pb *editorPages) leaveDate() {
	// The field counts as left, so its error is shown now, if it has one.
	pb.route.editedField = ""
	if pb.editor.buffer.awaitsEnd() {
		pb.saver.askForEnd()
		return
	}

	// The main button is the last one. Raising focusCount makes the view apply the focus.
	pb.route.focusOn(pb.Page.Buttons[len(pb.Page.Buttons)-1].ID)
}

// endAnswers returns the buttons that set an end and send the edited item.
func (pb *editorPages) endAnswers(times pastetext.Times) []screen.Item {
	e := &pb.editor.buffer.Edition
	named := pb.namedEndAnswers(times.Candidates)
	periods := pb.periodAnswers(times)
	if e.HidesOthers() {
		return slices.Concat(named, periods)
	}

	// "No end" is normally the last answer. For a text that says "until further notice" it comes
	// before the fixed periods, so that "only today" is not the first offer.
	never := []screen.Item{pb.answerButton("end_none", phrase.T("editor.end.none"), func() { pb.editor.buffer.replaceEnd(endNever) })}
	if saysFurtherNotice(&e.Content) {
		return slices.Concat(named, never, periods)
	}
	return slices.Concat(named, periods, never)
}

// periodAnswers returns the buttons for a day, a week and a month, counted from the edited item's
// first day. A period is left out if it may end the item before a day that its words name.
func (pb *editorPages) periodAnswers(times pastetext.Times) (all []screen.Item) {
	w := pb.editor.buffer
	first := pb.office.dateOf(beginning(&w.Edition, pb.office.now))
	oneDay := "editor.end.first_day"
	if first == pb.office.dateOf(pb.office.now) {
		oneDay = "editor.end.today"
	}

	for _, period := range []struct {
		id, label string
		moreDays  int // after the first day
	}{
		{"end_day", oneDay, 0},
		{"end_week", "editor.end.week", daysInWeek},
		{"end_month", "editor.end.month", daysInMonth},
	} {
		end := pb.office.momentOn(first.AddDays(period.moreDays+1), 0) // the midnight that ends the last day
		if times.AllowsEnd(end) {
			label := phrase.T(period.label, "Day", pb.office.momentInSentence(end, dayEnd))
			all = append(all, pb.answerButton(period.id, label, func() { w.chooseEnd(end) }))
		}
	}
	return all
}

// namedEndAnswers returns a button for each future date that the item's text names.
func (pb *editorPages) namedEndAnswers(dates []pastetext.Date) (all []screen.Item) {
	ed := pb.editor
	for _, d := range dates {
		if d.End <= beginning(&ed.buffer.Edition, pb.office.now) {
			continue
		}

		end := ed.endOfDate(d)
		label := phrase.T("wordcheck.end.last_day", "Day", pb.office.momentInSentence(end, dayEnd))
		all = append(all, pb.answerButton("end_date"+strconv.Itoa(len(all)), label, func() { ed.buffer.chooseEnd(end) }))
	}
	return all
}

// endOfDate returns when a date of the text is over: at its closing hour, as in "5 December, 8-14",
// or else at the end of its last day. The hour does not count if it has passed, or if the item has
// an event of its own, which may go on later that day.
func (it editedItem) endOfDate(d pastetext.Date) queue.Moment {
	if d.Period == "" || it.buffer.hasDate() {
		return d.End
	}

	event := it.eventOf(d)
	if closes := it.office.eventEnd(&event); closes > beginning(&it.buffer.Edition, it.office.now) {
		return closes
	}
	return d.End
}
