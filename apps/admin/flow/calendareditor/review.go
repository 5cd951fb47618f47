package calendareditor

import (
	"cmp"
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

// Every change is shown on the review page before it is applied. The page lists the residents who
// would lose an appointment, the entry before and after, and the rest of its [preview].

const (
	reviewID = "changes"
	applyID  = "apply"
	removeID = "remove"
	undoID   = "undo"
	applyKey = "F7" // opens the review from the form, and applies from the review
)

// reviewForm opens the review page for the form's entry. If the form has errors, it moves the focus
// to the first one instead.
func (m *Model) reviewForm() {
	f := &m.form
	m.compose()
	question := m.openQuestion()

	switch {
	case question != "": // The user may not have seen it yet, so only a second press makes it an error.
		if f.shownQuestion == question {
			f.skippedQuestion = question
		}
		f.shownQuestion = question
		m.focusOn(question)
	case m.draft.errors != nil:
		first := m.draft.errors[0]
		f.showsMissing = true
		f.showsRepeat = f.showsRepeat || first.id == weekdaysID || first.id == duringID
		f.showsMore = f.showsMore || first.id == ticketHoursID || first.id == bookingHoursID
		m.focusOn(first.id)
		if first.id == "" {
			m.nav.Warn(first.why)
		}
	case isSame(f.old, m.draft.entry) && m.formChange().closure == nil:
		m.nav.Inform(phrase.T("dates.unchanged"))
	default:
		m.review(m.formChange())
	}
}

func (m *Model) reviewRemoval() {
	m.review(change{from: m.form.old, closure: m.changeOfClosure(plan.CalendarEntry{})})
}

// review opens the review page for c.
func (m *Model) review(c change) {
	m.reviewed = c
	m.callList = displaced.Model{}
	m.nav.Open(reviewPageID)
	m.renewReview()
}

// renewReview recomputes the preview of the reviewed change. It returns to the calendar with a
// warning if the stored entry or the draft has changed.
func (m *Model) renewReview() {
	c, isCurrent := m.withStoredVersion(m.reviewed)
	isOfForm := c.to.ID != "" && !c.isUndo
	formHasChanged := isOfForm && (m.draft.errors != nil || !isSame(c.to, m.draft.entry))
	if !isCurrent || formHasChanged {
		m.nav.GoHome()
		m.nav.Warn(phrase.T("dates.look_again"))
		return
	}

	m.reviewed = c
	m.preview = m.previewOf(c, thoroughPreview)
	if isOfForm {
		m.preview.notes = append(m.preview.notes, m.draft.remarks...)
	}
}

// apply sends the reviewed change. If the change would now take away an appointment that the review
// has not shown, it warns and refreshes the review instead.
func (m *Model) apply() {
	isNew := func(b booking.Booking) bool {
		return !slices.ContainsFunc(m.preview.lost, func(seen booking.Booking) bool { return seen.ID == b.ID })
	}
	lost, _ := m.affectedAppointments(m.reviewed).Changes(m.queueAfter(m.reviewed), m.env.Now)
	if slices.ContainsFunc(lost, isNew) {
		m.nav.Warn(phrase.T("dates.booked_meanwhile"))
		m.compose()
		m.renewReview()
		return
	}

	if why := m.callList.MissingAnswer(m.preview.keepable); !why.Empty() {
		m.nav.Warn(why)
		return
	}
	c := m.reviewed
	c.keepsBookings = m.callList.Keeps()
	m.send(c)
}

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
	pb.consequences(effects, &c.to)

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
	switch {
	case c.edit != nil:
		pb.Body(c.about)
	case c.from.ID == "":
		pb.LabelValue("dates.do_add", phrase.Literal(pb.describe(c.to)))
	case c.to.ID == "":
		pb.LabelValue("dates.removed", phrase.Literal(pb.describe(c.from)))
	default:
		pb.LabelValue("dates.before", phrase.Literal(pb.describe(c.from)))
		pb.LabelValue("dates.after", phrase.Literal(pb.describe(c.to)))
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

// consequences shows the preview of the entry e: what residents will read, and the warnings. On the
// calendar page, the text for residents is cut to a few lines.
func (pb *pageBuilder) consequences(effects *preview, e *plan.CalendarEntry) {
	const maxLines = 3
	lines := effects.lines
	if len(lines) > maxLines && pb.nav.AtHome() {
		lines = slices.Clone(lines[:maxLines])
		lines[maxLines-1] += " …"
	}

	switch {
	case !effects.blocker.Empty():
		pb.Note(page.Warning, effects.blocker).ID = "blocker"
	case len(lines) > 0:
		heading := cmp.Or(pb.localize(effects.heading), pb.localize(phrase.T("dates.residents_read")))
		pb.Note(page.Info, phrase.Literal(heading+"\n"+strings.Join(lines, "\n"))).ID = "preview"
	case e.ID != "" && e.When.EndsBefore(pb.today()):
		pb.Note(page.Info, phrase.T("dates.over")).ID = "preview"
	case e.What == plan.Away && len(effects.notes) == 0:
		pb.Note(page.Info, phrase.T("setup.absence_closes_nothing")).ID = "preview"
	}

	if pb.nav.AtHome() {
		pb.AddAll(displaced.WarningsBeforeReview(effects.lost, effects.keepable)...)
	} else {
		pb.AddAll(pb.callList.Warnings(effects.lost, effects.keepable)...)
	}

	hasWaitingNote := false // A note about waiting residents already says that the change applies today.
	if effects.next != nil && len(pb.waiting) > 0 {
		hasWaitingNote = pb.waitingNotes(effects.days)
	}
	pb.AddAll(filter(effects.notes, func(b page.Block) bool { return b.ID != "today" || !hasWaitingNote })...)
	if slices.ContainsFunc(effects.notes, func(b page.Block) bool { return b.ID == "own_times" }) {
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
