package member

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"errors"
	"slices"
	"sync"
	"time"

	"okienko/cluster"
	"okienko/cluster/member/internal/fault"
	"okienko/cluster/member/internal/service"
	"okienko/cluster/member/internal/store"
	"okienko/office/wire"
)

// All members apply the same log, so their states must be equal. To catch a bug or faulty hardware,
// each member computes a checksum of its state at the same entries, and the leader compares them. A
// member that differs from the majority stops, and is reloaded from the others.

// By default a member checksums its state every defaultChecksumInterval entries. All members must use
// the same interval. Each keeps the last maxChecksums, so that lagging members can still be compared.
const (
	defaultChecksumInterval = 1000
	maxChecksums            = 8
)

// A state of more than manyTickets takes tens of milliseconds to checksum. A flood of commands
// therefore gets one checksum in each checksumPeriod of the log's time.
const (
	manyTickets    = 1000
	checksumPeriod = 5 * time.Second
)

// advanceChecksumSchedule records that an entry was applied, and reports whether the state after it is to be
// checksummed. The caller holds mu.
func (f *fsm) advanceChecksumSchedule(index uint64) (due bool) {
	if index%f.checksumInterval != 0 {
		return false
	}

	before := f.checksumPeriodStart
	f.checksumPeriodStart = f.state.Queue.Now.Time().Truncate(checksumPeriod)
	return len(f.state.Queue.Tickets) <= manyTickets || !f.checksumPeriodStart.Equal(before)
}

// checksum checksums the state when due, and after a day is sealed, since a member that produced a
// different file has forked. The schedule follows the log, so members checksum at the same entries;
// one that has just loaded a snapshot may add one. A state that has stopped because the program is too
// old is behind, not wrong, and gets no checksum. The caller holds mu.
func (f *fsm) checksum(index uint64, sealed bool) {
	if _, stopped := f.state.Stopped(); stopped {
		return
	}
	isDue := f.advanceChecksumSchedule(index)
	if !isDue && !sealed {
		return
	}

	// Only the capture needs the lock. The hash is computed in the background.
	state, err := wire.Capture(f.state)
	if err != nil {
		return // the next snapshot reports the error
	}
	sum := sync.OnceValues(func() (cluster.StateSum, error) {
		hash := sha256.New()
		err := state.Write(hash)
		return cluster.StateSum{Index: index, Sum: hex.EncodeToString(hash.Sum(nil))}, err
	})
	go sum() // the log goes on meanwhile

	f.sums = append(f.sums, sum)
	if len(f.sums) > maxChecksums {
		f.sums = f.sums[1:]
	}
}

// forgetChecksums drops the checksums of a state that a snapshot is about to replace. That state may
// have forked, and its checksums would then make the member seem damaged although it is not.
func (f *fsm) forgetChecksums() {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.sums = nil
}

// pendingSum returns a checksum, waiting for it if it is still being computed.
type pendingSum func() (cluster.StateSum, error)

// stateSums returns the latest checksums, oldest first.
func (f *fsm) stateSums() (sums []cluster.StateSum) {
	f.mu.Lock()
	pending := slices.Clone(f.sums)
	f.mu.Unlock()

	for _, wait := range pending {
		if sum, err := wait(); err == nil {
			sums = append(sums, sum)
		}
	}
	return sums
}

// checkpoint identifies checksums that can be compared. Another version of the program may encode
// the same state differently.
type checkpoint struct {
	index   uint64
	level   int
	version string
}

// findDivergent returns the machines whose state differs from that of the majority with their version.
// If there is no majority, all machines compared are returned as undecided.
func findDivergent(all []cluster.MachineHealth) (wrong, undecided []string) {
	votes := make(map[checkpoint]map[string][]string) // machine IDs by checkpoint and checksum
	for _, h := range all {
		for _, s := range h.StateSums {
			at := checkpoint{s.Index, h.Level, h.Version}
			if votes[at] == nil {
				votes[at] = make(map[string][]string)
			}
			votes[at][s.Sum] = append(votes[at][s.Sum], string(h.Machine))
		}
	}

	for _, sums := range votes {
		moreWrong, moreUndecided := findMinority(sums)
		wrong = append(wrong, moreWrong...)
		undecided = append(undecided, moreUndecided...)
	}

	slices.Sort(wrong)
	slices.Sort(undecided)
	return slices.Compact(wrong), slices.Compact(undecided)
}

// findMinority is like findDivergent, for one checkpoint. sums lists the machines for each
// checksum.
func findMinority(sums map[string][]string) (wrong, undecided []string) {
	if len(sums) < 2 {
		return nil, nil
	}
	total, largest := 0, 0
	for _, ids := range sums {
		total = total + len(ids)
		largest = max(largest, len(ids))
	}

	for _, ids := range sums {
		switch {
		case 2*largest <= total: // no checksum has a majority
			undecided = append(undecided, ids...)
		case len(ids) < largest:
			wrong = append(wrong, ids...)
		}
	}
	return wrong, undecided
}

// compareStates checks that this leader and its followers have the same state. One that differs from the majority is
// told to stop, so that it neither serves wrong data nor leads.
func (m *Member) compareStates(ctx context.Context) {
	// Compare only this leader and the members that have accepted its log. Any other member's state
	// may differ because the log has forked, which is no damage.
	followers := slices.DeleteFunc(m.allHealth(), func(h cluster.MachineHealth) bool {
		return string(h.Machine) != m.cfg.ID && string(h.Follows) != m.cfg.ID
	})

	wrong, undecided := findDivergent(followers)
	if len(undecided) > 0 {
		m.cfg.Log.Error("the members' states differ, and nobody can tell which is right", "machines", undecided)
	}

	for _, id := range wrong {
		m.cfg.Log.Error("a member's state differs from the others'", "machine", id)
		if id == m.cfg.ID {
			m.stopDiverged()
			continue
		}

		askCtx, cancel := context.WithTimeout(ctx, probeTimeout)
		_ = m.control.peer(id).conn.Ask(askCtx, m.directory, cluster.AboutDiffers, nil, nil) // retried in the next round
		cancel()
	}
}

// answerDiffers stops this member when the leader reports that its state has diverged.
func (m *Member) answerDiffers(_ context.Context, from service.Asker, _ json.RawMessage) (any, error) {
	if leader, known := m.leader(); !known || leader.ID != string(from.Machine) {
		return nil, service.ErrRetry
	}
	m.stopDiverged()
	return struct{}{}, nil
}

// errDiverged means that this member's state differs from the majority's.
var errDiverged = errors.New("the state of this machine is not that of the others")

// stopDiverged marks the store as damaged, so that it is reloaded, and stops the member.
func (m *Member) stopDiverged() {
	if err := store.MarkDamaged(m.cfg.Dir, errDiverged); err != nil {
		m.cfg.Log.Error("the store cannot be marked as damaged", "error", err)
	}
	m.fail(fault.Storage(m.cfg.Dir, errDiverged))
}
