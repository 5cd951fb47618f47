package member

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"

	"github.com/hashicorp/raft"

	"okienko/cluster"
	"okienko/cluster/joining"
	"okienko/cluster/member/internal/fault"
	"okienko/cluster/member/internal/service"
	"okienko/cluster/member/internal/store"
	"okienko/internal/status/feed"
	"okienko/office"
	"okienko/office/machines"
	"okienko/office/queue"
)

// When most voters are lost for good, Raft can never elect a leader again. A person with the
// recovery key then rescues the office: one surviving member begins the next incarnation from its
// own log, as the only voter. The signed incarnation is the order to do so. A running member stores
// the order and stops (answerRecover), and carries it out at its next start (CarryOut).

// recoveryOrderFile holds the proof of an incarnation that is to start on this machine. It exists from the
// decision until the recovery is complete, so that an interrupted recovery resumes.
const recoveryOrderFile = "incarnation-order.pem"

// Recover starts the office's next incarnation from one data folder, with that machine as the only
// member, after most others are permanently lost. No member may be running in the folder. It
// returns the path to which the old store was moved. On error nothing has changed.
//
// The operator must have checked that the others are really lost (see cluster.Survey), and needs
// the recovery key to sign the incarnation.
func Recover(cfg Config, incarnation joining.Incarnation) (old string, err error) {
	if err := incarnation.Write(filepath.Join(cfg.Dir, recoveryOrderFile)); err != nil {
		return "", fault.Storage(cfg.Dir, err)
	}

	old, err = CarryOut(cfg)
	if err != nil {
		return "", errors.Join(err, removeOrder(cfg.Dir))
	}
	return old, nil
}

// CarryOut completes a pending recovery, if any: one started by Recover or requested while the
// member was running. It returns the path to which the old store was moved, or "" if there was
// nothing to do. A request that cannot be carried out is discarded, and the member continues as
// before.
func CarryOut(cfg Config) (old string, err error) {
	cfg = cfg.withDefaults()
	if err := store.FinishSwitch(cfg.Dir); err != nil {
		return "", err
	}

	incarnation, err := joining.ReadIncarnation(filepath.Join(cfg.Dir, recoveryOrderFile))
	if err != nil {
		return "", errors.Join(fault.Storage(cfg.Dir, err), removeOrder(cfg.Dir))
	}

	// An incarnation is the office's history from one rescue or restore to the next. Lived returns
	// the incarnation to which the folder's store belongs. A missing order file has read as the
	// first incarnation, which nobody orders.
	storeIncarnation, err := joining.Lived(cfg.Dir)
	switch {
	case err != nil:
		return "", fault.Storage(cfg.Dir, err)
	case incarnation.First(): // there is no request
		return "", nil
	case incarnation.Compare(storeIncarnation) == 0: // done, except for removing the request
		return "", removeOrder(cfg.Dir)
	}

	old, err = carryOut(cfg, incarnation, func(string) {})
	if f, ok := errors.AsType[*Fault](err); ok && f.Trouble == feed.InUse {
		return "", err // keep the request until the folder is free
	}
	return old, errors.Join(err, removeOrder(cfg.Dir))
}

// carryOut replaces the store by one that begins the given incarnation. It calls step before each durable step, so
// that tests can interrupt it there.
func carryOut(cfg Config, incarnation joining.Incarnation, step func(string)) (old string, err error) {
	if incarnation.Machine != cfg.ID || !incarnation.SignedBy(cfg.Identity.Proof().Roots) {
		cause := errors.New("the order to go on alone is for another machine, or not signed by the office")
		return "", fault.New(feed.WrongOffice, cfg.Dir, cause, "Nothing was changed.")
	}

	s, err := openStore(cfg, func(error) {})
	if err != nil {
		return "", err
	}
	defer s.Close()

	knowledge, err := loadAll(s, cfg)
	if err != nil {
		return "", err
	}

	// The store's files are about to be moved, but the folder must stay locked.
	s.CloseFiles()

	anew := Anew{
		Machine:     cfg.ID,
		State:       knowledge.State,
		Index:       knowledge.Index,
		Term:        max(knowledge.Term, knowledge.highestTerm),
		Incarnation: incarnation,
		Now:         cfg.Clock(),
	}
	return anew.begin(cfg.Dir, step)
}

// removeOrder deletes recoveryOrderFile, if it exists.
func removeOrder(dir string) error {
	if err := os.Remove(filepath.Join(dir, recoveryOrderFile)); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return fault.Storage(dir, err)
	}
	return nil
}

// Knowledge is the office's state and log position as stored in a data folder.
type Knowledge struct {
	cluster.Stored
	State       *office.State
	highestTerm uint64 // the highest term seen
}

// Next returns the number of the next incarnation.
func (k Knowledge) Next() int { return k.Incarnation + 1 }

// Inspect reads the office's state from a data folder. No member may be running in it.
func Inspect(cfg Config) (Knowledge, error) {
	cfg = cfg.withDefaults()
	s, err := openStore(cfg, func(error) {})
	if err != nil {
		return Knowledge{}, err
	}
	defer s.Close()
	return loadAll(s, cfg)
}

