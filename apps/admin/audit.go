//go:build cgo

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
	t, err := m.link.Client().Trace(ctx, s.Query)
	m.loop.Send(audit.SearchResult{
		Tag:         s.Tag,
		Entries:     t.Entries,
		Total:       t.Found,
		MissingDays: t.Missing,
		Older:       t.Older,
		Reason:      searchFailure(err),
	})
}

// explain asks a member for the account of a ticket.
func (m *manager) explain(ctx context.Context, e audit.Explain) {
	ctx, cancel := context.WithTimeout(ctx, queryTimeout)
	defer cancel()
	answer := audit.Explained{Tag: e.Tag}
	err := m.link.Client().Ask(ctx, cluster.AboutTicket, e.Query, &answer.Answer)
	answer.Reason = searchFailure(err)
	m.loop.Send(answer)
}

// searchFailure returns the text for a failed query, or an empty text if err is nil.
func searchFailure(err error) (why phrase.Text) {
	var refused *cluster.RefusedError
	switch {
	case errors.As(err, &refused):
		return phrase.T("refusal." + refused.Code)
	case err != nil:
		return phrase.T("trace.line_no_answer")
	}
	return why
}
