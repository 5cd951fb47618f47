package card

import (
	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/diary/session"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
	"okienko/office/booking"
)

// The page is built both to draw the card and to handle input on it. It depends on the card's
// stage: editing shows the fields, cancelling and erasing ask for a confirmation, and readingOut
// shows what to tell the resident after a booking or a move.

// view builds the card's page, and binds each control to what it does to the card.
type view struct {
	*editor
	*builder.Builder
	page *page.Page
}

// Page returns the card's page, or a zero page if it is closed. The host may add buttons of its own
// while the card is idle.
func (m Model) Page(s session.Session) page.Page {
	if !m.IsOpen() {
		return page.Page{}
	}
	return *m.editor(s).build().page
}

func (e *editor) build() *view {
	p := &page.Page{
		Name:  Prefix + "new",
		Title: phrase.T("agenda.new"),
		Lang:  e.s.Lang,
		Focus: e.focus.id,
		Line:  e.line,
	}
	v := &view{editor: e, Builder: builder.New(p), page: p}

	b := e.booking()
	if !e.isNew {
		v.addTitle(b)
	}
	switch {
	case e.stage == readingOut:
		v.addConfirmation(b)
	case e.stage == cancelling:
		v.addCancellation(b)
	case e.stage == erasing:
		v.addErasure()
	default:
		v.addState(b)
		v.addFields(b)
		v.addRetention(b)
		v.addButtons()
	}

	switch {
	case e.IsBusy():
		p.Line = page.StatusLine{Text: phrase.T("desk.line_running")}
	case !p.Line.Text.Empty(): // the card's own message stays
	case e.IsOutcomeUnknown():
		p.Line = page.Warn("agenda.lost")
	// Warn that the office is out of reach. Reading out needs no connection, and the list of times has its own warning.
	case !e.s.IsConnected && e.stage != readingOut && !e.showsTimes():
		p.Line = page.Warn("agenda.not_now")
	}
	return v
}

func (v *view) addTitle(b booking.Booking) {
	v.page.Name = Prefix + string(v.id)
	v.page.Title = phrase.T("bookingcard.title")
	if name := v.base.contact.Name; name != "" && v.s.MayChange(b) {
		v.page.Title = phrase.Literal(name)
	}
	if b.ID == "" { // the office does not have the appointment
		return
	}

	var code phrase.Text
	if b.Code != "" && v.seesInFull(b) {
		code = phrase.T("bookingcard.code", "Code", phrase.Code(b.Code))
	}
	v.page.Subtitle = v.s.Join(code, v.s.State(v.s.WithPlannedDesk(b)).Text)
}

// addState adds what the clerk should know before anything else.
func (v *view) addState(b booking.Booking) {
	if v.isNew {
		return
	}
	isToRing := v.addCallNote(b)

	// A coming appointment has lost its slot if a closure or an absence has called it off
	// (Withdrawn), or if the plan has no desk for it (displaced). The clerk then gets advice,
	// unless the holder knows of the withdrawal already, from a call (Rung) or a message
	// (Notified).
	why := v.whyReadOnly()
	isComing := b.Phase == booking.Booked && b.At >= v.s.Now
	hasLostSlot := isComing && (b.Withdrawn || v.s.IsDisplaced(v.s.WithPlannedDesk(b)))
	isTold := b.Withdrawn && (b.Rung || v.s.Bookings.Notified[b.ID])
	needsAdvice := hasLostSlot && !isTold
	switch {
	case isToRing: // addCallNote has said what to do
	case v.isUnconfirmed() && why.Empty():
		v.addConfirmOffer(b)
	case needsAdvice && session.IsUnreachable(b): // if it were moved, its holder would still come at the old time
		v.Warning(phrase.T("agenda.advice_unreachable"))
	case needsAdvice && why.Empty(): // the clerk can move it herself
		v.Warning(phrase.T("agenda.advice_displaced"))
	case needsAdvice: // she may not change it
		v.Warning(phrase.T("agenda.advice_displaced_ask"))
	case !why.Empty() && why.Key != signInFirst.Key: // the desk itself offers the sign-in
		v.Note(page.Info, why)
	}

	explanation, isReason := v.s.WhyWithdrawn(b)

	// b.Reason is what staff typed when the office moved or cancelled the appointment. If they
	// moved it and a closure then withdrew the new time, that text is out of date, and the
	// closure's explanation stays.
	hasOwnReason := b.ByOffice && (!b.Withdrawn || b.Phase == booking.Cancelled)
	if hasOwnReason && v.s.Sees(b) == booking.InFull {
		explanation = b.Reason
		isReason = true
	}

	label := "dates.sentence"
	if isReason {
		label = "bookingcard.reason"
	}
	v.LabelValue(label, phrase.Literal(explanation))
}

