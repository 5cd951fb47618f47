package flow

import (
	"slices"
	"time"

	"okienko/internal/brand"
	"okienko/internal/text/hourstext"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/text/queuetext"
	"okienko/office/plan"
	"okienko/office/public"
	"okienko/office/queue"
)

// This file derives the Board from the model. It uses these terms:
//
//   - A call is awaited until its holder comes to the desk. In an office whose clerks do not
//     confirm arrivals, it is awaited only for a set time.
//   - A ticket is parked if its visit is on hold. A call is withdrawn if the clerk took it back,
//     absent if nobody came and it will be repeated, and missed if it will not.
//   - Stay means that the clerk comes to the resident, who is therefore not sent to a desk.
//   - The board is stale while the display has no contact with the office.

// Scene is the kind of content that the display shows.
type Scene string

// The scenes.
const (
	Starting Scene = "starting" // no state received from the office yet
	Closed   Scene = "closed"   // shows the next opening
	Welcome  Scene = "welcome"  // open, and nobody is at a desk
	Calling  Scene = "calling"  // there are calls to show
)

// Board is everything that the display shows at one moment. Equal boards look the same, and no
// field changes needlessly, so the view can skip a board that equals the last one.
type Board struct {
	Scene    Scene
	Layout   Layout
	Lang     string
	Contrast bool
	Zoned    bool      // the board shares the screen with content
	Minute   time.Time // the office's time to the minute, in its zone; zero when unknown

	Office string
	Hall   string
	Brand  brand.Identity

	Message         string   // the staff's message to this hall; empty if there is none, or the board is stale
	Translations    []string // all texts that take turns as Message, so that its band can keep one height
	CalendarNotice  string   // what differs today or in the coming week; a Message takes its place
	CalendarNotices []string // all texts that take turns as CalendarNotice
	TodaysNotice    string   // replaces CalendarNotice if the queues need the room of notices about other days
	TodaysNotices   []string // all texts that take turns as TodaysNotice

	Calls     []Call      // awaited calls first, then newest first; the view never omits an awaited call
	Caption   phrase.Text // above the first call, if that stands alone
	ByRoom    bool        // the calls' large figures are rooms, and not desks
	CallAgain []string    // the numbers that wait to be called again
	Recent    []string    // the numbers of the last minutes' calls that are over, newest first
	CallOrder phrase.Text // who goes first; empty while nobody waits
	Queues    []Queue
	Turn      int        // grows with time, and selects the page if the queues need several
	Upcoming  []Upcoming // who comes next, in place of the queues
	Greeting  Greeting
	Stale     StaleWarning
	Problems  []phrase.Text // what is wrong with the display, for staff

	PhoneAddress string // for a QR code that gives a ticket; empty while no ticket is offered

	Series string // the letters that numbers can begin with
	// LegibleSize is the text size, in canvas pixels, at which a number subtends 0.7 degrees at the
	// farthest bench (EN 301 549, 5.1.4). An awaited number is smaller only to make room for others.
	LegibleSize float32
}

// Call is a call as residents see it.
type Call struct {
	Number     string
	Sign       phrase.Text // the room or desk to look for; empty if there is a note
	SignNumber string      // the room's or desk's number, if the list's heading says the rest
	Note       phrase.Text // what happens, if the resident is not to go to a desk
	Directions phrase.Text // how to get there, or what to do; may be empty
	Awaited    bool        // the call is unanswered
	Answered   bool        // its holder is at the desk, or is taken to be
	Lit        bool        // awaited, and neither stale nor in the dark half of a blink
	New        bool        // made in the last minute, or still to be heard
	Withdrawn  bool
}

// Queue is a row of the list under "Waiting". It has numbers, or notes, or both.
type Queue struct {
	Letters string // those of the tickets that it issues; they order the rows
	Name    string
	Numbers []string      // all that wait in it; see public.Row.Numbers
	Notes   []phrase.Text // parts of a line: what delays the queue, and what to do
}

// Upcoming is a ticket that will be called soon.
type Upcoming struct {
	Number     string
	Department string
	Wait       []phrase.Text // parts of a line
}

// Greeting is what the display says when there are no numbers to show.
type Greeting struct {
	Title phrase.Text
	Lines []phrase.Text
	Opens time.Time        // the next opening, if later than tomorrow
	Week  [7]hourstext.Day // from today on; of a closed hall only

	Dropped []string // the numbers that were still waiting at closing; they replace the week
}

// StaleWarning is the warning that the board may be out of date.
type StaleWarning struct {
	Title  phrase.Text // empty when the board is current
	Advice phrase.Text // what to do meanwhile; empty early in an outage
	AsOf   phrase.Text // when the numbers were last current
}

