package member

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"sync"
	"sync/atomic"
	"time"

	"github.com/hashicorp/raft"

	"okienko/cluster"
	"okienko/cluster/internal/blob"
	"okienko/cluster/member/internal/store"
	"okienko/office"
	"okienko/office/machines"
	"okienko/office/queue"
)

// fsm is the office as Raft's state machine. It applies committed entries, streams them to
// windows, and writes and reads snapshots.
type fsm struct {
	stream           *stream
	onBroken         func(error)           // called once when an entry cannot be applied
	onRegisterChange func(*machines.State) // called when the register changes; must be quick
	onCommit         func(*raft.Log)       // if set, is called with each entry before it is applied

	lastEntry atomic.Pointer[raft.Log] // the last entry applied; nil if the state is just a snapshot
	lastIndex atomic.Uint64            // a copy of index, for readers that must not wait for mu
	isTooOld  atomic.Bool              // the state has stopped at an unknown command

	mu          sync.Mutex // guards what follows
	state       *office.State
	index       uint64       // the index of the last entry applied
	raftIndex   uint64       // the last index that raft passed to Apply; behind index after a replay
	stuckErr    error        // set once nothing can be applied any more
	sums        []pendingSum // the latest checksums of the state, oldest first
	encodedSize int          // the size of the last encoded state, as a hint for the next

	checksumPeriodStart time.Time // start of the period in which the last checksum was due

	checksumInterval uint64      // entries between checksums; never changed
	blobs            *blob.Store // never changed once entries are applied

	copyMu    sync.Mutex // guards what follows; taken before mu
	stateCopy stateCopy
}

// stateCopy caches the compressed state for new windows. Many connect at once when the power or a
// member comes back, and they share one copy.
type stateCopy struct {
	index  uint64
	packed []byte
}

// maxCopyLag is how many entries the cached copy may lag. A window applies that many faster than a
// busy day's state can be encoded.
const maxCopyLag = 512

// errTooOld is the result of entries that this program is too old to apply.
var errTooOld = errors.New("the log holds a command that is newer than this program")

func newFSM(onBroken func(error), onRegisterChange func(*machines.State)) *fsm {
	return &fsm{
		stream:           newStream(),
		onBroken:         onBroken,
		onRegisterChange: onRegisterChange,
		state:            office.New(),
		checksumInterval: defaultChecksumInterval,
	}
}

// Apply applies one log entry, which holds one or more commands, and returns a []office.Step.
// Entries already replayed at start-up are skipped; nobody is waiting for their answers.
func (f *fsm) Apply(entry *raft.Log) any {
	if f.onCommit != nil {
		f.onCommit(entry)
	}

	f.mu.Lock()
	defer f.mu.Unlock()
	f.raftIndex = entry.Index
	if entry.Index <= f.index {
		return nil
	}
	return f.apply(entry)
}

// Replay applies an entry that raft has not asked for yet.
func (f *fsm) Replay(entry *raft.Log) {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.apply(entry)
}

// apply applies an entry, and returns either a []office.Step with the result of each command, or an
// error. The caller holds mu.
func (f *fsm) apply(entry *raft.Log) any {
	if f.stuckErr != nil {
		return f.stuckErr
	}

	batch, err := cluster.DecodeBatch(entry.Data)
	if err != nil {
		// Continuing would fork the office. This member stops; the others carry on.
		f.stuckErr = fmt.Errorf("entry %d: %w", entry.Index, err)
		f.onBroken(f.stuckErr)
		return f.stuckErr
	}

	steps := make([]office.Step, len(batch))
	registerChanged := false
	sealed := false
	for i, e := range batch {
		if seals := f.storeSealedDay(e.Command); seals {
			sealed = true
		}
		steps[i] = f.state.Apply(e)
		if _, changesRegister := e.Command.(machines.Command); changesRegister {
			registerChanged = true
		}
	}

	if registerChanged {
		f.onRegisterChange(&f.state.Machines)
	}

	f.setIndex(entry.Index)
	f.lastEntry.Store(entry)
	f.checksum(entry.Index, sealed)
	f.stream.append(streamEntry{index: entry.Index, time: f.state.Queue.Now, data: entry.Data})

	if f.isTooOld.Load() {
		return errTooOld // a newer member must answer
	}
	return steps
}

