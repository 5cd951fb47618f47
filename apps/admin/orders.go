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

// watchPrograms polls the members for the programs' reports until ctx is done.
func (m *manager) watchPrograms(ctx context.Context) {
	again := time.NewTicker(cluster.ReportEvery)
	defer again.Stop()
	for tell := m.loop.Send; ; tell = m.loop.Note { // as in watch
		tell(m.programs(ctx))
		select {
		case <-ctx.Done():
			return
		case <-again.C:
		}
	}
}

func (m *manager) programs(ctx context.Context) (p computers.Programs) {
	ctx, cancel := context.WithTimeout(ctx, healthTimeout)
	defer cancel()
	p.Running, p.Gone = cluster.ProgramsAndGone(ctx, m.rescuer.identity, m.rescuer.members())
	return p
}

// askAt puts a question to the member of one machine, and returns a catalogue key if that fails.
func (m *manager) askAt(ctx context.Context, id machines.ID, about string, asked, told any) (why string) {
	addresses := slices.DeleteFunc(m.rescuer.members(), func(one cluster.Member) bool { return one.ID != string(id) })
	return whyNot(m.link.Client().AskAt(ctx, addresses, about, asked, told), "refusal."+cluster.NotRunning)
}

// whyNot returns the catalogue key for a refused question, silent for one without an answer, or "".
func whyNot(err error, silent string) string {
	var refused *cluster.RefusedError
	switch {
	case errors.As(err, &refused):
		return "refusal." + refused.Code
	case err != nil:
		return silent
	}
	return ""
}

func (m *manager) give(ctx context.Context, o computers.Order) (data []byte, why string) {
	var r remote.Result
	if why = m.askAt(ctx, o.Via, cluster.AboutOrder, o.Order, &r); why == "" && !r.Done {
		why = "refusal.failed"
	}
	return r.Data, why
}

func (m *manager) order(ctx context.Context, o computers.Order) {
	if o.Action == remote.NewStaffPIN {
		m.giveKioskPIN(ctx, o)
		return
	}
	data, why := m.give(ctx, o)
	result := computers.Ordered{Machine: o.Machine, Action: o.Action, Why: why}
	if why == "refusal.failed" && o.Action == remote.Picture {
		result.Why = "admin.line_no_picture"
	}
	if why == "" && o.Action == remote.Picture {
		const maxSide = 2000 // a kiosk is not trusted
		size, err := jpeg.DecodeConfig(bytes.NewReader(data))
		if err == nil && max(size.Width, size.Height) <= maxSide {
			result.Picture, _ = jpeg.Decode(bytes.NewReader(data))
		}
		if result.Picture == nil {
			result.Why = "admin.line_no_picture"
		}
	}
	m.loop.Send(result)
}
