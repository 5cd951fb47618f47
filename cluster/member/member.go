package member

import (
	"context"
	"errors"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/hashicorp/raft"

	"okienko/cluster"
	"okienko/cluster/internal/blob"
	"okienko/cluster/joining"
	"okienko/cluster/member/internal/backups"
	"okienko/cluster/member/internal/clock"
	"okienko/cluster/member/internal/contacts"
	"okienko/cluster/member/internal/erasing"
	"okienko/cluster/member/internal/fault"
	"okienko/cluster/member/internal/fork"
	"okienko/cluster/member/internal/journal"
	"okienko/cluster/member/internal/mailer"
	"okienko/cluster/member/internal/media"
	"okienko/cluster/member/internal/peers"
	"okienko/cluster/member/internal/remotecontrol"
	"okienko/cluster/member/internal/store"
	"okienko/cluster/member/internal/summary"
	"okienko/cluster/member/internal/transport"
	"okienko/cluster/member/internal/upgrade"
	"okienko/internal/mail"
	"okienko/internal/status/feed"
	"okienko/office/machines"
	"okienko/office/queue"
)

// Member is one running member. [Open] starts it, and [Member.Close] shuts it down gracefully.
type Member struct {
	cfg         Config
	store       *store.Store
	port        *port // the TCP listener for all protocols
	raft        *raft.Raft
	net         *transport.Transport
	runningRaft atomic.Pointer[raft.Raft] // the same as raft, but safe to read while the member is still starting
	fsm         *fsm
	directory   *peers.Directory // the register of machines and their addresses, readable without the fsm's lock

	// Commands and questions.
	forwarder    forwarder
	incoming     chan submission // commands that wait for batchLoop
	isBusy       atomic.Bool     // the last entry had at least minBusyCommands commands, counting those that still waited
	duties       duties
	questions    questions
	unregistered unregisteredPeers
	ownCommands  ownCommands

	// Admitting new machines.
	reception   joining.Reception
	invitations invitations

	// Leading.
	clock       *clock.Clock // the office's time; followers take it from the leader
	control     *control     // probing members and choosing voters
	ready       readiness    // whether this leader has applied its whole log
	diskLatency diskLatency

	// Lost data, forks and recovery.
	replaced           atomic.Pointer[replacedData] // what the last restore or rescue set aside
	replacedMu         sync.Mutex                   // serialises the changes of replaced
	lost               atomic.Pointer[cluster.Lost] // commands that this member had answered, and that are gone
	repairedAt         queue.Moment                 // when the store was last found damaged; see NoteDamage
	forks              fork.Tracker                 // members whose logs differ from this one's
	rivals             fork.Rivals                  // members of the other side, if the office runs twice
	isApart            atomic.Bool                  // this is a restored copy that the old office does not follow; see standApart
	idleOldMembers     atomic.Pointer[[]string]     // old members that may learn of a tentative incarnation; see watchOldOffice
	electionsSuspended atomic.Bool                  // this member does not stand for election
	overtaken          overtaken                    // whether it is an old copy of a lone voter
	loneStart          *loneStart                   // nil unless it has started as the only voter; set before raft runs

	// Findings for the health report.
	maySleep         atomic.Bool                   // the computer could not be kept awake
	hasFastStartup   atomic.Bool                   // Windows' fast start-up is on
	unreachablePeers atomic.Pointer[[]machines.ID] // the members that this one has failed to connect to

	// The services beside replication, and their data.
	blobs     *blob.Store // the files of sealed days
	media     *media.Library
	summaries *summary.Store
	eraser    *erasing.Eraser
	trial     *upgrade.Trial // the days after an upgrade in which the office can go back
	contacts  *contacts.KeyManager
	mailer    *mailer.Mailer
	days      *daySyncer
	isDiskLow atomic.Bool
	backups   *backups.Manager
	programs  remotecontrol.Programs

	started    time.Time
	ctx        context.Context // for background goroutines and question handlers
	cancel     context.CancelFunc
	background sync.WaitGroup // background goroutines
	inFlight   sync.WaitGroup // entries submitted to raft
	answering  sync.WaitGroup // questions that are being answered

	webQuotas webQuotas

	failing atomic.Bool // fail has been called
	failed  chan *Fault // receives the first fatal fault

	madeAuthority atomic.Pointer[machines.Authority] // the last one created here; see keyOverwritten
	trust         trustState
	keys          ownKeys
}

