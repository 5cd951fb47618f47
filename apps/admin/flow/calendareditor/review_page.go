package calendareditor

import (
	"slices"
	"strings"

	"okienko/apps/admin/flow/displaced"
	"okienko/apps/admin/flow/section"
	"okienko/internal/text/calendartext"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/page"
	"okienko/office/booking"
	"okienko/office/plan"
	"okienko/office/queue"
)

// The review page shows a [change] to the calendar before it is applied: the residents who would lose an
// appointment, the entry before and after, and the rest of the change's [preview]. The calendar page
// shows a short form of that preview while the user types.

func (pb *pageBuilder) reviewPage() {
	c, effects := pb.reviewed, &pb.preview
	pb.peopleToCall(effects)
	pb.changeSummary(c)
	if c.closure != nil {
		pb.changeSummary(*c.closure)
	}

	if !c.to.WithdrawUntil.IsZero() {
		pb.LabelValue("dates.withdraw", phrase.Literal(calendartext.FormatDate(c.to.WithdrawUntil)))
	}

	// The question comes before the warnings, which change with its answer and would move it.
	pb.callList.AddKeepQuestion(pb.Builder, effects.keepable)
	if len(effects.keepable) > 0 {
		pb.Page.Focus = displaced.KeepID
	}
	pb.addAnnouncement(effects, &c.to, len(effects.lines))
	pb.AddAll(pb.callList.Warnings(effects.lost, effects.keepable)...)
	pb.addSideEffects(effects)

	affectsNobody := len(effects.lost)+len(effects.restored)+len(effects.keepable) == 0 && effects.blocker.Empty()
	dealsWithAppointments := len(pb.plan.Appointments) > 0 && !pb.managesOnlyUnits()
	if !c.to.WithdrawUntil.IsZero() && !pb.callList.Keeps() {
		pb.SmallPrint(phrase.T("dates.withdraw_hint"))
	} else if affectsNobody && dealsWithAppointments {
		pb.SmallPrint(phrase.T("dates.nobody_loses"))
	}

	apply := pb.Bind(page.Primary(applyID, phrase.T("setup.do_apply"), ""), pb.apply)
	apply.Off = !effects.blocker.Empty()
	pb.FooterButton(pb.Back(pb.nav.Back), page.BackKey)
	pb.FooterButton(apply, applyKey)
}

// changeSummary describes the entry that c adds or removes, or both versions of the entry that it
// modifies.
func (pb *pageBuilder) changeSummary(c change) {
	switch c.kind() {
	case legacyEdit:
		pb.Body(c.about)
	case addition:
		pb.LabelValue("dates.do_add", phrase.Literal(pb.wording().describe(c.to, pb.today())))
	case removal:
		pb.LabelValue("dates.removed", phrase.Literal(pb.wording().describe(c.from, pb.today())))
	case replacement, conversion:
		pb.LabelValue("dates.before", phrase.Literal(pb.wording().describe(c.from, pb.today())))
		pb.LabelValue("dates.after", phrase.Literal(pb.wording().describe(c.to, pb.today())))
	}
}

// peopleToCall lists the residents who lose an appointment, and the residents who get one back but
// will not be notified.
func (pb *pageBuilder) peopleToCall(effects *preview) {
	unnotified := filter(effects.restored, func(b booking.Booking) bool { return !pb.appointments.IsNotified(b.ID) })

	// An editor's computer can open the office's entries, but must not show appointments.
	if len(effects.lost)+len(unnotified) == 0 || pb.env.IsEditorComputer {
		pb.Page.Focus = builder.BackID
		return
	}

	list := displaced.List{
		Calendar: pb.appointments,
		People:   slices.Concat(effects.lost, unnotified),
		Now:      pb.env.Now,
		Lang:     pb.env.Lang,
		Restored: unnotified,
		Keepable: effects.keepable,
	}
	openContacts := func(intent displaced.OpenContacts) { pb.request(intent) }
	pb.callList.AddPreview(pb.Builder, &pb.Page, list, pb.env.User, pb.env.Forbids, openContacts)
	// AddPreview has made a whole page. The review keeps its columns, but has its own name, title and top.
	pb.Page.Name = ""
	pb.Page.Title = phrase.Text{}
	pb.Page.Top = nil
	pb.UseColumn(&pb.Page.Top)
}

// addShortPreview shows what the form's entry would do, with the text for residents cut to a few lines.
func (pb *pageBuilder) addShortPreview(d *draft) {
	const maxShownLines = 3
	pb.addAnnouncement(&d.preview, &d.entry, maxShownLines)
	pb.AddAll(displaced.WarningsBeforeReview(d.lost, d.keepable)...)
	pb.addSideEffects(&d.preview)
}

// addAnnouncement shows up to limit lines of what residents will read about the entry e. If they will
// read nothing, it says why.
func (pb *pageBuilder) addAnnouncement(effects *preview, e *plan.CalendarEntry, limit int) {
	if !effects.blocker.Empty() {
		pb.Add(warning("blocker", effects.blocker))
		return
	}

	lines := effects.lines
	if len(lines) > limit {
		lines = slices.Clone(lines[:limit])
		lines[limit-1] += " …"
	}
	heading := effects.heading
	if heading.Empty() {
		heading = phrase.T("dates.residents_read")
	}

	const id = "preview"
	if len(lines) > 0 {
		pb.Add(remark(id, phrase.Literal(pb.localize(heading)+"\n"+strings.Join(lines, "\n"))))
	} else if e.ID != "" && e.When.EndsBefore(pb.today()) {
		pb.Add(remark(id, phrase.T("dates.over")))
	} else if e.What == plan.Away && len(effects.notes) == 0 {
		pb.Add(remark(id, phrase.T("setup.absence_closes_nothing")))
	}
}

// addSideEffects adds the notes about residents who are waiting now, and the preview's own notes.
func (pb *pageBuilder) addSideEffects(effects *preview) {
	notes := effects.notes
	if waiting := pb.waitingNotes(effects.days); waiting != nil {
		pb.AddAll(waiting...)
		notes = filter(notes, func(b page.Block) bool { return b.ID != fromTodayNote }) // they say that already
	}

	pb.AddAll(notes...)
	if effects.hasNote(ownTimesNote) {
		pb.offersLink()
	}
}

// offersLink adds a link to the settings for appointment hours, if the user may change them. The
// form keeps its entry meanwhile.
func (pb *pageBuilder) offersLink() {
	pb.SmallPrint(phrase.T("dates.own_times_next"))

	// Check the user's rights with a change to the appointments that is never sent.
	next := *pb.plan
	next.Revision++
	next.Appointments = nil
	if pb.env.Forbids(queue.AdoptPlan{Plan: next}) == nil {
		open := func() { pb.request(section.Open{NavItem: section.Services, Item: "offers"}) }
		pb.Actions("to_offers", pb.button("offers", "dates.do_offers", open))
	}
}
