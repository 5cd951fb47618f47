package store

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"

	"github.com/hashicorp/raft"

	"okienko/cluster/joining"
	"okienko/cluster/member/internal/fault"
	"okienko/cluster/member/internal/logpos"
	"okienko/internal/sys/durable"
	"okienko/office"
)

// Replace has build make a store in an empty folder, and puts that in the place of the one in dir. The old store moves
// to the subfolder old, whose path is returned. The caller holds the folder's lock. step is called before each durable step.
func Replace(dir, old string, step func(string), build func(next string) error) (string, error) {
	next := filepath.Join(dir, nextFolder)
	if err := os.RemoveAll(next); err != nil {
		return "", err
	}
	if err := os.Mkdir(next, 0o700); err != nil {
		return "", err
	}
	step("make")
	if err := build(next); err != nil {
		return "", err
	}
	step("decide")
	if err := durable.WriteFile(filepath.Join(next, readyFile), []byte(old), 0o600); err != nil {
		return "", err
	}
	return filepath.Join(dir, old), switchStores(dir, step)
}

// Create makes a store without entries, whose snapshot holds a state and has member as the only voter.
func Create(dir, member string, at logpos.Position, state *office.State) error {
	return CreateAmong(dir, member, []string{member}, at, state)
}

// CreateAmong is like Create for one of several voters.
func CreateAmong(dir, member string, voters []string, at logpos.Position, state *office.State) error {
	if err := writeFirstSnapshot(dir, voters, at, state); err != nil {
		return err
	}
	logs, err := openBolt(filepath.Join(dir, logFile), false)
	if err != nil {
		return err
	}
	if err := errors.Join(logs.SetUint64([]byte(termKey), at.Term), logs.Close()); err != nil {
		return err
	}
	return writeLabel(dir, freshLabel(member))
}

func writeFirstSnapshot(dir string, voters []string, at logpos.Position, state *office.State) error {
	body, err := EncodeSnapshot(at.Index, state, 0)
	if err != nil {
		return err
	}
	store, err := openSnapshots(dir)
	if err != nil {
		return err
	}
	var members raft.Configuration
	for _, id := range voters {
		members.Servers = append(members.Servers, raft.Server{ID: raft.ServerID(id), Address: raft.ServerAddress(id)})
	}
	_, encoder := raft.NewInmemTransport("") // used only to encode the address
	sink, err := store.Create(raft.SnapshotVersionMax, at.Index, at.Term, members, 1, encoder)
	if err != nil {
		return err
	}
	return body.Persist(sink)
}

// A new store is built in nextFolder. It takes effect once that contains readyFile, which names
// the folder for the old store.
const (
	nextFolder = "next"
	readyFile  = "ready"
)

// FinishSwitch completes an interrupted switch to a new store. A store that was not ready is
// discarded.
func FinishSwitch(dir string) error {
	if _, err := os.Stat(filepath.Join(dir, nextFolder)); errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	folder, err := Lock(dir)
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
		return fault.Storage(dir, err)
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
