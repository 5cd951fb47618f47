package sim

import (
	"bytes"
	"cmp"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"okienko/cluster"
	"okienko/office"
	"okienko/office/machines"
	"okienko/office/queue"
)

// maxEntries is the number of entries that the ledger retains. Older ones are no longer needed, and
// memory must not grow in a long run.
const maxEntries = 8_000

// invariantInterval is the number of entries between two checks of the invariants.
const invariantInterval = 16

// ledger is the simulation's reference copy of one incarnation's log. (Each rescue and each restore
// begins a new incarnation, with a new ledger.) Every member has a watcher that reads its log. The
// first watcher that sees an entry appends it, and the ledger replays it with the real rules.
// Entries from the other members, whole states, and the windows' states and answers are all
// compared with the ledger.
type ledger struct {
	*verdict
	incarnation incarnation
	firstSeen   queue.Moment // when the incarnation was first seen
	promised    *promise     // what its first state must hold; nil for the first incarnation

	clocksAreWrong atomic.Bool // all clocks are wrong, so the office's time may go back

	mu        sync.Mutex // guards what follows
	entries   []entry
	base      uint64 // entries up to this index are unknown
	gaps      []gap
	last      uint64 // the index of the newest entry
	state     *office.State
	positions map[fingerprint]statePosition // where each state occurs in the log
	applied   appliedCommands

	commandCount    uint64 // commands applied
	repeats         int    // commands that came more than once
	tickets         int    // tickets issued
	lastClosedDate  string // the date of the day that was closed last
	fullComparisons int    // states compared in full
	lookups         int    // states of windows looked up
}

// gap is a period of the office's time whose entries no watcher saw.
type gap struct{ from, to queue.Moment }

// entry is a committed log entry, with the fingerprint of the state after it.
type entry struct {
	index       uint64
	data        []byte
	fingerprint fingerprint
	at          time.Time // when a watcher saw it first
	ahead       bool      // the entry's time was still in the future then
}

// statePosition is a state's position in the log.
type statePosition struct {
	index  uint64
	digest digest // zero unless the fingerprint is sampled
}

func newLedger(v *verdict, in incarnation, promised *promise) *ledger {
	return &ledger{
		verdict:     v,
		incarnation: in,
		firstSeen:   queue.At(time.Now()),
		promised:    promised,
		state:       office.New(),
		positions:   make(map[fingerprint]statePosition),
		applied:     newAppliedCommands(),
	}
}

// checkEntry checks and records an entry of a member's log. previous is the index of that member's
// previous entry.
func (l *ledger) checkEntry(memberName string, previous, index uint64, data []byte) {
	l.mu.Lock()
	defer l.mu.Unlock()
	switch i, known := l.find(index); {
	case index <= previous:
		l.failf("the log of %s goes back from %d to %d", memberName, previous, index)
	case index <= l.base: // too old to compare
	case known && !bytes.Equal(l.entries[i].data, data):
		l.failf("entry %d of %s differs from that of the other members", index, memberName)
	case index <= l.last && !known:
		l.failf("%s has an entry %d that others do not have", memberName, index)
	case l.hasEntryBetween(previous, index):
		l.failf("the log of %s goes from %d to %d, and others have something between", memberName, previous, index)
	case !known:
		l.append(index, data)
	}
}

// find returns an entry's position, or its insertion point, and whether it exists.
func (l *ledger) find(index uint64) (int, bool) {
	return slices.BinarySearchFunc(l.entries, index, func(e entry, i uint64) int { return cmp.Compare(e.index, i) })
}

// hasEntryBetween reports whether the ledger has an entry strictly between two indexes. The indexes
// of entries need not be consecutive, so a jump alone proves no loss. It returns false if before is
// older than the entries that the ledger retains.
func (l *ledger) hasEntryBetween(before, index uint64) bool {
	i, _ := l.find(before + 1)
	return before >= l.base && i < len(l.entries) && l.entries[i].index < index
}

