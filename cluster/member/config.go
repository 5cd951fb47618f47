package member

import (
	"log/slog"
	"net/http"
	"time"

	"github.com/hashicorp/raft"

	"okienko/cluster"
	"okienko/cluster/joining"
	"okienko/cluster/member/voters"
	"okienko/internal/sys/disk"
	"okienko/office/machines"
	"okienko/office/plan"
)

// Config configures a [Member]. ID, Listen, Dir and Identity are required. [Config.FromFolder]
// fills in the identity and membership of a machine that has joined or founded an office.
type Config struct {
	ID        string // the machine's name; also its name in raft and in its certificate
	Listen    string // host:port of the member's only TCP port
	Anywhere  bool   // listen on all interfaces if the machine lacks the Listen address
	Dir       string // data folder
	Identity  *cluster.Identity
	Members   []cluster.Member                // known members: the initial voters including this one, or its inviters
	Bootstrap []cluster.Member                // initial voters of a new office; nil means Members
	Joined    bool                            // the machine was invited, so it waits to be added instead of bootstrapping
	Found     *machines.FoundOffice           // founding command; nil derives it from manually created keys
	Sealing   string                          // private key that decrypts secrets sent to this machine; empty means the Identity's
	Authority *joining.Authority              // from office.key, if this machine has the file; shared with trusted members once
	Keep      func(joining.Credentials) error // stores renewed credentials; nil disables renewal
	Farewell  func(why string) error          // records the machine's removal; may be nil
	Beacon    bool                            // announce the office on the local network
	Backups   string                          // backup folder; empty means the manager's choice, or one in Dir
	Plan      plan.Plan                       // the plan in the office file; adopted when its revision is higher
	Log       *slog.Logger

	Preloaded *Preloaded // from MendAndLoad; nil means that Open loads the snapshot

	// AccountsRead means that ordinary user accounts can still read Dir, although the computer has a system service
	// that could take the member over.
	AccountsRead bool

	LocalSources bool // the screens' outside data sources may be servers on this machine

	Version     string        // program version, for display
	Voters      voters.Times  // delays for changing voters; zero means voters.Defaults
	History     time.Duration // interval for fetching missing sealed days; zero means ten seconds
	BackupEvery time.Duration // interval for checking whether a backup is due; zero means a minute
	Control     time.Duration // interval at which the leader polls members; zero means a second
	SumEvery    uint64        // entries between state checksums, equal on all members; zero means 1000

	Clock     func() time.Time                           // nil means time.Now
	FreeSpace func(dir string) (bytes uint64, err error) // nil means asking the operating system
	Raft      RaftTimes

	JournalSize int64 // size of each of the two journal files; zero means the default

	Watch Watch // disk watchdog timeouts
	Room  Room  // free space thresholds
	Power Power

	Rehearsal Rehearsal // zero in production

	beforeStore func([]*raft.Log)                       // lets tests stall the disk
	probeDisk   func(dir string) (time.Duration, error) // lets tests fix its latency
	beforeSend  func()                                  // lets tests delay entries

	// PINs returns a PINKeeper that uses the given sealing key. If PINs is nil, no PIN works at an
	// editor's computer.
	PINs func(sealing string) PINKeeper
}

// Rehearsal lets a test run an office in simulated time. It is unrelated to the simulator's
// rehearsals of past days. DutyEvery, with its default, also paces several background loops in
// production.
type Rehearsal struct {
	OwnTime   bool          // use Clock as the office's time, ignoring other members
	Idle      bool          // issue no duties
	Level     int           // the feature level of an office whose members are not registered
	DutyEvery time.Duration // interval for checking duties; zero means a second

	OutagesEvery time.Duration // interval for looking for outages; zero means a minute

	Messages http.RoundTripper // stands in for the web services that send mail and SMS
}

// RaftTimes holds Raft's timeouts and snapshot settings. The zero value means Defaults.
type RaftTimes struct {
	Heartbeat, Election, Lease, Commit time.Duration // the timeouts of these names in raft.Config
	SnapshotAfter, TrailingLogs        uint64        // entries between snapshots, and entries kept behind one
	SnapshotEvery                      time.Duration // interval for checking whether a snapshot is due
}

// Defaults are the times for machines in one building: a dead leader is replaced
// in about a second. docs/developers/reliability.md gives the reasons.
var Defaults = RaftTimes{
	Heartbeat:     500 * time.Millisecond,
	Election:      500 * time.Millisecond,
	Lease:         300 * time.Millisecond,
	Commit:        200 * time.Millisecond,
	SnapshotAfter: 4096,
	TrailingLogs:  4096,
	SnapshotEvery: 10 * time.Second,
}

// withDefaults returns c with its unset fields filled in.
func (c Config) withDefaults() Config {
	if c.Rehearsal.DutyEvery == 0 {
		c.Rehearsal.DutyEvery = time.Second // people notice minutes here, not seconds
	}
	if c.Sealing == "" && c.Identity != nil {
		c.Sealing = c.Identity.SealingKey()
	}
	if c.Clock == nil {
		c.Clock = time.Now
	}

	if c.Watch == (Watch{}) {
		c.Watch = DefaultWatch
	}
	if c.Room == (Room{}) {
		c.Room = DefaultRoom
	}
	if c.FreeSpace == nil {
		c.FreeSpace = disk.Free
	}
	if c.probeDisk == nil {
		c.probeDisk = probeDisk
	}

	if c.Raft == (RaftTimes{}) {
		c.Raft = Defaults
	}
	if c.Raft.SnapshotEvery == 0 {
		c.Raft.SnapshotEvery = Defaults.SnapshotEvery
	}
	if c.Voters == (voters.Times{}) {
		c.Voters = voters.Defaults
	}
	if c.Control == 0 {
		c.Control = controlInterval
	}
	if c.Bootstrap == nil {
		c.Bootstrap = c.Members
	}

	if c.History == 0 {
		c.History = historyInterval
	}
	if c.BackupEvery == 0 {
		c.BackupEvery = backupInterval
	}
	if c.SumEvery == 0 {
		c.SumEvery = defaultChecksumInterval
	}
	if c.Log == nil {
		c.Log = slog.New(slog.DiscardHandler)
	}

	return c
}
