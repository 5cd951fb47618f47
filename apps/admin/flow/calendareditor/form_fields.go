package calendareditor

import (
	"cmp"
	"slices"
	"strings"

	"okienko/internal/text/calendartext"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/page"
	"okienko/office/plan"
)

// This file builds the form's controls, and binds each to its part of the [form].

// onEdit wraps the handler of a control. The returned function calls change, marks the form as
// edited, and recomposes the draft.
func (m *Model) onEdit[T any](change func(T)) func(T) {
	return func(v T) {
		change(v)
		m.form.isTouched = true
		m.form.warning = ""
		m.compose()
	}
}

// fields adds the form's controls. It shows only those that the chosen effect needs.
func (pb *pageBuilder) fields() {
	f := &pb.form
	if f.old.ID != "" {
		pb.Actions("stored", pb.Bind(page.Button(removeID, phrase.T("dates.do_remove"), "cross"), pb.reviewRemoval))
	}
	pb.whenFields()

	effectName := func(e plan.Effect) phrase.Text { return phrase.T("dates.kind." + string(e)) }
	kinds := builder.OneOf(f.what, pb.Model.onEdit(pb.chooseEffect), effectName, pb.offeredEffects()...)
	if f.what == "" { // All effects are visible until one is chosen.
		pb.Choice(kindID, "dates.what", kinds)
	} else {
		pb.Select(kindID, "dates.what", kinds)
		pb.effectFields()
		pb.sentenceField()
		hasReason := f.old.Reason != "" || f.text(reasonID) != ""
		if f.is(plan.Away) && hasReason { // only the diary asks for a reason; here it can be corrected
			pb.textField(reasonID, phrase.T("bookingcard.reason")).Hint = phrase.T("blocked.reason_is_read")
		}
		pb.rareFields()
	}

	pb.showErrors(pb.Page.Right, f.showsMissing)
}

// showErrors attaches each validation error to its control among blocks. It skips the field in
// which the user is typing and, unless showsMissing is set, the controls that are still empty.
func (pb *pageBuilder) showErrors(blocks []page.Block, showsMissing bool) {
	f := &pb.form
	for i := range blocks {
		b := &blocks[i]
		index := slices.IndexFunc(pb.draft.errors, func(err fieldError) bool { return err.id == b.ID })
		isDue := showsMissing || b.Value != "" || b.ID == f.skippedQuestion
		if index >= 0 && b.ID != f.editedField && isDue {
			b.Error = pb.draft.errors[index].why
			if b.Kind == page.Choice && !b.Hint.Empty() { // An error hides the hint, which explains the question.
				b.Error = phrase.Literal(pb.localize(b.Error) + " " + pb.localize(b.Hint))
			}
		}
	}
}

// sentenceField adds the field for the sentence that residents will read. An absence that closes
// nothing has no such field, since it would only tempt the user to publish why somebody is away.
func (pb *pageBuilder) sentenceField() {
	f := &pb.form
	isNoticedWithoutCover := f.standIns == nil && len(pb.draft.lines) > 0
	closes := isNoticedWithoutCover || slices.ContainsFunc(pb.draft.notes, func(b page.Block) bool { return b.ID == "closes" })
	if f.is(plan.Away) && !closes && f.sentence == (plan.Names{}) {
		return
	}

	pb.namesField(sentenceID, "dates.sentence", &f.sentence)
	if f.is(plan.Away) {
		pb.SmallPrint(phrase.T("dates.sentence_away"))
	}
}

// effectFields adds the control for the entry's subjects, and the controls that are specific to its
// effect.
func (pb *pageBuilder) effectFields() {
	f := &pb.form
	pb.subjectField(whoID, "dates.who", "dates.choose", func() []subject { return pb.subjectsFor(f.what) }, f.who, pb.toggleWho)

	switch f.what {
	case plan.Closed:
		pb.exceptField("dates.stays_open")
		if pb.asksHours() {
			pb.textField(hoursID, phrase.T("dates.stays_hours")).Empty = answerName(asUsual)
		}
	case plan.OtherHours, plan.OnDuty, plan.OfferedOnly:
		pb.hoursFields()
	case plan.OtherAccess:
		pb.Select(accessID, "dates.access", pb.answers(accessID, "", accessAnswers)).Empty = phrase.T("dates.choose")
		pb.accessHoursFields()
	case plan.NoNewBookings:
		pb.SmallPrint(phrase.T("dates.bookings_stand"))
	case plan.OtherRoom:
		pb.roomFields()
	case plan.Away:
		others := func() []subject {
			return filter(pb.subjectsFor(plan.Away), func(s subject) bool { return !slices.Contains(f.who, s) })
		}
		toggle := func(s subject) { f.standIns = toggled(f.standIns, s) }
		pb.subjectField(standInsID, "dates.stand_ins", "dates.nobody", others, f.standIns, toggle)

		if f.standIns == nil {
			pb.SmallPrint(phrase.T("dates.same_desk"))
		}
		if len(pb.subjectsFor(plan.Away)) < len(pb.plan.Desks) {
			pb.SmallPrint(phrase.T("dates.other_stand_ins"))
		}
	}
}

