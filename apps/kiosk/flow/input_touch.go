package flow

import (
	"slices"
	"strconv"
	"strings"
	"time"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/screen"
	"okienko/office/queue"
)

// This file turns a touch into the action of a control; keys reach the same actions through
// activate. Much of it guards against unintended touches, with the help of m.lastTouch, which
// records the last accepted activation and whether it changed the screen. A "result" is the page of
// a new ticket or appointment. A listener is a resident who has the screen read aloud; while they
// "explore", a finger reads the items instead of choosing them.
//
// Four guards go by time, and any one of them drops a touch:
//   - isDoubleTouch: just after an accepted touch (300 ms by default), the same item is ignored, and
//     so is every item if that touch changed the screen.
//   - isSameSpot: for longer (at least 800 ms) after a touch that changed the screen, whatever now
//     lies in the same place is ignored.
//   - isTremor: "Done" on a result needs a pause after any touch, even an ignored touch. So it goes by
//     session.touchedAt, which ignored touches renew too, and not by lastTouch.
//   - hasSettled, in activate: a new result ignores its buttons at first, for keys as well.

// The IDs of controls other than tiles ("tile:3") and languages ("lang:uk"). A value is never shown
// to residents and need not match its constant's name, but tests spell the values out.
const (
	idBack          = "back"
	idMore          = "more"
	idPrevious      = "previous"
	idTake          = "take"
	idPriority      = "favour"
	idDone          = "done"
	idPrintAgain    = "again"
	idHome          = "home"
	idStartOver     = "afresh"
	idHelp          = "help"
	idMoreTime      = "stay"
	idContrast      = "contrast"
	idLarge         = "large"
	idLow           = "low"
	idNeeds         = "needs"
	idSign          = "sign"
	idSilence       = "voice:off"
	idAloud         = "voice:aloud"
	idArrive        = "arrive"
	idErase         = "erase"
	idCheck         = "check"
	idNoCode        = "no-code"
	idOrdinary      = "ordinary"
	idOffer         = "come-back"
	idOtherDayOffer = "other-day"
	idUnbook        = "unbook"
	idReportBack    = "back-again"
	idWrongTicket   = "wrong-ticket"
	idGiveBack      = "give-back"
)

// The IDs of texts that cannot be touched. Speech recognises them by these IDs.
const (
	idBookedCode = "booked-code" // the code of an appointment that has just been booked
	idRefusal    = "refusal"     // says that only priority tickets are left
	idReturn     = "return"      // says on which day everybody else should come back
	idTyped      = "typed"       // the digits of an appointment's code that have been typed so far
	idWait       = "wait"        // the expected wait for a service
)

// The prefixes of the IDs of controls that come in sets.
const (
	tilePrefix  = "tile:"
	langPrefix  = "lang:"
	needPrefix  = "need:"
	voicePrefix = "voice:" // followed by a Key
	staffPrefix = "staff:"
	digitPrefix = "digit:" // followed by a digit of the staff PIN
	codePrefix  = "code:"  // followed by a digit of an appointment's code
)

// onTouched handles a touch. IDs that the current screen does not offer are ignored.
func (m *Model) onTouched(t Touched) []Intent {
	// A touch activates nothing while a listener explores the screen, or if it has had another
	// effect already. It stays consumed until the finger is lifted.
	if m.session.voice.exploring || m.finger.consumed {
		m.finger.consumed = m.finger.down
		return nil
	}

	// For the background or an unknown ID, it is the zero item, which is not operable.
	it, _ := m.Screen().Item(t.ID)

	// Both of these must be read first. Renewing touchedAt ends the idle warning and the pause that
	// isTremor measures, and the next step may overwrite the lastTouch that isDoubleTouch reads.
	_, wasWarning := m.idleWarning()
	isRepeat := m.isDoubleTouch(t.ID) || m.isTremor(t.ID)
	m.session.touchedAt = m.now

	// This touch ends the idle warning, and the page's buttons reappear under the finger. Noting it as a touch of the whole
	// screen makes isSameSpot guard them all for a moment.
	if wasWarning && (t.ID == idMoreTime || !it.Role.IsOperable()) {
		m.lastTouch = touch{id: idMoreTime, at: m.now, rect: screen.Rect{W: m.cfg.W, H: m.cfg.H}, changedScreen: true}
	}

	takesTouch := it.Role.IsOperable() || it.ID == idUrgent // the band of urgent notices is no button, but opens them
	if isRepeat || !takesTouch || m.isSameSpot(it.Rect) {
		return nil
	}

	// If the last person has left their result on the screen, a newcomer who chooses a language
	// gets a new session. They must not take that number for their own.
	if strings.HasPrefix(t.ID, langPrefix) && m.isResultAbandoned(wasWarning) {
		m.endSession()
	}

	m.stopSpeechOnTouch(t.ID)
	m.session.usedKeys = m.session.voice.on // a touch hides the focus, except from a listener
	m.session.focus = ""
	return m.activate(t.ID, t.NewID)
}

