package main

import (
	"context"
	"fmt"
	"log/slog"
	"slices"
	"sync"
	"time"

	"okienko/cluster"
	"okienko/internal/machine/identity"
	"okienko/internal/status/feed"
	"okienko/office/machines"
	"okienko/office/people"
	"okienko/office/plan"
	"okienko/office/queue"
)

// cliClient connects a subcommand to the running office. It lasts for one subcommand, and keeps the
// latest copy of the state that the subcommand can wait on.
type cliClient struct {
	*cluster.Client
	machine machines.ID // on which the subcommand runs

	mu       sync.Mutex // guards what follows
	snapshot officeSnapshot
	changed  chan struct{} // closed on the next update
}

// officeSnapshot is a copy of the part of the office's state that subcommands need.
type officeSnapshot struct {
	revision int // of the plan
	zone     string
	register machines.State
	plan     plan.Plan // replaced, never modified
	people   people.State
}

// officeTimeout is how long a subcommand waits for the office.
const officeTimeout = 30 * time.Second

// openClient opens a client, which the caller must close.
func openClient(s settings) *cliClient {
	client := &cliClient{machine: s.identity.Self().Machine, changed: make(chan struct{})}
	client.Client = cluster.Open(cluster.ClientConfig{
		Identity: s.identity,
		Members:  identity.MembersAsListed(s.machine),
		Log:      slog.New(slog.DiscardHandler),
		Contact:  func(feed.Contact) {},
		News:     client.onUpdate,

		Subcommand: true,
	})
	return client
}

// onUpdate replaces the snapshot and wakes the waiters. It clones the slices, because the client
// goes on changing its state after the call.
func (client *cliClient) onUpdate(update feed.Update) {
	register := update.State.Machines
	register.Machines = slices.Clone(register.Machines)
	register.Authorities = slices.Clone(register.Authorities)
	register.Invitations = slices.Clone(register.Invitations)

	client.mu.Lock()
	defer client.mu.Unlock()
	client.snapshot = officeSnapshot{
		revision: update.State.Queue.Plan.Revision,
		zone:     update.State.Queue.Plan.Zone,
		register: register,
		plan:     update.State.Queue.Plan,
		people:   people.State{Pepper: update.State.People.Pepper, PINs: slices.Clone(update.State.People.PINs)},
	}

	close(client.changed)
	client.changed = make(chan struct{})
}

// latest returns the latest snapshot.
func (client *cliClient) latest() officeSnapshot {
	client.mu.Lock()
	defer client.mu.Unlock()
	return client.snapshot
}

// nextChange returns a channel that is closed when the snapshot is next replaced.
func (client *cliClient) nextChange() <-chan struct{} {
	client.mu.Lock()
	defer client.mu.Unlock()
	return client.changed
}

// waitUntil waits until ok accepts the snapshot, for at most officeTimeout. The initial state may
// be stale, so it first sends a command, whose answer arrives after all earlier log entries.
func (client *cliClient) waitUntil(ctx context.Context, ok func(officeSnapshot) bool) error {
	ctx, cancel := context.WithTimeout(ctx, officeTimeout)
	defer cancel()
	if _, err := client.Do(ctx, queue.PassTime{}); err != nil {
		return noAnswerError(err)
	}

	for {
		changed := client.nextChange()
		if ok(client.latest()) {
			return nil
		}
		select {
		case <-changed:
		case <-ctx.Done():
			return noAnswerError(context.Cause(ctx))
		}
	}
}

func noAnswerError(err error) error {
	return fmt.Errorf("the office does not answer: check that its members are running, or start one with \"okienko-member run\" (%w)", err)
}