// Open starts a member. Its error is a *Fault, which includes a remedy.
func Open(cfg Config) (*Member, error) {
	cfg = cfg.withDefaults()
	switch cfg.Identity.Self().Role {
	case machines.Editor:
		return nil, fault.New(feed.WrongSettings, cfg.ID, errors.New("an editor's computer cannot keep the log"),
			"Start okienko-admin here; it needs no member.")
	case machines.Web:
		return nil, fault.New(feed.WrongSettings, cfg.ID, errors.New("the web program's machine cannot keep the log"),
			"Start okienko-web here, and give the member a machine file and a data folder of its own.")
	}

	m := newMember(cfg)
	if err := m.openStores(); err != nil {
		return nil, err
	}
	m.createServices()

	var err error
	m.port, err = openPort(cfg)
	if err != nil {
		m.summaries.Close()
		m.store.Close()
		return nil, err
	}

	err = m.loadIncarnation()
	if err == nil {
		err = m.startRaft()
	}
	if err != nil {
		m.port.currentListener().Close()
		m.summaries.Close()
		m.store.Close()
		return nil, err
	}

	// Serve only once raft runs: serving a window needs to know the leader.
	m.port.serveNewcomer = m.serveNewcomer
	m.port.serveRelay = m.serveRelay
	m.port.certificateChain = m.certificateChain
	m.port.serveSighting = m.serveSighting
	m.port.serveBlobs = m.serveBlobs
	m.port.removalReason = m.removalReason
	m.port.onMemberCall = m.onMemberCall
	m.port.serveFiles = m.serveFiles
	m.port.serveUpload = m.serveUpload
	m.port.serveRival = m.serveRival
	m.start()
	return m, nil
}

// newMember returns a member that has nothing open and runs nothing yet. It also makes cfg.Identity
// check peers against the member's register.
func newMember(cfg Config) *Member {
	m := &Member{
		cfg:       cfg,
		incoming:  make(chan submission, 4*maxBatchCommands),
		failed:    make(chan *Fault, 1),
		started:   time.Now(),
		overtaken: overtaken{wasSet: make(chan struct{}, 1)},
	}
	m.loadOwnKeys()
	m.forwarder.pending = make(map[uint64]reply)

	m.directory = peers.NewDirectory(cfg.Identity, cfg.Members)
	cfg.Identity.Process = cluster.NewProcess("member")
	cfg.Identity.Trusts = m.directory.CheckPeer
	cfg.Identity.Knows = m.directory.Knows

	m.fsm = newFSM(func(err error) { m.fail(fault.Storage(cfg.Dir, err)) }, m.directory.Update)
	m.fsm.checksumInterval = cfg.SumEvery

	m.ownCommands = newOwnCommands(cfg.ID)
	m.reception.Host = joiningHost{m}
	m.reception.Relays = codeRelays{m}
	m.reception.Clock = cfg.Clock
	m.control = newControl()
	m.ready.wake = make(chan struct{})
	m.clock = clock.New(cfg.Clock, cfg.Rehearsal.OwnTime)
	m.ctx, m.cancel = context.WithCancel(context.Background())
	return m
}

// openStores opens the log and the other stores in the data folder. After an error, the log is closed again.
func (m *Member) openStores() (err error) {
	m.store, err = openStore(m.cfg, m.storeFailed)
	if err != nil {
		return err
	}
	defer func() {
		if err != nil {
			m.store.Close()
		}
	}()

	m.blobs, err = openBlobs(m.cfg)
	if err != nil {
		return err
	}
	m.media, err = m.openMedia()
	if err != nil {
		return fault.Storage(m.cfg.Dir, err)
	}
	m.contacts, err = m.openContacts()
	if err != nil {
		return fault.Storage(m.cfg.Dir, err)
	}
	m.summaries, err = openSummaries(m.cfg)
	if err != nil {
		return err
	}

	m.fsm.blobs = m.blobs
	return nil
}

// createServices creates the services that need the open stores, and that other parts of the member
// call. They run only after start.
func (m *Member) createServices() {
	cfg := m.cfg
	m.days = m.newDaySyncer()
	m.eraser = m.newEraser()
	m.trial = upgrade.Open(serviceHost{m}, cfg.Dir, cfg.Log)
	m.backups = m.newBackups()
	m.mailer = mailer.New(serviceHost{m}, mailer.Config{
		Keys:           m.contacts,
		Interval:       cfg.Rehearsal.DutyEvery,
		Log:            cfg.Log,
		Dir:            cfg.Dir,
		OutageInterval: cfg.Rehearsal.OutagesEvery,
		Programs:       m.programs.List,
		ReportBackups:  m.backups.Report,
		Client:         mail.Client{Transport: cfg.Rehearsal.Messages, Dial: cfg.Identity.Via().Dial},
	})
}

// startRaft loads the state from the store, and starts Raft.
func (m *Member) startRaft() error {
	m.net = m.newTransport()
	logs := m.store.Logs()

	err := m.bootstrap(logs)
	if err == nil {
		err = m.store.Reload(m.fsm)
	}
	if err == nil {
		err = m.checkState()
	}
	var config *raft.Config
	if err == nil {
		config, err = m.startupRaftConfig()
	}
	if err == nil {
		m.backups.OnVersionChange(m.ctx)
		m.raft, err = raft.NewRaft(config, m.fsm, logs, logs, m.store.Snapshots(), m.net)
	}
	if err != nil {
		m.net.Close()
		return fault.Storage(m.cfg.Dir, err)
	}

	m.runningRaft.Store(m.raft)
	m.net.Start(m.raft)
	return nil
}

