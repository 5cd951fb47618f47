package calendareditor

import (
	"slices"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/page"
	"okienko/office/plan"
)

// The calendar's form asks when, what happens, and to whom. What happens is the entry's effect, such as
// a closure or an absence. This file chooses the further controls that each effect needs.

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

// sentenceField adds the field for the sentence that residents will read. An absence that closes
// nothing has no such field, since it would only tempt the user to publish why somebody is away.
func (pb *pageBuilder) sentenceField() {
	f := &pb.form
	isNoticedWithoutCover := f.standIns == nil && len(pb.draft.lines) > 0
	closes := isNoticedWithoutCover || pb.draft.hasNote(closesNote)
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
		if f.asksHours() {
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

// rareFields adds the controls for exceptions and for access. If the entry has hours for something
// that issues tickets, they are in a fold. Chosen exceptions and a chosen access stay visible while
// the fold is closed.
func (pb *pageBuilder) rareFields() {
	f := &pb.form
	hasParts := !f.is(plan.Closed, plan.Away) && slices.ContainsFunc(f.who, ofKind(officeKind, siteKind, departmentKind))
	if !f.asksHours() || !f.hasQueues() {
		if hasParts {
			pb.exceptField("dates.except")
		}
		return
	}

	label := "dates.more_access"
	if hasParts {
		label = "dates.more_except"
	}
	pb.fold(moreID, label, &f.showsMore)
	isOpen := f.showsMore
	isAsked := pb.draft.asks(accessID) // its control is then among the questions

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
