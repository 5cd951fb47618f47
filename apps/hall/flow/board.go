package flow

import (
	"slices"
	"time"

	"okienko/internal/text/hours"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/office/plan"
	"okienko/office/queue"
)

// Scene is the kind of content that the display shows.
type Scene string

// The scenes.
const (
	Starting Scene = "starting" // no state received from the office yet
	Closed   Scene = "closed"   // shows the next opening
	Welcome  Scene = "welcome"  // open, and nobody was called yet
	Calling  Scene = "calling"  // the newest call and those before it
)

// Board is everything the display shows at one moment. Equal boards look the same, and no field
// changes needlessly.
type Board struct {
	Scene    Scene
	Layout   Layout
	Lang     string
	Contrast bool
	Zoned    bool      // it stands beside content
	Minute   time.Time // the office's time to the minute, in its zone; zero when unknown

	Office string
	Hall   string

	Message string // of staff to this hall; empty when there is none, or when the board is stale

	Newest  Call
	With    []Call      // announced with Newest, newest first; short desks, as in Last
	Caption phrase.Text // above Newest; empty for the default
	Last    []Call      // those before the newest one, newest first; their desks in short, "→ 3"
	Queues  []Queue
	Part    phrase.Text // page indicator; empty if all queues fit
	Comers  []Upcoming  // who comes next, in place of the queues
	Greet   Greeting
	Stale   Stale
	Status  []Status

	// Legible is the text size, in canvas pixels, at which a number subtends 0.7 degrees at the
	// farthest bench (EN 301 549, 5.1.4). The newest number is never smaller.
	Legible float32
}

// Call is a call as residents see it.
type Call struct {
	No        uint64
	Number    string
	Desk      phrase.Text // or, for a no-show, what happens next
	Place     phrase.Text // how to get there, or what to do; may be empty
	Lit       bool        // the number is highlighted
	Awaited   bool        // at the desk; shown with an arrow
	Withdrawn bool        // the call was undone
}

// Queue is the length and wait of a department's queue.
type Queue struct {
	Letters string
	Name    string
	Waiting int
	Wait    phrase.Text // empty if unknown
}

// Upcoming is a ticket that will be called soon.
type Upcoming struct {
	Number     string
	Department string
	Wait       phrase.Text // empty if unknown
}

// Greeting is what the display says when there are no numbers to show.
type Greeting struct {
	Title phrase.Text
	Lines []phrase.Text
	Opens time.Time    // the next opening, if later than tomorrow
	Week  [7]hours.Day // from today on; of a closed hall only
}

// Stale is the warning that the board may be out of date.
type Stale struct {
	Title  phrase.Text // empty when the board is current
	Advice phrase.Text // what to do meanwhile; empty early in an outage
	AsOf   phrase.Text // when the numbers were last current
}

// On reports whether the board is stale.
func (s Stale) On() bool { return !s.Title.Empty() }

// Status is an indicator for staff in the corner of the display.
type Status struct {
	Good bool
	Text phrase.Text
}

// Board returns the display's current content.
func (m Model) Board() Board {
	b := Board{
		Scene: m.scene(), Layout: m.config.Layout, Lang: m.config.Lang, Contrast: m.config.Contrast, Zoned: m.config.Zoned,
		Office: m.office.In(m.config.Lang), Hall: m.hall.In(m.config.Lang),
		Message: m.messageText(), Status: m.status(), Legible: m.config.legible(),
	}
	b.Queues, b.Part = m.queuePage()
	if m.now > 0 {
		b.Minute = m.local().Truncate(time.Minute)
	}
	if b.Scene == Calling {
		b.Newest, b.With, b.Last = m.calls()
		if m.settled() {
			b.Caption = m.shown[0].caption()
		}
	} else {
		b.Greet = m.greeting(b.Scene)
	}
	if b.Stale = m.stale(b.Scene); b.Stale.On() {
		b.Message = "" // it may be outdated, and the advice needs its space
	}
	return m.laidOut(b)
}

// laidOut adapts a board to the configured layout.
func (m Model) laidOut(b Board) Board {
	switch m.config.Layout {
	case OneNumber:
		b = m.oneNumber(b)
	case OverDesk:
		b = m.overDesk(b)
	case NextTen:
		b.Comers = m.comers()
	}
	return b
}

// rotation is how long a message is shown in each language: enough to read two lines twice.
const rotation = 10 * time.Second