// loadAll loads the snapshot and every entry of a store, including trailing entries not known to be
// committed. They may have been, since the leader answers before it informs the followers, so
// dropping them could lose an issued ticket. Including an unanswered one is harmless: its sender
// retries under the same number and it takes effect once.
func loadAll(s *store.Store, cfg Config) (k Knowledge, err error) {
	var broken error
	stateMachine := newFSM(func(err error) { broken = err }, func(*machines.State) {})

	snapshotIndex, err := s.Restore(stateMachine)
	if err != nil {
		return k, fault.Storage(cfg.Dir, err)
	}
	k.Stored, err = storedIn(s)
	if err != nil {
		return k, fault.Storage(cfg.Dir, err)
	}

	if err := errors.Join(s.Replay(stateMachine, snapshotIndex+1, k.Index), broken); err != nil {
		return k, fault.Storage(cfg.Dir, err)
	}
	if kind := stateMachine.unknownCommand(); kind != "" {
		return k, fault.New(feed.UpdateNeeded, cfg.Dir, fmt.Errorf("the office knows a command that is newer than this program: %s", kind),
			"Install the newer version of Okienko on this machine. Nothing was changed.")
	}

	k.State = stateMachine.state
	k.Machine = machines.ID(cfg.ID)
	k.Incarnation = stateMachine.state.Machines.Incarnation
	k.At = stateMachine.state.Queue.Now
	k.highestTerm = s.Term()

	if k.Index == 0 || !k.State.Machines.Founded() {
		return k, fault.New(feed.WrongOffice, cfg.Dir, errors.New("nothing of the office is stored on this machine"),
			"Recover the office on a machine that has kept its data.")
	}
	return k, nil
}

// storedIn returns the end of the log and the voters of its last configuration.
func storedIn(s *store.Store) (cluster.Stored, error) {
	end, err := s.End()
	if err != nil {
		return cluster.Stored{}, err
	}
	list, err := s.LastVoters(end.Index)
	return cluster.Stored{Index: end.Index, Term: end.Term, Voters: votersIn(list.Servers)}, err
}

// votersIn returns the IDs of the servers that have a vote.
func votersIn(servers []raft.Server) []machines.ID {
	var ids []machines.ID
	for _, server := range servers {
		if server.Suffrage == raft.Voter {
			ids = append(ids, machines.ID(server.ID))
		}
	}
	return ids
}

// answerStored reports how much of the log this member has.
func (m *Member) answerStored(context.Context, service.Asker, json.RawMessage) (any, error) {
	return m.storedLog()
}

// storedLog describes how much of the log this member has, and whether its office works.
func (m *Member) storedLog() (cluster.Stored, error) {
	applied, at := m.fsm.applied()
	last, err := m.store.End()
	if err != nil {
		return cluster.Stored{}, err
	}

	s := cluster.Stored{
		Machine:     machines.ID(m.cfg.ID),
		Incarnation: m.cfg.Identity.Incarnation().Number,
		Index:       last.Index,
		Term:        last.Term,
		At:          at,
		Voters:      votersIn(m.servers()),
		Works:       m.isCurrent(),
		Applied:     applied,
		Lacks:       m.standing().LacksEntries,
		Apart:       m.isApart.Load(),
	}

	// Twice means that the office has split into two sides that both serve.
	if twice := m.splitStatus(); twice != (feed.Twice{}) {
		s.Twice = true
		s.Rival = twice.Incarnation
	}
	m.fsm.withState(func(state *office.State) { s.Served = state.Served() })
	// The log may go further than the state, so take the time of its last command if that is later.
	lookBackTo := last.Index - min(last.Index, maxLookBack)
	s.At = max(s.At, lastCommandTime(m.store.Logs(), last.Index, lookBackTo))
	return s, nil
}

// maxLookBack is how many entries are searched for the last command's time. Entries other than
// commands are rare.
const maxLookBack = 16

// lastCommandTime returns the time of the last command in the index range (to, from], or zero.
func lastCommandTime(logs raft.LogStore, from, to uint64) queue.Moment {
	for i := from; i > to; i-- {
		var entry raft.Log
		if err := logs.GetLog(i, &entry); err != nil {
			return 0
		}
		if entry.Type != raft.LogCommand {
			continue
		}
		if batch, err := cluster.DecodeBatch(entry.Data); err == nil && len(batch) > 0 {
			return batch[len(batch)-1].At
		}
	}
	return 0
}

// errOfficeLives refuses the recovery of an office that is still working.
var errOfficeLives = &cluster.RefusedError{Code: cluster.OfficeLives}

// answerRecover records a request to start the next incarnation on this machine and stops the
// member, which recovers at its next start.
func (m *Member) answerRecover(_ context.Context, _ service.Asker, args json.RawMessage) (any, error) {
	var order cluster.Recover
	if err := json.Unmarshal(args, &order); err != nil {
		return nil, &cluster.RefusedError{Code: "wrong_request"}
	}

	incarnation, err := joining.ParseIncarnation(order.Proof)
	switch {
	// The order must name this machine, and an incarnation that is newer than the present one.
	case err != nil || incarnation.Machine != m.cfg.ID || incarnation.Compare(m.cfg.Identity.Incarnation()) <= 0:
		return nil, &cluster.RefusedError{Code: "wrong_request"}
	case !m.cfg.Identity.Ordered(incarnation):
		m.cfg.Log.Warn("an order to rescue the office is refused, since the office's present key has not signed it",
			"incarnation", incarnation.Number)
		return nil, &cluster.RefusedError{Code: "not_allowed"}
	case m.isCurrent() && !m.isApart.Load() && m.splitStatus() == feed.Twice{}: // a rescue may also end a split
		return nil, errOfficeLives
	}

	if err := incarnation.Write(filepath.Join(m.cfg.Dir, recoveryOrderFile)); err != nil {
		return nil, err
	}
	m.fail(fault.New(feed.BeingRepaired, m.cfg.Dir, fmt.Errorf("it was ordered to begin incarnation %d of the office", incarnation.Number),
		"Start the member again to carry out the rescue."))
	return struct{}{}, nil
}
