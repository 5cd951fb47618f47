package sim

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"sync/atomic"
	"time"

	"okienko/cluster"
	"okienko/cluster/joining"
	"okienko/cluster/member"
	"okienko/internal/status/feed"
	"okienko/internal/sys/sleep"
	"okienko/office/machines"
)

// machine is a computer that runs a member, and so stores the log.
type machine struct {
	*computer
	manager *window // closed between the technician's steps; nil unless it is a manager's computer
	isRival bool    // it runs as a second office beside the real one, and is not watched
	isLost  bool    // it is lost, and cannot be switched on

	uptime  *uptime // nil while it is off
	running atomic.Pointer[member.Member]
	watcher atomic.Pointer[watcher]
	fault   atomic.Pointer[member.Fault] // why its member last ended by itself, or nil
}

// uptime is one period in which a machine is on.
type uptime struct {
	off        context.CancelFunc   // switches the machine off, which ends supervise
	stopMember func(*member.Member) // set before off is called
	done       sync.WaitGroup
}

// restartDelay is the pause before a member that has ended is started again.
const restartDelay = 2 * time.Second

// smallFileSize is the size of a member's journal and disk reserve. Both are written whole at its first start.
const smallFileSize = 1 << 20

// install makes a computer that has joined one of the site's machines, and switches it on.
func (site *Site) install(c *computer) *machine {
	m := &machine{computer: c}
	if c.role == machines.Admin {
		m.manager = site.newWindow(c)
		m.manager.hasNoUser = true
	}
	site.machines = append(site.machines, m)
	site.logf("%s is %s at %s", c.name, c.id, c.host)
	m.start()
	return m
}

// start switches the machine on, unless it is already on or is lost.
func (m *machine) start() {
	if m.uptime != nil || m.isLost {
		return
	}
	m.site.logf("%s is switched on", m.name)
	ctx, off := context.WithCancel(context.Background())
	up := &uptime{off: off}
	m.uptime = up
	m.fault.Store(nil)
	base := m.baseConfig()
	up.done.Go(func() { m.supervise(ctx, up, base) })
}

// baseConfig returns the part of the member's configuration that comes from the site.
func (m *machine) baseConfig() member.Config {
	site := m.site
	cfg := member.Config{
		Listen:      m.address(),
		Dir:         m.dir(),
		Plan:        site.plan,
		Raft:        site.raftTimes,
		Voters:      site.voters,
		Rehearsal:   site.rehearsal,
		Clock:       m.clock.Now,
		Log:         m.log(),
		JournalSize: smallFileSize,
		Room:        member.DefaultRoom, // the thresholds of free disk space
		Version:     site.version(),
		FreeSpace:   func(string) (uint64, error) { return 1 << 40, nil },
	}
	cfg.Room.Reserve = smallFileSize
	if !m.isRival {
		cfg.Backups = site.backupDir()
	}
	return cfg
}

// supervise runs and restarts the member until the machine is switched off. The member may end by
// itself for only two reasons. If the office has rejected it as removed or copied (TurnedAway), it
// stays off. If a rescue or restore has begun another incarnation, that is, a new log, it restarts.
// Any other end is a violation.
func (m *machine) supervise(ctx context.Context, up *uptime, base member.Config) {
	for ; ctx.Err() == nil; sleep.For(ctx, restartDelay) {
		err := m.run(ctx, up, base)
		fault, ok := errors.AsType[*member.Fault](err)
		if ok {
			m.fault.Store(fault)
			m.log().Warn("the member ends", "error", err)
		}

		switch {
		case ctx.Err() != nil: // it was switched off
		case fault != nil && fault.Trouble.TurnedAway():
			return
		case fault != nil && fault.Trouble == feed.BeingRepaired && (m.isRival || m.site.hasRecovered()):
		// It restarts to follow a new incarnation.
		default:
			m.site.failf("%s ends by itself: %w", m.name, err)
			return
		}
	}
}

// run runs the member once, with a watcher.
func (m *machine) run(ctx context.Context, up *uptime, cfg member.Config) error {
	running, err := m.open(ctx, cfg)
	if err != nil {
		return err
	}
	m.running.Store(running)
	defer m.running.Store(nil)
	if !m.isRival {
		stopWatching := m.watch()
		defer stopWatching()
	}

	select {
	case fault := <-running.Failed():
		m.running.Store(nil) // raft never answers a hand-over once it has shut down
		running.Close()
		return fault
	case <-ctx.Done():
		up.stopMember(running)
		return nil
	}
}

