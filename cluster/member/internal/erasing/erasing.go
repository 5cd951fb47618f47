// Package erasing takes clerks' names out of past days once the office's period is over.
//
// A trusted member works the new file out and puts its address into the log. Each member then makes
// the same file from its own, or fetches it, and only then deletes the old one. All of that follows
// from the state and the folder, so it goes on after any restart, absence or restore.
package erasing

import (
	"context"
	"errors"
	"log/slog"
	"sync"
	"time"

	"okienko/cluster/blob"
	"okienko/cluster/member/internal/service"
	"okienko/cluster/summary"
	"okienko/internal/sys/sleep"
	"okienko/office"
	"okienko/office/erasure"
	"okienko/office/history"
	"okienko/office/manifest"
	"okienko/office/queue"
)

// Config is what an Eraser needs beside the host.
type Config struct {
	Days      *blob.Store
	Summaries *summary.Store // they name clerks too
	Every     time.Duration
	Idle      bool // it submits nothing
	Log       *slog.Logger
}

// Eraser replaces the files of one member.
type Eraser struct {
	Config
	host        service.Host
	firstDueDay int // the first day that was due in the last round, plus one; zero if none was

	holdMu sync.Mutex // while it is locked by Hold, no file is deleted

	mu    sync.Mutex            // guards heads, and is held while files are made
	heads map[manifest.Sum]head // of files that the state does not name
}

// head is the header of a day's file: its date, its number of tickets, and how much is erased.
type head struct {
	date   string
	count  int
	erased history.Erased
}

// New returns an eraser.
func New(host service.Host, cfg Config) *Eraser {
	return &Eraser{Config: cfg, host: host, heads: make(map[manifest.Sum]head)}
}

// Service returns its loop.
func (e *Eraser) Service() service.Service {
	return service.Service{Name: "erasing", Loops: []func(context.Context){func(ctx context.Context) {
		for ; ctx.Err() == nil; sleep.For(ctx, e.Every) {
			if e.host.Current() {
				e.runOnce(ctx)
			}
		}
	}}}
}

// runOnce is one round: it brings the log up to date, and then the files on this disk.
func (e *Eraser) runOnce(ctx context.Context) {
	e.resubmitLostErasures(ctx)
	e.propose(ctx)
	e.sweep()
}

// maxDaysPerCommand is how many days one command replaces.
const maxDaysPerCommand = 31

// propose asks for the replacements that are due. The leader goes first; others step in for the days
// that it leaves, since it may stand in public or lack their files.
func (e *Eraser) propose(ctx context.Context) {
	var due []history.Replacement
	now := queue.At(e.host.Now())
	e.host.Read(func(s *office.State) { due = s.History.Due(&s.Queue, now) })
	firstDueBefore := e.firstDueDay
	e.firstDueDay = 0
	if len(due) == 0 || !e.maySubmit() {
		return
	}
	e.firstDueDay = due[0].Day + 1
	// A member that does not lead waits one round. If a desk's computer finds 3 March due twice in a row, the leader
	// has left that day, and the desk's computer proposes it.
	leads := e.host.Leader() == e.host.ID()
	wasLeftByLeader := firstDueBefore == e.firstDueDay
	if !leads && !wasLeftByLeader {
		return
	}
	var c history.EraseNames
	for _, r := range due {
		old, _ := manifest.ParseSum(r.Old) // the rules have checked it
		if len(c.Days) == maxDaysPerCommand || ctx.Err() != nil || !e.Days.Has(old) {
			continue
		}
		file, err := e.erasedFile(old, history.Erased(r.Erased))
		if err != nil {
			e.Log.Warn("names stay in a past day, since its file cannot be read", "blob", r.Old, "error", err)
			continue
		}
		r.New = manifest.Of(file).Address().String()
		c.Days = append(c.Days, r)
	}
	if len(c.Days) > 0 {
		_, _ = e.host.Submit(ctx, c) // whatever is still due is tried again
	}
}

// maySubmit reports whether this member may put erasures into the log. One in a public place may only if the office
// has no trusted member.
func (e *Eraser) maySubmit() bool {
	may := e.host.Trusted()
	e.host.Read(func(s *office.State) { may = may || !s.Machines.HasTrustedMember() })
	return may && !e.Idle
}

