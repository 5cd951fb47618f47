package flow

import (
	"slices"
	"time"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/screen"
	"okienko/office/queue"
)

// While the office is unreachable, the kiosk issues offline numbers that the office granted in
// advance. It shows no queue position for them, since that is unknown.

// onlineIssueTimeout is how long to wait for the office before issuing an offline number. It is slightly
// longer than a leader change, after which a regular number and queue position are available.
const onlineIssueTimeout = 1500 * time.Millisecond

// offlineUsedUp disables a tile whose series has no offline numbers left.
const offlineUsedUp queue.Code = "own_used_up"

// OfflineNumbers reports how many offline numbers are left, by the letter of their series.
type OfflineNumbers struct{ Left map[string]int }

// OfflineIssued reports that an offline ticket has been durably issued.
type OfflineIssued struct {
	Ticket queue.TicketID
	Number string
	At     queue.Moment
}

// OfflineRefused reports that an offline ticket could not be issued.
type OfflineRefused struct{ Ticket queue.TicketID }

// IssueOffline requests an offline number. The same ticket may also have been requested from the
// office; the printed number prevails.
type IssueOffline struct {
	Request queue.IssueTicket
	Code    string // of the appointment, if it is for one
}

// issuesOffline reports whether the kiosk has no contact, and issues offline numbers instead.
func (env environment) issuesOffline() bool {
	return !env.inContact && env.snapshot.known && len(env.offlineLeft) > 0 && !env.problem.TurnedAway()
}

// menu returns the menu, adjusted for offline issuing if necessary.
func (env environment) menu() []menuEntry {
	if !env.issuesOffline() {
		return env.snapshot.menu
	}
	return env.offlineMenu(env.snapshot.menu)
}

// offlineMenu returns a copy of the menu with the refusals that apply to offline tickets.
func (env environment) offlineMenu(menu []menuEntry) []menuEntry {
	list := make([]menuEntry, len(menu))
	for i, e := range menu {
		e.entries = env.offlineMenu(e.entries)
		if e.service != "" {
			e.refusal = env.offlineRefusal(e)
		}
		list[i] = e
	}
	return list
}

// timedRefusals are the refusals that begin and end with the time of day, so offlineRefusal
// computes them again. The empty code, for no refusal, can end in that way too.
var timedRefusals = []queue.Code{"", queue.OutOfHours, queue.ServiceIsClosed, queue.ServiceIsStopped, queue.ByAppointment, queue.TicketsEnded}

// offlineRefusal returns why a service gives no offline ticket now, or "". e.refusal is what the
// office last said, which may be hours old. So the service's hours and its stop (a halt of its
// tickets by staff) are checked again against the kiosk's clock.
func (env environment) offlineRefusal(e menuEntry) queue.Code {
	switch gives := env.snapshot.day.GivesTickets(e.service, env.now); {
	case !slices.Contains(timedRefusals, e.refusal): // such as a used-up quota, which time does not end
		return e.refusal
		// The service is outside its ticket hours and not on a break, has no hours today, or is closed
		// by an absence.
	case !gives && !env.breakOf(e).Has(env.now), !e.day.Hours.Valid(), e.isAbsent():
		return queue.ServiceIsClosed
	case e.stop.Service != "" && (e.stop.Until == 0 || env.now < e.stop.Until): // there is a stop, and it has not ended
		return queue.ServiceIsStopped
	case env.offlineLeft[e.letter] == 0:
		return offlineUsedUp
	case !gives: // only a break is left, which is told after a stop or a lack of numbers
		return queue.ServiceIsClosed
	}
	return ""
}

// fallBackToOffline requests an offline number if the office takes too long.
func (m *Model) fallBackToOffline() []Intent {
	req := &m.requests.current
	awaitsOffice := req.id != "" && req.checkedInAt == 0
	if !awaitsOffice || req.offline != offlineUntried {
		return nil
	}
	if m.offlineLeft[req.entry.letter] == 0 || m.now.Since(req.askedAt) < onlineIssueTimeout {
		return nil
	}

	req.offline = offlineAwaited
	return []Intent{m.offlineRequest(*req)}
}

// offlineRequest returns the intent to issue a ticket offline. It includes the needs that were given
// at booking, since a desk that calls without contact knows only the ticket.
func (m *Model) offlineRequest(req request) IssueOffline {
	issue := req.issueCommand(m.cfg, m.printer == noPrinter)
	if m.snapshot.desksSeeOfflineNeeds() {
		issue.Needs = req.appointment.withBookedNeeds(req.needs)
	}
	return IssueOffline{Request: issue, Code: req.code}
}

// onOfflineIssued shows and prints an offline ticket.
func (m *Model) onOfflineIssued(o OfflineIssued) []Intent {
	req, ok := m.requests.remove(o.Ticket)
	if !ok {
		return nil
	}
	if req.code != "" {
		m.checkIn.noteOfflineArrival(m.environment, req.appointment, o)
	}

	return m.deliverTicket(req, ticket{
		id:             o.Ticket,
		number:         o.Number,
		entry:          req.entry,
		priority:       req.priority,
		issuedAt:       o.At,
		print:          queue.PrintQueued,
		printChangedAt: m.now,
		offline:        true,
		needsUnseen:    !m.snapshot.desksSeeOfflineNeeds(),
	})
}

// onOfflineRefused falls back to the office's answer, which may have arrived meanwhile. If the
// office was never asked, the request is refused.
func (m *Model) onOfflineRefused(o OfflineRefused) []Intent {
	req, ok := m.requests.find(o.Ticket)
	if !ok {
		return nil
	}
	req.offline = offlineFailed
	switch {
	case req.officeAnswer.Ticket != "":
		return m.onTicketIssued(req.officeAnswer, nil /* the office's state */)
	case req.sent: // the office may still answer
	default:
		m.onTicketRefused(o.Ticket, offlineUsedUp)
	}
	return nil
}

// servingStartText returns the line that says when serving begins, for an offline ticket that is
// taken earlier. Other tickets have that line in their answer.
func (env environment) servingStartText(e menuEntry, at queue.Moment) []phrase.Text {
	if opens := env.snapshot.day.Of(e.service).Opens; at < opens {
		return []phrase.Text{phrase.T("answer.whole.begins", "Time", env.formatTime(opens))}
	}
	return nil
}

// offlineNote returns the notice shown with an offline ticket.
func offlineNote(t ticket) screen.Item {
	return screen.Item{ID: "own", Glyph: "info", Label: t.offlineAdvice()}
}
