// Package statistics answers questions about past days: the figures, the audit trail, single
// tickets and working days.
//
// A finished day is "sealed": it leaves the state and becomes a file, which the state refers to by
// its address, a checksum of its content. Days that are still in the state are "unsealed". To
// answer quickly, the service makes a small summary of each sealed day in the background.
package statistics

import (
	"context"
	"encoding/json"
	"log/slog"
	"sync"
	"time"

	"okienko/cluster"
	"okienko/cluster/internal/blob"
	"okienko/cluster/member/internal/service"
	"okienko/cluster/member/internal/summary"
	"okienko/office/machines"
)

// Config is what the service needs besides its host.
type Config struct {
	Days      *blob.Store    // the files of sealed days
	Summaries *summary.Store // the service stores the days' summaries in it
	Interval  time.Duration  // the time between checks for days without a summary
	IsDiskLow func() bool    // reports whether disk space is low, which stops the background work
	Log       *slog.Logger

	// IsKeeperOn reports whether this member has left the past days to another member that is on. It
	// may be nil.
	IsKeeperOn func() bool
}

// archive answers the questions, from the sealed days and from the days that are still in the
// state.
type archive struct {
	Config
	host   service.Host
	workMu sync.Mutex // held while computing figures or reading past days
}

// figureRoles lists the roles that may ask for figures: those used by accountable staff. Kiosks and
// displays are in public areas.
var figureRoles = []machines.Role{machines.Desk, machines.Admin}

// New returns the service.
func New(host service.Host, cfg Config) service.Service {
	a := &archive{Config: cfg, host: host}
	return service.Service{
		Name:  "statistics",
		Loops: []func(context.Context){a.summaryLoop},
		Questions: map[string]service.Question{
			cluster.AboutFigures:    {Roles: figureRoles, Answer: a.unlessLeftToKeeper(a.answerFigures)},
			cluster.AboutTicket:     {Roles: service.Managers, Answer: a.unlessLeftToKeeper(a.answerTicket)},
			cluster.AboutTrace:      {Roles: service.Managers, Answer: a.unlessLeftToKeeper(a.answerTrace)},
			cluster.AboutWorkingDay: {Roles: service.Managers, Answer: a.unlessLeftToKeeper(a.answerWorkingDay)},
		},
	}
}

// answerFunc is the type of [service.Question.Answer].
type answerFunc = func(context.Context, service.Asker, json.RawMessage) (any, error)

// unlessLeftToKeeper wraps a question's handler, so that a member in a public place sends the asker
// on to a member that has the past days. If none is on, the answer says how many days are missing.
func (a *archive) unlessLeftToKeeper(answer answerFunc) answerFunc {
	return func(ctx context.Context, from service.Asker, args json.RawMessage) (any, error) {
		if a.IsKeeperOn != nil && a.IsKeeperOn() {
			return nil, service.ErrRetry
		}
		return answer(ctx, from, args)
	}
}
