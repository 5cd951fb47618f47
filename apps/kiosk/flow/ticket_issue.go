package flow

import (
	"strings"
	"time"

	"okienko/internal/status/feed"
	"okienko/office/public"
	"okienko/office/queue"
)

// The office tells the kiosk of a new ticket twice, in either order: in the answer to the kiosk's
// command, and in the update that brings every window the changed state. The kiosk uses whichever
// comes first. ticket_requests.go describes the states of a request.
//
// A ticket's field "answer" is something else: what the resident is told about the wait.

const (
	// issueTag and a ticket's ID label the command that requests the ticket. The answer carries the same label.
	issueTag = "issue:"
	// slowIssueAfter is how long issuing may take before the screen reports a delay.
	slowIssueAfter = 5 * time.Second
	// abandonedTicketLifetime is how long after an abandoned request its ticket is still shown.
	abandonedTicketLifetime = 30 * time.Second
	// ticketSettleDuration is how long the ticket screen ignores touches, so that a second tap on "take a
	// ticket" does not dismiss the number unseen.
	ticketSettleDuration = 2 * time.Second

	// updateTimeout is how long the ticket of an appointment is held back for the update.
	updateTimeout = time.Second
)

// requestTicket asks the office for a ticket, or takes an offline number if the kiosk is cut off from it. m.checkIn.isDue
// means that the resident is checking in for an appointment.
func (m *Model) requestTicket(random queue.TicketID) []Intent {
	e, ok := m.service()
	if !ok || random == "" || m.requests.isWaiting() {
		return nil
	}

	session := m.session
	id, address := m.newTicket(random)
	r := request{
		id:         id,
		address:    address,
		lang:       session.lang,
		entry:      e,
		priority:   session.priority,
		needs:      session.needs,
		largePrint: session.large,
		askedAt:    m.now,
	}
	if m.checkIn.isDue() {
		r.code = m.checkIn.code
		r.appointment = m.checkIn.appointment
	}
	if m.issuesOffline() {
		r.offline = offlineAwaited
	} else {
		r.sent = true
	}

	m.requests.add(r)
	m.booker.forgetPerson()
	m.goTo(pageIssuing)

	noPaper := m.printer == noPrinter
	switch {
	case r.offline == offlineAwaited:
		return []Intent{m.offlineRequest(r)}
	case m.checkIn.isDue():
		return []Intent{feed.Send{Tag: issueTag + string(id), Command: r.arriveCommand(m.cfg, noPaper)}}
	}
	return []Intent{feed.Send{Tag: issueTag + string(id), Command: r.issueCommand(m.cfg, noPaper)}}
}

// IsIssuing reports whether the screen waits for a ticket.
func (m Model) IsIssuing() bool { return m.session.page == pageIssuing }

// isIssuingSlow reports whether issuing has taken longer than slowIssueAfter.
func (m Model) isIssuingSlow() bool {
	return m.session.page == pageIssuing && m.timeOnPage() >= slowIssueAfter
}

// abandonRequest marks the pending request as abandoned. If the ticket still arrives, it is printed.
func (m *Model) abandonRequest() {
	if m.session.page == pageIssuing {
		m.requests.current.abandoned = true
	}
}

// onAnswered handles the answer to a command. It ignores timeouts, because the sender retries.
func (m *Model) onAnswered(a feed.Answered) []Intent {
	id, isIssue := strings.CutPrefix(a.Tag, issueTag)
	if a.TimedOut {
		return nil
	}
	if isIssue && a.Answer.Refusal != nil {
		m.onTicketRefused(queue.TicketID(id), a.Answer.Refusal.Code)
		return nil
	}
	if a.Tag == "again" && a.Answer.Refusal != nil { // the command was to print a ticket again
		m.onReprintRefused(a.Answer.Refusal.Code)
	}

	var intents []Intent
	for _, event := range a.Answer.Events {
		e, ok := event.(queue.TicketIssued)
		if !ok {
			continue
		}
		req := &m.requests.current

		// req.code is set if the request is a check-in for an appointment.
		isAwaitedCheckIn := req.id == e.Ticket && req.code != "" && req.offline != offlineAwaited && !req.abandoned
		if isAwaitedCheckIn {
			// The ticket is held back, since only the update tells how late its appointment runs.
			// onUpdate delivers it, or issueWithoutUpdate if no update comes in time.
			req.officeAnswer = e
			req.checkedInAt = m.now
			intents = append(intents, RequestUpdate{})
		} else {
			intents = append(intents, m.onTicketIssued(e, nil /* the office's state */)...)
		}
	}
	return intents
}

// onTicketRefused ends the current request with a refusal. It ignores the office's refusal if the
// kiosk has asked for an offline number meanwhile.
func (m *Model) onTicketRefused(id queue.TicketID, code queue.Code) {
	if m.requests.current.id != id || m.requests.current.offline == offlineAwaited {
		return
	}
	wasAbandoned := m.requests.current.abandoned
	m.requests.current = request{}

	_, isAboutAppointment := refusalOutcomes[code]
	switch {
	case wasAbandoned: // nobody is there to be told
	case m.checkIn.isDue() && (isAboutAppointment || code == queue.DayIsClosed): // the appointment has changed, so look it up again
		m.submitCode(m.checkIn.code)
	default:
		m.session.refusal = code
		m.session.part = 0
		m.goTo(pageRefused)
	}
}