// addFields adds a field for each thing that the clerk may change, and shows the rest as text.
func (v *view) addFields(b booking.Booking) {
	if v.isEditable() {
		v.addService()
		v.addWhen()
		v.addWho()
		v.addWarning()
		v.addContactFields()
		v.addRareFields()
		return
	}

	if b.ID == "" { // the office does not have the appointment
		v.addContactText()
		return
	}

	v.LabelValue("deskforms.service", phrase.Literal(v.s.ServiceNames(b)))
	v.LabelValue("bookingcard.when", v.s.Join(phrase.Literal(v.s.FormatDateTime(b.At)), phrase.Plural("common.minutes", b.Minutes)))
	v.addContactText()
	if v.s.Sees(b) == booking.InFull {
		v.LabelValue("desk.do.tongue", languageName(b.Lang))
		v.LabelValue("desk.do.needs", v.s.Join(builder.Map(v.s.VisibleNeeds(b), needName)...))
	}
}

// addButtons adds the actions on an unchanged appointment, or else the buttons that go on with the
// change.
func (v *view) addButtons() {
	if v.IsUntouched() {
		v.addIfAllowed(PrintID, "bookingcard.print", Print, v.printSlip)
		if v.movesOnEnter() {
			v.PrimaryButton(v.Button(MoveID, phrase.T("desk.do.rebook"), v.beginMoveFromOwnDay), "")
		} else {
			v.addIfAllowed(MoveID, "desk.do.rebook", Move, v.beginMoveFromOwnDay)
		}
		v.addIfAllowed(CancelID, "desk.do.call_off", Cancel, func() { v.beginCancel(nobody) })
		v.addBookAgain(v.booking())
		return
	}

	if !v.isNew && !v.showsTimes() {
		v.FooterButton(v.keyButton(BackID, "bookingcard.discard", Escape), page.BackKey)
	}

	// The main button does what Enter does, so its label follows onEnter.
	label := "bookingcard.save"
	switch {
	case v.focus.returnTo != "", v.isNew && v.isSearching(), v.focus.id == ServiceID && v.search.isTyped:
		label = "agenda.onward" // Enter only goes on to another field
	case v.isNew:
		label = "desk.do.book"
	case v.isUnconfirmed():
		label = "bookingcard.save_and_confirm"
	case v.form.at != v.base.at:
		label = "desk.do.rebook"
	}
	v.PrimaryButton(v.keyButton(AcceptID, label, Enter), page.ForwardKey)
}

// addIfAllowed adds a button if its key would work, or would after a sign-in.
func (v *view) addIfAllowed(id, label string, k Key, do func()) {
	switch why, ok := v.allows(k); {
	case ok:
		v.FooterButton(v.Button(id, phrase.T(label), do), "")
	case why.Key == signInFirst.Key && v.s.CanSignIn:
		v.FooterButton(v.Button(id, phrase.T(label), func() { v.intents = append(v.intents, session.SignIn{}) }), "")
	}
}

// keyButton returns a button that does what a key does.
func (v *view) keyButton(id, label string, k Key) screen.Item {
	it := v.Button(id, phrase.T(label), func() { v.onKey(k) })
	it.Off = v.IsBusy()
	return it
}

// addCancellation adds the confirmation before the appointment is cancelled.
func (v *view) addCancellation(b booking.Booking) {
	v.page.Name += "/cancel"
	v.Body(phrase.T("agenda.ask_call_off", "When", v.s.FormatDateTime(v.base.at)))
	v.LabelValue("deskforms.service", phrase.Literal(v.s.ServiceNames(b)))
	v.addWho()

	// A cancellation at the resident's wish erases her number at once. If she has not heard of an
	// earlier change by the office, and no message reaches her, she must be telephoned first.
	hasUnreportedChange := v.change.who == resident && v.s.Bookings.MustRing(b, v.s.Now)
	needsCall := b.Phase == booking.Booked && b.Contact.CanReach() && !v.s.GetsMessage(b)
	if hasUnreportedChange && needsCall {
		v.Warning(phrase.T("bookingcard.ring_first"))
		v.addContactText()
	} else {
		v.addCancellationMessage(b)
	}

	v.FooterButton(v.keyButton(BackID, "agenda.back", Escape), page.BackKey)
	v.PrimaryButton(builder.Danger(v.keyButton(AcceptID, "agenda.call_off_yes", Enter)), page.ForwardKey)
}
