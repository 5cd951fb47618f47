//go:build cgo

package main

import (
	"bytes"
	"context"
	"errors"
	"image/jpeg"
	"slices"
	"time"

	"okienko/apps/admin/flow/computers"
	"okienko/cluster"
	"okienko/internal/status/remote"
	"okienko/office/machines"
)

// Each program in the office reports its status to a member, and takes orders through it, such as
// to restart or to send a screenshot.

// watchPrograms polls the members for the programs' reports until ctx is done.
func (m *manager) watchPrograms(ctx context.Context) {
	ticker := time.NewTicker(cluster.ReportEvery)
	defer ticker.Stop()

	// The first answer is drawn at once. Later answers leave the drawing to the window's next tick.
	for send := m.loop.Send; ; send = m.loop.SendWithoutDraw {
		send(m.programs(ctx))
		select {
		case <-ctx.Done():
			return
		case <-ticker.C:
		}
	}
}

// programs asks the members which programs are running, and which have gone.
func (m *manager) programs(ctx context.Context) (p computers.Programs) {
	ctx, cancel := context.WithTimeout(ctx, healthTimeout)
	defer cancel()
	p.Running, p.Gone = cluster.ProgramsAndGone(ctx, m.rescuer.identity, m.rescuer.members())
	return p
}

// askAt sends a query to the member of one machine, and fills in answer. It returns the catalogue
// key of a failure, or "".
func (m *manager) askAt(ctx context.Context, id machines.ID, about string, question, answer any) (why string) {
	addresses := slices.DeleteFunc(m.rescuer.members(), func(one cluster.Member) bool { return one.ID != string(id) })
	err := m.link.Client().AskAt(ctx, addresses, about, question, answer)
	return failureKey(err, "refusal."+cluster.NotRunning)
}

// failureKey returns the catalogue key for the error of a query: the key of a refusal, or
// noAnswerKey for any other error. It returns "" if err is nil.
func failureKey(err error, noAnswerKey string) string {
	var refused *cluster.RefusedError
	switch {
	case errors.As(err, &refused):
		return "refusal." + refused.Code
	case err != nil:
		return noAnswerKey
	}
	return ""
}

// sendOrder has a member pass an order to a program. It returns the reply, or the catalogue key of a failure.
func (m *manager) sendOrder(ctx context.Context, o computers.Order) (data []byte, why string) {
	var r remote.Result
	why = m.askAt(ctx, o.Via, cluster.AboutOrder, o.Order, &r)
	if why == "" && !r.Done {
		why = "refusal.failed"
	}
	return r.Data, why
}

// order sends an order to a program, and sends the flow the result, with the picture if it is a
// screenshot.
func (m *manager) order(ctx context.Context, o computers.Order) {
	if o.Action == remote.NewStaffPIN {
		m.giveKioskPIN(ctx, o)
		return
	}

	data, why := m.sendOrder(ctx, o)
	result := computers.Ordered{Machine: o.Machine, Action: o.Action, Reason: why, IsRefused: why == "refusal.failed"}
	if result.IsRefused && o.Action == remote.Screenshot {
		result.Reason = "admin.line_no_picture"
	}
	if why == "" && o.Action == remote.Screenshot {
		const maxSide = 2000 // in pixels; a kiosk is not trusted, so the size is checked before decoding
		size, err := jpeg.DecodeConfig(bytes.NewReader(data))
		if err == nil && max(size.Width, size.Height) <= maxSide {
			result.Picture, _ = jpeg.Decode(bytes.NewReader(data))
		}
		if result.Picture == nil {
			result.Reason = "admin.line_no_picture"
		}
	}
	m.loop.Send(result)
}