// IsOn reports whether the board is stale.
func (s StaleWarning) IsOn() bool { return !s.Title.Empty() }

// IsLong reports whether people may be called aloud by now. The board then has neither queues nor
// upcoming tickets, since those change without its knowledge.
func (s StaleWarning) IsLong() bool { return !s.Advice.Empty() }

// Board returns the display's current content.
func (m Model) Board() Board {
	calls := m.shownCalls()
	b := Board{
		Scene:        m.scene(calls),
		Layout:       m.config.Layout,
		Lang:         m.config.Lang,
		Contrast:     m.config.Contrast,
		Zoned:        m.config.Zoned,
		Office:       m.officeName.In(m.config.Lang),
		Hall:         m.hall.Name.In(m.config.Lang),
		Brand:        m.brand,
		ByRoom:       m.isByRoom(),
		Problems:     m.problems(),
		Series:       m.series(),
		LegibleSize:  m.config.legibleSize(),
		PhoneAddress: m.phoneAddress(),
	}
	if m.now > 0 {
		b.Minute = m.localTime().Truncate(time.Minute)
	}

	if b.Scene == Calling {
		b.Caption = m.caption(calls[0])
		for _, c := range calls {
			b.Calls = append(b.Calls, m.formatCall(c))
		}
	} else {
		b.Greeting = m.greeting(b.Scene)
	}

	b.Stale = m.staleWarning(b.Scene)
	if !b.Stale.IsOn() { // a message may be outdated, and the advice needs its space
		b.Message = m.messageText()
		b.Translations = m.messageTranslations()
		b.CalendarNotices, b.TodaysNotices = m.shownNotices(b.Scene)
		b.CalendarNotice = m.noticeInTurn(b.CalendarNotices)
		b.TodaysNotice = m.noticeInTurn(b.TodaysNotices)
	}

	isOpen := b.Scene == Calling || b.Scene == Welcome
	if isOpen && !b.Layout.ShowsSingleNumber() && !b.Stale.IsLong() {
		b.CallAgain = m.callAgain
		if m.somebodyWaits() {
			b.CallOrder = queuetext.CallOrder(m.hall)
		}
		if !b.Stale.IsOn() { // a number may have been called again meanwhile
			b.Recent = m.recentNumbers(calls)
		}
	}

	switch layout := m.config.Layout; {
	case layout == OverDesk:
		b = m.overDesk(b)
	case b.Stale.IsLong(): // neither queues nor upcoming tickets are known any more
	case layout == WholeHall:
		b.Queues = m.listedQueues()
		if len(b.Queues) > 0 {
			b.Turn = int(m.now.Since(0) / rotationPeriod)
		}
	case layout == OneNumber && !b.Stale.IsOn():
		b = m.withAdvice(b)
	case layout == NextTen:
		b.Upcoming = m.upcoming()
		if !b.Stale.IsOn() {
			b = m.withMessages(b, m.stopMessages())
		}
	}
	return b
}

// somebodyWaits reports whether a ticket of the hall's queues is still to be called today.
func (m Model) somebodyWaits() bool {
	return slices.ContainsFunc(m.live, func(one public.Standing) bool { // live holds the unfinished tickets
		t := one.With(m.forecasts.Forecast(), m.now)
		return t.Phase == queue.Waiting && t.Risk != public.NotToday
	})
}

// isByRoom returns [Board.ByRoom]. Whoever reads the display over a desk has found the room
// already.
func (m Model) isByRoom() bool { return m.hall.ByRoom && m.config.Layout != OverDesk }

// rotationPeriod is how long a page of queues, or a message in one language, is shown. It is enough
// to read two lines twice.
const rotationPeriod = 10 * time.Second

// messageTranslations returns the distinct translations of the staff's message, beginning with the
// display's language. It returns nil if there is no message, or it has expired.
func (m Model) messageTranslations() []string {
	own := m.message.Text.In(m.config.Lang)
	hasExpired := m.message.Until != 0 && m.message.Until <= m.now
	if own == "" || hasExpired {
		return nil
	}

	texts := []string{own}
	for _, lang := range plan.Languages(m.officeLang) {
		if text := m.message.Text.In(lang); !slices.Contains(texts, text) {
			texts = append(texts, text)
		}
	}
	return texts
}

// messageText returns the translation whose turn it is, or "".
func (m Model) messageText() string {
	texts := m.messageTranslations()
	if len(texts) == 0 {
		return ""
	}
	turns := int(m.now.Since(m.message.Since) / rotationPeriod)
	return texts[max(0, turns)%len(texts)]
}

func (m Model) localTime() time.Time { return m.now.Time().In(m.config.Zone) }

