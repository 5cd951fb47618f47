package diaryio

import (
	"context"
	"log/slog"
	"slices"
	"testing"

	"okienko/cluster"
	"okienko/internal/ui/diary/session"
	"okienko/office/booking"
	"okienko/office/machines"
)

func (m *member) Ask(_ context.Context, _ string, _, result any) error {
	switch result := result.(type) {
	case *[]cluster.Member:
		*result = []cluster.Member{{ID: "manager"}, {ID: "desk"}}
	case *cluster.Health:
		result.Machines = m.health
	}
	return nil
}

func TestAnAnswerNamesTheHoldersThatAreMissed(t *testing.T) {
	lacking := func(keys int) cluster.MachineHealth {
		return cluster.MachineHealth{Machine: "desk", Reachable: true, Keys: cluster.Copies{Counted: true, Lacks: keys}}
	}
	for name, c := range map[string]struct {
		desk cluster.MachineHealth
		err  error
		want []machines.ID
	}{
		"none is on":                      {cluster.MachineHealth{Machine: "desk"}, context.DeadlineExceeded, []machines.ID{"manager", "desk"}},
		"the desk lacks the night's keys": {lacking(1), nil, []machines.ID{"manager"}},
		"the desk has every key":          {lacking(0), nil, nil},
		"the request is refused":          {lacking(1), &cluster.RefusedError{Code: "long_name"}, nil},
	} {
		m := &member{err: c.err, health: []cluster.MachineHealth{{Machine: "kiosk"}, {Machine: "manager"}, c.desk}}
		ids := []booking.ID{"b"}
		for _, r := range []session.Request{session.OpenNames{Bookings: ids}, session.OpenContacts{Bookings: ids}, session.Find{}} {
			a := Executor{Client: m, Log: slog.New(slog.DiscardHandler)}.Do(t.Context(), r)
			if !slices.Equal(a.Off, c.want) {
				t.Errorf("%s, %T: got %v, want %v", name, r, a.Off, c.want)
			}
		}
	}
}
