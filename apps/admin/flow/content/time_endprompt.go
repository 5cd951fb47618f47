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
// An answer's button sets the end and at once publishes the item, or submits it if the user may not
// publish. The user may instead type a date and press the main button. An item that hides all others
// (HidesOthers) is not offered "no end".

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
	pb.route.focus = pb.Page.Buttons[len(pb.Page.Buttons)-1].ID
	pb.route.focusCount++
}

// endAnswers returns the buttons that set an end and send the edited item. A week or a month is
// counted from the edited item's first day, and is left out if it may end the edited item before a
// day that its words name.
func (pb *editorPages) endAnswers(times pastetext.Times) []screen.Item {
	e := &pb.editor.buffer.Edition
	first := pb.office.dateOf(beginning(e, pb.office.now))
	answer := func(id string, label phrase.Text, at queue.Moment) screen.Item {
		return pb.Button(id, label, func() {
			isEndless := at == 0
			pb.editor.chooseEnd(at, isEndless)
			pb.saver.save(pb.editor.furthestPhase())
		})
	}

	all := pb.namedEndAnswers(times.Candidates)
	afterNamedDates := len(all)

	// offer adds an answer whose last day is that many days after the first day.
	offer := func(id, key string, days int) {
		at := pb.office.momentOn(first.AddDays(days+1), 0) // the midnight that ends the last day
		if times.AllowsEnd(at) {
			all = append(all, answer(id, phrase.T(key, "Day", pb.office.momentInSentence(at, dayEnd)), at))
		}
	}

	if first == pb.office.dateOf(pb.office.now) {
		offer("end_day", "editor.end.today", 0)
	} else {
		offer("end_day", "editor.end.first_day", 0)
	}
	offer("end_week", "editor.end.week", daysInWeek)
	offer("end_month", "editor.end.month", daysInMonth)
	if e.HidesOthers() {
		return all
	}

	// "No end" is normally the last answer. For a text that says "until further notice" it comes
	// before the fixed periods, so that "only today" is not the first offer.
	endlessIndex := len(all)
	if saysFurtherNotice(&e.Content) {
		endlessIndex = afterNamedDates
	}
	return slices.Insert(all, endlessIndex, answer("end_none", phrase.T("editor.end.none"), 0))
}

// namedEndAnswers returns a button for each future date that the item's text names. A button
// also makes its date the event's date, unless the text may be about something else. The period of
// a warning is always taken, since it says when the warning applies.
func (pb *editorPages) namedEndAnswers(dates []pastetext.Date) (all []screen.Item) {
	ed, w := pb.editor, &pb.editor.buffer
	for _, d := range dates {
		if d.End <= beginning(&w.Edition, pb.office.now) {
			continue
		}

		// A date with a Period becomes the event's date, and a date without is only the last day of
		// showing (see setDate). So Period is cleared if the text names the date only in passing, if
		// the form has no field for it, or if the item has a date or an end already.
		isOnlyEnd := w.openWarning() == nil && pastetext.IsIncidental(d, ed.titleAndText(), pb.office.local(pb.office.now))
		if isOnlyEnd || !ed.takesDate() || w.hasDate() || !w.awaitsEnd() {
			d.Period = ""
		}

		label := phrase.T("wordcheck.end.last_day", "Day", pb.office.momentInSentence(d.End, dayEnd))
		if d.Period != "" {
			label = phrase.T("wordcheck.end.event", "When", pb.office.typedPeriod(ed.eventOf(d)))
		}
		all = append(all, pb.Button("end_date"+strconv.Itoa(len(all)), label, func() {
			ed.setDate(d)
			ed.markChanged()
			if w.awaitsEnd() { // setting the event's date has not given the item an end
				ed.chooseEnd(d.End, false /* forEver */)
			}
			pb.saver.save(ed.furthestPhase())
		}))
	}
	return all
}
