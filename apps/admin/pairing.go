//go:build cgo

package main

import (
	"context"
	"errors"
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
	send   func(flow.Msg)
	done   sync.WaitGroup

	mu     sync.Mutex // guards cancel and closed
	cancel context.CancelFunc
	closed bool
}

func newPairer(client *cluster.Client, send func(flow.Msg)) *pairer {
	return &pairer{client: client, send: send, cancel: func() {}}
}

// inviteTimeout is the timeout for a member to create a code.
const inviteTimeout = 15 * time.Second

// invite creates an invitation for one machine and waits for it to be used.
func (p *pairer) invite(i computers.Invite) {
	p.run(func(ctx context.Context) {
		inviteCtx, cancel := context.WithTimeout(ctx, inviteTimeout)
		invitation, err := p.client.Invite(inviteCtx, wantedBy(i))
		cancel()
		if err != nil {
			p.fail(ctx, err)
			return
		}

		code := computers.Invited{
			Invitation: invitation.ID,
			Text:       invitation.Text,
			QR:         invitation.QR,
			Code:       invitation.Code,
			Expires:    queue.At(invitation.CodeExpires),
		}
		if len(invitation.Addresses) > 0 {
			code.Address = invitation.Addresses[0]
		}
		p.send(code)
		p.wait(ctx, invitation.ID)
	})
}

// wantedBy converts the flow's request for an invitation to the cluster's.
func wantedBy(i computers.Invite) cluster.Wanted {
	return cluster.Wanted{
		Replaces: i.Replaces,
		Name:     i.Name,
		Role:     i.Role,
		Keeps:    i.StoresData,
		StaysOn:  i.StaysOn,
		Place:    i.Location,
		Purpose:  i.Purpose,

		OutsideAddress: i.OutsideAddress,
	}
}

// fail reports why no code was created, unless ctx was cancelled.
func (p *pairer) fail(ctx context.Context, err error) {
	if ctx.Err() == nil {
		p.send(computers.InviteFailed{Failure: inviteFailure(err)})
	}
}

// inviteFailure returns why the office has made no invitation: it has refused, or has not answered.
func inviteFailure(err error) computers.Failure {
	if refused, ok := errors.AsType[*cluster.RefusedError](err); ok {
		return computers.Failure{Reason: "refusal." + refused.Code}
	}
	return computers.NoAnswer()
}

// wait waits for a machine to use the code and reports it to the flow.
func (p *pairer) wait(ctx context.Context, invitation string) {
	newcomer, err := p.client.AwaitNewcomer(ctx, invitation)
	if err != nil {
		if ctx.Err() == nil {
			p.send(computers.JoinAbandoned{})
		}
		return
	}

	host, _, err := net.SplitHostPort(newcomer.Address)
	if err != nil {
		host = newcomer.Address
	}
	p.send(computers.JoinRequested{Machine: machines.ID(newcomer.Machine), Digits: newcomer.Digits, Address: host})
}

// decide forwards the user's acceptance or rejection of the machine.
func (p *pairer) decide(i computers.DecideJoin) {
	p.run(func(ctx context.Context) {
		if err := p.client.Confirm(ctx, i.Invitation, string(i.Machine), i.Accept); err != nil && ctx.Err() == nil {
			p.send(computers.JoinAbandoned{})
		}
	})
}

// run cancels the previous operation and starts do in a goroutine.
func (p *pairer) run(do func(context.Context)) {
	ctx, cancel := context.WithCancel(context.Background())
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.closed {
		cancel()
		return
	}
	p.cancel()
	p.cancel = cancel
	p.done.Go(func() { do(ctx) })
}

// cancelCurrent cancels the current operation.
func (p *pairer) cancelCurrent() {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.cancel()
}

// close cancels the current operation, waits for it and prevents new ones.
func (p *pairer) close() {
	p.mu.Lock()
	p.closed = true
	p.cancel()
	p.mu.Unlock()
	p.done.Wait()
}
