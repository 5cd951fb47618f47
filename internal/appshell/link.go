package appshell

import (
	"context"
	"os"
	"os/signal"
	"sync"
	"syscall"
	"time"

	"okienko/cluster"
	"okienko/cluster/joining"
	"okienko/internal/clock"
	"okienko/internal/feed"
	"okienko/internal/supervisor"
	"okienko/office/queue"
)

// Link is a window's connection to the office.
type Link struct {
	client *cluster.Client
	outbox *outbox
	health health
	cancel context.CancelCauseFunc
	done   sync.WaitGroup
	asked  chan os.Signal // termination signals

	removed chan struct{} // closed when the office removes this machine
}

// commandStore returns the store for the window's pending commands, or nil without a journal.
func (s *Shell) commandStore() *savedCommands {
	if s.Journal == nil {
		return nil
	}
	return &savedCommands{journal: s.Journal, log: s.Log}
}

// Connect starts the client for a window ("kiosk", "desk", "hall" or "admin"), and the machine's
// member if it is not running. The news and contact callbacks run on other goroutines, possibly
// before Connect returns; calls to each are serialised. They may call Now and Send, but not Close.
func (s *Shell) Connect(window string, news func(feed.News), contact func(feed.Contact)) *Link {
	s.lockSlot(window)
	ctx, cancel := context.WithCancelCause(context.Background())
	l := &Link{cancel: cancel, removed: make(chan struct{}), asked: make(chan os.Signal, 1)}
	signal.Notify(l.asked, os.Interrupt, syscall.SIGTERM)
	l.health.tell = both(contact, s.watchRemoval(l.removed))
	l.outbox = newOutbox(s.commandStore())
	l.outbox.put(l.outbox.kept.load(func(feed.Answered) {})...)
	known := s.lastKnown()
	members := append(s.Members(), known.kept.Read()...)
	renewal := &cluster.Renewal{Credentials: s.credentials, Seeds: members, Identity: s.Identity, Log: s.Log}
	if !s.Machine.Member {
		renewal.Tell = l.health.setTrouble
	}
	l.done.Go(func() { known.run(ctx) })
	l.done.Go(func() { renewal.Run(ctx) })
	news = both(known.news, both(renewal.News, news))
	news = withZone(both(s.registerSealingKey(l), news))
	heard := both(renewal.Contact, l.health.setContact)
	l.client = cluster.Open(cluster.ClientConfig{
		Identity: s.Identity, Members: members, News: news, Contact: heard, Log: s.Log,
		Beacon: true, Clock: clock.Now,
	})
	l.outbox.sender = l.client
	l.done.Go(func() { l.outbox.run(ctx) })
	if s.Machine.Member {
		k := &supervisor.Keeper{
			File: s.File, Data: s.Machine.Data, Settings: supervisor.Settings(s.File, s.Machine.Office),
			Identity: s.Identity, Self: s.Members()[0], Tell: l.health.setTrouble, Log: s.Log,
		}
		l.done.Go(func() { k.Keep(ctx) })
	}
	return l
}

// withZone adds the office's zone to the news: a machine without an office file learns
// it from the plan.
func withZone(news func(feed.News)) func(feed.News) {
	var name string
	var zone *time.Location
	return func(n feed.News) {
		if now := n.State.Queue.Plan.Zone; now != name {
			name, zone = now, nil
			if now != "" {
				zone, _ = time.LoadLocation(now) // nil if the zone is unknown
			}
		}
		n.Zone = zone
		news(n)
	}
}

// both returns a function that calls first and then second.
func both[T any](first, second func(T)) func(T) {
	return func(v T) { first(v); second(v) }
}

// Removed returns a channel that is closed once the office has removed this machine and the
// removal is saved. The window then restarts as on a machine that has not joined.
func (l *Link) Removed() <-chan struct{} { return l.removed }

// watchRemoval returns a contact handler that saves the machine's removal and closes noted. A
// machine that is named in its file cannot join by code, so its window stays open and shows the
// problem.
func (s *Shell) watchRemoval(noted chan struct{}) func(feed.Contact) {
	done := false
	return func(c feed.Contact) {
		if c.Trouble != feed.Removed || !s.Machine.Joins || done {
			return
		}
		if err := joining.Folder(s.Machine.Identity).SaveRemoval(joining.ReasonRemoved); err != nil {
			s.Log.Error("the window goes on, though the machine was removed", "error", err)
			return
		}
		done = true
		close(noted)
	}
}

// Close closes the connection. The local member keeps running if a user closed the window; it
// stops after a termination signal, the machine's removal or StopMember.
func (l *Link) Close() {
	signal.Stop(l.asked) // no signals arrive after this
	select {
	case <-l.asked:
		l.cancel(nil)
	case <-l.removed:
		l.cancel(nil)
	default:
		l.cancel(supervisor.ErrClosed)
	}
	l.client.Close()
	l.done.Wait()
}

// StopMember makes Close stop the local member too.
func (l *Link) StopMember() {
	select {
	case l.asked <- os.Interrupt:
	default: // a signal is already pending
	}
}

// Now returns the office's time.
func (l *Link) Now() queue.Moment { return l.client.Now() }

// Send queues a command for the office. Commands are sent one at a time, in call order; answered
// is called from another goroutine.
func (l *Link) Send(s feed.Send, answered func(feed.Answered)) { l.outbox.push(s, answered) }

// Client returns the underlying client, for queries that bypass the log.
func (l *Link) Client() *cluster.Client { return l.client }

// Members lists the members, the one on this machine first.
func (s *Shell) Members() []cluster.Member {
	var list []cluster.Member
	for _, m := range s.Machine.Members {
		if m.ID == s.Machine.ID {
			list = append([]cluster.Member{cluster.Member(m)}, list...)
		} else {
			list = append(list, cluster.Member(m))
		}
	}
	return list
}
