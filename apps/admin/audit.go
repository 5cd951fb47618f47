package main

import (
	"context"
	"errors"

	"okienko/apps/admin/flow/audit"
	"okienko/cluster"
	"okienko/internal/text/phrase"
)

// search asks a member for audit trail entries.
func (m *manager) search(ctx context.Context, s audit.Search) {
	ctx, cancel := context.WithTimeout(ctx, queryTimeout)
	defer cancel()
	t, err := m.link.Client().Trace(ctx, s.Question)
	told := audit.Found{Tag: s.Tag, Entries: t.Entries, Found: t.Found, Missing: t.Missing, Older: t.Older}
	var refused *cluster.RefusedError
	switch {
	case errors.As(err, &refused):
		told.Why = phrase.T("refusal." + refused.Code)
	case err != nil:
		told.Why = phrase.T("trace.line_no_answer")
	}
	m.loop.Send(told)
}
