package sim

import (
	"bytes"
	"cmp"
	"slices"
	"sync"
	"time"

	"okienko/cluster"
	"okienko/office"
	"okienko/office/machines"
	"okienko/office/queue"
)

// kept is the number of entries that the ledger retains. Older ones are no longer needed, and
// memory must not grow in a long run.
const kept = 8_000

// ledger is the log of one life as the watchers saw it, and the state from replaying it.
type ledger struct {
	*verdict
	life     life
	born     queue.Moment // when it was first seen
	promised *promise     // what its first state must hold; nil for the first life

	mu      sync.Mutex // guards what follows
	entries []entry
	base    uint64 // entries up to this index are unknown
	gaps    []gap
	last    uint64
	state   *office.State
	places  map[mark]place
	done    done

	total   uint64 // commands applied
	repeats int    // commands that came more than once
	tickets int
	closed  string // the date of the day that was closed last
	whole   int    // states compared in full
	seen    int    // states of windows looked up
}

// gap is a period of the office's time whose entries no watcher saw.
type gap struct{ from, to queue.Moment }

type entry struct {
	index uint64
	data  []byte
	mark  mark
	at    time.Time // when a watcher saw it first
	ahead bool      // the office's time was later than that
}

// place is a state's position in the log.
type place struct {
	index  uint64
	digest digest // when the mark is sampled
}

func newLedger(v *verdict, of life, p *promise) *ledger {
	return &ledger{verdict: v, life: of, born: queue.At(time.Now()), promised: p, state: office.New(), places: make(map[mark]place), done: newDone()}
}

// entry checks and records an entry of a member's log. before is the index of that member's
// previous entry.
func (l *ledger) entry(who string, before, index uint64, data []byte) {
	l.mu.Lock()
	defer l.mu.Unlock()
	switch i, known := l.find(index); {
	case index <= before:
		l.failf("the log of %s goes back from %d to %d", who, before, index)
	case index <= l.base:
	case known && !bytes.Equal(l.entries[i].data, data):
		l.failf("entry %d of %s is not the one that others have", index, who)
	case index <= l.last && !known:
		l.failf("%s has an entry %d that others do not have", who, index)
	case l.between(before, index):
		l.failf("the log of %s goes from %d to %d, and others have something between", who, before, index)
	case !known:
		l.append(index, data)
	}
}

// find returns an entry's position, or its insertion point, and whether it exists.
func (l *ledger) find(index uint64) (int, bool) {
	return slices.BinarySearchFunc(l.entries, index, func(e entry, i uint64) int { return cmp.Compare(e.index, i) })
}

// between reports whether the ledger has an entry strictly between two indexes.
func (l *ledger) between(before, index uint64) bool {
	i, _ := l.find(before + 1)
	return before >= l.base && i < len(l.entries) && l.entries[i].index < index
}

func (l *ledger) append(index uint64, data []byte) {
	batch, err := cluster.DecodeBatch(data)
	if err != nil {
		l.failf("entry %d cannot be read: %w", index, err)
		return
	}
	before := l.state.Queue.Now
	for _, e := range batch {
		step := l.state.Apply(e)
		l.total++
		if err := l.done.step(point{index, l.state.Queue.Now}, e, step); err != nil {
			l.failf("entry %d: %w", index, err)
		}
		if step.Repeat {
			l.repeats++
		} else {
			l.note(step.Events())
		}
	}
	switch at := l.state.Queue.Now; {
	case at < before && !l.wasAhead():
		l.failf("entry %d takes the office's time back from %v to %v", index, before.Time(), at.Time())
	case len(l.entries)%16 == 0:
		l.checkInvariants()
	}
	l.last = index
	m := markOf(l.state)
	l.entries = append(l.entries, entry{index, data, m, time.Now(), l.state.Queue.Now > queue.At(time.Now())})
	if _, known := l.places[m]; !known {
		l.places[m] = place{index, l.sample(m)}
	}
	for len(l.entries) > kept {
		l.drop(l.entries[0])
		l.entries = l.entries[1:]
	}
}

// wasAhead reports whether the last entry may bear a time that had not come yet. Only such a time may be
// corrected.
func (l *ledger) wasAhead() bool {
	return len(l.entries) == 0 || l.entries[len(l.entries)-1].ahead
}

// note counts tickets and records closed days.
func (l *ledger) note(events []queue.Event) {
	for _, e := range events {
		switch e := e.(type) {
		case queue.TicketIssued:
			l.tickets++
		case queue.DayClosed:
			l.closed = e.Date
		}
	}
}

func (l *ledger) drop(e entry) {
	l.base = e.index
	if l.places[e.mark].index == e.index {
		delete(l.places, e.mark)
	}
}

