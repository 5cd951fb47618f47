package now

import (
	"okienko/internal/text/phrase"
	"okienko/office/forecast"
	"okienko/office/queue"
)

// issuance counts a department's services by what the kiosk answers to an ordinary resident.
type issuance struct {
	services int
	refused  int  // for any reason
	tooLate  bool // some are refused because the queue would not reach a new ticket today
	soldOut  bool // some have used up their quota
	priority bool // some of the refused still give tickets with priority
}

func (i *issuance) add(o forecast.Offer) {
	i.services++
	if o.Refusal == nil {
		return
	}
	i.refused++
	i.tooLate = i.tooLate || o.Refusal.Code == queue.TooLate
	i.soldOut = i.soldOut || o.Refusal.Code == queue.QuotaUsed
	i.priority = i.priority || o.First == nil
}

// cutOff reports whether no ordinary ticket is issued, and the length of the queue is a cause.
func (i issuance) cutOff() bool { return i.tooLate && i.refused == i.services }

// notice says that the kiosk turns people away by itself. It is empty if the only causes are hours,
// stops and desks, which the manager has chosen.
func (i issuance) notice() phrase.Text {
	switch {
	case !i.tooLate && !i.soldOut:
		return phrase.Text{}
	case i.refused < i.services:
		return phrase.T("now.refused_some", "Number", itoa(i.refused), "All", itoa(i.services))
	case i.priority:
		return phrase.T("kiosk.off_favour")
	case i.tooLate:
		return phrase.T("kiosk.off_too_late")
	}
	return phrase.T("kiosk.off_quota_used")
}