// setIndex records the entry that the state has reached. The caller holds mu.
func (f *fsm) setIndex(index uint64) {
	_, stopped := f.state.Stopped()
	f.isTooOld.Store(stopped)
	f.index = index
	f.lastIndex.Store(index)
}

// Snapshot copies the state. It fails if this program is too old for the log, since the commands
// it could not apply would be lost for ever.
func (f *fsm) Snapshot() (raft.FSMSnapshot, error) {
	f.mu.Lock()
	defer f.mu.Unlock()

	if kind, stopped := f.state.Stopped(); stopped {
		return nil, fmt.Errorf("no snapshot: command %s is newer than this program", kind)
	}
	if f.stuckErr != nil {
		return nil, f.stuckErr
	}
	if f.raftIndex < f.index {
		return nil, errors.New("no snapshot: raft has not caught up with what was replayed")
	}

	_, body, err := f.encode()
	return body, err
}

// Restore replaces the state by a snapshot.
func (f *fsm) Restore(r io.ReadCloser) error {
	defer r.Close()
	index, state, err := store.DecodeSnapshot(r)
	if err == nil {
		f.Replace(index, state)
	}
	return err
}

// Replace replaces the state by the one after the entry at index.
func (f *fsm) Replace(index uint64, state *office.State) {
	f.mu.Lock()
	defer f.mu.Unlock()

	f.state = state
	f.setIndex(index)
	f.raftIndex = index
	f.lastEntry.Store(nil)

	f.onRegisterChange(&f.state.Machines)
	f.stream.reset(index, state.Queue.Now)
}

// copyState returns the compressed state and the index of its last entry. The copy may lag
// slightly, but not behind minIndex; the stream holds the rest.
func (f *fsm) copyState(minIndex uint64) (uint64, []byte, error) {
	f.copyMu.Lock()
	defer f.copyMu.Unlock()

	isCopyUsable := f.stateCopy.packed != nil && f.stateCopy.index >= minIndex &&
		f.stream.isWithin(f.stateCopy.index, maxCopyLag)
	if isCopyUsable {
		return f.stateCopy.index, f.stateCopy.packed, nil
	}

	index, body, err := f.encodeUnlessStuck()
	if err != nil {
		return 0, nil, err
	}
	f.stateCopy = stateCopy{index, cluster.PackState(body.State())}
	return f.stateCopy.index, f.stateCopy.packed, nil
}

// clone returns a copy of the state that shares nothing with it.
func (f *fsm) clone() (*office.State, error) {
	_, body, err := f.encodeUnlessStuck()
	if err != nil {
		return nil, err
	}
	_, state, err := store.DecodeSnapshot(bytes.NewReader(body))
	return state, err
}

// encodeUnlessStuck is encode for callers that do not hold mu. It fails if an entry could not be
// applied.
func (f *fsm) encodeUnlessStuck() (uint64, store.Snapshot, error) {
	f.mu.Lock()
	defer f.mu.Unlock()
	if f.stuckErr != nil {
		return 0, nil, f.stuckErr
	}
	return f.encode()
}

// encode returns the state as a snapshot holds it, and its index. The caller holds mu.
func (f *fsm) encode() (uint64, store.Snapshot, error) {
	body, err := store.EncodeSnapshot(f.index, f.state, f.encodedSize)
	f.encodedSize = len(body)
	return f.index, body, err
}

// withState calls read with the state, for reading. It must be quick, as it blocks the log.
func (f *fsm) withState(read func(*office.State)) {
	f.mu.Lock()
	defer f.mu.Unlock()
	read(f.state)
}

// unknownCommand returns the kind of command that this program is too old to apply, or "".
func (f *fsm) unknownCommand() string {
	f.mu.Lock()
	defer f.mu.Unlock()
	kind, _ := f.state.Stopped()
	return kind
}

// level returns the feature level that all members support, which governs the next command. It is
// 1 until there is a register.
func (f *fsm) level() int {
	f.mu.Lock()
	defer f.mu.Unlock()
	return max(1, f.state.Machines.Level)
}

// applied returns the index of the last applied entry and the time of its last command.
func (f *fsm) applied() (uint64, queue.Moment) {
	f.mu.Lock()
	defer f.mu.Unlock()
	return f.index, f.state.Queue.Now
}
