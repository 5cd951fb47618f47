//go:build cgo

package main

import (
	"context"
	"errors"

	"okienko/cluster"
	"okienko/office"
	"okienko/office/history"
)

// workingDays fetches the last n working days for a simulation, oldest first. missing counts those
// that could not be read. why is the catalogue key of a failure, or "".
func (m *manager) workingDays(ctx context.Context, n int, progress func(done, of int)) (days []history.Day, missing int, why string) {
	days, missing, err := m.link.Client().WorkingDays(ctx, n, progress)
	var refused *cluster.RefusedError
	switch {
	case err == nil:
		return days, missing, ""
	case errors.Is(err, cluster.ErrDayTooLarge):
		return nil, 0, "pastdays.too_large"
	case !errors.As(err, &refused):
		m.log.Debug("past days were not fetched", "error", err)
		return nil, 0, "pastdays.no_answer"
	case refused.Code == string(office.NoRight):
		return nil, 0, "pastdays.no_right"
	}
	return nil, 0, failureKey(err, "")
}