func (l *ledger) sample(m mark) digest {
	if !m.sampled() {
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
	notYet  lookup = iota // a window may get an entry before the watchers
	found                 // the state is in the log
	unknown               // from a period that no watcher saw
)

// place finds a state in the log.
func (l *ledger) place(s seen) (place, lookup) {
	l.mu.Lock()
	defer l.mu.Unlock()
	p, known := l.places[s.mark]
	switch {
	case known:
		l.seen++
		return p, found
	case slices.ContainsFunc(l.gaps, func(g gap) bool { return g.from <= s.now && s.now <= g.to }):
		return p, unknown
	}
	return p, notYet
}

// member compares a whole state of a member with the replay of the log.
func (l *ledger) member(who string, index uint64, s *office.State) {
	l.mu.Lock()
	defer l.mu.Unlock()
	switch {
	case index > l.last:
		l.adopt(who, index, s)
		return
	case index < l.base:
		return // older than what is remembered
	}
	from, _ := l.find(index + 1)
	for _, e := range l.entries[from:] {
		batch, _ := cluster.DecodeBatch(e.data) // it was read before
		for _, one := range batch {
			s.Apply(one)
		}
	}
	got, err := digestOf(s)
	want, wrong := digestOf(l.state)
	if l.whole++; err != nil || wrong != nil || got != want {
		l.failf("the state of %s at %d, brought to %d, is not what the log comes to: %s and not %s", who, index, l.last, markOf(s), markOf(l.state))
	}
}

// adopt goes on from a state whose last entries no watcher saw: a life's first, or one after all members
// stopped just as they committed. It must hold all that came before.
func (l *ledger) adopt(who string, index uint64, s *office.State) {
	if p := l.promised; p != nil && l.last == 0 {
		if err := p.from.keptIn(s, p.keeps); err != nil {
			l.failf("%s, but %w", p.words, err)
		}
	}
	err := l.done.keptIn(s, func(point) bool { return true })
	if err == nil {
		err = l.done.adopt(index, s)
	}
	if err != nil {
		l.failf("the state of %s at %d does not follow from the log: %w", who, index, err)
	}
	l.gaps = append(l.gaps, gap{min(l.state.Queue.Now, s.Queue.Now), max(l.state.Queue.Now, s.Queue.Now)})
	l.state, l.base, l.last, l.entries = s, index, index, nil
	if m := markOf(s); l.places[m] == (place{}) {
		l.places[m] = place{index, l.sample(m)}
	}
	l.checkInvariants()
}

// keptIn checks that a state of a later life has all of this one that is due.
func (l *ledger) keptIn(s *office.State, due func(point) bool) error {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.done.keptIn(s, due)
}

// look calls f with the state that the log has come to.
func (l *ledger) look(f func(*office.State)) {
	l.mu.Lock()
	defer l.mu.Unlock()
	f(l.state)
}

// register returns a copy of the office's list of machines.
func (l *ledger) register() (r machines.State) {
	l.look(func(s *office.State) { r = registerOf(s) })
	return r
}

func registerOf(s *office.State) machines.State {
	r := s.Machines
	r.Machines, r.Authorities = slices.Clone(r.Machines), slices.Clone(r.Authorities)
	return r
}

// behind returns when the first entry after index was seen committed, if there is one.
func (l *ledger) behind(index uint64) (time.Time, bool) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if i, _ := l.find(index + 1); i < len(l.entries) {
		return l.entries[i].at, true
	}
	return time.Time{}, false
}

// newest returns the last entry's index.
func (l *ledger) newest() uint64 {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.last
}

// checkInvariants checks invariants that must hold after every command. It runs only periodically.
func (l *ledger) checkInvariants() {
	held := make(map[queue.TicketID]string)
	for _, d := range l.state.Queue.Desks {
		if d.Ticket == "" {
			continue
		}
		if other, twice := held[d.Ticket]; twice {
			l.failf("%s and %s have one ticket in hand", d.ID, other)
		}
		held[d.Ticket] = string(d.ID)
	}
	numbers := make(map[string]bool, len(l.state.Queue.Tickets))
	for _, t := range l.state.Queue.Tickets {
		if numbers[t.Number()] {
			l.failf("two tickets of %s are %s", l.state.Queue.Day.Date, t.Number())
		}
		numbers[t.Number()] = t.Live() || !l.done.inherited[t.ID]
	}
}

// answered reports whether the log gave a command this answer.
func (l *ledger) answered(id commandID, a office.Answer) bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.done.answered(id, a)
}

// forget clears the answers and calls of a finished day.
func (l *ledger) forget() {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.done.forget()
}