// append replays a new entry, checks the result, and adds the entry to the ledger.
func (l *ledger) append(index uint64, data []byte) {
	batch, err := cluster.DecodeBatch(data)
	if err != nil {
		l.failf("entry %d cannot be read: %w", index, err)
		return
	}

	before := l.state.Queue.Now
	for _, e := range batch {
		step := l.state.Apply(e)
		l.commandCount++
		if err := l.applied.record(logPosition{index, l.state.Queue.Now}, e, step); err != nil {
			l.failf("entry %d: %w", index, err)
		}
		if step.Repeat {
			l.repeats++
		} else {
			l.countEvents(step.Events())
		}
	}

	switch at := l.state.Queue.Now; {
	case at < before && !l.wasAhead() && !l.clocksAreWrong.Load():
		l.failf("entry %d takes the office's time back from %v to %v", index, before.Time(), at.Time())
	case len(l.entries)%invariantInterval == 0:
		l.checkInvariants()
	}

	l.last = index
	key := fingerprintOf(l.state)
	l.entries = append(l.entries, entry{
		index:       index,
		data:        data,
		fingerprint: key,
		at:          time.Now(),
		ahead:       l.state.Queue.Now > queue.At(time.Now()),
	})

	// An entry that changes nothing repeats the previous fingerprint. Keep the earliest position.
	if _, known := l.positions[key]; !known {
		l.positions[key] = statePosition{index, l.sampledDigest(key)}
	}

	for len(l.entries) > maxEntries {
		l.drop(l.entries[0])
		l.entries = l.entries[1:]
	}
}

// wasAhead reports whether the last entry may have had a time in the future. Only then may the next
// entry set the office's time back.
func (l *ledger) wasAhead() bool {
	return len(l.entries) == 0 || l.entries[len(l.entries)-1].ahead
}

// countEvents counts tickets and records closed days.
func (l *ledger) countEvents(events []queue.Event) {
	for _, e := range events {
		switch e := e.(type) {
		case queue.TicketIssued:
			l.tickets++
		case queue.DayClosed:
			l.lastClosedDate = e.Date
		}
	}
}

func (l *ledger) drop(e entry) {
	l.base = e.index
	if l.positions[e.fingerprint].index == e.index {
		delete(l.positions, e.fingerprint)
	}
}

// sampledDigest returns the digest of the ledger's state if its fingerprint is sampled, and otherwise zero.
func (l *ledger) sampledDigest(key fingerprint) digest {
	if !key.isSampled() {
		return digest{}
	}
	d, err := digestOf(l.state)
	if err != nil {
		l.failf("the state cannot be encoded: %w", err)
	}
	return d
}

// lookup is the result of searching the log for a state.
type lookup int

// The lookup results.
const (
	notYetSeen lookup = iota // a window may get an entry before the watchers
	inLog                    // the state is in the log
	inGap                    // from a period that no watcher saw
)

// locate finds a state in the log.
func (l *ledger) locate(s seenState) (statePosition, lookup) {
	l.mu.Lock()
	defer l.mu.Unlock()
	p, known := l.positions[s.fingerprint]
	switch {
	case known:
		l.lookups++
		return p, inLog
	case slices.ContainsFunc(l.gaps, func(g gap) bool { return g.from <= s.now && s.now <= g.to }):
		return p, inGap
	}
	return p, notYetSeen
}

// checkState compares a member's whole state at an index with the replay of the log. It modifies
// the state, and may keep it.
func (l *ledger) checkState(memberName string, index uint64, s *office.State) {
	l.mu.Lock()
	defer l.mu.Unlock()
	switch {
	case index > l.last:
		l.adopt(memberName, index, s)
		return
	case index < l.base:
		return // older than what is remembered
	}

	// Bring the member's state up to the ledger's last entry.
	from, _ := l.find(index + 1)
	for _, e := range l.entries[from:] {
		batch, _ := cluster.DecodeBatch(e.data) // it was read before
		for _, one := range batch {
			s.Apply(one)
		}
	}

	got, err := digestOf(s)
	want, wantErr := digestOf(l.state)
	l.fullComparisons++
	if err != nil || wantErr != nil || got != want {
		l.failf("the state of %s at %d, brought to %d, differs from the replay of the log: got %s, want %s",
			memberName, index, l.last, fingerprintOf(s), fingerprintOf(l.state))
	}
}

