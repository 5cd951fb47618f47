package main

import (
	"context"

	"okienko/apps/admin/flow/now"
)

// countDays fetches the figures of the overview.
func (m *manager) countDays(ctx context.Context, c now.Count) {
	ctx, cancel := context.WithTimeout(ctx, queryTimeout)
	defer cancel()
	var told now.Counted
	for _, q := range c.Days {
		r, err := m.link.Client().Figures(ctx, q)
		if err != nil {
			told.Days = nil
			break
		}
		told.Days = append(told.Days, r)
	}
	m.loop.Send(told)
}
