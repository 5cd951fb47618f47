package card

import (
	"cmp"
	"fmt"
	"slices"

	"okienko/internal/status/feed"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/diary/session"
	"okienko/internal/ui/page"
	"okienko/internal/ui/refusal"
	"okienko/office"
	"okienko/office/booking"
)

// Saving takes up to two steps: a member encrypts (seals) a changed contact, and then the office
// applies the command. A command that times out may still take effect, and the clerk may try again
// meanwhile. So the card remembers every attempt until the office answers one, or the appointment
// shows its effect.

// requests is what the card has sent. A tag matches each answer to its request.
type requests struct {
	token    booking.Token // of a new appointment; the same for every attempt, so that none can book twice
	attempts []attempt     // several if the clerk has tried again after a timeout
	awaited  string        // the tag of the attempt that keeps the card busy
	tags     int           // how many tags have been made
}

// attempt is a command whose outcome is not known yet.
type attempt struct {
	tag       string
	command   office.Command
	form      fields // what it saves
	key       string // names the version of the encrypted contact that the appointment will have
	isSealing bool   // its contact is being encrypted, so it has yet to be sent
	isMove    bool
	isErasure bool
	givesCode bool // it books a new appointment, or confirms an unconfirmed one
}

// newTag returns a tag that no earlier card of the same appointment has used.
func (e *editor) newTag() string {
	e.sent.tags++
	return fmt.Sprintf("%s%s%s/%d/%d", session.TagPrefix, Prefix, e.id, e.s.Now, e.sent.tags)
}

// checkOnline reports whether the window is in contact with the office, and warns if not.
func (e *editor) checkOnline() bool {
	if e.s.IsConnected {
		return true
	}
	return e.passes(phrase.T("agenda.not_now"))
}

// checkForm reports whether the form can be saved. If not, it shows the first obstacle.
func (e *editor) checkForm() bool {
	if !e.passes(e.whyReadOnly()) {
		return false
	}
	if !e.checkOnline() {
		return false
	}
	if !e.checkContact() {
		return false
	}
	return e.checkSlot()
}

// save submits the form, unless nothing has changed.
func (e *editor) save() {
	if !e.isNew && !e.HasChanges() && !e.search.isTyped {
		e.resetToIdle()
		return
	}
	e.submit()
}

// submit checks the form and sends it. Commands are written to disk, so none may hold a readable contact. A changed contact
// first goes to be sealed (encrypted), and onSealed then sends the command.
func (e *editor) submit() {
	if !e.checkForm() {
		return
	}

	// The chosen time has a warning, which the clerk must first accept with the tick box "anyway".
	if e.needsTick() {
		e.focusOn(AnywayID)
		e.line = page.StatusLine{Text: phrase.T("bookingcard.decide")} // not a warning, since one appears above the box
		return
	}
	if !e.checkWho() {
		return
	}
	if !e.checkConflicts() {
		return
	}

	warning := e.warningToAccept()
	seal := session.Seal{Booking: e.id, Contact: e.form.contact}

	// A new appointment's ID is derived from a token. The first attempt fixes the token, so that
	// every later attempt names the same appointment.
	if e.isNew {
		e.sent.token = cmp.Or(e.sent.token, e.s.NewToken)
		e.id = e.sent.token.ID()
		seal.Booking = "" // a new appointment is named by its token instead
		seal.Contact.Token = e.sent.token
	}

	if e.form.contact == e.base.contact {
		e.send(e.command(warning))
		return
	}
	seal.Tag = e.begin(attempt{command: e.command(warning), isSealing: true})
	e.intents = append(e.intents, seal)
}

// command returns the command that saves the form, without the contact. accepted is the warning
// that the clerk has accepted, if any.
func (e *editor) command(accepted booking.Warning) office.Command {
	r := e.request()
	f := e.form
	if e.isNew {
		return booking.BookByStaff{
			Booking:  e.id,
			Service:  r.Service,
			Also:     r.Also,
			At:       r.At,
			Minutes:  r.Minutes,
			People:   r.People,
			Desk:     r.Desk,
			Lang:     f.lang,
			Needs:    f.needs,
			Accepted: accepted,
			Replaces: e.replaces,
		}
	}

	c := booking.AmendOf(e.booking())
	c.Service = r.Service
	c.Also = r.Also
	c.At = r.At
	c.Minutes = r.Minutes
	c.People = r.People
	c.Desk = r.Desk
	c.Lang = f.lang
	c.Needs = f.needs
	c.Accepted = accepted

	// The office cannot read the encrypted contact, so the command says whether the address or the
	// number is new.
	c.NewMail = f.contact.Mail != "" && f.contact.Mail != e.base.contact.Mail
	c.NewPhone = f.contact.Phone != "" && f.contact.Phone != e.base.contact.Phone
	c.ByOffice, c.Reason = e.officeReason()
	return c
}

