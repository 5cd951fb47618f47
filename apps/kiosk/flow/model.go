package flow

import (
	"slices"
	"time"

	"okienko/internal/status/feed"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/forecastcache"
	"okienko/internal/ui/screen"
	"okienko/office/plan"
	"okienko/office/public"
	"okienko/office/queue"
	"okienko/office/signage"
)

// Model is the state of a kiosk. It is a value: Update returns a new Model, and the old one stays
// valid. The two share their slices and maps, so code must copy one before changing it.
//
// The main state is the session's page. The pages follow each other like this:
//
//   - pageStart and pageGroup show the menu. A tile leads to pageGroup, to pageService, or to
//     pageUnavailable if its service issues no tickets now.
//   - On pageService and pageNeeds, "take a ticket" leads to pageIssuing. The result leads on to
//     pageTicket or pageRefused.
//   - An offered appointment also leads to pageIssuing, and from there to pageBooked, or back.
//   - An appointment's code, scanned or typed on pageCode, leads to pageAppointment, and on to
//     pageService if a ticket is due.
//   - An overlay, such as pageHelp, returns to the page from which it was opened.
//   - An alert replaces the session with pageAlert.
//   - "Done", "start again" and the idle timeout end the session, and show pageStart.
//
// The office's state may cover the session's page with another; see [Model.screenPage].
type Model struct {
	environment
	notices      calendarNotices
	bulletin     bulletin
	contactKnown bool // feed.Contact has come at least once

	session    session
	checkIn    checkIn
	booker     booker
	requests   requests
	lastTouch  touch
	lastPress  press
	shownAlert signage.AlertID // the alert that was active after the last message, if any

	settings   Settings
	audio      audio
	keypadSeen bool // a key has been used since the start, so the kiosk has a keypad
	finger     finger
	corners    cornerTapCounter
	cue        speechCue // what the message being processed asks to be said
}

// session is the state for the person at the kiosk. [Model.endSession] resets it.
type session struct {
	lang                 string
	langChosenAt         queue.Moment // zero if the person chose no language
	contrast, large, low bool         // the modes: high contrast, large text, controls within reach of a wheelchair

	page        page
	returnTo    page  // the page below an overlay
	path        []int // indexes of the menu groups that were entered
	menuPart    int   // which screen of tiles, if there are several
	part        int   // which screen of any other page
	service     plan.ServiceID
	priority    bool
	needs       []queue.Need
	focus       string // the ID of the item that was last focused; see focusOn
	usedKeys    bool   // a key was used: the focus is shown
	touchedAt   queue.Moment
	pageShownAt queue.Moment
	hasBooking  bool       // the person has booked the service already, so no appointment is offered
	refusal     queue.Code // why pageRefused is shown
	ticket      ticket

	selectedAt queue.Moment // when Select changed the screen, if no other key has followed
	lastSpeech []Intent     // see rememberSpeech

	voice   voice
	lookup  lookup
	reading reading
	staff   staffState

	filmFor   page // the page whose film is shown
	filmTitle phrase.Text
}

// page identifies a step of a session. Its value is also the name of the screen.
type page string

const (
	pageStart       page = "start"   // the top level of the menu
	pageGroup       page = "group"   // a lower level of the menu
	pageService     page = "before"  // the chosen service, before a ticket is taken
	pageUnavailable page = "why"     // explains a disabled tile
	pageIssuing     page = "issuing" // waits for a ticket or a booking
	pageRefused     page = "sorry"   // the ticket was refused
	pageTicket      page = "ticket"
	pageHelp        page = "help"
	pageNeeds       page = "needs" // accessibility needs
	pageVoice       page = "voice" // help, while the kiosk speaks
	pageMute        page = "mute"  // says that the kiosk cannot speak
	pageLookup      page = "place" // a scanned ticket's place in the queue
	pageFilm        page = "film"  // a film in sign language
	pageAlert       page = "alert"
	pageBooked      page = "booked" // an appointment instead of a ticket

	pageGiveBack page = "give-back" // asks before a ticket is given up

	pageCode        page = "code"        // the keypad for an appointment's code
	pageNoCode      page = "no-code"     // what to do without a code
	pageAppointment page = "appointment" // why a code gives no ticket now
)

// isOverlay reports whether a page opens from others, and returns there.
func (p page) isOverlay() bool {
	return slices.Contains([]page{pageHelp, pageVoice, pageMute, pageLookup, pageFilm, pageNoCode, pageGiveBack, pageTitles, pageText}, p)
}

// isResult reports whether a page shows what the person came for.
func (p page) isResult() bool { return p == pageTicket || p == pageBooked }

