package flow

import (
	"slices"
	"time"

	"okienko/internal/brand"
	"okienko/internal/status/feed"
	"okienko/internal/text/hourstext"
	"okienko/internal/ui/forecastcache"
	"okienko/office/forecast"
	"okienko/office/plan"
	"okienko/office/public"
	"okienko/office/queue"
)

// Config is a display's local configuration.
type Config struct {
	Hall     plan.HallID
	Display  string // the display's own name, in its acknowledgements
	Lang     string // "pl", "en" or "uk"; the office's when empty
	Layout   Layout
	Desk     int  // the number of the desk below an OverDesk display
	Contrast bool // black, white and yellow instead of the usual colours
	Zone     *time.Location

	Diagonal float64 // in inches; configured, because screens misreport it
	Distance float64 // from the screen to the farthest bench, in millimetres
	Width    float32 // of the canvas, in pixels
	Height   float32
	Zoned    bool // the board shares the canvas with content

	Seed string // random and secret; without one the display shows no code for phones

	Read forecastcache.Read // nil: forecast.ReadWaits
}

// Model is the state of the queue's board. It is a value: [Update] returns a new model and does not
// modify its argument.
//
// The model has three largely independent states:
//
//   - The [Scene] is Starting until the first feed.Update. After that it is derived from the day
//     and the calls, and is never stored.
//   - The board is up to date while there is contact with the office. It becomes stale
//     [contactGracePeriod] after contact is lost; see [StaleWarning].
//   - The loudspeaker is idle, plays a call or the sound test (voice), or reads news. A call
//     interrupts the news. An alert that fills the screen suspends the news (covered), and an alert
//     that stops calls suspends all three (halted).
type Model struct {
	config        Config
	now           queue.Moment // the office's time
	hasState      bool         // the office's state has been received
	contact       feed.Contact
	contactLostAt queue.Moment
	noSound       bool
	voices        []string // languages that can be spoken
	triedVoices   bool     // the search for voices has ended, so an empty list means that there are none

	officeLang string // spoken first
	langChosen bool   // config.Lang was chosen, and so does not follow officeLang

	// These fields are copied or derived from the office's state by readState.
	officeName     plan.Names
	hall           public.Hall
	brand          brand.Identity
	hallSettings   plan.Hall // for its volume and announcements
	pronunciations []plan.Pronunciation
	message        queue.Message      // from staff; its text is empty when there is none
	audience       hourstext.Audience // the days of its building and its queues
	notices        notices
	day            queue.Day
	firstTicket    queue.Moment      // when its queues begin to issue tickets; it may be before opening
	breaks         []queue.Interval  // the breaks that all its queues share
	live           []public.Standing // the unfinished tickets of its queues
	dropped        dropped           // the tickets left unserved when the day closed
	listeners      []listener        // the people to whom the loudspeaker reads news
	queues         []departmentQueue
	services       []plan.Service
	forecasts      forecastcache.Cache
	desk           deskState       // of an OverDesk display
	waiting        []waitingTicket // of a NextTen display
	phone          phone

	calls      []call          // newest first
	parked     []call          // visits on hold until the resident is back
	recent     []public.Called // of all halls
	callAgain  []string        // see Board.CallAgain
	lastCallNo uint64          // the newest call processed
	voiceQueue []queuedCall    // oldest first
	voice      voice
	soundTest  soundTest
	news       newsReader
	halted     bool         // an alert stops the calls, so new calls wait to be announced
	covered    bool         // an alert fills the screen, so news waits
	blinkFrom  queue.Moment // the start of the rhythm in which all calls blink
}

// New returns the initial model.
func New(c Config) Model {
	if c.Zone == nil {
		c.Zone = time.UTC
	}
	if c.Read == nil {
		c.Read = forecast.ReadWaits
	}

	chosen := slices.Contains(languages, c.Lang)
	if !chosen {
		c.Lang = languages[0]
	}

	return Model{
		config:     c,
		langChosen: chosen,
		officeLang: languages[0],
		contact:    feed.Contact{Current: true},
		forecasts:  forecastcache.New(c.Read),
	}
}

// languages lists the languages of the plan's names, in the order that NextLanguage cycles
// through.
var languages = plan.Languages("")

// Update applies a message and returns the new model and its intents.
func Update(m Model, msg Msg) (Model, []Intent) {
	switch msg := msg.(type) {
	case feed.Update:
		m = m.setTime(msg.Now)
		m.config.Zone = msg.In(m.config.Zone)
		m = m.readState(msg.State)
	case feed.Tick:
		m = m.setTime(msg.Now)
		const isVisible = true
		m.forecasts, _ = m.forecasts.Refresh(m.now, isVisible)
	case feed.Contact:
		m = m.updateContact(msg)
	case BoardConfigured:
		m = m.reconfigure(msg)
	case SoundState:
		m.noSound = !msg.On
	case VoicesFound:
		m.voices = msg.Languages
		m.triedVoices = true
	case LanguageChosen:
		m.config.Lang = msg.Lang
		m.langChosen = slices.Contains(languages, msg.Lang)
		if !m.langChosen {
			m.config.Lang = m.officeLang
		}
	case NextLanguage:
		next := slices.Index(languages, m.config.Lang) + 1
		m.config.Lang = languages[next%len(languages)]
		m.langChosen = true
	case Resized:
		m.config.Width, m.config.Height = msg.Width, msg.Height
	}

	m.notices = m.currentNotices()
	m, intents := m.announce(msg)
	m, newsIntents := m.speakNews(msg)
	m, renewal := m.renewCode()
	return m, slices.Concat(intents, newsIntents, renewal)
}

// setTime updates the clock. If the clock has gone back, it also moves the start times of sounds
// back to now, so that their timeouts still run.
func (m Model) setTime(now queue.Moment) Model {
	m.now = feed.SteadyTime(m.now, now)
	m.voice.since = min(m.voice.since, m.now)
	m.news.since = min(m.news.since, m.now)
	m.news.startedAt = min(m.news.startedAt, m.now)
	m.soundTest.playedAt = min(m.soundTest.playedAt, m.now)
	return m
}

// NextTick returns the delay before the next feed.Tick: half a second while a call blinks,
// otherwise a second.
func (m Model) NextTick() time.Duration {
	if m.isBlinking() {
		return blinkPeriod / 2
	}
	return time.Second
}
