package flow

import (
	"time"

	"okienko/internal/status/feed"
	"okienko/internal/status/printerstate"
	"okienko/office/queue"
)

// The office tracks whether each ticket was printed, so that desks can help somebody who has no
// paper. The kiosk therefore reports each print's result, and sends reprints through the office.

// printTimeout is how long the screen waits for a print before showing it as failed.
const printTimeout = 15 * time.Second

// noPrinter is the condition of a kiosk without a printer. Its tickets are paperless, so desks are
// not notified of a failed print for each.
const noPrinter = string(printerstate.NoPrinter)

// cannotPrint reports whether a condition prevents printing. A printer that never reports its
// status is assumed to work.
func cannotPrint(condition string) bool {
	return condition != "" && !printerstate.Condition(condition).CanPrint()
}

// onPrinterChanged reports a changed printer condition to the office.
func (m *Model) onPrinterChanged(msg PrinterChanged) []Intent {
	if msg.Condition == m.printer {
		return nil
	}
	m.printer = msg.Condition
	return []Intent{feed.Send{Tag: "printer", Command: queue.ReportPrinter{Place: m.cfg.Place, Condition: msg.Condition}}}
}

// onPrintDone reports a print's result to the office, even if its session has ended.
func (m *Model) onPrintDone(done PrintDone) []Intent {
	if done.Ticket == "" { // the copy of a lost ticket; see onCopyRequested
		return nil
	}
	if done.Err != "" {
		m.setPrintState(done.Ticket, queue.NotPrinted)
		return []Intent{reportPrintFailure(done.Ticket, done.Err)}
	}
	m.setPrintState(done.Ticket, queue.Printed)
	return []Intent{feed.Send{Tag: "printed", Command: queue.TicketPrinted{Ticket: done.Ticket, Alias: done.Alias}}}
}

func reportPrintFailure(id queue.TicketID, cause string) Intent {
	return feed.Send{Tag: "failed", Command: queue.PrintFailed{Ticket: id, Cause: cause}}
}

// setPrintState updates the print state of the ticket on screen.
func (m *Model) setPrintState(id queue.TicketID, to queue.PrintState) {
	if t := &m.session.ticket; t.id == id && id != "" && t.print != to {
		t.printHasFailed = t.printHasFailed || t.print == queue.NotPrinted
		t.print = to
		t.printChangedAt = m.now
	}
}

// print returns the intent to print a ticket. If the printer cannot print, it reports the failure
// at once, so that staff know and no stale ticket is printed after a refill. alias is empty unless
// the paper has a new address for the ticket's status page, which the office must learn; see
// reprintAddress.
func (m *Model) print(t ticket, lang string, alias queue.TicketID) Intent {
	if cannotPrint(m.printer) {
		m.setPrintState(t.id, queue.NotPrinted)
		return reportPrintFailure(t.id, m.printer)
	}
	return PrintTicket{Ticket: t.id, Alias: alias, Printout: m.printout(t, lang)}
}

// onPrintRequested handles a print that a desk or this screen requested at this kiosk.
func (m *Model) onPrintRequested(q *queue.State, e queue.PrintRequested) []Intent {
	t, ok := q.Ticket(e.Ticket)
	if !ok || e.Place != m.cfg.Place || !m.awaitsReprint(t) {
		return nil
	}

	if m.session.ticket.id == t.ID {
		return []Intent{m.print(m.session.ticket, t.Lang, "")}
	}

	// Only the ticket on the screen has its secret address here. Any other ticket needs one from
	// reprintAddress.
	again := m.ticketToPrint(q, t)
	address, alias := m.reprintAddress(t.ID)
	again.address = address
	return []Intent{m.print(again, t.Lang, alias)}
}

// onCopyRequested prints the copy of a lost ticket, which lacks the QR code and so does not open
// the ticket's private page. The intent names no ticket, so that onPrintDone reports nothing. If it
// reported a failure, the office would allow a full reprint, whose code does open that page.
func (m *Model) onCopyRequested(q *queue.State, e queue.CopyRequested) []Intent {
	t, ok := q.Ticket(e.Ticket)
	if !ok || e.Place != m.cfg.Place || cannotPrint(m.printer) || !m.awaitsCopy(t) {
		return nil
	}
	return []Intent{PrintTicket{Printout: m.printout(m.ticketToPrint(q, t), t.Lang).asCopy()}}
}

// ticketToPrint returns the data to print for a ticket that is not on the screen. It has no
// address.
func (m *Model) ticketToPrint(q *queue.State, t queue.Ticket) ticket {
	entry, _ := findService(m.menu(), t.Service)
	if service, known := q.Plan.Service(t.Service); known && entry.service == "" { // the menu covers only this site
		entry = m.entryIn(q, service)
	}
	entry = entry.forTicket(q, t, m.now)

	// A ticket that was joined to an appointment may keep its ordinary place in the queue. With
	// Booked set, the printout would take that for a late arrival and say that the booked time is
	// lost. So Booked is cleared in this copy.
	if t.IsJoined() && t.Class != queue.Booked {
		t.Booked = 0
	}

	return ticket{
		id:        t.ID,
		number:    t.Number(),
		entry:     entry,
		priority:  t.Class.Favoured(),
		called:    t.Phase != queue.Waiting,
		answer:    m.answerTo(q, t.ID),
		issuedAt:  t.Issued,
		needs:     t.Needs,
		bookedFor: t.Booked,
		onTime:    t.Class == queue.Booked && t.Booked != 0,
		people:    t.PeopleFor(t.Service),
	}
}

// printAgain requests a reprint through the office, so that staff see it too. Without contact, an
// offline ticket is printed directly.
func (m *Model) printAgain() []Intent {
	t := m.session.ticket
	m.setPrintState(t.id, queue.PrintQueued)
	if t.offline && !m.inContact {
		return []Intent{m.print(t, m.session.lang, "")}
	}
	return []Intent{feed.Send{Tag: "again", Command: queue.PrintAgain{Ticket: t.id, Place: m.cfg.Place}}}
}
