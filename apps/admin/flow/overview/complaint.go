package overview

import (
	"okienko/apps/admin/flow/section"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/screen"
)

// complaintButton returns the button that opens the answer about a ticket, or the day's list of
// tickets if number is empty. The frame removes it for a user who may not read the audit trail.
func (pb *pageBuilder) complaintButton(number string) screen.Item {
	return pb.Button("complaint", phrase.T("skipped.do_answer"), func() {
		pb.intents = append(pb.intents, section.OpenComplaint(number))
	})
}