// cancel sends the cancellation that the clerk has confirmed.
func (e *editor) cancel() {
	if why := e.whyReadOnly(); !why.Empty() { // for example, the resident has cancelled or arrived meanwhile
		e.resetToIdle()
		return
	}

	if !e.checkOnline() {
		return
	}
	if e.checkWho() {
		c := booking.Cancel{Booking: e.id, ByStaff: booking.ByStaff, NoMessage: e.cancelsSilently()}
		c.ByOffice, c.Reason = e.officeReason()
		e.send(c)
	}
}

// begin records an attempt with the form as it is now, and makes the card wait for it.
func (e *editor) begin(t attempt) (tag string) {
	t.tag = e.newTag()
	t.form = e.form
	t.key = e.box.key
	t.givesCode = e.isNew || e.isUnconfirmed()
	t.isMove = !t.givesCode && e.form.isMovedFrom(e.base.visit)
	t.isErasure = e.stage == erasing
	e.sent.attempts = append(slices.Clip(e.sent.attempts), t)
	e.sent.awaited = t.tag
	return e.sent.awaited
}

func (e *editor) send(c office.Command) {
	tag := e.begin(attempt{command: c})
	e.intents = append(e.intents, feed.Send{Tag: tag, Command: c})
}

func (e *editor) findAttempt(tag string) int {
	return slices.IndexFunc(e.sent.attempts, func(t attempt) bool { return t.tag == tag })
}

func (e *editor) dropAttempt(i int) {
	if e.sent.attempts[i].tag == e.sent.awaited {
		e.sent.awaited = ""
	}
	e.sent.attempts = slices.Delete(slices.Clone(e.sent.attempts), i, i+1)
}

// onAnswer handles the result of decrypting or encrypting a contact.
func (e *editor) onAnswer(a session.Answer) {
	switch i := e.findAttempt(a.Tag); {
	case a.Tag == "": // box.tag is empty while nothing is being decrypted, and must not match then
	case a.Tag == e.box.tag:
		e.onOpened(a)
	case i >= 0 && e.sent.attempts[i].isSealing:
		e.onSealed(i, a)
	}
}

func (e *editor) whyNotSealed(a session.Answer) phrase.Text {
	advice := e.s.SwitchOnAdvice(a.OfflineKeyHolders)
	switch {
	case !advice.Empty() && e.isNew:
		return phrase.T("holders.not_booked", "Advice", e.s.Localize(advice))
	case !advice.Empty():
		return phrase.T("holders.not_saved", "Advice", e.s.Localize(advice))
	case e.isNew:
		return phrase.T("agenda.not_sealed")
	case !a.Failure.Empty():
		return a.Failure
	}
	return phrase.T("bookingcard.not_saved")
}

// onSealed puts the encrypted contact into the command of attempt i, and sends it.
func (e *editor) onSealed(i int, a session.Answer) {
	t := e.sent.attempts[i]

	// An empty result is right only if the clerk has emptied the contact. Otherwise sending it
	// would erase the contact.
	wouldLoseContact := a.Sealed.IsZero() && t.form.contact != (booking.Contact{})
	if !a.Failure.Empty() || !e.s.IsConnected || wouldLoseContact {
		e.dropAttempt(i)
		e.passes(e.whyNotSealed(a)) // shows the reason as a warning
		return
	}

	switch c := t.command.(type) {
	case booking.BookByStaff:
		c.Contact = a.Sealed
		t.command = c
	case booking.Amend:
		c.Contact = &a.Sealed
		t.command = c
	}

	t.key = a.Sealed.Key
	t.isSealing = false
	e.sent.attempts = slices.Clone(e.sent.attempts)
	e.sent.attempts[i] = t
	e.intents = append(e.intents, feed.Send{Tag: t.tag, Command: t.command})
}