func (e *Eraser) readDay(address manifest.Sum) (history.Day, error) {
	file, err := e.Days.Get(address)
	if err != nil {
		return history.Day{}, err
	}
	return history.Decode(file)
}

// erasedFile returns the content of a stored day with the given step of erasure applied.
func (e *Eraser) erasedFile(address manifest.Sum, step history.Erased) ([]byte, error) {
	day, err := e.readDay(address)
	if err != nil {
		return nil, err
	}
	zone, err := time.LoadLocation(day.Arranged.Zone)
	if err != nil {
		return nil, err
	}
	return erasure.Erase(day, step, zone).Encode()
}

// Hold keeps all files until release is called, for a backup that reads them.
func (e *Eraser) Hold() (release func()) {
	e.holdMu.Lock()
	return e.holdMu.Unlock
}

// Renew makes the erased files that the state names, from the older files on this disk.
func (e *Eraser) Renew() { e.renew() }

// renew is Renew, and also returns the addresses of all sealed days and of the files that can be deleted. Both are
// empty if the office has erased nothing.
func (e *Eraser) renew() (sealed, superseded []manifest.Sum) {
	e.mu.Lock()
	defer e.mu.Unlock()
	var h history.State
	e.host.Read(func(s *office.State) { h = s.History }) // its lists are replaced or appended to
	until := h.ErasedUntil(history.Names)
	if until == "" {
		return nil, nil
	}
	sealed = addresses(&h)
	others, err := e.Days.Unwanted(sealed)
	if err != nil {
		e.Log.Warn("files with names may remain", "error", err)
	}
	// A readable file that the state does not name may go only when its successor is here. With names erased up to
	// 3 March, the old file of 3 March goes once the new one is whole, and any file of 4 March stays.
	for _, other := range others {
		file, err := e.headOf(other)
		if !e.Days.Has(other) || errors.Is(err, blob.ErrDamaged) { // it is of no use, but it may hold names
			superseded = append(superseded, other)
			continue
		}
		if err != nil || file.date > until { // a day that is being sealed, or one that a restore has left behind
			continue
		}
		isReplaced := e.replace(other, file.date, &h, sealed)
		if isReplaced {
			superseded = append(superseded, other)
		}
	}
	return sealed, superseded
}

// headOf returns the header of a day's file, and remembers it. The caller holds mu.
func (e *Eraser) headOf(address manifest.Sum) (head, error) {
	if h, known := e.heads[address]; known {
		return h, nil
	}
	day, err := e.readDay(address)
	if err == nil {
		e.heads[address] = head{day.Date, day.Count, day.Erased}
	}
	return e.heads[address], err
}

// replace makes the files of a date from an old one, and reports whether they are all here and whole.
func (e *Eraser) replace(old manifest.Sum, date string, h *history.State, sealed []manifest.Sum) (whole bool) {
	whole = true
	for day, seal := range h.Sealed {
		if seal.Date != date || e.Days.Check(sealed[day]) == nil {
			continue
		}
		file, err := e.erasedFile(old, h.ErasedOf(day))
		if err != nil || manifest.Of(file).Address() != sealed[day] { // the member fetches it
			whole = false
		} else if _, err := e.Days.Put(file); err != nil {
			e.Log.Warn("names stay in a past day, since its new file cannot be written", "date", date, "error", err)
			whole = false
		}
	}
	return whole
}

// sweep deletes the files that others have replaced, and their summaries.
func (e *Eraser) sweep() {
	sealed, superseded := e.renew()
	if sealed == nil {
		return
	}
	if !e.holdMu.TryLock() { // a backup is reading the files, so a later round deletes them
		return
	}
	defer e.holdMu.Unlock()
	var err error
	for _, old := range superseded {
		err = errors.Join(err, e.Days.Drop(old))
	}
	err = errors.Join(err, e.Summaries.Retain(sealed))
	if err != nil {
		e.Log.Warn("files with names remain", "error", err)
	} else if len(superseded) > 0 {
		e.Log.Info("names were erased from past days", "files", len(superseded))
	}
}
