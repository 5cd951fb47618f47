package flow

import (
	"slices"
	"time"

	"okienko/apps/desk/flow/alerts"
	"okienko/apps/desk/flow/appointments"
	"okienko/apps/desk/flow/attention"
	"okienko/apps/desk/flow/bar"
	"okienko/apps/desk/flow/emergency"
	"okienko/apps/desk/flow/globalkeys"
	"okienko/apps/desk/flow/health"
	"okienko/apps/desk/flow/helpalarm"
	"okienko/apps/desk/flow/lists"
	"okienko/apps/desk/flow/openrequest"
	"okienko/apps/desk/flow/part"
	"okienko/apps/desk/flow/restart"
	"okienko/apps/desk/flow/seating"
	"okienko/apps/desk/flow/speech"
	"okienko/apps/desk/flow/station"
	"okienko/apps/desk/flow/visit"
	"okienko/apps/desk/flow/walkin"
	"okienko/internal/ui/contrast"
	"okienko/internal/ui/forecastcache"
	"okienko/internal/ui/signin"
	"okienko/office/plan"
	"okienko/office/queue"
)

// Config is what a desk window starts with.
type Config struct {
	Name           string             // the clerk's name to offer at the sign-in; may be empty
	Person         plan.PersonID      // the member of the staff who had that name, if any
	Desk           int                // the number of the desk to offer; 0 for none
	Languages      []string           // the languages that the clerk can switch between
	Lang           string             // the initial language; if empty, the office's
	Zone           *time.Location     // the office's time zone; nil is UTC
	Machine        string             // this computer, as its certificate names it
	Version        string             // the program's version, shown with the list of keys
	AsBar          bool               // start as the bar
	Keys           globalkeys.Config  // the system-wide keys
	Read           forecastcache.Read // computes forecasts; if nil, forecast.Read
	Contrast       contrast.Choice    // stored from the last run
	CanCallOffline bool               // emergency calling is available
	MemberNames    []string           // the names of the other computers that last hosted the office
	Voice          speech.Voice       // stored from the last run
	Attention      attention.Settings // stored from the last run

	// DecryptNote is nil if notes are not encrypted.
	DecryptNote station.NoteDecrypter
}

// Model is the state of the desk window. It is a value: [Update] changes its own copy and returns
// it. So no part may change a slice or map in place.
//
// The window shows one of four screens, which follows from the fields (see [Model.Screen]):
//
//   - Connecting, until the first state of the office arrives.
//   - Signing in, until the clerk has taken a desk, and again after leaving it.
//   - Working. At most one dialog is open here. While the office is unreachable the clerk can turn
//     on emergency calling, which ends once contact is back and no offline ticket is being served.
//   - Locked, after the key for it or some idle time, until the clerk types the PIN. If the queue
//     needs no PIN, this screen appears only while somebody signs in to see personal data.
type Model struct {
	// What all parts share, as a part.Env.
	station station.Station
	ui      part.UIState
	outbox  part.Outbox

	// The parts that have state.
	seating      seating.Model
	visit        visit.Model
	lists        lists.Model
	walkin       walkin.Model
	appointments appointments.Model
	emergency    emergency.Model
	alerts       alerts.Model
	help         helpalarm.Model
	request      openrequest.Model
	attention    attention.Model
	health       health.Model
	globalkeys   globalkeys.Model
	bar          bar.Model
	speech       speech.Model
	restart      restart.Model

	// The state that belongs to no part.
	version     string
	decryptNote station.NoteDecrypter
	languages   []string
	chosenLang  string // set by the clerk or the machine file; if empty, the window follows the office
	contrast    contrast.Setting
	ignoreUntil queue.Moment // input until then was meant for another program
	popUp       popUp
	awaitsPIN   *part.Request // what to do after the sign-in that is under way; see signin_request.go
}

// New returns the initial model.
func New(cfg Config) Model {
	if len(cfg.Languages) == 0 {
		cfg.Languages = []string{"pl"}
	}
	if cfg.Zone == nil {
		cfg.Zone = time.UTC
	}

	lang := cfg.Lang
	if !slices.Contains(cfg.Languages, lang) {
		lang = cfg.Languages[0]
		cfg.Lang = "" // an unknown language is no choice, so the window follows the office
	}

	return Model{
		station: station.Station{
			Zone:    cfg.Zone,
			Lang:    lang,
			Machine: cfg.Machine,
			Auth:    signin.NewModel(cfg.Machine, cfg.Zone),
		},
		seating:     seating.New(seating.SaveLastSignIn{Name: cfg.Name, Person: cfg.Person, Desk: cfg.Desk}),
		walkin:      walkin.New(cfg.Read),
		emergency:   emergency.New(cfg.CanCallOffline),
		attention:   attention.New(cfg.Attention),
		health:      health.New(cfg.MemberNames),
		globalkeys:  globalkeys.New(cfg.Keys),
		bar:         bar.New(cfg.AsBar),
		speech:      speech.New(cfg.Voice),
		version:     cfg.Version,
		decryptNote: cfg.DecryptNote,
		languages:   cfg.Languages,
		chosenLang:  cfg.Lang,
		contrast:    contrast.Setting{Choice: cfg.Contrast},
	}
}

// UsesBar reports whether the clerk has chosen the bar. Only then does KeyboardLost matter.
func (m Model) UsesBar() bool { return m.bar.IsChosen() }

// activeDuration is how long after its start or any input the window may still be switching to or from the bar.
const activeDuration = 10 * time.Second

// The intervals between ticks.
const (
	activeTick = 200 * time.Millisecond
	idleTick   = time.Second
)

// NextTick returns how soon the model needs the time again. An idle desk shows nothing finer than
// seconds.
func (m Model) NextTick() time.Duration {
	started := m.health.StartedAt()
	isActive := started == 0 || m.station.Now.Since(max(started, m.seating.LastInputAt())) < activeDuration
	if _, busy := m.station.CurrentTicket(); busy || m.outbox.HasPending() || isActive {
		return activeTick
	}
	return idleTick
}
