package member

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"time"

	"github.com/hashicorp/raft"

	"okienko/cluster/joining"
	"okienko/internal/sys/durable"
	"okienko/office"
	"okienko/office/machines"
	"okienko/office/queue"
)

// Anew holds the data from which one machine starts an office's next incarnation. It comes from a
// backup, or from a store whose majority was lost.
type Anew struct {
	Machine     string        // the sole member
	State       *office.State // modified by BeginAnew
	Index, Term uint64        // of the last entry in it, or higher
	Incarnation joining.Incarnation
	Now         time.Time
}

// BeginAnew gives a data folder a new store in which its machine is the only voter. No member may
// be running in the folder. The old store is never deleted; it is moved to the returned folder.
//
// A crash leaves either the old store untouched, or a new one that the next start moves into
// place.
func BeginAnew(dir string, a Anew) (old string, err error) {
	if err := finishSwitch(dir); err != nil {
		return "", err
	}
	folder, err := lockFolder(dir)
	if err != nil {
		return "", err
	}
	defer folder.Close()
	return a.begin(dir, func(string) {})
}

// begin is BeginAnew for callers that hold the folder lock. It calls step before each durable
// step.
func (a Anew) begin(dir string, step func(string)) (old string, err error) {
	switch known, err := joining.Known(dir); {
	case err != nil:
		return "", err
	case a.Incarnation.Compare(known) <= 0:
		return "", fmt.Errorf("this machine knows of incarnation %d on %s already", known.Number, known.Machine)
	}
	next := filepath.Join(dir, nextFolder)
	if err := os.RemoveAll(next); err != nil {
		return "", err
	}
	if err := os.Mkdir(next, 0o700); err != nil {
		return "", err
	}
	step("make")
	if err := a.write(next); err != nil {
		return "", fmt.Errorf("make the store of incarnation %d: %w", a.Incarnation.Number, err)
	}
	step("decide")
	old = fmt.Sprintf("before-incarnation-%d-%s", a.Incarnation.Number, a.Now.UTC().Format("2006-01-02"))
	if err := durable.WriteFile(filepath.Join(next, readyFile), []byte(old), 0o600); err != nil {
		return "", err
	}
	return filepath.Join(dir, old), switchStores(dir, step)
}

// write creates a store in an empty folder. Raft's RecoverCluster is not used because it modifies
// an existing store in place, and a backup has none. The result is the same: a full snapshot with
// the new configuration, and no entries.
func (a Anew) write(dir string) error {
	machine := newFSM(func(error) {}, func(*machines.State) {})
	machine.state, machine.index = a.State, a.Index+1
	lastCommandAt := a.State.Queue.Now
	step := a.State.Apply(office.Envelope{
		At: queue.At(a.Now), Origin: a.Machine, Client: "recovery-" + a.Machine, Seq: uint64(a.Incarnation.Number),
		Level: office.Level, Own: true,
		Command: machines.BeginIncarnation{Incarnation: a.Incarnation.Number, Proof: a.Incarnation.Proof()},
	})
	if kind, stopped := a.State.Stopped(); stopped {
		return fmt.Errorf("the office knows a command that is newer than this program: %s: update it first", kind)
	}
	if r := step.Answer.Refusal; r != nil {
		return fmt.Errorf("it is refused: %w", r)
	}
	if a.State.Machines.Level >= queue.WayBackLevel {
		a.State.Queue.Resume(lastCommandAt)
	}
	if err := a.Incarnation.Write(joining.LivedFile(dir)); err != nil {
		return err
	}
	if err := a.snapshot(dir, machine); err != nil {
		return err
	}
	logs, err := openBolt(filepath.Join(dir, logFile), false)
	if err != nil {
		return err
	}
	// Start a new term, so that no vote from the old incarnation counts.
	if err := errors.Join(logs.SetUint64([]byte(termKey), a.Term+1), logs.Close()); err != nil {
		return err
	}
	return writeLabel(dir, freshLabel(a.Machine))
}

func (a Anew) snapshot(dir string, machine *fsm) error {
	_, body, err := machine.encode()
	if err != nil {
		return err
	}
	store, err := openSnapshots(dir)
	if err != nil {
		return err
	}
	alone := raft.Configuration{Servers: []raft.Server{{ID: raft.ServerID(a.Machine), Address: raft.ServerAddress(a.Machine)}}}
	_, transport := raft.NewInmemTransport("") // used only to encode the address
	sink, err := store.Create(raft.SnapshotVersionMax, machine.index, a.Term+1, alone, 1, transport)
	if err != nil {
		return err
	}
	return snapshot(body).Persist(sink)
}

// A new store is built in nextFolder. It takes effect once that contains readyFile, which names
// the folder for the old store.
const (
	nextFolder = "next"
	readyFile  = "ready"
)

// finishSwitch completes an interrupted switch to a new store. A store that was not ready is
// discarded.
func finishSwitch(dir string) error {
	if _, err := os.Stat(filepath.Join(dir, nextFolder)); errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	folder, err := lockFolder(dir)
	if err != nil {
		return err
	}
	defer folder.Close()
	_, err = os.Stat(filepath.Join(dir, nextFolder, readyFile))
	if errors.Is(err, fs.ErrNotExist) {
		err = os.RemoveAll(filepath.Join(dir, nextFolder))
	} else if err == nil {
		err = switchStores(dir, func(string) {})
	}
	if err != nil {
		return storageFault(dir, err)
	}
	return nil
}

// switchStores moves the old store aside and the new one into place. It can resume after any move:
// until the new label is in place, all store files in dir are the old store's.
func switchStores(dir string, step func(string)) error {
	next := filepath.Join(dir, nextFolder)
	ready, err := durable.ReadFile(filepath.Join(next, readyFile))
	if err != nil {
		return err
	}
	names := append(storeNames(), asideFile, filepath.Base(joining.LivedFile(dir)))
	label := filepath.Join(next, labelFile)
	if _, err := os.Stat(label); err == nil {
		old := filepath.Join(dir, string(ready))
		if err := os.MkdirAll(old, 0o700); err != nil {
			return err
		}
		if err := moveAll(dir, old, names, step); err != nil {
			return err
		}
		if err := moveAll(next, dir, []string{labelFile}, step); err != nil {
			return err
		}
	}
	if err := moveAll(next, dir, names, step); err != nil {
		return err
	}
	step("forget")
	if err := joining.Begin(dir); err != nil { // drop the record of an older incarnation
		return err
	}
	return os.RemoveAll(next)
}

// moveAll moves those of names that exist, and syncs both folders.
func moveAll(from, to string, names []string, step func(string)) error {
	for _, name := range names {
		step("move " + name + " to " + filepath.Base(to))
		err := durable.Rename(filepath.Join(from, name), filepath.Join(to, name))
		if err != nil && !errors.Is(err, fs.ErrNotExist) {
			return err
		}
	}
	return errors.Join(durable.SyncFolder(to), durable.SyncFolder(from))
}
