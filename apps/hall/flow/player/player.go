// Package player decides what an information screen shows, as a pure function. The choice of
// content is left to signage.State.What. The player adds what only the screen knows: its files, its
// clock, the pauses for calls and the proof of play.
//
//	m := player.New(config)
//	m, intents := player.Update(m, msg) // feed.Update, feed.Tick, player.FrameDrawn...
//	show(m.Frame())
//	wait(m.NextTick())                  // then give it the next feed.Tick
package player

import (
	"cmp"
	"time"

	"okienko/internal/status/feed"
	"okienko/office/queue"
	"okienko/office/signage"
)

// Config is a screen's local configuration, and what it kept from its last run.
type Config struct {
	Machine  signage.ScreenID
	Zone     *time.Location
	Distance int    // to the farthest seat, in millimetres
	Contrast bool   // the machine file asks for it, whatever the office has set
	Seed     string // random; it makes the names of batches unique

	BandHeight func(signage.Screen) int
	Pager      signage.Pager

	Snapshot Snapshot
	Ledger   Ledger
}

// Model is the state of the player. It is a value: [Update] returns a new model.
//
// The model shows nothing until it knows its setup, its size and the time; see isReady. From then
// on, each message ends with a new [Frame]. Three conditions affect that frame independently:
//
//   - While the player is in contact with the office, each update replaces its snapshot. Without
//     contact, it plays on from the snapshot and expires content by itself.
//   - While a ticket is announced (calling), a dark screen wakes, and the rules may pause the
//     slide.
//   - While the clock is wrong, alerts and all content that depends on the time are left out.
type Model struct {
	config       Config
	size         Resized
	setup        ScreenConfigured
	isConfigured bool
	inContact    bool // with the office
	clock        clock

	snapshot        Snapshot
	pendingSnapshot *Snapshot // the newest state, until its member is known to be current
	level           int       // the office's level; zero until the first update
	filesOnDisk     map[signage.File]bool
	wantedFiles     []signage.File
	failures        []failure
	closures        closureNotices

	calling          bool // this field and the next three come from CallChanged
	needsHalf        bool
	needsRoom        bool
	awaited          string
	awakeUntil       queue.Moment // a dark screen stays lit until then, after a call
	pause            signage.Pause
	playlistPosition signage.Place
	frame            Frame
	nextChangeAt     queue.Moment
	play             play
	turns            int               // counts the plays
	fades            bool              // the current play began with a fade
	unreportedAlerts []signage.AlertID // drawn, but the office does not know yet
	dismissPressedAt queue.Moment      // the first of the two presses that dismiss an alert
	ledger           Ledger
	voice            voice
	last             lastSent
}

// lastSent records which intents were last returned, and when, so that they are not repeated too
// often. Setting a time to zero makes its intent due at once.
type lastSent struct {
	status                 Status
	dark, ledgerUnsaved    bool
	power, screen, alerts  queue.Moment
	files, ledger, batched queue.Moment
	report                 signage.ReportScreen
	batches                int
}

// New returns the initial model.
func New(c Config) Model {
	m := Model{
		config:   c,
		snapshot: c.Snapshot,
		ledger:   c.Ledger,
		clock:    clock{now: c.Ledger.Seen},
	}
	m.config.Zone = cmp.Or(c.Zone, time.UTC)

	// From here on only m.snapshot and m.ledger count.
	m.config.Snapshot = Snapshot{}
	m.config.Ledger = Ledger{}
	m.snapshot.Signage.Index()
	return m
}

// Update applies a message and returns the new model and its intents.
func Update(m Model, msg Msg) (Model, []Intent) {
	var intents []Intent
	switch msg := msg.(type) {
	case feed.Update:
		m.config.Zone = msg.In(m.config.Zone)
		m.level = msg.State.Machines.Level
		m.pendingSnapshot = m.snapshotOf(msg.State)
		m, intents = m.setTime(updateTime(msg)).adoptPendingSnapshot()
	case feed.Contact:
		m.inContact = msg.Current
		if msg.Trouble == feed.Removed {
			m, intents = m.eraseContent()
			break
		}
		m, intents = m.adoptPendingSnapshot()
	case feed.Tick:
		m, intents = m.setTime(msg.Now).expireOffline()
	case ScreenConfigured:
		m.setup = msg
		m.isConfigured = true
		m.last.files = 0 // so that wantFiles looks again at once
	case Resized:
		m.size = msg
	case CallChanged:
		m.calling = msg.On
		m.needsHalf = msg.NeedsHalf
		m.needsRoom = msg.NeedsRoom
		m.awaited = msg.Awaited
	case FilesAvailable:
		m.filesOnDisk = msg.Files
		m.failures = nil // a file that was fetched anew may work now
	case FrameDrawn:
		m = m.onDrawn(msg)
	case SlideFailed:
		m = m.onFailed(msg)
	case DismissPressed:
		m, intents = m.dismiss()
	case SpeechDone:
		m.voice.repeatAt = m.clock.now.Add(alertRepeatPause)
	default:
		return m, nil
	}

	if !m.isReady() {
		return m, intents
	}

	m = m.decide()
	for _, followUp := range followUps {
		var more []Intent
		m, more = followUp(m)
		intents = append(intents, more...)
	}
	return m, intents
}

// followUps run after each decision, the most urgent first.
var followUps = []func(Model) (Model, []Intent){
	Model.switchPower,
	Model.speak,
	Model.saveChoice,
	Model.reportScreen,
	Model.reportAlerts,
	Model.wantFiles,
	Model.saveLedger,
	Model.reportStatus,
}

// isReady reports whether the player knows enough to compute a frame.
func (m Model) isReady() bool {
	return m.isConfigured && m.clock.reading != 0 && m.size.Width > 0 && m.size.Height > 0
}

// setTime advances the clock, and with it the present play or the pause.
func (m Model) setTime(reading queue.Moment) Model {
	var passed time.Duration
	m.clock, passed = m.clock.read(reading, m.inContact)
	switch {
	case m.frame.Paused:
		m.pause.For += passed
	case m.play.turn != 0:
		m.play = m.play.after(passed)
	}
	if m.calling {
		m.awakeUntil = m.clock.now.Add(awakeDuration)
	}
	return m
}

// hasElapsed reports whether a period has passed since a moment, or the clock has gone back before it.
func (m Model) hasElapsed(period time.Duration, since queue.Moment) bool {
	return since == 0 || m.clock.now < since || m.clock.now.Since(since) >= period
}

// Frame returns what the screen shows. It is zero until the player knows its size, its setup and
// the time.
func (m Model) Frame() Frame { return m.frame }

// NextTick returns the delay before the next feed.Tick.
func (m Model) NextTick() time.Duration {
	if !m.isReady() || m.frame.Paused {
		return time.Second
	}
	return max(time.Millisecond, min(time.Second, m.nextChangeAt.Since(m.clock.now)))
}
