package member

import "fmt"

// Preloaded holds a store's newest snapshot from its check until a member opens the store.
type Preloaded struct{ snapshot loadedSnapshot }

// take hands the snapshot over, once: its state is about to change.
func (p *Preloaded) take() (s loadedSnapshot) {
	if p != nil {
		s, p.snapshot = p.snapshot, s
	}
	return s
}

// MendAndLoad is Mend for a member that starts next. It decodes the newest snapshot itself while do checks
// the rest, because on a busy day each takes about as long as the whole start of an empty office.
func MendAndLoad(dir string, do func(order string) error) (p *Preloaded, wrong, err error) {
	p = &Preloaded{}
	wrong, err = Mend(dir, func(order string) (err error) {
		if order != OrderCheck {
			return do(order)
		}
		p.snapshot, err = checkAndLoad(dir, do)
		return err
	})
	return p, wrong, err
}

// checkAndLoad does the work of OrderCheck, and returns the newest snapshot if it could decode it meanwhile.
func checkAndLoad(dir string, do func(order string) error) (loadedSnapshot, error) {
	store, id := snapshotToLoad(dir)
	if id == "" {
		return loadedSnapshot{}, do(OrderCheck)
	}
	scanned := make(chan error, 1)
	go func() { scanned <- do(OrderScan) }()
	loaded, failed := store.tryLoad(id)
	if err := <-scanned; err != nil {
		return loadedSnapshot{}, err
	}
	if failed != nil {
		return loadedSnapshot{}, do(OrderCheck) // which tells damage from a file that cannot be opened
	}
	return loaded, nil
}

// snapshotToLoad returns the ID of the newest snapshot in a folder of this version's format, or "".
func snapshotToLoad(dir string) (*snapshots, string) {
	l, err := readLabel(dir)
	if ids, _ := snapshotIDs(dir); err != nil || l.Format != storeFormat || len(ids) == 0 {
		return nil, ""
	}
	store, err := openSnapshots(dir)
	if err != nil {
		return nil, ""
	}
	newest, _ := store.newest() // the check reports an error
	return store, newest.ID
}

// tryLoad is load, but survives a state that crashes its reader.
func (s *snapshots) tryLoad(id string) (loaded loadedSnapshot, err error) {
	defer func() {
		if fault := recover(); fault != nil {
			err = fmt.Errorf("decode snapshot %s: %v", id, fault)
		}
	}()
	return s.load(id)
}
