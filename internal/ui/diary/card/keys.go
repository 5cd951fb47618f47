package card

import (
	"okienko/internal/text/phrase"
	"okienko/internal/ui/diary/session"
	"okienko/internal/ui/page"
	"okienko/office"
	"okienko/office/booking"
)

// This file decides which keys work in each state of the card, and what they do. The card's buttons
// go by the same decisions. A check returns its reason (why, or an obstacle) as a text for the
// clerk, and an empty text means that nothing is in the way.
//
// The card's stage is editing (the fields), cancelling or erasing (a confirmation), or readingOut
// (what to tell the resident after a booking or a move).

// Key is the meaning of a keystroke. The host decides which keystrokes send it.
type Key int

// The keys. The keys Move and Cancel assume that the resident wants the change. The button that cancels
// leaves that question open.
const (
	Enter Key = iota
	Escape
	Up
	Down
	DayBefore
	DayAfter
	OtherTime // returns to the time field of a new appointment
	HowMany   // adds a person
	Language  // chooses the next language
	Needs     // jumps to the field for support, or back
	Move
	MoveNearby // like Move, with times from the appointment's own day on
	Cancel
	ShowContact
	Print
)

// Digit is a digit that was typed on the field for support.
type Digit int

// Allows reports whether a key works now. If not, why may hold the reason.
func (m Model) Allows(s session.Session, k Key) (why phrase.Text, ok bool) {
	return m.editor(s).allows(k)
}

// allows reports whether key k works now. If it does not, why may hold a reason for the user.
func (e *editor) allows(k Key) (why phrase.Text, ok bool) {
	if !e.IsOpen() || e.IsBusy() {
		return why, false
	}

	switch k {
	case Enter, Escape:
		return why, true
	case Up, Down:
		return why, e.isEditable() && e.isSearching()
	case DayBefore, DayAfter:
		return why, e.showsTimes()
	case OtherTime:
		return why, e.isEditable() && e.isNew && !e.isSearching()
	case HowMany:
		// The key is offered only if more than one person is possible, or is chosen already.
		return why, e.isEditable() && e.form.service != "" && max(e.offeredPeople(), e.form.people) > 1
	case Language:
		return why, e.isEditable() && !e.isSearching()
	case Needs:
		return why, e.isEditable()
	}
	return e.allowsOnSaved(k)
}

// allowsOnSaved is allows for the keys that need a saved appointment: Move and those after it.
func (e *editor) allowsOnSaved(k Key) (why phrase.Text, ok bool) {
	b := e.booking()
	isConfirming := e.stage == cancelling || e.stage == erasing

	switch {
	case e.isNew || isConfirming:
		return why, false
	case e.stage == readingOut && k != Print:
		return why, false
	case e.stage == readingOut && e.s.IsConnected && e.mayPrintNewSlip(b):
	case e.s.MustSignInFor(b) && k == ShowContact:
		why = signInFirst
	case e.s.MustSignInFor(b): // a sign-in is asked for only if nothing else is in the way
		why = e.whyReadOnly()
	case !e.s.MayChange(b):
		why = phrase.T("agenda.forbidden")
	case !e.s.IsConnected:
		why = phrase.T("agenda.not_now")
	case k == ShowContact:
		why = whyNoContact(b)
	case k == Print && !e.form.visit.equal(e.base.visit): // the slip would differ from the card
		why = phrase.T("diary.finish_card")
	case k == Print && b.Phase == booking.Unconfirmed: // it has no code yet
		why = phrase.T("agenda.why.unconfirmed")
	case k == Print && b.Withdrawn: // the office has called that time off
		why = phrase.T("agenda.advice_displaced")
	default:
		why = e.whyReadOnly()
	}

	return why, why.Empty()
}

// signInFirst is the obstacle for a clerk at a desk who has not signed in.
var signInFirst = phrase.T("refusal." + string(office.NotSignedIn))

// mayPrintNewSlip reports whether the clerk may print the slip of the appointment that she has just
// booked, although she may not change it.
func (e *editor) mayPrintNewSlip(b booking.Booking) bool {
	return !e.s.MayChange(b) && e.s.Forbids(booking.PrintSlip{Booking: b.ID}) == nil
}

