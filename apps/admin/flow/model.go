package flow

import (
	"time"

	"okienko/apps/admin/flow/appointments"
	"okienko/apps/admin/flow/attention"
	"okienko/apps/admin/flow/audit"
	"okienko/apps/admin/flow/backups"
	"okienko/apps/admin/flow/calendareditor"
	"okienko/apps/admin/flow/computers"
	"okienko/apps/admin/flow/content"
	"okienko/apps/admin/flow/firstpin"
	"okienko/apps/admin/flow/nextweek"
	"okienko/apps/admin/flow/online"
	"okienko/apps/admin/flow/overview"
	"okienko/apps/admin/flow/screens"
	"okienko/apps/admin/flow/section"
	"okienko/apps/admin/flow/setup"
	"okienko/apps/admin/flow/staff"
	"okienko/apps/admin/flow/statistics"
	"okienko/internal/status/feed"
	"okienko/internal/sys/version"
	"okienko/internal/ui/contrast"
	"okienko/internal/ui/forecastcache"
	"okienko/internal/ui/page"
	"okienko/internal/ui/signin"
	"okienko/office/machines"
	"okienko/office/plan"
	"okienko/office/queue"
)

// Config is the window's initial configuration.
type Config struct {
	Languages        []string        // to switch between
	Preferences      SavePreferences // from the last run; the language defaults to the first
	LastSignIn       SaveLastSignIn  // from the last run
	Zone             *time.Location  // of the office; nil is UTC
	Self             machines.ID     // the machine that this window runs on
	NamedInFile      bool            // the machine file gives this machine its identity
	CanRescue        bool            // recovery is available on this machine
	Folder           string          // default folder for files
	Example          plan.Plan       // example plan for a new office
	Office           string          // name for a new office, if given
	SetupDrafts      setup.Drafts    // unapplied set-up changes from the last run
	ContentDrafts    content.Drafts  // unsaved content from the last run
	Templates        content.Templates
	ReadForecast     forecastcache.Read // nil: forecast.ReadWaits
	Build            version.Build      // of this program
	HasHandbook      bool               // a handbook is installed
	Purpose          machines.Role      // what this computer was added as; empty counts as Management
	IsEditorComputer bool               // this is an editor's computer
	IsExample        bool               // the office is the example, whose people are invented, so it is not asked for a first PIN
	Seed             string             // random and secret: new appointments get their tokens from it

	FirstManager, FirstPIN string // as typed at the first start, if this window follows it
}

// Model is the state of the window. It is a value type: [Update] returns a new one.
//
// Three things vary independently, and together they decide what is shown:
//
//   - The office. It is unknown, new or set up; see [officeStage].
//   - The user. The window is signed out, signed in or locked; see [authState]. The user's rights
//     decide which sidebar entries exist.
//   - The page. It belongs to the sidebar entry tab, unless the sign-in, the first PIN's pages or
//     the emergency pages cover it; see [cover].
type Model struct {
	cfg    Config
	prefs  page.Preferences
	zoom   int    // see SavePreferences
	client string // this window's name in the log

	// What the window knows of the office.
	now       queue.Moment
	startedAt queue.Moment
	contact   feed.Contact
	office    officeState
	stage     officeStage

	// The frame.
	tab             section.NavItem
	openedTab       section.NavItem // the last entry whose section got section.Open; see followOpens
	deniedTab       section.NavItem // the entry that the last input asked for, if the user may not open it
	search          searchState
	help            helpCalls
	abuse           abuseSigns
	wayBack         wayBack
	restart         restartOffer
	closing         closeState
	showsUpkeep     bool // the sidebar's group Upkeep is unfolded
	isBelowCalendar bool // section.Hours shows a page of the set-up, such as the regular week, instead of the calendar
	hasInput        bool // there has been user input
	canSkipRedraw   bool // see CanSkipRedraw

	// The person at the window.
	auth              authState
	lastSignIn        lastSignIn
	deferred          deferredInput
	firstPIN          firstpin.Model
	founder           firstpin.Founder
	hasAskedForPIN    bool          // the page that asks for the first PIN has been open
	hasSeenNewOffice  bool          // the office had no plan while this window was open
	seq               int           // numbers the commands that are signed with the recovery key
	lastSignedIn      plan.PersonID // see syncSignedIn
	showsApprovalNote bool          // see approvalNote

	// The sections.
	overview     overview.Model
	appointments appointments.Model
	statistics   statistics.Model
	nextWeek     nextweek.Model
	content      content.Model
	screens      screens.Model
	setup        setup.Model
	dates        calendareditor.Model
	staff        staff.Model
	online       online.Model
	computers    computers.Model
	backups      backups.Model
	audit        audit.Model
	attention    attention.Model
}

// New returns the initial model.
func New(cfg Config) Model {
	founder := firstpin.NewFounder(cfg.FirstManager, cfg.FirstPIN)
	cfg.FirstPIN = "" // the model keeps its Config for good

	if cfg.Zone == nil {
		cfg.Zone = time.UTC
	}

	savedContrast := contrast.Choice{On: cfg.Preferences.Contrast, Off: cfg.Preferences.NoContrast}
	m := Model{
		cfg:   cfg,
		prefs: page.NewPreferences(cfg.Languages).WithSaved(cfg.Preferences.Lang, savedContrast),
		zoom:  clampZoom(cfg.Preferences.Zoom),
		tab:   section.Computers,
		help:  newHelpCalls(),
		auth:  authState{Model: signin.NewModel(string(cfg.Self), cfg.Zone)},

		lastSignIn:   lastSignIn{name: cfg.LastSignIn.Name},
		firstPIN:     firstpin.New(cfg.CanRescue),
		founder:      founder,
		overview:     overview.New(overview.Config{Zone: cfg.Zone, Self: string(cfg.Self), ReadForecast: cfg.ReadForecast}),
		appointments: appointments.New(cfg.Seed),
		statistics:   statistics.New(),
		nextWeek:     nextweek.New(),
		content: content.New(content.Config{
			Zone:      cfg.Zone,
			Self:      string(cfg.Self),
			Drafts:    cfg.ContentDrafts,
			Templates: cfg.Templates,
		}),
		screens: screens.New(),
		setup:   setup.New(setup.Config{Zone: cfg.Zone, Example: cfg.Example, Office: cfg.Office, Drafts: cfg.SetupDrafts}),
		dates:   calendareditor.New(),
		staff:   staff.New(cfg.Zone),
		online:  online.New(),
		computers: computers.New(computers.Config{
			CanRescue:   cfg.CanRescue,
			NamedInFile: cfg.NamedInFile,
			Build:       cfg.Build,
			HasHandbook: cfg.HasHandbook,
		}),
		backups:   backups.New(),
		audit:     audit.New(cfg.Zone),
		attention: attention.New(),
	}
	if cfg.IsEditorComputer {
		m.tab = section.Content
	}

	m, _ = m.updateTabs(nil) // an empty message lets every section learn the window's language
	return m
}
