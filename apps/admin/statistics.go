//go:build cgo

package main

import (
	"context"
	"time"

	"okienko/apps/admin/flow/statistics"
	"okienko/office/stats"
)

// queryTimeout is the timeout for a member to compute figures for up to ten years.
const queryTimeout = 20 * time.Second

// count asks a member for figures.
func (m *manager) count(ctx context.Context, c statistics.Count) {
	result, err := c.Run(func(q stats.Query) (stats.Report, error) {
		ctx, cancel := context.WithTimeout(ctx, queryTimeout)
		defer cancel()
		return m.link.Client().Figures(ctx, q)
	})
	result.Reason = failureKey(err, "figures.line_no_answer")
	m.loop.Send(result)
}