// onReprintRefused handles a refused reprint: the ticket is already printed or cannot be.
func (m *Model) onReprintRefused(code queue.Code) {
	state := queue.NotPrinted
	if code == queue.PrintedAlready {
		state = queue.Printed
	}
	m.setPrintState(m.session.ticket.id, state)
}

// onTicketIssued delivers a requested ticket. The event arrives twice, in the answer and in the
// update, and only the first counts. The state q comes only with the update, and is nil otherwise.
func (m *Model) onTicketIssued(e queue.TicketIssued, q *queue.State) []Intent {
	if req, ok := m.requests.find(e.Ticket); ok && req.offline == offlineAwaited {
		// The kiosk has stopped waiting for the office and asked for an offline number. The office's late ticket is
		// kept in the stored request, and is used only if no offline number can be had.
		req.officeAnswer = e
		return nil
	}

	req, ok := m.requests.remove(e.Ticket)
	if !ok {
		return nil
	}
	t := ticket{
		id:             e.Ticket,
		number:         e.Number,
		entry:          req.entry,
		priority:       req.priority,
		onTime:         e.Class == queue.Booked,
		answer:         m.answerForIssued(req, e, q),
		issuedAt:       e.At,
		print:          queue.PrintQueued,
		printChangedAt: m.now,
	}

	if q != nil && req.code != "" { // whoever is late may find other desks than at the booked time
		if own, known := q.Ticket(e.Ticket); known {
			t.entry = t.entry.forTicket(q, own, m.now)
		}
	}
	return m.deliverTicket(req, t)
}

// answerForIssued returns what a new ticket tells its holder about the wait. After a check-in, the office's state q
// gives a better answer than the kiosk's estimate. q may be nil.
func (m *Model) answerForIssued(req request, e queue.TicketIssued, q *queue.State) public.Answer {
	isCheckIn := req.code != ""
	if isCheckIn && q != nil {
		if own, _ := q.Ticket(e.Ticket); own.Phase == queue.Waiting {
			return m.answerTo(q, e.Ticket)
		}
	}

	// Otherwise the ticket takes over the wait that was estimated for its service, with its own
	// number of people ahead.
	answer := m.answerForService(req, e.At)
	answer.Status = "" // only a service's answer has a status
	answer.People = e.Ahead
	if e.Class == queue.Booked { // an appointment goes by its booked time, so the wait in the ordinary queue does not apply
		answer.Booked = req.appointment.at
		answer.Wait = public.Wait{}
		answer.Risk = ""
		answer.Delayed = req.entry.stop.MayDelay(req.appointment.at)
		answer.Early = answer.MayCallEarly(req.appointment.at, e.At)
	}
	return answer
}

// answerForService returns the answer that the previous screen showed, or the current one if that has advice for the resident.
func (m *Model) answerForService(req request, at queue.Moment) public.Answer {
	shown := req.entry.answer(req.priority)
	if current := shown.With(m.forecasts.Forecast(), at); current.Advice.Given() {
		return current
	}
	return shown
}

// issueWithoutUpdate delivers the ticket that onAnswered has held back, if the update has not come
// within updateTimeout.
func (m *Model) issueWithoutUpdate() []Intent {
	if req := m.requests.current; req.checkedInAt != 0 && m.now.Since(req.checkedInAt) >= updateTimeout {
		return m.onTicketIssued(req.officeAnswer, nil /* the office's state */)
	}
	return nil
}

// updateShownTicket follows the ticket on the screen, so that its holder is not told to wait once
// it has been called. Without paper, the screen stays long enough for that to happen.
func (m *Model) updateShownTicket(q *queue.State) {
	shown := &m.session.ticket
	shown.turn = nil

	t, known := q.Ticket(shown.id)
	if m.session.page == pageTicket && known && t.Phase != queue.Waiting {
		turn := public.Ask(q, m.forecasts.Forecast(), max(m.now, q.Now)).Standing(t).With(m.forecasts.Forecast(), m.now)
		shown.turn = &turn
	}
}

// deliverTicket shows and prints a ticket. The ticket of an abandoned request is printed too, but
// is shown only if the kiosk is idle and its requester may still be near.
func (m *Model) deliverTicket(req request, t ticket) []Intent {
	t.address = req.address
	t.needs = req.appointment.withBookedNeeds(req.needs)
	t.largePrint = req.largePrint
	t.bookedFor = req.appointment.at
	t.people = req.appointment.people
	if m.printer == noPrinter {
		t.print = queue.NoPaper
	}

	mayStillBeNear := m.isUntouched() && m.now.Since(req.askedAt) < abandonedTicketLifetime
	if !req.abandoned || mayStillBeNear {
		m.session.lang = req.lang
		m.session.ticket = t
		m.session.part = 0
		m.goTo(pageTicket)
	}

	if t.print == queue.NoPaper {
		return nil
	}
	return []Intent{m.print(t, req.lang, "" /* alias */)}
}

// hasSettled reports whether the ticket screen accepts touches yet.
func (m Model) hasSettled() bool { return m.timeOnPage() >= ticketSettleDuration }
