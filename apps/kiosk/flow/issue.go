package flow

import (
	"strings"
	"time"

	"okienko/internal/status/feed"
	"okienko/office/public"
	"okienko/office/queue"
)

const (
	issueTag = "issue:"
	// slowIssueAfter is how long issuing may take before the screen reports a delay.
	slowIssueAfter = 5 * time.Second
	// abandonedTicketLifetime is how long after an abandoned request its ticket is still shown.
	abandonedTicketLifetime = 30 * time.Second
	// ticketSettleDuration is how long the ticket screen ignores touches, so that a second tap on "take a
	// ticket" does not dismiss the number unseen.
	ticketSettleDuration = 2 * time.Second
	// newsTimeout is how long the ticket of an appointment waits for the state that tells its delay.
	newsTimeout = time.Second
)

// requestTicket asks the office for a ticket.
func (m *Model) requestTicket(random queue.TicketID) []Intent {
	e, ok := m.service()
	if !ok || random == "" || m.requests.isWaiting() {
		return nil
	}
	v := m.visit
	id, address := m.newTicket(random)
	r := request{id: id, address: address, lang: v.lang, entry: e, priority: v.priority, needs: v.needs, largePrint: v.large, askedAt: m.now}
	if m.checkIn.isDue() {
		r.code, r.appointment = m.checkIn.code, m.checkIn.appointment
	}
	r.offline = m.issuesOffline()
	r.sent = !r.offline
	m.requests.add(r)
	m.booker.forgetPerson()
	m.goTo(pageIssuing)
	noPaper := m.printer == noPrinter
	switch {
	case r.offline:
		return []Intent{IssueOffline{Ask: r.issueCommand(m.cfg, noPaper), Code: r.code}}
	case m.checkIn.isDue():
		return []Intent{feed.Send{Tag: issueTag + string(id), Command: r.arriveCommand(m.cfg, noPaper)}}
	}
	return []Intent{feed.Send{Tag: issueTag + string(id), Command: r.issueCommand(m.cfg, noPaper)}}
}

// Issuing reports whether the screen waits for a ticket.
func (m Model) Issuing() bool { return m.visit.page == pageIssuing }

// isIssuingSlow reports whether issuing has taken longer than slowIssueAfter.
func (m Model) isIssuingSlow() bool {
	return m.visit.page == pageIssuing && m.timeOnPage() >= slowIssueAfter
}

// abandonRequest marks the pending request as abandoned. If the ticket still arrives, it is printed.
func (m *Model) abandonRequest() {
	if m.visit.page == pageIssuing {
		m.requests.current.abandoned = true
	}
}

// onAnswered handles the answer to a command. It ignores timeouts, because the sender retries.
func (m *Model) onAnswered(a feed.Answered) []Intent {
	id, isIssue := strings.CutPrefix(a.Tag, issueTag)
	if a.Lost {
		return nil
	}
	if isIssue && a.Answer.Refusal != nil {
		m.onTicketRefused(queue.TicketID(id), a.Answer.Refusal.Code)
		return nil
	}
	if a.Tag == "again" && a.Answer.Refusal != nil {
		m.onReprintRefused(a.Answer.Refusal.Code)
	}
	var intents []Intent
	for _, event := range a.Answer.Events {
		e, ok := event.(queue.TicketIssued)
		if !ok {
			continue
		}
		p := &m.requests.current
		isAwaitedCheckIn := p.id == e.Ticket && p.code != "" && !p.offline && !p.abandoned
		if isAwaitedCheckIn { // its ticket waits for the news; see newsTimeout
			p.officeAnswer = e
			p.checkedInAt = m.now
			intents = append(intents, Refresh{})
		} else {
			intents = append(intents, m.onTicketIssued(e, nil)...)
		}
	}
	return intents
}

