// Package remote defines what running programs report to Management ([Status]), and what Management
// asks them to do ([Order]). Members relay both. None of it is stored in the log, because it
// describes only the present moment.
package remote

import (
	"time"

	"okienko/office/machines"
	"okienko/office/queue"
	"okienko/office/signage"
)

// The programs that report besides the windows, which use the names of their roles.
const (
	Watchdog = "watchdog"
	Service  = "service"
)

// Sound says whether a program can play sounds and speak. It is empty if the program has not
// reported it.
type Sound string

// The states of sound.
const (
	SoundOK Sound = "ok"
	NoVoice Sound = "no_voice"
	NoSound Sound = "no_sound"
)

// SoundOf returns the state of a program's sound.
func SoundOf(loudspeaker, voice bool) Sound {
	switch {
	case !loudspeaker:
		return NoSound
	case !voice:
		return NoVoice
	}
	return SoundOK
}

// StaffPIN says whether a kiosk's staff menu has a PIN. It is empty if the program has not reported
// it.
type StaffPIN string

// The states of the staff PIN.
const (
	HasPIN StaffPIN = "set"
	NoPIN  StaffPIN = "none"
)

// CheckResult is the result of checking something that can only be checked by using it, such as a
// touch screen. It is empty until the first check.
type CheckResult string

// The results of a check.
const (
	Passed    CheckResult = "passed"
	Failed    CheckResult = "failed"
	Forbidden CheckResult = "forbidden" // the system does not let the program try
)

// CheckResultOf returns Passed or Failed.
func CheckResultOf(passed bool) CheckResult {
	if passed {
		return Passed
	}
	return Failed
}

// MemberProbeInterval is how often a member checks that it can connect to each of the other
// members.
const MemberProbeInterval = time.Minute

// Status is a program's report about itself.
type Status struct {
	Program  string        `json:"program"`
	Version  string        `json:"version"`
	Uptime   time.Duration `json:"uptime"`
	ClockOff time.Duration `json:"clock_off,omitempty"` // only windows measure it
	DiskFree uint64        `json:"disk_free"`
	Printer  string        `json:"printer,omitempty"` // a printerstate.Condition
	Sound    Sound         `json:"sound,omitempty"`
	InSetUp  bool          `json:"in_set_up,omitempty"` // a kiosk or display shows its set-up pages
	Crashes  int           `json:"crashes,omitempty"`   // of the watchdog's window, in ten minutes
	GaveUp   bool          `json:"gave_up,omitempty"`   // the watchdog shows "out of order"

	Installed string `json:"installed,omitempty"` // another version, which a restart of this staff window would run

	StaffPIN    StaffPIN     `json:"staff_pin,omitempty"`    // of a kiosk
	SoundWorked queue.Moment `json:"sound_worked,omitempty"` // when the sound last began to work; it distinguishes one failure from the next
	ChimeWorked queue.Moment `json:"chime_worked,omitempty"` // likewise, for sound without a voice

	// The system's sound output at a kiosk or display. Muting is not a value of Sound, since
	// earlier releases have no text for it.
	Muted  bool `json:"muted,omitempty"`
	Volume int  `json:"volume,omitempty"` // per cent; 0 if it is muted or not known

	Output      string `json:"output,omitempty"`       // that output's name, if the system has one for it
	UsualOutput string `json:"usual_output,omitempty"` // the Output that a display should have; empty until it has played

	Voices     string      `json:"voices,omitempty"`      // the languages that a voice has spoken, separated by spaces
	Keys       CheckResult `json:"keys,omitempty"`        // a desk has taken its system-wide keys, or a key has reached a kiosk
	Touch      CheckResult `json:"touch,omitempty"`       // a kiosk's last touch test
	TestTicket CheckResult `json:"test_ticket,omitempty"` // the last test print; empty again when Printer changes
	HasPlayed  bool        `json:"has_played,omitempty"`  // a sound has been played to its end
	NoMonitor  bool        `json:"no_monitor,omitempty"`  // the watchdog finds no monitor switched on

	Synthesisers string `json:"synthesisers,omitempty"` // in use, for display: "rhvoice (en, pl), espeak-ng (uk)"

	// Reported by the web program.
	CertificateEnds time.Time `json:"certificate_ends,omitzero"` // for HTTPS, unless it is renewed by itself
	PortClosed      bool      `json:"port_closed,omitempty"`
	Ordering        string    `json:"ordering,omitempty"`       // changes with WebReport.Ordering
	StatementDate   string    `json:"statement_date,omitempty"` // see Statement.Date

	// Reported by a display.
	Showing      string         `json:"showing,omitempty"` // the label of the item on the screen
	Reason       signage.Reason `json:"reason,omitempty"`
	FilesMissing int            `json:"files_missing,omitempty"` // how many files it needs in the next days and lacks
	Broken       string         `json:"broken,omitempty"`        // the label of an item that cannot be shown

	Receipt signage.Receipt `json:"receipt,omitzero"`

	// Set by the member that received the report.
	Machine machines.ID   `json:"machine,omitempty"`
	Member  machines.ID   `json:"member,omitempty"`
	Address string        `json:"address,omitempty"` // the host that it came from
	Started queue.Moment  `json:"started,omitempty"` // by the office's clock
	Age     time.Duration `json:"age,omitempty"`     // of the report
}

// Action is something that a program does on request.
type Action string

// The actions.
const (
	Identify   Action = "identify" // show the order's Text for some seconds
	Screenshot Action = "picture"  // return the screen as a JPEG; kiosks and displays only
	Restart    Action = "restart"
	Logs       Action = "logs" // return the machine's logs, as a JSON object by file name
	Test       Action = "test" // a kiosk prints a test ticket and speaks; a display chimes and speaks

	NewStaffPIN  Action = "staff_pin"   // of a kiosk; the order's Text is the salt, a space and the hash
	SetUpDisplay Action = "set_up"      // of a display; the order's Text is the machines.Setup that it is to have, in JSON
	KeepOutput   Action = "keep_output" // of a display; the order's Text becomes its Status.UsualOutput
)

// Order asks one program for an action.
type Order struct {
	ID      uint64      `json:"id,omitempty"` // set by the member
	Machine machines.ID `json:"machine"`
	Program string      `json:"program"`
	Action  Action      `json:"action"`
	Text    string      `json:"text,omitempty"`
}

// Result is a program's answer to an order.
type Result struct {
	ID   uint64 `json:"id"`
	Done bool   `json:"done"`
	Data []byte `json:"data,omitempty"`
}