// adopt continues the ledger from a state whose last entries no watcher saw. That happens with the
// first state of an incarnation, and if all members stopped just as they committed an entry. The
// state must contain everything that came before it.
func (l *ledger) adopt(memberName string, index uint64, state *office.State) {
	// A ledger without entries gets the first state after a rescue or restore. That state must have
	// what the user was promised of the earlier incarnation.
	if p := l.promised; p != nil && l.last == 0 {
		if err := p.from.checkKept(state, p.keeps); err != nil {
			l.failf("%s, but %w", p.description, err)
		}
	}

	err := l.applied.checkKept(state, func(logPosition) bool { return true })
	if err == nil {
		err = l.applied.adopt(index, state)
	}
	if err != nil {
		l.failf("the state of %s at %d does not follow from the log: %w", memberName, index, err)
	}

	// A window may show states from the unseen entries, which cannot be checked. Record their
	// period. The office's time may have gone back in it, hence min and max.
	l.gaps = append(l.gaps, gap{min(l.state.Queue.Now, state.Queue.Now), max(l.state.Queue.Now, state.Queue.Now)})
	l.state = state
	l.entries = nil
	l.base = index
	l.last = index
	if key := fingerprintOf(state); l.positions[key] == (statePosition{}) {
		l.positions[key] = statePosition{index, l.sampledDigest(key)}
	}
	l.checkInvariants()
}

// checkKept checks that a state of a later incarnation has everything of this one that mustKeep selects.
func (l *ledger) checkKept(s *office.State, mustKeep func(logPosition) bool) error {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.applied.checkKept(s, mustKeep)
}

// withState calls f with the state after the last entry. f must not keep the state.
func (l *ledger) withState(f func(*office.State)) {
	l.mu.Lock()
	defer l.mu.Unlock()
	f(l.state)
}

// register returns a copy of the office's list of machines.
func (l *ledger) register() (r machines.State) {
	l.withState(func(s *office.State) { r = registerOf(s) })
	return r
}

func registerOf(s *office.State) machines.State {
	r := s.Machines
	r.Machines, r.Authorities = slices.Clone(r.Machines), slices.Clone(r.Authorities)
	return r
}

// nextCommitTime returns when the first entry after index was seen committed, if there is one.
func (l *ledger) nextCommitTime(index uint64) (time.Time, bool) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if i, _ := l.find(index + 1); i < len(l.entries) {
		return l.entries[i].at, true
	}
	return time.Time{}, false
}

// lastIndex returns the last entry's index.
func (l *ledger) lastIndex() uint64 {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.last
}

// checkInvariants checks that no ticket is at two desks, and that no two tickets share a number,
// apart from ended tickets of an earlier incarnation.
func (l *ledger) checkInvariants() {
	held := make(map[queue.TicketID]string)
	for _, d := range l.state.Queue.Desks {
		if d.Ticket == "" {
			continue
		}
		if other, twice := held[d.Ticket]; twice {
			l.failf("%s and %s hold the same ticket", d.ID, other)
		}
		held[d.Ticket] = string(d.ID)
	}

	numbers := make(map[string]bool, len(l.state.Queue.Tickets))
	for _, t := range l.state.Queue.Tickets {
		if numbers[t.Number()] {
			l.failf("two tickets of %s are %s", l.state.Queue.Day.Date, t.Number())
		}

		// An ended ticket of an earlier incarnation does not occupy its number: the series may have
		// wrapped around and given that number again.
		numbers[t.Number()] = t.Live() || !l.applied.inherited[t.ID]
	}
}

// hasAnswer reports whether the log gave a command this answer.
func (l *ledger) hasAnswer(id commandID, a office.Answer) bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.applied.hasAnswer(id, a)
}

// forget clears the answers and calls of a finished day.
func (l *ledger) forget() {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.applied.forget()
}