func (m *Model) onTicketRefused(id queue.TicketID, code queue.Code) {
	if m.requests.current.id != id || m.requests.current.offline {
		return
	}
	wasAbandoned := m.requests.current.abandoned
	m.requests.current = request{}
	_, isAboutAppointment := refusalOutcomes[code]
	switch {
	case wasAbandoned: // nobody is there to be told
	case m.checkIn.isDue() && (isAboutAppointment || code == queue.DayIsClosed): // it has changed since it was looked up
		m.submitCode(m.checkIn.code)
	default:
		m.visit.refusal = code
		m.visit.part = 0
		m.goTo(pageSorry)
	}
}

// onReprintRefused handles a refused reprint: the ticket is already printed or cannot be.
func (m *Model) onReprintRefused(code queue.Code) {
	state := queue.NotPrinted
	if code == queue.PrintedAlready {
		state = queue.Printed
	}
	m.setPrintState(m.visit.ticket.id, state)
}

// onTicketIssued handles a requested ticket. The event arrives twice, in the answer and in the news; only
// the first counts. The state comes only with the news, and is nil otherwise.
func (m *Model) onTicketIssued(e queue.TicketIssued, q *queue.State) []Intent {
	if p, ok := m.requests.find(e.Ticket); ok && p.offline {
		// An offline number is about to replace this one. The stored request keeps the answer, in case that number is refused.
		p.officeAnswer = e
		return nil
	}
	p, ok := m.requests.remove(e.Ticket)
	if !ok {
		return nil
	}
	t := ticket{
		id: e.Ticket, number: e.Number, entry: p.entry, priority: p.priority, onTime: e.Class == queue.Booked,
		answer:   p.entry.answer(p.priority), // as on the previous screen
		issuedAt: e.At, print: queue.PrintQueued, printChangedAt: m.now,
	}
	// An advice may have become due since that screen, merely because time has passed.
	if current := t.answer.With(m.forecasts.Forecast(), e.At); current.Advice.Given() {
		t.answer = current
	}
	t.answer.Status = "" // only a service's answer has a status
	t.answer.People = e.Ahead
	if t.onTime { // the wait of people without an appointment says nothing of it
		t.answer.Booked = p.appointment.at
		t.answer.Wait = public.Wait{}
		t.answer.Risk = ""
		t.answer.Delayed = p.entry.stop.MayDelay(p.appointment.at)
		t.answer.Early = t.answer.MayCallEarly(p.appointment.at, e.At)
	}
	// For an appointment's ticket, the office's state gives a better answer than the estimate above.
	if p.code != "" && q != nil {
		if own, _ := q.Ticket(e.Ticket); own.Phase == queue.Waiting {
			t.answer = m.answerTo(q, e.Ticket)
		}
	}
	return m.deliverTicket(p, t)
}

// issueWithoutNews gives an appointment its ticket although the office's state has not followed.
func (m *Model) issueWithoutNews() []Intent {
	if p := m.requests.current; p.checkedInAt != 0 && m.now.Since(p.checkedInAt) >= newsTimeout {
		return m.onTicketIssued(p.officeAnswer, nil)
	}
	return nil
}

// deliverTicket shows and prints a ticket for its requester.
func (m *Model) deliverTicket(p request, t ticket) []Intent {
	t.address = p.address
	t.needs = p.needs
	t.largePrint = p.largePrint
	t.bookedFor = p.appointment.at
	t.people = p.appointment.people
	if m.printer == noPrinter {
		t.print = queue.NoPaper
	}
	mayStillBeNear := m.isUntouched() && m.now.Since(p.askedAt) < abandonedTicketLifetime
	if !p.abandoned || mayStillBeNear {
		m.visit.lang = p.lang
		m.visit.ticket = t
		m.visit.part = 0
		m.goTo(pageTicket)
	}
	if t.print == queue.NoPaper {
		return nil
	}
	return []Intent{m.print(t, p.lang, "")}
}

// hasSettled reports whether the ticket screen accepts touches yet.
func (m Model) hasSettled() bool { return m.timeOnPage() >= ticketSettleDuration }
