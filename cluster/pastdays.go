package cluster

import (
	"context"

	"okienko/office/stats"
)

// When a business day is over, it is sealed: its tickets leave the state, and every member writes
// them to a file. A window that needs past days asks a member with the questions in this file.

// Topics of questions about past days. A member answers from its own files and reports any that
// are missing.
const (
	AboutFigures = "figures" // takes stats.Query, returns stats.Report
	AboutTicket  = "ticket"  // takes account.Query, returns account.Answer
)

// Figures returns statistics of past days, which a member computes from its files.
func (c *Client) Figures(ctx context.Context, q stats.Query) (stats.Report, error) {
	var r stats.Report
	err := c.Ask(ctx, AboutFigures, q, &r)
	return r, err
}
