package calendareditor

import (
	"slices"

	"okienko/apps/admin/flow/displaced"
	"okienko/internal/text/phrase"
	"okienko/office/booking"
	"okienko/office/plan"
)

// Every change to the calendar is reviewed before it is applied. This file leads from the form to the
// review, keeps the review up to date while colleagues and residents act, and applies the change.
// review_page.go draws it.

const (
	reviewID = "changes"
	applyID  = "apply"
	removeID = "remove"
	undoID   = "undo"
	applyKey = "F7" // opens the review from the form, and applies from the review
)

// formState says what stands between the form and the review of its entry.
type formState int

const (
	formAsks      formState = iota // the first thing missing is the answer to a question
	formInvalid                    // the first thing missing is a field
	formUnchanged                  // the form says what is stored already
	formReady
)

func (m *Model) formState() formState {
	if m.openQuestion() != "" {
		return formAsks
	}
	if m.draft.errors != nil {
		return formInvalid
	}
	if c := m.formChange(); isSame(c.from, c.to) && c.closure == nil {
		return formUnchanged
	}
	return formReady
}

// reviewForm opens the review page for the form's entry, or else shows why it cannot.
func (m *Model) reviewForm() {
	m.compose()
	switch m.formState() {
	case formAsks:
		m.pointToQuestion(m.openQuestion())
	case formInvalid:
		m.pointToError(m.draft.errors[0])
	case formUnchanged:
		m.nav.Inform(phrase.T("dates.unchanged"))
	case formReady:
		m.review(m.formChange())
	}
}

// pointToQuestion moves the focus to a question. The user may not have seen it yet, so only the
// second time marks it as an error.
func (m *Model) pointToQuestion(id string) {
	if m.form.shownQuestion == id {
		m.form.skippedQuestion = id
	}
	m.form.shownQuestion = id
	m.focusOn(id)
}

// pointToError shows all errors, and moves the focus to the given one, opening its fold if need be.
func (m *Model) pointToError(err fieldError) {
	m.form.showsMissing = true
	m.focusOn(err.id)
	switch err.id {
	case weekdaysID, duringID:
		m.form.showsRepeat = true
	case ticketHoursID, bookingHoursID:
		m.form.showsMore = true
	case "": // it has no control
		m.nav.Warn(err.why)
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
