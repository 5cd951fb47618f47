package sim

import (
	"fmt"
	"sync"
	"time"

	"okienko/cluster/joining"
	"okienko/office"
)

// verdict holds the first violation, which ends the run.
type verdict struct {
	once  sync.Once
	wrong error
	found chan struct{} // closed once wrong is set
}

func newVerdict() *verdict { return &verdict{found: make(chan struct{})} }

func (v *verdict) failf(format string, args ...any) {
	v.once.Do(func() {
		v.wrong = fmt.Errorf("at %s: %w", time.Now().UTC().Format(time.DateTime), fmt.Errorf(format, args...))
		close(v.found)
	})
}

// violation returns the first violation, or nil.
func (v *verdict) violation() error {
	select {
	case <-v.found:
		return v.wrong
	default:
		return nil
	}
}

// life names an incarnation of the office. Each recovery and each restore begins one, with a log of its own.
type life struct {
	number  int
	machine string
}

func lifeOf(in joining.Incarnation) life { return life{in.Number, in.Machine} }

// lifeIn returns the life that a state belongs to.
func lifeIn(s *office.State) life {
	if s.Machines.Incarnation == 0 {
		return life{}
	}
	in, _ := joining.ParseIncarnation(s.Machines.Proof) // a member has parsed it before
	return lifeOf(in)
}

// promise is what a recovery or restore has said that it keeps of an earlier life.
type promise struct {
	words string
	from  *ledger
	keeps func(point) bool
}

// books holds a ledger for each life of the office.
type books struct {
	*verdict

	mu       sync.Mutex // guards what follows
	ledgers  []*ledger  // in the order in which their lives were first seen
	promised *promise
}

func newBooks() *books {
	v := newVerdict()
	return &books{verdict: v, ledgers: []*ledger{newLedger(v, life{}, nil)}}
}

// of returns the ledger of a life.
func (b *books) of(one life) *ledger {
	b.mu.Lock()
	defer b.mu.Unlock()
	for _, l := range b.ledgers {
		if l.life == one {
			return l
		}
	}
	if b.promised == nil {
		b.failf("incarnation %d has begun on %s, and nobody asked for it", one.number, one.machine)
	}
	l := newLedger(b.verdict, one, b.promised)
	b.ledgers, b.promised = append(b.ledgers, l), nil
	return l
}

// expect announces the next life.
func (b *books) expect(p promise) {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.promised = &p
}

func (b *books) all() []*ledger {
	b.mu.Lock()
	defer b.mu.Unlock()
	return b.ledgers
}

// present returns the ledger of the life that was begun last.
func (b *books) present() *ledger { all := b.all(); return all[len(all)-1] }

// answered reports whether the log of any life gave a command this answer.
func (b *books) answered(id commandID, a office.Answer) bool {
	for _, l := range b.all() {
		if l.answered(id, a) {
			return true
		}
	}
	return false
}

// reborn reports whether anybody has begun a recovery or a restore.
func (b *books) reborn() bool {
	b.mu.Lock()
	defer b.mu.Unlock()
	return b.promised != nil || len(b.ledgers) > 1
}
