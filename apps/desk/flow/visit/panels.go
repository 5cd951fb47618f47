package visit

import (
	"slices"
	"strconv"
	"time"

	"okienko/apps/desk/flow/breaks"
	"okienko/apps/desk/flow/describe"
	"okienko/apps/desk/flow/part"
	"okienko/apps/desk/flow/viewmodel"
	"okienko/internal/text/phrase"
	"okienko/office/plan"
	"okienko/office/queue"
)

// CurrentPanel returns the panel for the current ticket, or for a desk that has none.
func CurrentPanel(w part.Env) viewmodel.CurrentTicket {
	t, busy := w.CurrentTicket()
	switch {
	case !busy:
		return freeDeskPanel(w)
	case t.Phase == queue.Serving:
		return servingPanel(w, t)
	}
	return calledPanel(w, t)
}

func freeDeskPanel(w part.Env) viewmodel.CurrentTicket {
	if b, on := w.CurrentBreak(); on {
		return breaks.Panel(w, b)
	}

	panel := viewmodel.CurrentTicket{State: phrase.T("desk.hand_empty")}
	if opens, isAhead := w.Office.ComingOpening(w.Now, w.Zone); isAhead {
		panel.State = phrase.T("desk.hand_early", "Time", w.FormatTime(opens))
	} else if !w.Office.Day.Open {
		panel.State = phrase.T("desk.hand_closed")
	}
	return panel
}

func servingPanel(w part.Env, t queue.Ticket) viewmodel.CurrentTicket {
	panel := viewmodel.CurrentTicket{Person: describe.Person(w, t)}
	panel.Waited = phrase.Text{}

	// The person has come, so the needs about getting here no longer matter.
	t.Needs = slices.DeleteFunc(slices.Clone(t.Needs), func(n queue.Need) bool {
		return n == queue.FetchMe || n == queue.TimeToWalk
	})
	panel.Badges = append(describe.NeedBadges(w, t), describe.ReturnBadges(w, t)...)

	start := w.Now.Add(-t.Served(w.Now)) // as if the visit had never been interrupted
	panel.State = phrase.T("desk.hand_serving", "Ago", w.FormatElapsed(start))
	return panel
}

func calledPanel(w part.Env, t queue.Ticket) viewmodel.CurrentTicket {
	panel := viewmodel.CurrentTicket{Person: describe.Person(w, t), Lit: true}
	panel.Badges = append(describe.InstructionBadges(w, t), describe.ReturnBadges(w, t)...)

	// The wait ended with the call; the time since then is shown separately.
	panel.Waited = phrase.Plural("desk.had_waited", int(max(0, t.CalledAt.Since(t.Reference)).Minutes()))
	if t.IsEarly(t.CalledAt) {
		panel.Waited = phrase.T("desk.early")
	}

	panel.State = phrase.T("desk.hand_called", "Ago", w.MinutesAgo(t.CalledAt))
	if t.Calls > 1 {
		panel.State = phrase.T("desk.hand_called_again", "Ago", w.MinutesAgo(t.CalledAt), "Times", strconv.Itoa(t.Calls))
	}
	panel.HallWarning = hallWarning(w, t)
	return panel
}

// NextPanel returns the panel for the next ticket to be called.
func NextPanel(w part.Env) viewmodel.Person {
	t, ok := w.NextTicket()
	if ok {
		p := describe.Person(w, t)
		p.Title = phrase.T("desk.next_title")
		p.Badges = describe.InstructionBadges(w, t)
		return p
	}

	// Nobody is next, so the panel gives the reason in place of a service.
	why, _ := mayCallNext(w)
	if t, ok := firstHeldBack(w); ok && isPostponed(w, t) {
		why = phrase.T("desk.next_postponed", "Number", t.Number(), "Time", w.FormatTime(t.PostponedUntil()))
	}
	if why.Empty() {
		why = emptyQueueText(w)
	}
	return viewmodel.Person{Title: phrase.T("desk.next_title"), Service: why}
}

// displayTimeout is how long a display may take to acknowledge a call. It does so after its chime,
// for which it waits up to four seconds.
const displayTimeout = 6 * time.Second

// notCalledAloud are the needs of those who may not hear a call, or have asked for none.
var notCalledAloud = []queue.Need{queue.WithoutVoice, queue.SignLanguage, queue.HearingLoop, queue.FetchMe}

// hallWarning says what the clerk must do if the hall has not shown or spoken a ticket's latest
// call. It returns the zero Badge if all is well, or if it is too early to know.
func hallWarning(w part.Env, t queue.Ticket) viewmodel.Badge {
	desk, _ := w.Office.Plan.Desk(w.Seat.Desk)
	if len(desk.Halls) == 0 {
		return viewmodel.Badge{}
	}
	call, ok := newestCall(w, t.ID)
	if !ok {
		return viewmodel.Badge{}
	}

	isSpeechOverdue := func(s queue.Shown) bool { return w.Now.Since(s.At) > speechTimeout(w, call) }
	switch {
	case slices.ContainsFunc(call.Shown, func(s queue.Shown) bool { return s.Spoken }):
		return viewmodel.Badge{}
	case expectsSpeech(w, t, desk) && slices.ContainsFunc(call.Shown, isSpeechOverdue):
		return viewmodel.Badge{Glyph: "warning", Text: phrase.T("desk.shown_unspoken"), Warn: true}
	case len(call.Shown) > 0, w.Now.Since(call.At) < displayTimeout:
		return viewmodel.Badge{}
	case slices.ContainsFunc(notCalledAloud, t.Needing):
		return viewmodel.Badge{Glyph: "warning", Text: phrase.T("desk.shown_not_go"), Warn: true}
	}
	return viewmodel.Badge{Glyph: "warning", Text: phrase.T("desk.shown_not"), Warn: true}
}

// The time that a hall's voice gets to speak a call. It speaks one call at a time, so each call
// made shortly before adds to the timeout.
const (
	baseSpeechTimeout = 20 * time.Second
	speechTimePerCall = 10 * time.Second
	recentCallPeriod  = time.Minute
	maxSpeechTimeout  = 80 * time.Second
)

// speechTimeout returns how long after it was shown a call may still be unspoken.
func speechTimeout(w part.Env, call queue.Call) time.Duration {
	timeout := baseSpeechTimeout
	for _, c := range w.Office.Calls {
		if c.No < call.No && call.At.Since(c.At) < recentCallPeriod {
			timeout += speechTimePerCall
		}
	}
	return min(timeout, maxSpeechTimeout)
}

// expectsSpeech reports whether some hall should speak a desk's call of a ticket, and the office's
// level lets displays report that they have spoken.
func expectsSpeech(w part.Env, t queue.Ticket, desk plan.Desk) bool {
	if !w.Supports(queue.CallShown{Spoken: true}) || t.Needing(queue.WithoutVoice) {
		return false
	}
	return slices.ContainsFunc(w.Office.Plan.Halls, func(h plan.Hall) bool {
		return desk.CallsInto(h.ID) && h.Announce != plan.ChimeOnly
	})
}

// newestCall returns this desk's latest call of a ticket that has not been withdrawn.
func newestCall(w part.Env, id queue.TicketID) (queue.Call, bool) {
	for _, c := range slices.Backward(w.Office.Calls) {
		if c.Ticket == id && c.Desk == w.Seat.Desk && !c.Withdrawn {
			return c, true
		}
	}
	return queue.Call{}, false
}
