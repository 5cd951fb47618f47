package main

import (
	"context"
	"net"
	"sync"
	"time"

	"okienko/apps/admin/flow"
	"okienko/apps/admin/flow/computers"
	"okienko/cluster"
	"okienko/office/machines"
	"okienko/office/queue"
)

// pairer pairs new machines: it asks a member for a code, waits until the code is typed, and
// forwards whether the user confirms the digits. A window pairs one machine at a time.
type pairer struct {
	client *cluster.Client
	tell   func(flow.Msg)
	done   sync.WaitGroup

	mu     sync.Mutex // guards end
	end    context.CancelFunc
	closed bool
}

func newPairer(client *cluster.Client, tell func(flow.Msg)) *pairer {
	return &pairer{client: client, tell: tell, end: func() {}}
}

// inviteTimeout is the timeout for a member to create a code.
const inviteTimeout = 15 * time.Second

// invite creates an invitation for one machine and waits for it to be used.
func (d *pairer) invite(i computers.Invite) {
	d.run(func(ctx context.Context) {
		asking, cancel := context.WithTimeout(ctx, inviteTimeout)
		made, err := d.client.Invite(asking, cluster.Wanted{Replaces: i.Replaces, Name: i.Name, Role: i.Role, Keeps: i.Keeps, StaysOn: i.StaysOn, Place: i.Place})
		cancel()
		if err != nil {
			d.fail(ctx, err)
			return
		}
		code := computers.Invited{
			Invitation: made.ID, Text: made.Text, QR: made.QR, Code: made.Code, Expires: queue.At(made.CodeExpires),
		}
		if len(made.Addresses) > 0 {
			code.Address = made.Addresses[0]
		}
		d.tell(code)
		d.wait(ctx, made.ID)
	})
}

// fail reports why no code was created, unless ctx was cancelled.
func (d *pairer) fail(ctx context.Context, err error) {
	if ctx.Err() == nil {
		d.tell(computers.InviteFailed{Why: whyNot(err, "admin.line_no_code")})
	}
}

// wait waits for a machine to use the code and reports it to the flow.
func (d *pairer) wait(ctx context.Context, invitation string) {
	n, err := d.client.AwaitNewcomer(ctx, invitation)
	if err != nil {
		if ctx.Err() == nil {
			d.tell(computers.Left{})
		}
		return
	}
	host, _, err := net.SplitHostPort(n.Address)
	if err != nil {
		host = n.Address
	}
	d.tell(computers.Arrived{Machine: machines.ID(n.Machine), Digits: n.Digits, Address: host})
}

// decide forwards the user's acceptance or rejection of the machine.
func (d *pairer) decide(i computers.Decide) {
	d.run(func(ctx context.Context) {
		if err := d.client.Confirm(ctx, i.Invitation, string(i.Machine), i.Yes); err != nil && ctx.Err() == nil {
			d.tell(computers.Left{})
		}
	})
}

// run cancels the previous operation and starts do in a goroutine.
func (d *pairer) run(do func(context.Context)) {
	ctx, cancel := context.WithCancel(context.Background())
	d.mu.Lock()
	defer d.mu.Unlock()
	if d.closed {
		cancel()
		return
	}
	d.end()
	d.end = cancel
	d.done.Go(func() { do(ctx) })
}

// shut cancels the current operation.
func (d *pairer) shut() {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.end()
}

// close cancels the current operation, waits for it and prevents new ones.
func (d *pairer) close() {
	d.mu.Lock()
	d.closed = true
	d.end()
	d.mu.Unlock()
	d.done.Wait()
}
