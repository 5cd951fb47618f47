package cluster

import (
	"context"

	"okienko/office/audittrail"
	"okienko/office/queue"
)

// AboutTrace searches the audit trail, which Management calls the history of changes. It takes a
// [audittrail.Query] and returns [Traces]. The asker needs the right to read the trail, and is
// responsible for recording the access.
const AboutTrace = "trace"

// MaxTraced is the maximum number of entries in one answer. The newest are returned.
const MaxTraced = 1000

// Traces is the result of an audit trail search.
type Traces struct {
	Entries []queue.Traced `json:"entries"` // newest first
	Found   int            `json:"found"`   // the number of matches in the searched days, including those not returned
	Missing int            `json:"missing"` // days that could not be searched

	Older *audittrail.Cursor `json:"older,omitempty"` // the next page; nil if there is none
}

// Trace searches the audit trail.
func (c *Client) Trace(ctx context.Context, q audittrail.Query) (Traces, error) {
	var t Traces
	err := c.Ask(ctx, AboutTrace, q, &t)
	return t, err
}
