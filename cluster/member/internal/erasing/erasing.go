// Package erasing takes clerks' names out of past days, once the time for which the office keeps them is over.
//
// Each past day is sealed into a file, which the state refers to by its address, a checksum of its content. A trusted
// member works out the file without names, and puts the new address into the log. Each member then makes the same file
// from its old one, or fetches it, and only then deletes the old one. All of that follows from the state and the files on
// disk, so it goes on after any restart, absence or restore.
package erasing

import (
	"context"
	"errors"
	"log/slog"
	"sync"
	"time"

	"okienko/cluster/internal/blob"
	"okienko/cluster/member/internal/service"
	"okienko/cluster/member/internal/summary"
	"okienko/internal/sys/sleep"
	"okienko/office"
	"okienko/office/erasure"
	"okienko/office/history"
	"okienko/office/manifest"
	"okienko/office/queue"
)

// Config is what an [Eraser] needs besides its host.
type Config struct {
	Days      *blob.Store    // the files of sealed days
	Summaries *summary.Store // the days' summaries, which name clerks too
	Interval  time.Duration  // the time between rounds
	Idle      bool           // the eraser submits no commands, and only keeps its own files up to date
	Log       *slog.Logger
}

// Eraser erases names from the files of one member, and proposes erasures to the office.
type Eraser struct {
	Config
	host        service.Host
	firstDueDay int // the oldest sealed day that awaited erasing in the last round, counted from 1; zero if none did

	deleteMu sync.Mutex // no file is deleted while LockFiles holds it

	mu    sync.Mutex            // guards heads, and is held while files are made
	heads map[manifest.Sum]head // a cache, for the files that the state does not refer to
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

// Service returns the eraser's loop, which works only while the member has caught up with the log.
func (e *Eraser) Service() service.Service {
	loop := func(ctx context.Context) {
		for ; ctx.Err() == nil; sleep.For(ctx, e.Interval) {
			if e.host.Current() {
				e.runOnce(ctx)
			}
		}
	}
	return service.Service{Name: "erasing", Loops: []func(context.Context){loop}}
}

// runOnce is one round: it brings the log up to date, and then the files on this disk.
func (e *Eraser) runOnce(ctx context.Context) {
	e.resubmitLostErasures(ctx)
	e.propose(ctx)
	e.sweep()
}

// maxDaysPerCommand is how many days one command replaces.
const maxDaysPerCommand = 31

// propose submits the replacements of files that are due. That is first of all the leader's job. But the leader may lack
// a day's file, or be an untrusted computer in a waiting room, so other members step in for the days that it skips.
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
	// has skipped that day, and the desk's computer proposes it.
	leads := e.host.Leader() == e.host.ID()
	wasSkippedByLeader := firstDueBefore == e.firstDueDay
	if !leads && !wasSkippedByLeader {
		return
	}

	var command history.EraseNames
	for _, r := range due {
		old, _ := manifest.ParseSum(r.Old) // the rules have checked it
		if len(command.Days) == maxDaysPerCommand || ctx.Err() != nil || !e.Days.Has(old) {
			continue
		}

		file, err := e.erasedFile(old, history.Erased(r.Erased))
		if err != nil {
			e.Log.Warn("names stay in a past day, since its file cannot be read", "blob", r.Old, "error", err)
			continue
		}
		r.New = manifest.Of(file).Address().String()
		command.Days = append(command.Days, r)
	}

	if len(command.Days) > 0 {
		_, _ = e.host.Submit(ctx, command) // whatever is still due is tried again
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

// LockFiles prevents the deletion of any day's file until release is called, so that a backup can
// read them.
func (e *Eraser) LockFiles() (release func()) {
	e.deleteMu.Lock()
	return e.deleteMu.Unlock
}

// TryLockFiles is like LockFiles, but returns false instead of waiting.
func (e *Eraser) TryLockFiles() (release func(), isLocked bool) {
	return e.deleteMu.Unlock, e.deleteMu.TryLock()
}

// RebuildFiles makes the files without names that the state refers to, from the older files on this disk.
func (e *Eraser) RebuildFiles() { e.rebuildFiles() }

// rebuildFiles does the work of RebuildFiles. It returns the addresses of all sealed days, and of
// the files that can now be deleted. Both are empty if the office has erased nothing.
func (e *Eraser) rebuildFiles() (sealed, superseded []manifest.Sum) {
	e.mu.Lock()
	defer e.mu.Unlock()

	var h history.State
	e.host.Read(func(s *office.State) { h = s.History }) // a shallow copy is safe: no element of its lists is overwritten
	erasedUntil := h.ErasedUntil(history.Names)
	if erasedUntil == "" {
		return nil, nil
	}

	sealed = addresses(&h)
	unlisted, err := e.Days.Unwanted(sealed)
	if err != nil {
		e.Log.Warn("files with names may remain", "error", err)
	}

	// A readable file that the state does not refer to may go only when its successor is here. With names erased up to
	// 3 March, the old file of 3 March goes once the new one is whole, and any file of 4 March stays.
	for _, old := range unlisted {
		file, err := e.headOf(old)
		if !e.Days.Has(old) || errors.Is(err, blob.ErrDamaged) { // a partial or damaged file is useless, and may hold names
			superseded = append(superseded, old)
			continue
		}

		// Keep a file that cannot be read now. Also keep one of a later date: its day is just being sealed, or a restore
		// has made the state forget it.
		if err != nil || file.date > erasedUntil {
			continue
		}
		isReplaced := e.replace(old, file.date, &h, sealed)
		if isReplaced {
			superseded = append(superseded, old)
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
		e.heads[address] = head{date: day.Date, count: day.Count, erased: day.Erased}
	}
	return e.heads[address], err
}

// replace makes a date's missing file by erasing names from the old one. Several sealed days can share a date, so it
// reports whether the files of all of them are now here and undamaged.
func (e *Eraser) replace(old manifest.Sum, date string, h *history.State, sealed []manifest.Sum) (whole bool) {
	whole = true
	for day, seal := range h.Sealed {
		if seal.Date != date || e.Days.Check(sealed[day]) == nil {
			continue
		}

		file, err := e.erasedFile(old, h.ErasedOf(day))
		if err != nil || manifest.Of(file).Address() != sealed[day] { // the right file must be fetched from another member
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
	sealed, superseded := e.rebuildFiles()
	if sealed == nil { // the office has erased nothing yet
		return
	}
	if !e.deleteMu.TryLock() { // a backup is reading the files, so a later round deletes them
		return
	}
	defer e.deleteMu.Unlock()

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