// open takes the steps of "okienko-member run", but examines the store in this process.
func (m *machine) open(ctx context.Context, cfg member.Config) (*member.Member, error) {
	if err := cfg.FromFolder(m.folder()); err != nil {
		return nil, err
	}
	cfg.Identity.Network = m.network()
	cfg.Identity.Clock = m.clock.Now
	m.site.backdateFounding(cfg.Found)

	// No fault of this simulation damages files, so damage fails the run. The exception is a store
	// that an incarnation has outdated. A store that cannot be repaired is quarantined (SetAside).
	damage, err := member.Mend(cfg.Dir, func(order string) error { return member.DoOrder(order, cfg.Dir) })
	switch {
	case damage != nil && !isOutdated(cfg.Dir):
		return nil, fmt.Errorf("its store is damaged: %w", damage)
	case err != nil:
		if _, err := member.SetAside(cfg.Dir, cfg.ID, err, time.Now()); err != nil {
			return nil, err
		}
	}

	// Complete a pending rescue, and then return a quarantined store to service. Each step does
	// nothing if it is not needed.
	if _, err := member.CarryOut(cfg); err != nil {
		return nil, fmt.Errorf("it cannot begin the office's next incarnation: %v", err)
	}
	if err := member.ComeBack(ctx, cfg, member.CheckStore); err != nil {
		return nil, err
	}
	return member.Open(cfg)
}

// isOutdated reports whether a data folder records a later incarnation than the one that its store
// belongs to.
func isOutdated(dir string) bool {
	stored, _ := joining.Lived(dir) // if it cannot be read, the store counts as damaged
	heardOf, _ := joining.Known(dir)
	return heardOf.Compare(stored) > 0
}

// watch reads the member's log until stop is called.
func (m *machine) watch() (stop func()) {
	// The new watcher continues at the previous one's position in the log, so it notices if the
	// restarted member has lost or changed entries.
	before := m.memberView()
	w := &watcher{
		ledgerSet: m.site.ledgerSet, dial: m.dialAsWatcher, name: m.name,
		memberView: memberView{incarnation: before.incarnation, index: before.index},
	}
	m.watcher.Store(w)

	ctx, cancel := context.WithCancel(context.Background())
	var watching sync.WaitGroup
	watching.Go(func() { w.run(ctx) })
	return func() {
		time.Sleep(time.Millisecond) // lets the watcher read what the member has sent last
		cancel()
		watching.Wait()
		m.site.elections.Add(int64(w.snapshot().electionsWon))
	}
}

// dialAsWatcher reads the certificate anew each time, since it may have been renewed.
func (m *machine) dialAsWatcher(ctx context.Context) (*cluster.Connection, error) {
	identity, _, err := cluster.LoadJoined(m.folder())
	if err != nil {
		return nil, err
	}
	identity.Network = m.site.lan.Host(watchHost)

	// Ignore the news of a later incarnation. The identity would otherwise adopt it, and pass it
	// on.
	identity.Heard = func(joining.Incarnation) {}
	return cluster.Dial(ctx, identity, m.self())
}

// memberView returns what the watcher last saw of the member.
func (m *machine) memberView() memberView {
	if w := m.watcher.Load(); w != nil {
		return w.snapshot()
	}
	return memberView{}
}

func (m *machine) leads() bool {
	beat := m.memberView().beat
	return beat.Current && beat.Leader == m.id
}

// isRejected reports whether the member has ended, and says that its computer must join again.
func (m *machine) isRejected() bool {
	fault := m.fault.Load()
	return fault != nil && fault.Trouble.TurnedAway()
}

// isRemoved reports whether the office has removed the machine.
func (m *machine) isRemoved() bool {
	entry := m.registerEntry()
	return entry.ID != "" && !entry.Belongs()
}

// registerEntry returns this machine's entry in the office's register, or the zero value.
func (m *machine) registerEntry() machines.Machine {
	register := m.site.currentLedger().register()
	entry, _ := register.Machine(machines.ID(m.id))
	return entry
}

// status describes the member for a report.
func (m *machine) status() string {
	if fault := m.fault.Load(); fault != nil && m.running.Load() == nil {
		return fault.Error()
	}
	return fmt.Sprintf("%+v", m.memberView().beat)
}

// stop shuts the machine down cleanly.
func (m *machine) stop() { m.switchOff("is switched off", (*member.Member).Close) }

// kill stops the member abruptly; peers see its connections close.
func (m *machine) kill() { m.switchOff("stops dead", (*member.Member).Drop) }

// cutPower simulates a power cut: peers see only silence.
func (m *machine) cutPower() {
	m.site.setCutOff(m.host, true)
	m.kill()
}

// boot brings the machine back. Connections from before are broken.
func (m *machine) boot() {
	m.site.lan.Reset(func(a, b string) bool { return a == m.host || b == m.host })
	m.site.setCutOff(m.host, false)
	m.start()
}

// switchOff ends the member with stopMember if the machine is on. description goes into the
// journal.
func (m *machine) switchOff(description string, stopMember func(*member.Member)) {
	if up := m.uptime; up != nil {
		m.site.logf("%s %s", m.name, description)
		m.uptime = nil
		up.stopMember = stopMember
		up.off()
		up.done.Wait()
	}
}

// checkState compares the running member's state with the log.
func (m *machine) checkState() {
	if frame, ok := m.fetchState(); ok {
		m.watcher.Load().checkState(frame)
	}
}

// fetchState returns the frame with the running member's whole state.
func (m *machine) fetchState() (cluster.Frame, bool) {
	f, err := m.watcher.Load().fetch()
	if err != nil && !m.isRemoved() { // the leader may have removed it just now, for its successor
		m.site.failf("%s does not show its state: %w", m.name, err)
	}
	return f, err == nil
}
