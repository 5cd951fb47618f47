package overview

import (
	"slices"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/office/forecast"
	"okienko/office/plan"
	"okienko/office/queue"
)

// A department's page says for each service how long a resident who comes now would wait, or else why
// the kiosk gives no ticket. A forecast.Offer is the kiosk's answer for one service: its Refusal is nil
// while tickets are issued.

// serviceCell shows the expected wait for a service, or else whether it issues tickets.
func (m Model) serviceCell(status departmentStatus, id plan.ServiceID) page.Cell {
	cell := page.Cell{Text: m.expectedWait(status, id), Order: int64(m.waits.medians[id])}
	if text, isWarning := m.issuingText(id); isWarning {
		cell.Text = text
		cell.Tone = page.Bad
	} else if cell.Text.Empty() {
		cell.Text = text
		cell.Tone = page.Dim
	}
	return cell
}

// expectedWait returns the wait for a resident who comes for a service of the department now. It is empty while
// nobody calls, when any forecast would mislead.
func (m Model) expectedWait(status departmentStatus, id plan.ServiceID) phrase.Text {
	if !m.waits.hasForecast(id) || !status.isServed || status.state == nobodyCalls {
		return phrase.Text{}
	}
	wait := m.waits.offers[id].Wait
	return phrase.BriefWait(wait.From, wait.To)
}

// issuingText describes whether a service is issuing tickets, and reports whether that calls for a
// warning. A cause that staff or the calendar have set is named before the kiosk's own refusal.
func (m Model) issuingText(id plan.ServiceID) (phrase.Text, bool) {
	if m.planned.Rests(id) {
		return phrase.T("offered.resting"), false
	}
	if stop, stopped := m.office.Queue.Stopped(id, m.now); stopped {
		if stop.NoEnd {
			return phrase.T("now.stopped_no_end"), true
		}
		if stop.Until > 0 {
			return phrase.T("now.stopped_until", "Time", m.clock(stop.Until)), true
		}
		return phrase.T("now.stopped_for_today"), true
	}

	if m.closedByAbsence(id) {
		return m.reopeningText(id), false
	}

	offer := m.waits.offers[id]
	if text := m.plannedText(id); offer.Refusal != nil && !text.Empty() {
		return text, false
	}

	warningCodes := []queue.Code{queue.NoDesk, queue.TooLate, queue.QuotaUsed}
	isWarning := offer.Refusal != nil && slices.Contains(warningCodes, offer.Refusal.Code)
	return offerText(offer), isWarning
}

// offerText says that tickets are being issued, or why they are not.
func offerText(o forecast.Offer) phrase.Text {
	if o.Refusal == nil {
		return phrase.T("now.issued")
	}
	switch o.Refusal.Code {
	case queue.NoDesk:
		return phrase.T("now.no_desk")
	case queue.QuotaUsed, queue.TicketsEnded:
		return phrase.T("kiosk.off_quota_used")
	case queue.TooLate:
		return phrase.T("kiosk.off_too_late")
	}
	return phrase.T("kiosk.off_now")
}