// raftConfig returns Raft's configuration for normal operation.
func (m *Member) raftConfig() *raft.Config {
	times := m.cfg.Raft
	c := raft.DefaultConfig()
	c.LocalID = raft.ServerID(m.cfg.ID)
	c.HeartbeatTimeout = times.Heartbeat
	c.ElectionTimeout = times.Election
	c.LeaderLeaseTimeout = times.Lease
	c.CommitTimeout = times.Commit
	c.MaxAppendEntries = 512
	c.SnapshotThreshold = times.SnapshotAfter
	c.TrailingLogs = times.TrailingLogs
	c.SnapshotInterval = times.SnapshotEvery
	c.NoSnapshotRestoreOnStart = true // Reload has done it
	c.Logger = transport.RaftLog(m.cfg.Log)
	return c
}

// bootstrap writes the first configuration into an empty store. Every listed member writes the
// same one, so they can start in any order.
func (m *Member) bootstrap(logs journal.Store) error {
	if m.cfg.Joined || m.store.AwaitsRefill() {
		return nil // the leader will add or refill it
	}

	var servers []raft.Server
	for i, peer := range m.cfg.Bootstrap {
		isRepeated := slices.ContainsFunc(m.cfg.Bootstrap[:i], func(other cluster.Member) bool { return other.ID == peer.ID })
		if isRepeated {
			continue // it has several addresses
		}
		servers = append(servers, raft.Server{ID: raft.ServerID(peer.ID), Address: raft.ServerAddress(peer.ID)})
	}

	// logs serves Raft twice: as its log, and as the store of its term and vote.
	err := raft.BootstrapCluster(m.raftConfig(), logs, logs, m.store.Snapshots(), m.net, raft.Configuration{Servers: servers})
	if errors.Is(err, raft.ErrCantBootstrap) {
		return nil // the store is not empty
	}
	return err
}

// Close shuts the member down gracefully. It first transfers leadership, to avoid an election
// timeout, and then its vote, if a stand-by can take it.
func (m *Member) Close() {
	if !m.failing.Load() {
		m.mailer.Finish(inFlightTimeout)
		m.depart()
	}
	m.stop()
}

// Drop stops the member abruptly, closing its network first so that nothing more is sent. It is
// for tests.
func (m *Member) Drop() {
	m.port.close()
	m.net.CloseStreams()
	m.net.Close()
	m.stop()
}

// inFlightTimeout is how long shutdown waits for entries in flight: longer than raft needs to notice
// that it has no followers.
const inFlightTimeout = 5 * time.Second

// stop stops everything in reverse order of start. It first waits for entries in flight, because
// raft leaves some futures unresolved when it shuts down.
func (m *Member) stop() {
	m.cancel()
	m.background.Wait()

	finished := make(chan struct{})
	go func() {
		defer close(finished)
		m.inFlight.Wait()
	}()
	select {
	case <-finished:
	case <-time.After(inFlightTimeout):
	}

	m.net.StopRaft()
	m.net.CloseStreams()
	m.net.Close()
	m.port.close()

	m.answering.Wait() // no new questions can arrive
	m.contacts.Close()
	m.summaries.Close()
	m.store.Close()
}

// Failed returns a channel that receives a fatal fault, such as a full disk or a damaged entry.
// The caller should then call Close.
func (m *Member) Failed() <-chan *Fault { return m.failed }

// Address returns the member's listen address.
func (m *Member) Address() string { return m.port.currentListener().Addr().String() }

// fail reports a fatal fault through Failed. Only the first fault is reported.
func (m *Member) fail(f *Fault) {
	if m.failing.CompareAndSwap(false, true) {
		m.failed <- f
	}
}

// isMember reports whether a machine is a member according to the configuration, the register or
// Raft. A machine that was removed never counts.
func (m *Member) isMember(machine string) bool {
	entry, known := m.directory.Machine(machine)
	switch {
	case known && !entry.Belongs():
		return false
	case m.directory.IsListed(machine) || known && entry.Keeps:
		return true
	}

	for _, s := range m.servers() {
		if string(s.ID) == machine {
			return true
		}
	}
	return false
}

// watchPort closes the connections of removed machines and replaced keys as soon as that is in the log.
func (m *Member) watchPort(ctx context.Context) {
	for {
		changed := m.directory.Changed()
		m.port.disconnect(func(p cluster.Peer) bool {
			return m.removalReason(string(p.Machine)) != feed.NoTrouble || m.directory.CheckPeer(p) != nil
		})
		select {
		case <-ctx.Done():
			return
		case <-changed:
		}
	}
}
