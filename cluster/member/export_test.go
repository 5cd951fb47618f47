package member

import (
	"bytes"
	"context"
	"errors"
	"maps"
	"slices"
	"testing"
	"time"

	"github.com/hashicorp/raft"

	"okienko/cluster"
	"okienko/cluster/joining"
	"okienko/cluster/member/internal/logpos"
	"okienko/cluster/member/internal/store"
	"okienko/office"
	"okienko/office/history"
	"okienko/office/manifest"
	"okienko/office/wire"
)

// Connections returns the number of open connections.
func (m *Member) Connections() int {
	m.port.mu.Lock()
	defer m.port.mu.Unlock()
	return len(m.port.conns)
}

// Spoil changes the member's state outside the log, as faulty memory would.
func (m *Member) Spoil() {
	m.fsm.mu.Lock()
	defer m.fsm.mu.Unlock()
	m.fsm.state.Queue.LastCall += 7
}

// Become replaces the member's state outside the log.
func (m *Member) Become(s *office.State) {
	m.fsm.mu.Lock()
	defer m.fsm.mu.Unlock()
	m.fsm.state, m.fsm.stateCopy = s, stateCopy{}
	m.fsm.stream.reset(m.fsm.index, m.fsm.state.Queue.Now)
}

// HoldCopies blocks copying of the state until release is called.
func (m *Member) HoldCopies() (release func()) {
	m.fsm.copyMu.Lock()
	return m.fsm.copyMu.Unlock
}

// Age gives a new member the store of a long-running one: a snapshot of s, kept log entries that
// the snapshot covers, and the commands since.
func Age(c Config, s *office.State, kept int, since []office.Envelope) error {
	c = c.withDefaults()
	if err := store.Create(c.Dir, c.ID, logpos.At(1, uint64(kept)), s); err != nil {
		return err
	}

	aged, err := openStore(c, func(error) {})
	if err != nil {
		return err
	}
	defer aged.Close()

	var entries []*raft.Log
	for i := range kept + len(since) {
		b, err := wire.EncodeEnvelope(since[i%len(since)])
		if err != nil {
			return err
		}
		entries = append(entries, &raft.Log{Index: uint64(i + 1), Term: 1, Type: raft.LogCommand, Data: cluster.EncodeBatch([][]byte{b})})
		if len(entries) == 512 || i+1 == kept+len(since) {
			if err := aged.Logs().StoreLogs(entries); err != nil {
				return err
			}
			entries = nil
		}
	}

	return errors.Join(aged.Logs().SetUint64([]byte("CurrentTerm"), 1), aged.NoteCommit(uint64(kept+len(since))))
}

// GoodDisk makes a member report a large, fast disk, so that it may vote however busy the real one is.
func GoodDisk(c *Config) {
	c.FreeSpace = func(string) (uint64, error) { return 100 << 30, nil }
	c.probeDisk = func(string) (time.Duration, error) { return time.Millisecond, nil }
}

// HoldWrites makes a member's disk writes block for as long as hold does.
func HoldWrites(c *Config, hold func()) { c.beforeStore = func([]*raft.Log) { hold() } }

// BeforeStoring has a member call f with each command before it writes, and so acknowledges, its entry.
func BeforeStoring(c *Config, f func(office.Command)) {
	c.beforeStore = func(entries []*raft.Log) {
		for _, entry := range entries {
			if entry.Type != raft.LogCommand {
				continue
			}
			batch, _ := cluster.DecodeBatch(entry.Data) // the leader has just encoded it
			for _, e := range batch {
				f(e.Command)
			}
		}
	}
}

// Pass submits an envelope unchanged, skipping the check of its machine's rights.
func (m *Member) Pass(ctx context.Context, e office.Envelope) (cluster.Frame, bool) {
	return m.submitWithTimeout(ctx, e)
}

// DayFile reads the file of a sealed day on this machine.
func (m *Member) DayFile(seal history.Seal) ([]byte, error) {
	a, err := manifest.ParseSum(seal.Sum)
	if err != nil {
		return nil, err
	}
	return m.blobs.Get(a)
}

// LoseDay deletes a sealed day's file and the data derived from it.
func (m *Member) LoseDay(seal history.Seal) error {
	a, err := manifest.ParseSum(seal.Sum)
	if err != nil {
		return err
	}
	m.summaries.Forget(a)
	return m.blobs.Drop(a)
}