func (m Model) scene(calls []call) Scene {
	switch {
	case !m.hasState:
		return Starting
	case m.isClosed() && !slices.ContainsFunc(calls, call.isAtDesk):
		return Closed
	case len(calls) == 0:
		return Welcome
	}
	return Calling
}

// isClosed reports whether the hall should show as closed. The day may be open outside opening
// hours; the calls then stay up as long as any ticket may be called.
func (m Model) isClosed() bool {
	if !m.day.Open {
		return true
	}
	nobodyCanBeCalled := len(m.uncallableToday()) == len(m.live)
	givesNoTickets := m.now < m.firstTicket || m.ticketsOver()
	return nobodyCanBeCalled && givesNoTickets
}

// ticketsOver reports whether all of this hall's queues have stopped issuing for today.
func (m Model) ticketsOver() bool {
	stillIssues := func(q departmentQueue) bool { return m.now < q.closes }
	return m.now >= m.day.Closes || len(m.queues) > 0 && !slices.ContainsFunc(m.queues, stillIssues)
}

// shownCalls returns the calls that get a row, in the order of [Board.Calls]: the awaited calls,
// and then the others. If the layout lists parked tickets, they come next, and the calls that are
// being served move to the very end.
func (m Model) shownCalls() []call {
	calls := m.calls
	if m.config.Layout == OneNumber {
		calls = m.oneNumber()
	}
	showsParked := len(m.parked) > 0 && (m.config.Layout == WholeHall || m.config.Layout == NextTen)

	var awaited, others, served []call
	for _, c := range calls {
		switch {
		case c.isAwaited(m.now):
			awaited = append(awaited, c)
		case c.state == absent: // it gets no row, since Board.CallAgain lists it
		case showsParked && c.state == serving: // those being served need their rows least, so they follow the parked
			served = append(served, c)
		case !c.isExpired(m.now):
			others = append(others, c)
		}
	}

	if showsParked {
		return slices.Concat(awaited, others, m.parked, served)
	}
	return append(awaited, others...)
}

// caption returns the heading of a call that stands alone. In an office whose clerks do not confirm arrivals, nobody knows
// that the resident is being served, so a call that is no longer awaited is only "previous".
func (m Model) caption(c call) phrase.Text {
	switch {
	case c.state == parked:
		return phrase.T("hall.on_hold")
	case c.state == withdrawn:
		return phrase.Text{}
	case m.config.Layout == OneNumber:
		return phrase.Literal(c.department.In(m.config.Lang))
	case c.state == missed:
		return phrase.T("hall.missed")
	case c.to.Stay: // the clerk comes to the resident, and the call's note says so
		return phrase.Text{}
	case c.isAwaited(m.now):
		return phrase.T("hall.now")
	case c.state == serving:
		return phrase.T("hall.serving")
	}
	return phrase.T("hall.previous")
}

// formatCall returns a call as residents see it.
func (m Model) formatCall(c call) Call {
	shown := Call{Number: c.number, Awaited: c.isAwaited(m.now), Withdrawn: c.state == withdrawn && !c.waits}
	shown.Answered = c.isAtDesk() && !shown.Awaited
	shown.Lit = shown.Awaited && m.isUpToDate() && !m.isBlinkDark(c)
	shown.New = shown.Awaited && (m.now.Since(c.to.At) < maxChimeAge || m.isAnnouncing(c))

	switch {
	case c.state == withdrawn && c.waits: // its ticket is back in the queue
		shown.Note, shown.Directions = phrase.T("hall.again"), phrase.T("hall.again_advice")
	case c.state == withdrawn:
		shown.Note, shown.Directions = phrase.T("hall.withdrawn"), phrase.T("hall.withdrawn_advice")
	case c.state == parked:
		shown.Note = queuetext.OnHold(public.Shown{Call: c.to, Stage: c.stage}, m.config.Lang)
	case c.state == missed:
		shown.Note = phrase.T("hall.missed_advice")
	case c.to.Stay && c.state == serving: // such a row never names a room
		shown.Note = phrase.T("hall.serving")
	case c.to.Stay && !shown.Awaited: // the clerk is taken to have come
		shown.Note = phrase.T("hall.previous")
	case c.to.Stay:
		shown.Note, shown.Directions = phrase.T("hall.fetched"), phrase.T("hall.fetched_advice")
		if c.wording.lang != m.config.Lang { // only words can say this, so they are in the ticket's language
			shown.Directions = phrase.Literal(i18n.Localize(c.wording.lang, shown.Directions))
		}
	default:
		d := queuetext.DirectionsTo(m.hall.Displayed(c.to), m.isByRoom(), m.config.Lang)
		shown.Sign, shown.SignNumber, shown.Directions = d.Sign, d.Number, d.Remark(m.config.Lang)
	}
	return shown
}
