package main

import (
	"context"
	"time"

	"okienko/apps/admin/flow/statistics"
)

// queryTimeout is the timeout for a member to compute figures for up to ten years.
const queryTimeout = 20 * time.Second

// count asks a member for figures.
func (m *manager) count(ctx context.Context, c statistics.Count) {
	ctx, cancel := context.WithTimeout(ctx, queryTimeout)
	defer cancel()
	r, err := m.link.Client().Figures(ctx, c.Question)
	m.loop.Send(statistics.Counted{Question: c.Question, Report: r, Why: whyNot(err, "figures.line_no_answer")})
}
