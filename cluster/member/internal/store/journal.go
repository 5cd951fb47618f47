package store

import (
	"errors"
	"fmt"

	"okienko/cluster/member/internal/fault"
	"okienko/cluster/member/internal/journal"
	"okienko/internal/status/feed"
)

// openJournal opens the journal in front of the log store, and creates it first if there is none.
// At every step the label records correctly whether the journal must be read.
func openJournal(cfg Config, l label, under journal.Store, failed func(error)) (*journal.Journal, error) {
	c := journal.Config{Dir: cfg.Dir, Owner: l.owner(), Size: cfg.JournalSize, Failed: failed}
	if !l.Journal {
		if err := newJournal(c, cfg.Dir, l); err != nil {
			return nil, fault.Storage(cfg.Dir, err)
		}
	}

	j, err := journal.Open(c, under)
	if errors.Is(err, journal.ErrForeign) {
		return nil, fault.New(feed.WrongOffice, cfg.Dir, err, "Give this machine its own data folder, without files of another one.")
	}
	if err != nil {
		return nil, fault.Storage(cfg.Dir, err)
	}
	return j, nil
}

// newJournal creates a journal and records that in the label. It refuses to replace a journal that
// is not empty, since the label must then be wrong.
func newJournal(c journal.Config, dir string, l label) error {
	if h, err := journal.Read(dir, l.owner()); err == nil && !h.Empty() {
		return fmt.Errorf("%s knows nothing of the journal beside it", labelFile)
	}

	if err := journal.Create(c); err != nil {
		return err
	}
	l.Journal = true
	return writeLabel(dir, l)
}