// isResultAbandoned reports whether the holder of the result on the screen has probably left: the
// paper is printed, and either the idle warning was showing or they need the screen no longer.
func (m Model) isResultAbandoned(wasWarning bool) bool {
	isPrinted := m.session.ticket.print == queue.Printed || m.booker.booked.printState(m.now) == queue.Printed
	isIdleWithPaper := wasWarning && isPrinted
	isDone := m.isFinished() && m.hasSettled()
	return isIdleWithPaper || isDone
}

// onDone ends a session. If speech began while a result was on the screen (startedAtTicket), that
// result was probably the last person's. The listener has then only cleared it away, so speech
// starts again for the new session.
func (m *Model) onDone() {
	was := m.session.voice
	m.endSession()
	if was.startedAtTicket {
		m.startSpeech()
		m.session.voice.exploring = was.exploring
	}
}

// startOver forgets all that was chosen. Speech starts again, with its welcome, for a listener who
// has headphones or uses the keys. It stays off for somebody who explores by touch over the
// loudspeaker.
func (m *Model) startOver() {
	isListening := m.session.voice.on && (m.audio.headphones || !m.session.voice.exploring)

	// endSession clears lastTouch. It is restored, since another button may now be under the
	// finger.
	last := m.lastTouch
	m.abandonRequest()
	m.endSession()
	m.lastTouch = last
	m.lastTouch.changedScreen = true
	if isListening {
		m.startSpeech()
	}
}

// isDoubleTouch reports whether a touch is the second half of a double one: the same item
// again, or whatever came under the finger when the screen changed.
func (m Model) isDoubleTouch(id string) bool {
	last := m.lastTouch
	followsSoon := last.id != "" && m.now.Since(last.at) < m.cfg.repeatDelay(id)
	return followsSoon && (last.id == id || last.changedScreen)
}

// tremorPause is the pause that must precede "Done" at a ticket. A hand that goes on trembling after
// "Take" would dismiss the number.
const tremorPause = 600 * time.Millisecond

// isTremor reports whether a touch of the item id would dismiss a result too soon after the
// previous touch.
func (m Model) isTremor(id string) bool {
	dismissesResult := id == idDone && m.session.page.isResult()
	isGuardOn := m.cfg.DoubleTouch >= 0 // a negative value turns the guard off
	return dismissesResult && isGuardOn && m.now.Since(m.session.touchedAt) < tremorPause
}

// isSameSpot reports whether r overlaps the item whose touch has just changed the screen.
func (m Model) isSameSpot(r screen.Rect) bool {
	if !m.lastTouch.changedScreen || m.now.Since(m.lastTouch.at) >= m.cfg.screenChangeGuard() {
		return false
	}
	return r.Overlaps(m.lastTouch.rect)
}

// activate performs the action of the item id, whether it was touched or selected with a key. It
// does nothing if the screen lacks that item or it is disabled. newID holds fresh random bits,
// for a ticket or booking that the action may request, or for the salt of a new staff PIN.
func (m *Model) activate(id string, newID queue.TicketID) []Intent {
	it, ok := m.unfocusedScreen().Item(id)

	// A result ignores its buttons for its first moments (see hasSettled), so that a second tap on
	// "take a ticket" does not dismiss the number unseen.
	actsOnResult := m.session.page.isResult() && slices.Contains([]string{idDone, idStartOver, idPrintAgain, idUnbook, idWrongTicket}, id)
	isTooSoon := actsOnResult && !m.hasSettled()
	isDisabled := it.Off && !respondsWhenOff(id)
	if !ok || isDisabled || isTooSoon {
		return nil
	}

	m.lastTouch = touch{id: id, at: m.now, rect: it.Rect}
	m.session.touchedAt = m.now

	// These buttons leave the screen as it is until the office answers, so a listener would hear nothing.
	if id == idUnbook || id == idReportBack || id == idGiveBack {
		m.remark(phrase.T("kiosk.moment"))
	}

	// The bulletin, which lists the office's notices, gets the item first, since it gives Back and
	// the paging buttons its own meaning. The type reader only groups the Model's methods for it.
	bulletinReader := reader{m}
	isHandled := bulletinReader.activateFromFrontPage(it) || bulletinReader.activate(it)
	if isHandled {
		return nil
	}

	session := &m.session
	switch id {
	case idContrast:
		session.contrast = !session.contrast
		m.lastTouch.changedScreen = true
	case idLarge:
		session.large = !session.large
		session.menuPart = 0
		session.part = 0
		session.reading.part = 0
		m.lastTouch.changedScreen = true
	case idLow:
		session.low = !session.low
		session.menuPart = 0
		session.part = 0
		session.reading.part = 0
		m.lastTouch.changedScreen = true
	case idPriority:
		session.priority = !session.priority
		m.lastTouch.changedScreen = true
	case idMore, idPrevious:
		m.showPart(it.Value)
	case idBack:
		m.goBack()
	case idHome:
		m.abandonRequest()
		m.goHome()
	case idHelp:
		m.openHelp()
	case idStartOver:
		m.startOver()
	case idTake:
		return m.requestTicket(newID)
	case idOffer:
		return m.book(m.booker.offer, newID)
	case idOtherDayOffer:
		return m.book(m.booker.otherDay, newID)
	case idUnbook:
		return m.booker.unbook(m.cfg.Machine)
	case idReportBack:
		return m.reportBack()
	case idWrongTicket:
		m.askToGiveBack()
	case idGiveBack:
		return m.giveBack()
	case idPrintAgain:
		return m.printAgain()
	case idDone:
		m.onDone()
	case idNeeds:
		session.part = 0
		m.goTo(pageNeeds)
		session.focus = idPriority
		if m.checkIn.isDue() { // the page then has no toggle for priority
			session.focus = needPrefix + string(offeredNeeds[0].need)
		}
	case idSign:
		m.openFilm()
	case idSilence:
		m.stopSpeech()
	case idAloud:
		session.voice.privateAloud = true
		m.goBack()
	default:
		return m.activatePrefixed(id, newID)
	}
	return nil
}

