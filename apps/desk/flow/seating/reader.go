package seating

import (
	"time"

	"okienko/apps/desk/flow/action"
	"okienko/apps/desk/flow/part"
	"okienko/internal/status/feed"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/screen"
	"okienko/office/people"
	"okienko/office/plan"
)

// While the queue is open (see [station.Station.IsQueueOpen]), the window is never locked. The clerk
// or a colleague signs in on the lock screen to read and change appointments, and is then the
// seat's Reader. The Lock key and idleness sign the reader out, and the queue goes on.
//
// Any input keeps the clerk's own sign-in alive. A colleague may leave while the clerk works on, so
// only input in the diary keeps hers alive, and only until the queue is worked on again.

// signInTimeout is how long an abandoned sign-in covers the desk.
const signInTimeout = time.Minute

// signOutRetryPeriod is how long a sign-out may take before it is sent again.
const signOutRetryPeriod = 15 * time.Second

func mayPressLock(w part.Env) (phrase.Text, bool) {
	if w.LacksPIN() {
		return phrase.T("desk.reason_stale"), w.Contact.Current
	}
	return phrase.Text{}, mayLock(w)
}

// LockTexts returns the catalogue keys of the Lock key's label and description.
func LockTexts(w part.Env) (label, description string) {
	switch {
	case w.LacksPIN():
		return "deskpin.sign_in", "deskpin.sign_in_key"
	case w.IsQueueOpen():
		return "deskpin.sign_out", "deskpin.sign_out_key"
	}
	return "desk.do.lock", "desk.key.lock"
}

func labelLock(w part.Env, it *screen.Item) {
	label, _ := LockTexts(w)
	it.Label = phrase.T(label)
}

// onLockKey locks the window. At an open queue it signs in or out instead.
func (m *Model) onLockKey(w part.Env) []part.Intent {
	switch {
	case w.LacksPIN():
		m.beginSignIn(w)
	case w.IsQueueOpen():
		m.forgetReader(w)
		return m.sendSignOut(w)
	default:
		m.lockWindow(w)
	}
	return nil
}

// beginSignIn asks for the clerk's PIN if she has one, and otherwise shows the list of staff.
func (m *Model) beginSignIn(w part.Env) {
	m.lock = signingIn
	w.Status = part.Status{}

	w.Auth = w.Auth.Begin("").Suggest(w.Seat.Clerk)
	if who, _ := w.Auth.ChosenPerson(); w.Auth.PINOf(who.ID).Person == "" {
		w.Auth = w.Auth.Begin("")
	}
}

// endSignIn returns to the desk, and forgets any typed digits.
func (m *Model) endSignIn(w part.Env) {
	m.lock = unlocked
	w.Auth = w.Auth.Begin("")
}

// LeaveSignIn abandons a sign-in at an open queue, if one is under way.
func (m *Model) LeaveSignIn(w part.Env) {
	if m.lock == signingIn {
		m.endSignIn(w)
	}
}

// YieldToCall abandons a sign-in or a change of PIN at an open queue, if key is meant to call the
// next person.
func (m *Model) YieldToCall(w part.Env, key action.Action) {
	if w.IsQueueOpen() && m.lock != unlocked && (key == action.Next || key == action.Step) {
		m.endSignIn(w)
	}
}

// admitReader shows the personal data to a person who has just given her PIN.
func (m *Model) admitReader(w part.Env, who plan.PersonID) {
	w.Seat.Reader = who
	w.Seat.HasClerkReturned = false
	m.isReaderProven = false
	m.readerSeenAt = w.Now
}

// isColleagueReading reports whether somebody other than the desk's clerk is signed in.
func isColleagueReading(w part.Env) bool {
	reader, _ := w.Office.Plan.Person(w.Seat.Reader)
	return w.Seat.Reader != "" && reader.Name != w.Seat.Clerk
}

// OnDiaryInput notes that somebody has typed or clicked in the diary.
func (m *Model) OnDiaryInput(w part.Env) {
	if !w.Seat.HasClerkReturned {
		m.readerSeenAt = w.Now
	}
}