// RecoverInSteps is like Recover but calls step before each step.
func RecoverInSteps(c Config, in joining.Incarnation, step func(string)) error {
	_, err := carryOut(c.withDefaults(), in, step)
	return err
}

// Topics returns what the member can be asked about.
func (m *Member) Topics() []string { return slices.Collect(maps.Keys(m.questions)) }

// ClaimsClosed reports whether the member has begun to shut down, and claims no more mail.
func (m *Member) ClaimsClosed() bool { return m.mailer.IsFinishing() }

// ForgetATicket removes a ticket from the state, if it has any, outside the log.
func (m *Member) ForgetATicket() {
	m.fsm.withState(func(s *office.State) { s.Queue.Tickets = s.Queue.Tickets[:max(0, len(s.Queue.Tickets)-1)] })
}

// SealedDays returns the number of sealed days in the member's own state.
func (m *Member) SealedDays() (n int) {
	m.fsm.withState(func(s *office.State) { n = len(s.History.Sealed) })
	return n
}

// HearOwnIncarnation tells the member of its incarnation as if that were new, and reports whether it fails.
func (m *Member) HearOwnIncarnation() (fails bool) {
	m.onNewerIncarnation(m.cfg.Identity.Incarnation())
	return m.failing.Load()
}

// HearSide tells the member what another has said of itself, and whether that one refuses it.
func (m *Member) HearSide(s cluster.Side, refuses bool) {
	if refuses {
		s.Refuses = map[string]string{m.cfg.ID: m.cfg.Identity.Process.Life}
	}
	entry, _ := m.directory.Machine(s.Machine)
	m.compareSides(s, cluster.Peer{Machine: entry.ID, Key: entry.Key})
}

// IsElected reports whether raft has made the member its leader.
func (m *Member) IsElected() bool { return m.isLeader() }

// ActTooOld makes the member behave as if its program were too old for the log, until it applies
// another command.
func (m *Member) ActTooOld() { m.fsm.isTooOld.Store(true) }

// LastIndex returns the index of the last entry in the log.
func (m *Member) LastIndex() uint64 { return m.raft.LastIndex() }

// Term returns raft's term.
func (m *Member) Term() uint64 { return m.raft.CurrentTerm() }

// LogHolds reports whether a text is in an entry of the log, committed or not.
func (m *Member) LogHolds(text string) bool {
	var entry raft.Log
	for i := m.raft.LastIndex(); m.store.Logs().GetLog(i, &entry) == nil; i-- {
		if bytes.Contains(entry.Data, []byte(text)) {
			return true
		}
	}
	return false
}

// HoldEntries delays all that a leader sends but heartbeats, for as long as hold blocks.
func HoldEntries(c *Config, hold func()) { c.beforeSend = hold }

// Propose hands a command to raft as if this member had just found that it leads.
func (m *Member) Propose(e office.Envelope, answered func()) {
	entry, sent, _ := m.encodeEntry([]submission{{e, func(cluster.Frame) { answered() }}})
	m.propose(entry, sent)
}

// AdoptTerm moves the member to a term, as years of elections would.
func (m *Member) AdoptTerm(term uint64) { m.net.AdoptTerm(term) }

// CheckBeforeSending runs the check that precedes each request of a leader to another member.
func (m *Member) CheckBeforeSending(id string) error { return guard{m}.CheckSending(id) }

// OwnStored returns what the member would say of its log, without the cost of a connection.
func (m *Member) OwnStored(t *testing.T) cluster.Stored {
	t.Helper()
	s, err := m.storedLog()
	if err != nil {
		t.Fatal(err)
	}
	return s
}

// RunID returns the ID of this run of the member.
func (m *Member) RunID() string { return m.cfg.Identity.Process.Life }

// WriteBarrier adds an entry without a command to a leader's log, and waits until it is applied.
func (m *Member) WriteBarrier(ctx context.Context) error { return m.barrier(ctx) }

// FirstIndex returns the index of the first entry that the log still has.
func (m *Member) FirstIndex() uint64 {
	first, _ := m.store.Logs().FirstIndex() // zero after an error
	return first
}
