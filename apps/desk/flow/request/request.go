// Package request is the part of the desk that shows and answers a manager's request to open the desk. The request
// is a notice with two answers, on every screen. It opens no question and raises no window, since the clerk may be typing.
package request

import (
	"strconv"
	"time"

	"okienko/apps/desk/flow/action"
	"okienko/apps/desk/flow/part"
	"okienko/apps/desk/flow/station"
	"okienko/apps/desk/flow/viewmodel"
	"okienko/internal/status/feed"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/screen"
	"okienko/office/queue"
)

// Model is the last report that a request is shown.
type Model struct {
	requestedAt queue.Moment // identifies the request
	reportedAt  queue.Moment
}

// DrawAttention asks to mark the window in the task bar, without giving it the keyboard.
type DrawAttention struct{}

// reportRetryPeriod is how soon a report that has not arrived is repeated.
const reportRetryPeriod = 10 * time.Second

// The tags of the answers.
const (
	agreeTag   = "request-yes"
	declineTag = "request-no"
)

// current returns the unanswered request to this window's desk. Before the sign-in that is the desk which
// the form offers, unless somebody works at it elsewhere.
func current(w part.Window) (queue.Request, bool) {
	if w.Office == nil || len(w.Office.Requests) == 0 || !w.Contact.Current || w.InEmergency() {
		return queue.Request{}, false
	}
	id := w.Seat.Desk
	if d, _ := w.Office.Desk(w.ChosenDesk()); !w.IsSignedIn() && !station.HasWindow(d) {
		id = d.ID
	}
	r, some := w.Office.Request(id)
	return r, some && r.Stands(w.Now) && r.Fate != queue.RequestAccepted
}

// Report tells the manager that the request has reached a screen.
func (m *Model) Report(w part.Window) []part.Intent {
	r, some := current(w)
	isNew := r.At != m.requestedAt
	isJustReported := !isNew && w.Now.Since(m.reportedAt).Abs() < reportRetryPeriod
	if !some || r.Fate != queue.RequestSent || isJustReported {
		return nil
	}
	m.requestedAt, m.reportedAt = r.At, w.Now
	intents := []part.Intent{feed.Send{Tag: "request-shown", Command: queue.RequestShown{Desk: r.Desk}}}
	if isNew {
		intents = append(intents, DrawAttention{})
	}
	return intents
}

// Notice returns the request with its two answers, if there is one.
func Notice(w part.Window) []viewmodel.Notice {
	r, some := current(w)
	if !some {
		return nil
	}
	place, _ := w.Office.DeskNow(r.Desk)
	waiting := 0
	w.Office.Live(func(t queue.Ticket) {
		if t.Phase == queue.Waiting && place.Offers(t.Service) {
			waiting++
		}
	})
	n := viewmodel.Notice{
		Weight: viewmodel.Warning, Glyph: "people", Text: phrase.T("desk.request.open", "Desk", strconv.Itoa(place.Number)),
		Item: w.Button(action.Agree), Other: w.Button(action.Decline),
	}
	if waiting > 0 {
		n.Also = phrase.Plural("desk.request.waiting", waiting)
	}
	if r.Idle { // the desk is open already, so she is asked to call somebody
		n.Text = phrase.T("desk.request.call")
		n.Item.Label = phrase.T("desk.request.will_call")
	}
	return []viewmodel.Notice{n}
}

// OnBar puts the request on the bar, unless an alarm or a refusal is there.
func OnBar(w part.Window, b viewmodel.BarScreen) viewmodel.BarScreen {
	r, some := current(w)
	if !some || b.Weight == viewmodel.Alarm || w.Status.Weight != viewmodel.Info {
		return b
	}
	yes, no := w.Button(action.Agree), w.Button(action.Decline)
	yes.Label = phrase.T("desk.request.yes")
	no.Label = phrase.T("desk.request.no")
	place, _ := w.Office.DeskNow(r.Desk)
	b.Weight = viewmodel.Warning
	b.Answers = []screen.Item{yes, no}
	b.Words = []phrase.Text{phrase.T("desk.request.open_briefly", "Desk", strconv.Itoa(place.Number))}
	if r.Idle {
		b.Words[0] = phrase.T("desk.request.call_briefly")
	}
	return b
}

// IsAnswer reports whether an action answers a request, which needs neither a sign-in nor a PIN.
func IsAnswer(w part.Window, a action.Action) bool {
	if a != action.Agree && a != action.Decline {
		return false
	}
	_, some := current(w)
	return some
}

// Answer sends the answer. A clerk at work who agrees also does what was asked.
func Answer(w part.Window, yes bool) []part.Intent {
	r, _ := current(w)
	answer := queue.AnswerRequest{Desk: r.Desk, Yes: yes}
	_, mayCall := w.Allows(action.Next)
	switch canAct := w.IsAtWork() && !w.HasPending(); {
	case !yes:
		return []part.Intent{feed.Send{Tag: declineTag, Command: answer}}
	case canAct && w.IsOnBreak():
		return w.Send(answer, queue.EndBreak{Desk: r.Desk})
	case canAct && mayCall:
		return w.Send(answer, queue.CallNext{Desk: r.Desk})
	}
	return []part.Intent{feed.Send{Tag: agreeTag, Command: answer}}
}

// OnAnswered confirms an answer that has arrived. While it has not, the notice stays.
func OnAnswered(w part.Window, a feed.Answered) {
	switch {
	case len(a.Answer.Events) == 0 || w.Question.IsOpen() || w.IsOutcomeUnknown():
		// There is nothing to confirm, or the status line is needed for something else.
	case a.Tag == agreeTag:
		w.Status = w.BriefStatus(phrase.T("desk.request.accepted"))
	default:
		w.Status = w.BriefStatus(phrase.T("desk.request.declined"))
	}
}

// OwnsTag reports whether a command's tag is that of an answer to a request.
func OwnsTag(tag string) bool { return tag == agreeTag || tag == declineTag }
