package overview

import (
	"time"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
	"okienko/office"
	"okienko/office/queue"
)

const (
	// requestShownTimeout is how long a running desk's window may take to confirm that it shows a
	// request.
	requestShownTimeout = 10 * time.Second

	// requestEndedDuration is how long the overview reports how a request has ended.
	requestEndedDuration = 5 * time.Minute
)

// intervention is something that the overview reports in a note while it lasts: a request to a
// desk, a message in a hall, or help between departments. The note has a button that ends it.
type intervention struct {
	id       string
	severity page.Severity
	text     phrase.Text
	label    phrase.Text // of the button that ends it
	undo     decision    // has no commands if it cannot be ended
}

// interventions returns the requests to desks and the halls' messages.
func (m Model) interventions() (all []intervention) {
	for _, r := range m.office.Queue.Requests {
		if m.now.Since(r.Over()) < requestEndedDuration {
			all = append(all, m.requestIntervention(r))
		}
	}
	return append(all, m.messageInterventions()...)
}

// requestState says what has become of the manager's request that a desk should open or call. Its value
// is the last part of a catalogue key. Besides the two constants, it can be any queue.Request's Fate.
type requestState string

const (
	requestExpired requestState = "expired" // its time is up, and the desk has neither met nor declined it
	requestUnseen  requestState = "unseen"  // the desk's window has not confirmed that it shows the request
)

func requestStateOf(r queue.Request, now queue.Moment) requestState {
	isAnswered := r.Fate == queue.RequestMet || r.Fate == queue.RequestDeclined
	if !isAnswered && !r.Stands(now) {
		return requestExpired
	}
	if r.Fate == queue.RequestSent && now.Since(r.At) >= requestShownTimeout {
		return requestUnseen
	}
	return requestState(r.Fate)
}

// requestIntervention reports the progress of a request that a desk should open or call.
func (m Model) requestIntervention(r queue.Request) intervention {
	state := requestStateOf(r, m.now)
	desk := m.deskNumber(r.Desk)
	note := intervention{
		id:   "withdraw:" + string(r.Desk),
		text: phrase.T("advice.request."+string(state), "Desk", desk, "Time", m.clock(r.Over())),
	}

	switch state {
	case requestExpired, requestUnseen, requestState(queue.RequestDeclined):
		note.severity = page.Warning
	}
	if r.Stands(m.now) {
		note.label = phrase.T("advice.do.withdraw")
		note.undo = decision{
			commands: []office.Command{queue.AskDesk{Desk: r.Desk, Withdraw: true}},
			done:     phrase.T("advice.request.withdrawn", "Desk", desk),
		}
	}
	return note
}

// addInterventionNotes adds a note for each intervention, with a button if it can be ended.
func (pb *pageBuilder) addInterventionNotes(all []intervention) {
	for _, item := range all {
		note := pb.Add(page.Block{Kind: page.Note, ID: "note_" + item.id, Severity: item.severity, Text: item.text})
		if item.undo.commands != nil {
			undo := pb.Button(item.id, item.label, func() { pb.sendAtOnce(item.undo) })
			note.Items = []screen.Item{disabledBy(pb.whyForbidden(item.undo), undo)}
		}
	}
}