// textField adds a field whose text is stored in form.texts under id.
func (pb *pageBuilder) textField(id string, label phrase.Text) *page.Block {
	b := pb.Field(id, label, pb.form.texts[id], pb.Model.onEdit(func(text string) { pb.form.set(id, text) }))
	b.Form = true
	return b
}

// subjectField adds a drop-down in which subjects are ticked, unless there is nothing to tick. The
// label and the placeholder (empty) are catalogue keys. Chosen subjects are listed even if they are
// not offered.
func (pb *pageBuilder) subjectField(id, label, empty string, offered func() []subject, chosen []subject, tick func(subject)) {
	if pb.isForTyping { // the page is built only to pass a typed letter to its text field
		return
	}

	list := offered()
	list = append(list, filter(chosen, func(s subject) bool { return !slices.Contains(list, s) })...)
	if len(list) > 0 {
		b := pb.Select(id, label, pb.subjectOptions(list, chosen, pb.Model.onEdit(tick)))
		b.MultiSelect = true
		b.Empty = phrase.T(empty)
	}
}

func (pb *pageBuilder) exceptField(label string) {
	f := &pb.form
	pb.subjectField(exceptID, label, "dates.nothing", pb.possibleExceptions, f.except, func(s subject) { f.except = toggled(f.except, s) })
}

// hoursFields adds either one field for the opening hours or a field for each weekday, and the
// checkbox that switches between the two.
func (pb *pageBuilder) hoursFields() {
	f := &pb.form
	if !f.byWeekday {
		b := pb.textField(hoursID, phrase.T("setup.field.hours"))
		b.Empty = phrase.T("dates.hours_example")
		if f.typed.During.Valid() {
			b.Empty = phrase.T("dates.hours_above")
		}
	}

	days := f.period().Bounds()
	mayHaveSeveralDays := days.From != days.To || days.From.IsZero()
	mayDifferByWeekday := mayHaveSeveralDays && len(f.period().Weekdays) != 1
	if f.byWeekday || mayDifferByWeekday {
		b := pb.Checkbox(byWeekdayID, "dates.by_weekday", f.byWeekday, pb.Model.onEdit(pb.setByWeekday))
		if f.byWeekday && f.is(plan.OtherHours) {
			b.Hint = phrase.T("dates.weekday_hint")
		}
	}

	if f.byWeekday {
		pb.weekdayFields()
	}
}

// accessHoursFields adds the fields for the hours of tickets and of appointments, as far as the
// chosen access has them.
func (pb *pageBuilder) accessHoursFields() {
	access := pb.form.access()
	add := func(id, label string) {
		b := pb.textField(id, phrase.T(label))
		b.HalfWidth = access == plan.BothWays
		b.Empty = answerName(asUsual)
	}

	if access == plan.TicketsOnly || access == plan.BothWays {
		add(ticketHoursID, "dates.ticket_hours")
	}
	if access == plan.AppointmentsOnly || access == plan.BothWays {
		add(bookingHoursID, "dates.booking_hours")
	}
}

func (pb *pageBuilder) roomFields() {
	pb.textField(roomID, phrase.T("setup.field.room"))
	pb.namesField(floorID, "setup.field.floor", &pb.form.floor)
	pb.textField(addressID, phrase.T("dates.address"))
	if pb.form.text(addressID) != "" {
		pb.SmallPrint(phrase.T("dates.address_tickets"))
	}
}

// shownLang returns the language whose tab the user has chosen, or else fallback.
func (f *form) shownLang(fallback string) string { return cmp.Or(f.lang, fallback) }

// namesField adds a text field with a tab for each language, which edits *names. An empty
// translation shows the main text as its placeholder, since residents would see that text.
func (pb *pageBuilder) namesField(id, label string, names *plan.Names) {
	f := &pb.form
	main := pb.plan.Lang()
	lang := f.shownLang(main)

	field := pb.Field(id, phrase.T(label), names.Only(lang), func(text string) {
		*names.At(lang) = text
		f.isTouched = true
		f.warning = ""

		isUpdated := false
		if id == sentenceID {
			isUpdated = pb.updateSentence()
		}
		if !isUpdated {
			pb.compose()
		}
	})

	field.Form = true
	field.Empty = phrase.Literal(names.Only(main))
	if field.Empty.Empty() && id == sentenceID && !f.is(plan.OnlySentence) {
		field.Empty = phrase.T("dates.sentence_empty")
	}

	chooseLang := func(to string) {
		f.lang = to
		pb.compose()
		pb.focusOn(id)
	}
	langName := func(code string) phrase.Text { return phrase.T("setup.language." + code) }
	pb.WithOptions(field, builder.OneOf(lang, chooseLang, langName, plan.Languages(main)...))
}

