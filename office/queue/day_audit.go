package queue

// Traced is an audit trail entry for a change not covered by a ticket's history: who made it,
// where and when, and the old and new values. Package audittrail defines what is recorded.
type Traced struct {
	At      Moment `json:"at"`
	Machine string `json:"machine,omitempty"`
	Person  string `json:"person,omitempty"` // plan.PersonID; empty for automatic commands
	Desk    string `json:"desk,omitempty"`   // for a ticket's move: where it was made
	What    string `json:"what"`             // the kind of the command
	About   string `json:"about"`            // path of the changed item, such as "desk/d1"
	From    string `json:"from,omitempty"`
	To      string `json:"to,omitempty"`
	Times   int    `json:"times,omitempty"` // consecutive changes merged into it; 0 means one
}