// SyncReader keeps the sign-in at an open queue in step with the window. It is called after every
// message.
func (m *Model) SyncReader(w part.Env) {
	if w.Seat.Reader == "" {
		return
	}
	if w.HasPending() && isColleagueReading(w) { // the diary sends its own commands beside the pending one
		w.Seat.HasClerkReturned = true
	}

	// A sign-in that has expired revives if the office's clock is set back. It must not bring the data
	// back, so the window forgets it for good. Before it is proven, the state may merely lag behind.
	if w.Auth.SignedInPerson() == w.Seat.Reader {
		m.isReaderProven = true
	} else if m.isReaderProven {
		m.forgetReader(w)
	}
}

// IsIdleWithoutPIN reports whether nobody is signed in at an open queue, and the window has had no
// input for the office's lock time.
func (m *Model) IsIdleWithoutPIN(w part.Env) bool {
	return w.LacksPIN() && isLockTimeOver(w, m.lastInputAt)
}

// forgetReader hides the personal data at once, even without contact to the office.
func (m *Model) forgetReader(w part.Env) {
	w.Seat.Reader = ""
	w.Status = w.BriefStatus(phrase.T("deskpin.signed_out"))
	m.lastSignOutAt = 0
}

// signOutIfIdle is LockIfIdle for an open queue.
func (m *Model) signOutIfIdle(w part.Env) []part.Intent {
	if m.lock != unlocked && w.Now.Since(m.lastInputAt).Abs() >= signInTimeout {
		m.endSignIn(w)
	}

	// A visit does not delay this, unlike the lock, since hiding the data holds up no call.
	seenAt := m.lastInputAt
	if isColleagueReading(w) {
		seenAt = m.readerSeenAt
	}
	if w.Seat.Reader != "" && isLockTimeOver(w, seenAt) {
		m.forgetReader(w)
	}
	return m.sendSignOut(w)
}

// sendSignOut ends a sign-in that the office still counts, although the window has no reader. That
// also happens after an abandoned sign-in, an outage or a restart. The command is sent beside the
// pending one, so that it never holds up a call.
func (m *Model) sendSignOut(w part.Env) []part.Intent {
	isLeftOver := w.Seat.Reader == "" && m.lock != signingIn && w.Auth.SignedInPerson() != ""
	isOnItsWay := w.Now.Since(m.lastSignOutAt).Abs() < signOutRetryPeriod
	if !isLeftOver || isOnItsWay || !w.Contact.Current {
		return nil
	}

	m.lastSignOutAt = w.Now
	return []part.Intent{feed.Send{Tag: "sign-out", Command: people.SignOut{}}}
}

// followQueueRules drops the state that does not apply once the queue has become open, or is so no
// longer.
func (m *Model) followQueueRules(w part.Env) {
	if !w.IsQueueOpen() {
		w.Seat.Reader = ""
		m.LeaveSignIn(w)
		return
	}

	if w.IsSignedIn() { // the form offers her name again when she has left
		m.form.name = w.Seat.Clerk
		m.form.isNameAccepted = true
	}
	w.Seat.Person = ""
	w.Seat.IsProven = false
	m.form.signedIn = ""
	if m.lock == locked {
		m.endSignIn(w)
	}
}

// WhoWorks returns the clerk's name for the window's header, and says who is signed in at an open
// queue.
func WhoWorks(w part.Env) phrase.Text {
	reader, isSignedIn := w.Office.Plan.Person(w.Access().Person)
	switch {
	case !w.IsQueueOpen() || !isSignedIn:
		return phrase.Literal(w.Seat.Clerk)
	case reader.Name == w.Seat.Clerk:
		return phrase.T("deskpin.with_own_pin", "Clerk", w.Seat.Clerk)
	}
	return phrase.T("deskpin.with_reader", "Clerk", w.Seat.Clerk, "Name", reader.Name)
}