// ticket is the ticket shown on the screen.
type ticket struct {
	id             queue.TicketID
	address        queue.Address // see ticket_address.go
	number         string
	entry          menuEntry
	priority       bool
	needs          []queue.Need
	largePrint     bool
	answer         public.Answer  // what the holder is told about the wait
	turn           *public.Ticket // what has become of it since it stopped waiting; nil until then
	issuedAt       queue.Moment
	print          queue.PrintState
	printChangedAt queue.Moment
	printHasFailed bool         // a print has failed, even if a later one worked
	offline        bool         // issued offline, so its queue position is unknown
	needsUnseen    bool         // a desk that calls it offline may not show its needs, so its holder is told the room
	called         bool         // it was called already, so a reprint tells no wait
	bookedFor      queue.Moment // the time of its appointment, if any
	onTime         bool         // its wait counts from that time
	people         int          // how many people that appointment is for; zero means one
}

// isCalledAloud reports whether the hall will speak the ticket's call.
func (t ticket) isCalledAloud() bool {
	hall := t.hall()
	return hall.ID != "" && hall.Announce != plan.ChimeOnly && !slices.Contains(t.needs, queue.WithoutVoice)
}

// touch records the last accepted touch, for detecting double touches.
type touch struct {
	id            string
	at            queue.Moment
	rect          screen.Rect // the touched item's rectangle
	changedScreen bool
}

// New returns the initial model.
func New(cfg Config) Model {
	m := Model{
		environment: environment{cfg: cfg.withDefaults(), forecasts: forecastcache.New(cfg.Read)},
		settings:    cfg.Settings,
	}
	m.session = m.newSession()
	return m
}

// Config returns the configuration with defaults filled in.
func (m Model) Config() Config { return m.cfg }

func (m Model) newSession() session {
	return session{lang: m.cfg.Languages[0].Code, page: pageStart}
}

// isUntouched reports whether the kiosk shows its untouched start screen.
func (m Model) isUntouched() bool {
	session := m.session
	isFirstScreen := session.page == pageStart && session.menuPart == 0
	hasMode := session.contrast || session.large || session.low || session.usedKeys || session.voice.on
	return isFirstScreen && session.lang == m.cfg.Languages[0].Code && !hasMode
}

// replaceSession forgets the session, with its check-in and its booking attempt, and goes on with
// next.
func (m *Model) replaceSession(next session) {
	m.session = next
	m.checkIn.forgetPerson()
	m.booker.forgetPerson()
}

// endSession leaves nothing of the session for the next person.
func (m *Model) endSession() {
	m.replaceSession(m.newSession())
	m.lastTouch = touch{}
}

// goTo goes to another page of the same session.
func (m *Model) goTo(p page) {
	m.session.page = p
	m.session.pageShownAt = m.now
	m.session.focus = ""
	m.session.voice.exploredID = ""
	m.lastTouch.changedScreen = true
}

// openOverlay shows a page from which Back returns to the current one.
func (m *Model) openOverlay(p page) {
	if !m.session.page.isOverlay() {
		m.session.returnTo = m.session.page
	}
	m.session.part = 0
	m.goTo(p)
}

// offersLanguage reports whether the kiosk has a language.
func (m Model) offersLanguage(lang string) bool {
	return slices.ContainsFunc(m.cfg.Languages, func(l Language) bool { return l.Code == lang })
}

// goHome goes to the first page. It forgets what was chosen, but keeps the language, the modes and
// speech.
func (m *Model) goHome() {
	next := m.newSession()
	next.lang = m.session.lang
	next.contrast = m.session.contrast
	next.large = m.session.large
	next.low = m.session.low
	next.langChosenAt = m.session.langChosenAt
	next.usedKeys = m.session.usedKeys
	next.touchedAt = m.session.touchedAt
	next.voice = m.session.voice
	next.voice.startedAtTicket = false

	m.replaceSession(next)
	m.goTo(pageStart)
}

// setTime updates the clock. If it went back, stored times are clamped to now; otherwise a session would
// not time out until the clock caught up.
func (m *Model) setTime(now queue.Moment) {
	before := m.now
	m.now = feed.SteadyTime(before, now)
	if m.now >= before {
		return
	}

	session := &m.session
	req := &m.requests.current
	stored := []*queue.Moment{
		&session.touchedAt, &session.pageShownAt, &session.selectedAt, &session.ticket.printChangedAt,
		&m.booker.booked.printChangedAt, &m.checkIn.scannedAt, &m.checkIn.misses.last,
		&req.askedAt, &req.checkedInAt,
		&m.lastTouch.at, &m.lastPress.at, &m.finger.downAt, &m.finger.firstTapAt,
	}
	for _, at := range stored {
		*at = min(*at, m.now)
	}
}

func (m Model) timeOnPage() time.Duration { return m.now.Since(m.session.pageShownAt) }
