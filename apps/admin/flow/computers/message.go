package computers

import (
	"time"

	"okienko/internal/status/trial"
	"okienko/office/machines"
	"okienko/office/queue"
)

// Intent is a side effect that Update requests.
type Intent = any

// Health is the live status of the machines, as a member sees it. It is not in the log.
type Health struct {
	Known             bool // a member has reported it
	TolerableFailures int  // how many machines may fail before work stops
	Machines          []MachineStatus
	LastBackup        queue.Moment // when the newest backup was made; zero when none is found

	BackupFails bool // backups fail on some member, so its earlier ones may be on a disk that cannot be reached

	Trial trial.Status // of a new version
}

// MachineStatus is the status of one machine.
type MachineStatus struct {
	ID             machines.ID
	Reachable      bool
	IsLeader       bool
	IsVoter        bool
	CommandsBehind uint64 // commands not yet applied
	Repairing      bool   // it is reloading the office's data
	DiskFree       uint64 // bytes; 0 when unknown
	DiskWarning    bool
	ClockOffset    time.Duration

	FileHeld           string // why its office file is not applied in full: a cluster.FileHeld
	NeedsUpdate        bool   // its program is too old for the office
	Version            string
	Started            queue.Moment  // of its member; zero if unknown
	Replaced           ReplacedData  // data that it had to give up in a restore
	LostSince          queue.Moment  // what it had confirmed after this moment is lost
	LostFound          queue.Moment  // when it noticed that loss
	Repaired           queue.Moment  // when it last quarantined damaged data
	OutOfSyncFor       time.Duration // how long it has answered without following the office
	UnreachableMembers []machines.ID // members that it has failed to call
	MaySleep           bool          // it should stay on, and could not keep its computer awake
	LeavesSleep        bool          // it does not try to keep its computer awake
	FastStartup        bool          // Windows would shut down without letting it hand its vote over
	HasOnlyCopyOfKeys  bool          // no other computer that is on is sure to have all its keys of contacts
	HasOnlyCopyOfFiles bool          // like HasOnlyCopyOfKeys, for its pictures and films
	SilentFor          time.Duration // how long it has not answered the leader
	WasHeard           bool          // it has answered this leader; otherwise its silence may be longer
}

// DiskWarning is the free space, in bytes, below which a warning is shown. That is days before the
// disk is full.
const DiskWarning = 1 << 30

// Invite asks for a code with which a machine can join.
type Invite struct {
	Location machines.Place          // of a display that keeps the office's data
	Purpose  machines.DisplayPurpose // of a display

	Replaces machines.ID // if set, the rest is taken from that machine

	Name       string
	Role       machines.Role
	StoresData bool
	StaysOn    bool

	OutsideAddress string // where a display in another building reaches the office, as host:port
}

// Invited is the result of a successful Invite.
type Invited struct {
	Invitation string // its identifier in the log
	Text       string // long, to be pasted
	QR         string
	Code       string       // short, to be typed; empty when there is none
	Address    string       // address that accepts the short code
	Expires    queue.Moment // of the short code
}

// InviteFailed reports that Invite failed.
type InviteFailed struct{ Failure }

// Failure says why an invitation or a file could not be made.
type Failure struct {
	Reason       string // a catalogue key; empty if nothing has failed
	IsUnanswered bool   // the office has not answered
}

// NoAnswer returns the failure that the office has not answered.
func NoAnswer() Failure { return Failure{Reason: "admin.line_no_code", IsUnanswered: true} }

// JoinRequested reports that a machine awaits confirmation, and the digits on its screen.
type JoinRequested struct {
	Machine machines.ID
	Digits  string
	Address string
}

// JoinAbandoned reports that the machine no longer awaits confirmation.
type JoinAbandoned struct{}

// DecideJoin accepts or rejects the waiting machine.
type DecideJoin struct {
	Invitation string
	Machine    machines.ID
	Accept     bool
}

// CancelInvite withdraws an invitation.
type CancelInvite struct{ Invitation string }

// CopyToClipboard puts text on the clipboard.
type CopyToClipboard struct{ Text string }

// Survey asks which machines still respond, and how recent their data is.
type Survey struct{}

// Survivor describes one machine in a survey.
type Survivor struct {
	ID         machines.ID
	Name       string
	Responds   bool
	Newest     queue.Moment // time of its latest data; zero if unknown
	Empty      bool         // it answers, but has lost its data
	IsSelf     bool         // it is this computer
	IsReplaced bool         // its successor has the same name
	Served     queue.Served // what it has last done for residents
}

// Surveyed is the answer to Survey.
type Surveyed struct {
	Machines  []Survivor
	Best      machines.ID // has the most recent data
	Expected  int         // number of machines that stored the data
	HasLeader bool        // the office has a leader: nothing is lost
	IsSplit   bool        // the office has split into two sides
}

// Rescue asks to recover the office from one machine's data.
type Rescue struct {
	From machines.ID
	Key  string // the recovery key
}

// Rescued is the result of Rescue. Reason is empty on success, and otherwise a catalogue key.
type Rescued struct{ Reason string }
