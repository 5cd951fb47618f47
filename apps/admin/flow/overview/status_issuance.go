package overview

import (
	"okienko/internal/text/phrase"
	"okienko/office/forecast"
	"okienko/office/queue"
)

// issuance counts a department's services by what the kiosk answers to an ordinary resident.
type issuance struct {
	services       int
	refused        int  // for any reason
	anyTooLate     bool // some are refused because the queue would not reach a new ticket today
	anySoldOut     bool // some have used up their quota
	anyForPriority bool // some of the refused still give tickets with priority
}

// add counts a service by its offer.
func (i *issuance) add(o forecast.Offer) {
	i.services++
	if o.Refusal == nil {
		return
	}
	i.refused++
	i.anyTooLate = i.anyTooLate || o.Refusal.Code == queue.TooLate
	i.anySoldOut = i.anySoldOut || o.Refusal.Code == queue.QuotaUsed
	i.anyForPriority = i.anyForPriority || o.First == nil
}

// isCutOff reports whether no ordinary ticket is issued, and the length of the queue is a cause.
func (i issuance) isCutOff() bool { return i.anyTooLate && i.refused == i.services }

// turnsAway reports whether the kiosk turns people away by itself, and not only because of hours,
// stops and desks, which the manager has chosen.
func (i issuance) turnsAway() bool { return i.anyTooLate || i.anySoldOut }

// notice says how the kiosk turns people away by itself. It is empty if it does not.
func (i issuance) notice() phrase.Text {
	switch {
	case !i.turnsAway():
		return phrase.Text{}
	case i.refused < i.services:
		return phrase.T("now.refused_some", "Number", itoa(i.refused), "All", itoa(i.services))
	case i.anyForPriority:
		return phrase.T("kiosk.off_favour")
	case i.anyTooLate:
		return phrase.T("kiosk.off_too_late")
	}
	return phrase.T("kiosk.off_quota_used")
}