// onAnswered handles the office's answer to a command. An attempt that has timed out is kept, since
// it may still take effect.
func (e *editor) onAnswered(a feed.Answered) {
	i := e.findAttempt(a.Tag)
	switch r := a.Answer.Refusal; {
	case i < 0: // the attempt has been finished already
	case a.TimedOut:
		e.sent.awaited = "" // the card is no longer busy, so the clerk can try again
		e.line = page.Warn("agenda.lost")
	case r == nil:
		e.finish(e.sent.attempts[i])
	default:
		c := e.sent.attempts[i].command
		wasAwaited := a.Tag == e.sent.awaited
		e.dropAttempt(i)
		switch {
		case r.Code == booking.BookedAlready: // an earlier attempt has succeeded, which finishAppliedAttempt will notice
		case r.Code == booking.PlaceTaken && wasAwaited: // somebody else has booked the time first
			e.onTaken()
		case r.Code == booking.ChangedMeanwhile && wasAwaited && len(e.conflicts()) > 0:
			e.checkConflicts() // shows the values that somebody else has saved
		case !e.IsBusy(): // an earlier attempt's refusal is not shown while a later attempt runs
			e.passes(refusal.Text(refusal.Of(c, r)))
		}
	}
}

// finishAppliedAttempt ends an attempt whose effect shows in the appointment before the office's
// answer comes. For example, the clerk books 10:30 and the answer is lost. When the appointment
// appears in the diary, the card goes on to its code.
func (e *editor) finishAppliedAttempt(b booking.Booking) {
	for _, t := range e.sent.attempts {
		if !t.isSealing && t.isShownBy(b) {
			e.finish(t)
			return
		}
	}

	// The new appointment exists, but matches no attempt. So one of them has booked it, and
	// somebody has changed it since.
	if e.isNew {
		e.finish(attempt{form: e.form, givesCode: true})
	}
}

// isShownBy reports whether the appointment is as this attempt would leave it.
func (t attempt) isShownBy(b booking.Booking) bool {
	f := t.form
	minutes, _ := f.minutes()
	sameServices := b.Service == f.service && b.Also == f.also
	sameTime := b.At == f.at && (minutes == 0 || b.Minutes == minutes)
	samePlaces := b.Places() == f.people && b.Desk == f.desk
	sameResident := b.Lang == f.lang && slices.Equal(b.Needs, f.needs) && b.Contact.Key == t.key
	isSame := sameServices && sameTime && samePlaces && sameResident

	switch c := t.command.(type) {
	case booking.Cancel:
		return b.Phase == booking.Cancelled
	case booking.MarkRung:
		return b.ID == c.Booking && b.Rung == c.Rung
	case booking.PrintSlip:
		return false // printing leaves no trace in the appointment
	case booking.Amend:
		if t.isErasure {
			return b.Contact.IsZero()
		}
		return isSame && b.Version() != c.Version // c.Version is the version before the change
	}
	return isSame
}

// finish shows that an attempt has succeeded, and forgets all other attempts. If the attempt saved
// the form, its values become base, the saved version. So whatever the clerk has typed since it was
// sent stays on the card, as an unsaved change.
func (e *editor) finish(t attempt) {
	e.sent.attempts = nil
	e.sent.awaited = ""
	e.line = page.StatusLine{}

	switch c := t.command.(type) {
	case booking.MarkRung:
		return
	case booking.PrintSlip:
		e.line.Text = phrase.T("paper.collect_at", "Kiosk", e.kioskName(c.Place))
		return
	case booking.Cancel:
		e.resetToIdle()
		e.form = e.base
		return
	}
	if t.isErasure {
		e.resetToIdle()
		e.line.Text = phrase.T("bookingcard.erased")
		return
	}

	wasNew := e.isNew

	// The clerk may save a new time while the contact is still being decrypted, and t.form then has
	// an empty contact. So if the attempt has not changed the contact (its key is the same), keep
	// the contact that the card has by now.
	if t.key == e.box.key && !wasNew {
		t.form.contact = e.base.contact
	}
	e.isNew = false
	e.base = t.form
	e.conflict = conflictState{}
	e.box.saved = t.key
	e.wasMoved = t.isMove

	if e.HasChanges() {
		e.line = page.Warn("bookingcard.saved_earlier")
		return
	}
	e.resetToIdle()
	if t.givesCode || t.isMove {
		e.stage = readingOut
	} else {
		e.line = page.StatusLine{Text: phrase.T("bookingcard.saved")}
	}
}
