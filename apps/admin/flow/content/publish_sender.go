package content

import (
	"okienko/internal/text/phrase"
	"okienko/office"
	"okienko/office/signage"
)

// sender sends commands to the office, after asking about an earlier edition or an undo if it must.
type sender struct {
	*senderState

	office  *officeView
	out     *outbox
	route   *route
	unsaved *draftStore
}

type senderState struct {
	correction correction // the correction that the user is being asked about
	undo       undoPrompt // the undo that the user is being asked about
}

// send sends a command about an item, and then any further commands. done is the notice to show
// when all have succeeded.
func (sn *sender) send(c office.Command, item signage.Ref, done phrase.Text, further ...office.Command) {
	sn.sendJob(job{command: c, item: item, notice: done}, further...)
}

// sendJob is like send, for a job that the caller has begun to fill in.
func (sn *sender) sendJob(awaited job, further ...office.Command) {
	sn.unsaved.persist() // unsaved work is stored on this computer first
	awaited.by = sn.office.owner
	awaited.isFromEditor = sn.route.nav.Contains(pageEdit)
	intents := sn.route.nav.Send(awaited, append([]office.Command{awaited.command}, further...)...)
	sn.out.intents = append(sn.out.intents, intents...)
}