// messageText returns the hall's message, or "" once it has expired. Translations rotate, starting with
// the display's language.
func (m Model) messageText() string {
	if until := m.message.Until; until != 0 && until <= m.now {
		return ""
	}
	texts := []string{m.message.Text.In(m.config.Lang)}
	for _, lang := range languages {
		if text := m.message.Text.In(lang); !slices.Contains(texts, text) {
			texts = append(texts, text)
		}
	}
	turns := int(m.now.Since(m.message.Since) / rotation)
	return texts[max(0, turns)%len(texts)]
}

func (m Model) local() time.Time { return m.now.Time().In(m.config.Zone) }

func (m Model) scene() Scene {
	switch {
	case !m.known:
		return Starting
	case m.announcer.phase == resting && m.closed():
		return Closed
	case len(m.shown) == 0:
		return Welcome
	}
	return Calling
}

// closed reports whether the hall should show as closed. The day may be open outside opening
// hours; the calls then stay up as long as any ticket is live.
func (m Model) closed() bool {
	return !m.day.Open || m.live == 0 && (m.now < m.day.Opens || m.ticketsOver())
}

// ticketsOver reports whether all of this hall's queues have stopped issuing for today.
func (m Model) ticketsOver() bool {
	gives := func(l departmentQueue) bool { return m.now < l.closes }
	return m.now >= m.day.Closes || len(m.queues) > 0 && !slices.ContainsFunc(m.queues, gives)
}

// settled reports whether the newest call is over: the resident is there, or is not
// awaited any more.
func (m Model) settled() bool {
	c := m.shown[0]
	return !m.announcer.invites() && !c.stands && !c.withdrawn
}

// calls returns the newest call, those announced with it, and earlier ones.
func (m Model) calls() (newest Call, with, last []Call) {
	short := func(c call) Call {
		v := m.view(c)
		if v.Desk = phrase.Words("→ " + itoa(c.desk)); c.wording.fetched {
			v.Desk = phrase.T("hall.keep_waiting")
		}
		return v
	}
	newest = m.view(m.shown[0])
	for _, c := range m.shown[1:] {
		switch {
		case m.invites(c):
			newest.Desk = short(m.shown[0]).Desk
			with = append(with, short(c))
		case c.waits: // otherwise a person who missed the call would think their turn lost
			again := m.view(c)
			again.Desk = phrase.T("hall.keep_waiting")
			last = append(last, again)
		case c.after == "": // no desk awaits the others any more
			last = append(last, short(c))
		}
	}
	return newest, with, last
}

// invites reports whether a call is being announced. A call whose holder has arrived gives way to
// later ones.
func (m Model) invites(c call) bool {
	return m.announcer.announces(c.no) && (c.stands || c.withdrawn || c.no == m.announcer.newest())
}

// caption returns the heading of a call that is over. It must not read like a final warning.
func (c call) caption() phrase.Text {
	if c.serving {
		return phrase.T("hall.serving")
	}
	return phrase.T("hall.previous")
}

// view formats a call. It is lit while it is announced and then while the resident is awaited.
func (m Model) view(c call) Call {
	announced := m.invites(c)
	v := Call{
		No: c.no, Number: c.number, Withdrawn: c.withdrawn,
		Lit:     !c.withdrawn && (announced && !m.announcer.dark(c.no, m.now) || !announced && c.stands && m.current()),
		Awaited: !c.withdrawn && (announced || c.stands),
		Desk:    phrase.T("hall.desk", "Number", itoa(c.desk)),
		Place:   place(m.config.Lang, c.room, c.floor),
	}
	if c.wording.fetched {
		v.Awaited, v.Desk, v.Place = false, phrase.T("hall.fetched"), phrase.T("hall.fetched_advice")
		if c.wording.lang != m.config.Lang { // no number says this, so it must be understood
			v.Place = phrase.Words(i18n.Say(c.wording.lang, v.Place))
		}
	}
	switch {
	case announced:
	case c.after == queue.Waiting:
		v.Desk, v.Place = phrase.T("hall.again"), phrase.T("hall.again_advice")
	case c.after == queue.Missed:
		v.Desk, v.Place = phrase.T("hall.missed"), phrase.T("hall.missed_advice")
	}
	return v
}

func place(lang, room string, names plan.Names) phrase.Text {
	floor := i18n.Floor(lang, names.In(lang))
	switch {
	case room == "":
		return phrase.Words(floor)
	case floor == "":
		return phrase.T("hall.room", "Room", room)
	}
	return phrase.T("hall.room_floor", "Room", room, "Floor", floor)
}
