package lists

import (
	"cmp"
	"slices"
	"strconv"

	"okienko/apps/desk/flow/describe"
	"okienko/apps/desk/flow/part"
	"okienko/apps/desk/flow/viewmodel"
	"okienko/internal/text/phrase"
	"okienko/office/queue"
)

// row returns a ticket's list row.
func row(w part.Env, t queue.Ticket) viewmodel.Row {
	r := viewmodel.Row{
		ID:      t.ID,
		Letter:  t.Series,
		Number:  t.Number(),
		Service: w.ServiceName(t.Service),
		End:     rowEnd(w, t),
	}
	r.Late = isOverdue(w, t)
	if t.Live() || t.Phase == queue.Missed {
		r.Badges = describe.Badges(w, t) // irrelevant once the holder has left
	} else {
		r.Badges = describe.RecordBadges(w, t)
	}
	if t.Phase == queue.Waiting && w.Office.IsInterrupted(t.Service) {
		r.Badges = append(r.Badges, viewmodel.Badge{Glyph: "pause", Text: phrase.T("pause.mark_interrupted")})
	}
	if slices.ContainsFunc(t.Moves, func(move queue.Move) bool { return move.Place == queue.Online }) {
		r.Badges = append(r.Badges, viewmodel.Badge{Glyph: "globe", Text: phrase.T("desk.mark_left_online")})
	}
	return r
}

// isOverdue reports whether a ticket has waited longer than its service, or else the office, allows.
func isOverdue(w part.Env, t queue.Ticket) bool {
	s, _ := w.Office.Plan.Service(t.Service)
	longest := cmp.Or(s.LongestWait, w.Office.Plan.Rules.LongestWait)
	return t.Phase == queue.Waiting && longest > 0 && w.MinutesSince(t.Reference) >= longest
}

// rowEnd returns a row's last column: a wait, time, desk or phase.
func rowEnd(w part.Env, t queue.Ticket) phrase.Text {
	switch t.Phase {
	case queue.Called, queue.Serving:
		place, _ := w.Office.Plan.Desk(t.Desk)
		return phrase.T("desk.row."+string(t.Phase), "Desk", strconv.Itoa(place.Number))
	case queue.Parked:
		if t.ParkedUntil == 0 {
			return phrase.T("desk.parked_until_back")
		}
		return phrase.T("desk.parked_until", "Time", w.FormatTime(t.ParkedUntil))
	case queue.Missed, queue.Cancelled, queue.Left:
		return phrase.T("desk.row." + string(t.Phase))
	case queue.Finished:
		return phrase.T("desk.row.finished", "Time", w.FormatTime(t.EndedAt))
	}
	if t.IsEarly(w.Now) {
		return phrase.T("desk.early")
	}
	return describe.Minutes(w.MinutesSince(t.Reference))
}
