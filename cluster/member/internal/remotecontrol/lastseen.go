package remotecontrol

import (
	"context"
	"encoding/json"
	"log/slog"
	"maps"
	"sync"
	"time"

	"okienko/cluster"
	"okienko/cluster/member/internal/service"
	"okienko/internal/status/remote"
	"okienko/office"
	"okienko/office/machines"
	"okienko/office/queue"
)

// aboutLastSeen is a question between members, and returns []sighting. Members of older releases refuse it.
const aboutLastSeen = "last_seen"

const (
	compareEvery   = 15 * time.Second // a screen that runs for less, and dies with its own member, may go unnoticed
	compareTimeout = 10 * time.Second
	maxClockLead   = 5 * time.Second // by which another member's reading of the office's time may be ahead
)

// lastSeen remembers across restarts when the programs of each kiosk and display last reported.
//
// A program reports to one member, which often runs on the same computer and dies with it. So the members ask each
// other, and each keeps the latest time that any of them knows.
type lastSeen struct {
	host service.Host
	log  *slog.Logger
	file *lastSeenFile

	mu    sync.Mutex // guards times
	times reportTimes
}

func openLastSeen(host service.Host, log *slog.Logger) *lastSeen {
	file := openLastSeenFile(host.Dir())
	return &lastSeen{host: host, log: log, file: file, times: maps.Clone(file.saved)}
}

// note records a report, unless a later one is known.
func (l *lastSeen) note(id programID, at queue.Moment) {
	if !l.mayKeep(id, at) {
		return
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	l.times[id] = max(l.times[id], at)
}

// mayKeep reports whether a time is that of a public screen, and can be true. The times of a computer at which
// somebody works would tell when that person went home, so they never reach the disk.
func (l *lastSeen) mayKeep(id programID, at queue.Moment) (may bool) {
	if at <= 0 || at > queue.At(l.host.Now().Add(maxClockLead)) {
		return false
	}
	l.host.Read(func(s *office.State) {
		one, _ := s.Machines.Machine(id.machine)
		_, facesPublic := one.PublicWindow()
		isWorkplace := one.HasRun(machines.Desk) || one.HasRun(machines.Admin)
		isScreen := facesPublic && !isWorkplace
		may = isScreen && one.Belongs() && mayRun(one.Role, id.name)
	})
	return may
}

func (l *lastSeen) snapshot() reportTimes {
	l.mu.Lock()
	defer l.mu.Unlock()
	return maps.Clone(l.times)
}

// gone returns a report with nothing but its age for each program that is not known to run. The asker takes the
// youngest report of a program that any member has.
func (l *lastSeen) gone() (all []remote.Status) {
	now := queue.At(l.host.Now())
	for id, at := range l.snapshot() {
		if age := now.Since(at); age > cluster.ReportLasts {
			all = append(all, remote.Status{Machine: id.machine, Program: id.name, Age: age})
		}
	}
	return all
}

// answer answers aboutLastSeen.
func (l *lastSeen) answer(context.Context, service.Asker, json.RawMessage) (any, error) {
	return l.snapshot().list(), nil
}

func (l *lastSeen) run(ctx context.Context) {
	ticker := time.NewTicker(compareEvery)
	defer ticker.Stop()
	var previous reportTimes
	for {
		select {
		case <-ctx.Done():
			l.save(l.snapshot())
			return
		case <-ticker.C:
		}
		l.prune()
		l.askOthers(ctx)
		times := l.snapshot()
		if l.file.isDue(times, previous) {
			l.save(times)
		}
		previous = times
	}
}

// prune forgets computers that are no screens any more, and times from a clock that was ahead.
func (l *lastSeen) prune() {
	if !l.host.Current() { // its register may be old, and its clock wrong
		return
	}
	for id, at := range l.snapshot() {
		if !l.mayKeep(id, at) {
			l.mu.Lock()
			delete(l.times, id)
			l.mu.Unlock()
		}
	}
}

func (l *lastSeen) askOthers(ctx context.Context) {
	if !l.hasScreens() {
		return
	}
	ctx, cancel := context.WithTimeout(ctx, compareTimeout)
	defer cancel()
	var asking sync.WaitGroup
	for _, member := range l.host.Members(machines.Machine.Belongs) {
		if member != l.host.ID() {
			asking.Go(func() { l.ask(ctx, member) })
		}
	}
	asking.Wait()
}

func (l *lastSeen) hasScreens() (has bool) {
	l.host.Read(func(s *office.State) {
		for _, one := range s.Machines.Present() {
			_, facesPublic := one.PublicWindow()
			has = has || facesPublic
		}
	})
	return has
}

func (l *lastSeen) ask(ctx context.Context, member string) {
	var list []sighting
	if err := l.host.Ask(ctx, member, aboutLastSeen, nil, &list); err != nil {
		return // it is off, or of an older release
	}
	for _, s := range list {
		l.note(programID{s.Machine, s.Program}, s.At)
	}
}

func (l *lastSeen) save(times reportTimes) {
	if err := l.file.save(times); err != nil {
		l.log.Warn("a restart will forget when screens were last seen", "error", err)
	}
}
