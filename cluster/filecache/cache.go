package filecache

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"
	"time"

	"okienko/cluster"
	"okienko/cluster/internal/blob"
	"okienko/internal/sys/disk"
	"okienko/internal/sys/sleep"
	"okienko/office/manifest"
	"okienko/office/signage"
)

const (
	minFreeBytes    = 1 << 30     // disk space that stays free
	recheckInterval = time.Minute // between checks of the folder while nothing changes

	// The pause before missing files are looked for again doubles from minPause to maxPause.
	minPause = 250 * time.Millisecond
	maxPause = 8 * time.Second
)

// Cache is a folder of pictures and films, which it fills through a client of the office. It is
// safe for concurrent use.
//
// [Cache.Run] fetches the wanted files, while a second goroutine (sweepLoop) drops the others.
type Cache struct {
	store      *blob.Store
	client     *cluster.Client
	neighbours *neighbourhood

	logNoSpace sync.Once // a full disk is logged only once

	mu       sync.Mutex           // guards what follows
	wanted   []signage.File       // replaced, never modified
	hasWants bool                 // Want has been called; until then, all that is on the disk stays
	borrowed map[manifest.Sum]int // how many calls of Fetch are using each file
	wake     chan struct{}        // tells Run of a change
	sweep    chan struct{}        // tells sweepLoop of a change
}

// Open opens the cache in dir, creating the folder if needed. Only one program may use a folder.
func Open(dir string, c *cluster.Client) (*Cache, error) { return open(dir, c, disk.Free) }

func open(dir string, c *cluster.Client, free func(string) (uint64, error)) (*Cache, error) {
	store, err := blob.Open(dir, free)
	if err != nil {
		return nil, err
	}

	store.Spare = minFreeBytes
	store.Largest = signage.MaxFile
	return &Cache{
		store:      store,
		client:     c,
		neighbours: newNeighbourhood(c, store),
		borrowed:   make(map[manifest.Sum]int),
		wake:       make(chan struct{}, 1),
		sweep:      make(chan struct{}, 1),
	}, nil
}

// Want makes Run fetch these files, in this order, and drop all others. It does not block.
func (c *Cache) Want(files []signage.File) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.hasWants && slices.Equal(c.wanted, files) {
		return
	}

	c.wanted = slices.Clone(files)
	c.hasWants = true
	notify(c.wake)
	notify(c.sweep)
}

// notify wakes a loop without blocking.
func notify(wake chan<- struct{}) {
	select {
	case wake <- struct{}{}:
	default:
	}
}

func (c *Cache) wantedFiles() []signage.File {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.wanted
}

// Has reports whether the whole file is on the disk.
func (c *Cache) Has(f signage.File) bool {
	a, err := manifest.ParseSum(f.Sum)
	return err == nil && c.store.Has(a)
}

// Get reads a file from the disk and verifies it. If the file is damaged, Get returns an error and
// drops it, and Run fetches it anew.
func (c *Cache) Get(f signage.File) ([]byte, error) {
	address, err := manifest.ParseSum(f.Sum)
	if err != nil {
		return nil, err
	}

	data, err := c.store.Get(address)
	if errors.Is(err, blob.ErrDamaged) {
		err = errors.Join(err, c.store.Drop(address))
		notify(c.wake)
	}
	return data, err
}

// Fetch returns a file now, from the disk or else from the office, as for a preview. The file stays
// on the disk only if it is wanted, so that no picture of a person outlasts their consent. Fetch
// works without Run.
func (c *Cache) Fetch(ctx context.Context, f signage.File) ([]byte, error) {
	address, err := manifest.ParseSum(f.Sum)
	if err != nil {
		return nil, err
	}

	if data, err := c.Get(f); err == nil {
		return data, nil
	}

	giveBack := c.borrow(f, address)
	defer giveBack()

	// If another goroutine is fetching the same file, wait for it.
	err = c.fromOffice(ctx, address)
	for errors.Is(err, blob.ErrBusy) && ctx.Err() == nil {
		sleep.For(ctx, minPause)
		err = c.fromOffice(ctx, address)
	}
	if err != nil {
		return nil, fmt.Errorf("fetch a file from the office: %w", err)
	}
	return c.Get(f)
}

// borrow keeps a file from being dropped until giveBack is called.
func (c *Cache) borrow(f signage.File, address manifest.Sum) (giveBack func()) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.borrowed[address]++
	return func() {
		c.mu.Lock()
		defer c.mu.Unlock()

		c.borrowed[address]--
		if c.borrowed[address] > 0 {
			return
		}

		delete(c.borrowed, address)
		if !slices.Contains(c.wanted, f) {
			_ = c.store.Drop(address) // or else the next sweep does
		}
	}
}

// Run keeps the folder as [Cache.Want] says until ctx is done. It calls changed, one call at a
// time, when a wanted file has come or gone.
func (c *Cache) Run(ctx context.Context, changed func()) {
	var background sync.WaitGroup
	defer background.Wait()
	background.Go(func() { c.sweepLoop(ctx) })

	var lastPresent []signage.File
	reportChange := func() {
		present := slices.DeleteFunc(slices.Clone(c.wantedFiles()), func(f signage.File) bool { return !c.Has(f) })
		if !slices.Equal(present, lastPresent) {
			lastPresent = present
			changed()
		}
	}

	var startSharing sync.Once // a display that shows only the queue opens no port
	for pause := minPause; ctx.Err() == nil; {
		if len(c.wantedFiles()) > 0 {
			startSharing.Do(func() {
				if l := c.neighbours.listen(); l != nil {
					background.Go(func() { c.neighbours.serve(ctx, l) })
					background.Go(func() { c.neighbours.stayListed(ctx) })
				}
			})
		}

		reportChange()
		isComplete := c.fetchMissing(ctx, reportChange)
		if isComplete {
			pause = minPause
			sleep.UnlessWoken(ctx, recheckInterval, c.wake)
			continue
		}

		wasWoken := !sleep.UnlessWoken(ctx, pause, c.wake)
		if wasWoken {
			pause = minPause
		} else {
			pause = min(2*pause, maxPause)
		}
	}
}

// sweepLoop drops the files that are not wanted, even in the middle of a transfer. After each quiet
// recheckInterval it also verifies one wanted file, in rotation.
func (c *Cache) sweepLoop(ctx context.Context) {
	for next := 0; ctx.Err() == nil; {
		if err := c.dropUnwanted(); err != nil {
			c.client.Log().Warn("pictures and films that are no longer needed stay for now", "error", err)
		}

		wasWoken := !sleep.UnlessWoken(ctx, recheckInterval, c.sweep)
		if wasWoken {
			continue
		}

		if all := cluster.AddressesOf(c.wantedFiles()); len(all) > 0 {
			err := c.store.Check(all[next%len(all)]) // removes a damaged file
			if errors.Is(err, blob.ErrDamaged) {
				notify(c.wake)
			}
		}
		next++
	}
}

func (c *Cache) dropUnwanted() error {
	c.mu.Lock()
	hasWants := c.hasWants
	keep := cluster.AddressesOf(c.wanted)
	c.mu.Unlock()
	if !hasWants {
		return nil
	}

	unwanted, err := c.store.Unwanted(keep)
	for _, a := range unwanted {
		if !c.needs(a) {
			err = errors.Join(err, c.store.Drop(a))
		}
	}
	return err
}

// needs reports whether a file is wanted or borrowed at this moment.
func (c *Cache) needs(a manifest.Sum) bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	sum := a.String()
	return c.borrowed[a] > 0 || slices.ContainsFunc(c.wanted, func(f signage.File) bool { return f.Sum == sum })
}