// activatePrefixed activates one of several items with the same prefix.
func (m *Model) activatePrefixed(id string, newID queue.TicketID) []Intent {
	kind, name, _ := strings.Cut(id, ":")
	switch kind + ":" {
	case langPrefix:
		m.session.lang = name
		m.session.langChosenAt = m.now
	case tilePrefix:
		m.chooseTile(name)
	case needPrefix:
		m.session.toggleNeed(queue.Need(name))
	case voicePrefix:
		m.remark(m.session.voice.adjust(Key(name)))
	case codePrefix:
		m.typeCodeDigit(name)
	case staffPrefix:
		return m.onStaffButton(name)
	case digitPrefix:
		m.lastTouch = touch{} // a PIN may have the same digit twice
		salt := string(newID) // used only if this digit completes a new PIN
		return m.typePINDigit(name, salt)
	default:
		m.activateArrivalButton(id)
	}
	return nil
}

// activateArrivalButton activates a button that only people with an appointment use.
func (m *Model) activateArrivalButton(id string) {
	switch id {
	case idArrive:
		m.goHome() // it is also on a service's page
		m.openCode("")
	case idErase:
		m.eraseCodeDigit()
	case idCheck:
		m.submitTypedCode()
	case idNoCode:
		m.openOverlay(pageNoCode)
	case idOrdinary:
		m.queueInstead()
	}
}

// showPart shows another part of a page that does not fit on one screen. to is the part's index.
func (m *Model) showPart(to string) {
	part, _ := strconv.Atoi(to)
	if p := m.screenPage(); p == pageStart || p == pageGroup || p == pageClosed {
		m.session.menuPart = part
	} else {
		m.session.part = part
	}
	m.session.focus = ""
	m.lastTouch.changedScreen = true
}

// respondsWhenOff reports whether an item responds while disabled, as a tile does to show why.
func respondsWhenOff(id string) bool { return strings.HasPrefix(id, tilePrefix) }

// chooseTile opens the group or the service of a tile. tile is its index on the menu page.
func (m *Model) chooseTile(tile string) {
	at, err := strconv.Atoi(tile)
	entries, _ := m.menuEntries()
	if err != nil || at < 0 || at >= len(entries) {
		return
	}

	session := &m.session
	switch e := entries[at]; {
	case e.service == "": // a group of further tiles
		session.path = append(append([]int(nil), session.path...), at)
		session.menuPart = 0
		m.goTo(pageGroup)
	case e.refusal != "":
		session.service = e.service
		session.part = 0
		m.goTo(pageUnavailable)
	default:
		session.service = e.service
		session.priority = false
		session.needs = nil
		session.part = 0
		m.goTo(pageService)
	}
}

// goBack goes one step towards the start.
func (m *Model) goBack() {
	session := &m.session
	session.part = 0
	switch {
	case session.page == pageCode, session.page == pageAppointment, session.page == pageService && m.checkIn.isDue():
		m.leaveArrival()
		return
	case session.page == pageService || session.page == pageUnavailable:
		session.service = ""
		session.hasBooking = false
		session.priority = false
		session.needs = nil
		m.booker.forgetPerson()
	case session.page == pageGroup:
		session.path = session.path[:max(0, len(session.path)-1)]
		session.menuPart = 0
	case session.page == pageNeeds:
		m.goTo(pageService)
		return
	case session.page.isForStaff():
		m.goTo(pageStaff)
		return
	case session.page.isOverlay():
		m.goTo(session.returnTo)
		m.dropStaleChoice()
		return
	default:
		return
	}

	// The cases that have not returned lead to the menu, at the level that session.path names.
	if len(session.path) == 0 {
		m.goTo(pageStart)
		return
	}
	m.goTo(pageGroup)
}

// menuEntries returns the entries of the session's menu page, or false if its group no longer
// exists.
func (m Model) menuEntries() ([]menuEntry, bool) {
	entries := m.menu()
	for _, at := range m.session.path {
		if at >= len(entries) || entries[at].service != "" {
			return nil, false
		}
		entries = entries[at].entries
	}
	return entries, true
}
