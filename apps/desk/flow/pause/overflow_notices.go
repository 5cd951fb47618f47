package pause

import (
	"slices"

	"okienko/apps/desk/flow/part"
	"okienko/apps/desk/flow/viewmodel"
	"okienko/internal/text/phrase"
	"okienko/office/plan"
	"okienko/office/queue"
)

// A clerk who helps another department has not heard of its outage. So her desk shows the stops that delay the
// services which she could call there, and says if Next skips their tickets.

// helpedStops is a group of one department's stopped services that share a notice.
type helpedStops struct {
	department plan.DepartmentID
	reason     plan.Names
	isPaused   bool // Next skips their tickets
	services   []plan.ServiceID
}

// helpedStopNotices returns a notice for each group of helpedStops.
func helpedStopNotices(w part.Env) (notices []viewmodel.Notice) {
	for _, group := range groupHelpedStops(w) {
		what := w.ServiceName(group.services[0]).Literal
		if len(group.services) > 1 {
			department, _ := w.Office.Plan.Department(group.department)
			what = department.Brief().In(w.Lang) + " (" + w.JoinTexts(phrase.Plural("kiosk.matters", len(group.services))).Literal + ")"
		}

		n := viewmodel.Notice{Glyph: "pause", Detail: phrase.Literal(group.reason.In(w.Lang))}
		if group.isPaused {
			n.Text = phrase.T("deskqueue.help_paused", "What", what)
		} else {
			n.Text = phrase.T("deskqueue.helps_stopped", "What", what)
			n.AlwaysVisible = true // Next calls these residents, also from a small window
		}
		notices = append(notices, n)
	}
	return notices
}

// groupHelpedStops groups the stops that delay other desks' services. It includes a service only if
// the clerk may call somebody who waits for it, or has one of its tickets in hand.
func groupHelpedStops(w part.Env) (groups []helpedStops) {
	if len(w.Office.Stops) == 0 || !w.Office.Day.Open {
		return nil
	}

	inHand, _ := w.Office.InHand(w.Seat.Desk)
	awaited := make(map[plan.ServiceID]bool)
	w.Office.Live(func(t queue.Ticket) {
		if t.Phase == queue.Waiting {
			awaited[t.Service] = true
		}
	})

	for _, service := range w.Office.Plan.Services {
		stop, delays := w.Office.DelayingStop(service.ID, w.Now)
		if !delays || w.Desk().Offers(service.ID) {
			continue
		}
		mayCall := awaited[service.ID] && w.Serves(service.ID)
		if !mayCall && inHand.Service != service.ID {
			continue
		}

		// The two Serves differ. w.Serves above includes help that the stop has paused, since the
		// clerk may still pick such tickets by hand. Office.Serves does not, so it is false if Next
		// skips them. Next skips an interrupted service with any kind of help.
		isSkipped := !w.Office.Serves(w.Seat.Desk, service.ID, w.Now) || w.Office.IsInterrupted(service.ID)
		isPaused := mayCall && isSkipped
		i := slices.IndexFunc(groups, func(g helpedStops) bool {
			return g.department == service.Department && g.reason == stop.Reason && g.isPaused == isPaused
		})
		if i < 0 {
			i = len(groups)
			groups = append(groups, helpedStops{department: service.Department, reason: stop.Reason, isPaused: isPaused})
		}
		groups[i].services = append(groups[i].services, service.ID)
	}
	return groups
}
