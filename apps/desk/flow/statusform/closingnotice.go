package statusform

import (
	"time"

	"okienko/apps/desk/flow/action"
	"okienko/apps/desk/flow/part"
	"okienko/apps/desk/flow/viewmodel"
	"okienko/internal/text/phrase"
	"okienko/office/public"
)

// closingSoon is how long before closing a clerk can tell whether she will stay.
const closingSoon = 15 * time.Minute

// runsOutOfTime reports whether closing time is near, and the last person in the desk's queue is
// told that their turn may not come.
func runsOutOfTime(w part.Env) bool {
	mayPromiseToStay := w.SupportsStatus() && w.Office.Day.Open && !w.IsOnBreak()
	if !mayPromiseToStay || !w.Contact.Current {
		return false
	}
	if w.Now.Add(closingSoon) < w.ClosingTime(w.Desk().Services...) {
		return false
	}
	order := w.CallOrder()
	return len(order) > 0 && w.Standing(order[len(order)-1]).Risk == public.MayNotReach
}

// ClosingNotice suggests, around closing time, that the clerk promise to serve everybody who still waits.
func ClosingNotice(w part.Env) []viewmodel.Notice {
	if w.Dialog.IsOpen() || w.CallsStopped() || w.InEmergency() || !runsOutOfTime(w) {
		return nil
	}

	text := phrase.T("deskstatus.offer_all")
	if w.Now >= w.ClosingTime(w.Desk().Services...) {
		text = phrase.T("deskstatus.offer_all_closed")
	}
	return []viewmodel.Notice{{
		Severity:      viewmodel.Info,
		Glyph:         "clock",
		Text:          text,
		Button:        w.Button(action.DeskStatus),
		AlwaysVisible: true,
	}}
}