func answerName(a string) phrase.Text { return phrase.T("dates.answer." + a) }

// answers returns the options of the question or drop-down with the given ID. The option preset is
// selected until the user chooses one.
func (pb *pageBuilder) answers(id, preset string, all []string) []builder.Option {
	selected := cmp.Or(pb.form.texts[id], preset)
	choose := pb.Model.onEdit(func(a string) { pb.form.set(id, a) })
	return builder.OneOf(selected, choose, answerName, all...)
}

// questionFields adds the draft's questions below the grid, where they are visible however long the
// form is.
func (pb *pageBuilder) questionFields() {
	// After a mouse click no ring shows the focus, so a note points to the question.
	if open := pb.openQuestion(); open != "" && open == pb.form.shownQuestion {
		pb.Note(page.Info, phrase.T("dates.answer_below"))
	}

	for _, q := range pb.draft.questions {
		options := pb.answers(q.id, "", q.answers)
		var b *page.Block
		if q.id == accessID {
			b = pb.Select(q.id, q.text.Key, options)
			b.Empty = phrase.T("dates.choose")
		} else {
			b = pb.Choice(q.id, q.text.Key, options)
		}
		b.Text = q.text
		b.Hint = q.hint
		b.HalfWidth = !strings.HasPrefix(q.id, dutyID) // a duty's description needs the whole width
	}

	if pb.draft.asksWithdraw {
		b := pb.textField(withdrawID, phrase.T("dates.withdraw"))
		b.HalfWidth = true
		b.Today = pb.today().String()
		b.Hint = phrase.T("dates.withdraw_hint")
		if pb.form.text(withdrawID) == "" {
			pb.suggestWithdrawal()
		}
	}

	const showsMissing = false // see form.skippedQuestion
	pb.showErrors(pb.Page.Left, showsMissing)
}

// suggestWithdrawal adds a button that fills in the last day of the entry's first week as the day
// up to which appointments are withdrawn.
func (pb *pageBuilder) suggestWithdrawal() {
	first := pb.today()
	if len(pb.draft.dates) > 0 {
		first = pb.draft.dates[0]
	}
	date := calendartext.FormatDate(first.AddDays(daysPerWeek - 1))

	fill := pb.Model.onEdit(func(text string) { pb.form.set(withdrawID, text) })
	pb.Actions("suggested", pb.Button("withdraw_week", phrase.T("dates.withdraw_week", "Date", date), func() {
		fill(date)
		pb.focusOn(withdrawID)
	}))
}

// fold adds a heading that opens and closes a part of the form, and reports whether that part is open.
func (pb *pageBuilder) fold(id, label string, isOpen *bool) bool {
	pb.Add(page.Block{Kind: page.Fold, ID: id, Text: phrase.T(label), On: *isOpen})
	pb.OnPress(id, func() { *isOpen = !*isOpen })
	return *isOpen
}

// rareFields adds the controls for exceptions and for access. If the entry has hours for something
// that issues tickets, they are in a fold. Chosen exceptions and a chosen access stay visible while
// the fold is closed.
func (pb *pageBuilder) rareFields() {
	f := &pb.form
	hasParts := !f.is(plan.Closed, plan.Away) && slices.ContainsFunc(f.who, ofKind(officeKind, siteKind, departmentKind))
	if !pb.asksHours() || !pb.hasQueues() {
		if hasParts {
			pb.exceptField("dates.except")
		}
		return
	}

	label := "dates.more_access"
	if hasParts {
		label = "dates.more_except"
	}
	isAsked := slices.ContainsFunc(pb.draft.questions, func(q question) bool { return q.id == accessID }) // see questionFields
	isOpen := pb.fold(moreID, label, &f.showsMore)

	if hasParts && (isOpen || f.except != nil) {
		pb.exceptField("dates.except")
	}
	if !isAsked && (isOpen || f.access() != "") {
		pb.Select(accessID, "dates.access", pb.answers(accessID, asUsual, append([]string{asUsual}, accessAnswers...)))
	}
	if isOpen {
		pb.accessHoursFields()
	}
}