// whyReadOnly returns why the appointment cannot be changed, or an empty text if it can.
func (e *editor) whyReadOnly() phrase.Text {
	switch b := e.booking(); {
	case e.s.AwaitsUpgrade():
		return phrase.T("diary.awaits_upgrade")
	case e.isNew: // nothing is saved yet, so everything can be changed
	case b.ID == "": // the office no longer has the appointment
		return phrase.T("bookingcard.gone")
	case b.Phase == booking.Cancelled:
		return phrase.T("agenda.why.cancelled")
	case b.Phase == booking.Arrived:
		return phrase.T("agenda.why.arrived")
	case e.s.Bookings.Past(b, e.s.Now):
		return phrase.T("agenda.why.past")
	case e.s.MustSignInFor(b):
		return signInFirst
	case !e.s.MayChange(b):
		return phrase.T("bookingcard.read_only")
	}
	return phrase.Text{}
}

// isEditable reports whether the card shows its fields, and they can be changed.
func (e *editor) isEditable() bool { return e.stage == editing && e.whyReadOnly().Empty() }

// isSearching reports whether the clerk is in one of the two fields that list suggestions.
func (e *editor) isSearching() bool { return e.focus.id == ServiceID || e.focus.id == WhenID }

// tryKey reports whether a key works. It clears the card's line if so, and otherwise shows the reason there, if any.
func (e *editor) tryKey(k Key) bool {
	why, ok := e.allows(k)
	if ok {
		e.line = page.StatusLine{}
	}
	return e.passes(why) && ok // a key can also be refused without a reason
}

// passes reports whether there is no obstacle. If there is one, it shows it as a warning in the
// status line.
func (e *editor) passes(obstacle phrase.Text) bool {
	if !obstacle.Empty() {
		e.line = page.StatusLine{Severity: page.Warning, Text: obstacle}
	}
	return obstacle.Empty()
}

// passesAt is like passes, and also moves the focus to the field that has the obstacle.
func (e *editor) passesAt(id string, obstacle phrase.Text) bool {
	if !obstacle.Empty() {
		e.focusOn(id)
	}
	return e.passes(obstacle)
}

func (e *editor) onKey(k Key) {
	if !e.tryKey(k) {
		return
	}
	switch k {
	case Enter:
		e.onEnter()
	case Escape:
		e.onEscape()
	case Up:
		e.step(-1)
	case Down:
		e.step(1)
	case DayBefore:
		e.turnDay(-1)
	case DayAfter:
		e.turnDay(1)
	case OtherTime:
		e.focusTimeField()
	case HowMany:
		e.addPerson()
	case Language:
		e.nextLanguage()
	case Needs:
		e.toggleNeedsFocus()
	case Move:
		e.beginMove(resident)
	case MoveNearby:
		e.when.from = e.dateOf(e.base.at)
		e.beginMove(resident)
	case Cancel:
		e.beginCancel(resident)
	case ShowContact:
		if e.box.state == unreadable {
			e.openBox()
		}
	case Print:
		e.printSlip()
	}
}

func (e *editor) onEnter() {
	switch {
	case e.stage == readingOut:
		*e.Model = Model{} // closes the card
	case e.stage == cancelling:
		e.cancel()
	case e.stage == erasing:
		e.erase()
	case e.focus.returnTo != "": // the clerk has jumped to the field for support, and now goes back
		e.focusOn(e.focus.returnTo)
	case e.focus.id == ServiceID && (e.isNew || e.search.isTyped):
		e.acceptService()
	case e.focus.id == WhenID && e.isNew:
		e.acceptTime()
	case e.movesOnEnter(): // the office has called the appointment off, so moving it is the main action
		e.beginMoveFromOwnDay()
	default:
		e.save()
	}
}

func (e *editor) onEscape() {
	switch {
	case e.focus.returnTo != "":
		e.focusOn(e.focus.returnTo)
	case e.stage == cancelling, e.stage == erasing:
		e.resetToIdle()
	case e.isNew || e.stage == readingOut || e.IsUntouched(): // for a typed contact, Update has asked first
		*e.Model = Model{} // closes the card
	default:
		e.resetToIdle()
		e.form = e.base // discards the clerk's changes
	}
}

// resetToIdle ends any search or confirmation, and shows the card's fields with none focused.
func (e *editor) resetToIdle() {
	e.stage = editing
	e.change = changeReason{}
	e.search = serviceSearch{}
	e.when = timeSearch{}
	e.accepted = acceptance{}
	e.conflict = conflictState{}
	e.focusOn("")
}

// step moves the mark among the suggested services or times.
func (e *editor) step(by int) {
	if e.focus.id == ServiceID {
		e.search.cursor = max(0, min(e.search.cursor+by, len(e.bookableMatches())-1))
	} else {
		e.stepTime(by)
	}
}
