package lists

import (
	"slices"
	"strconv"

	"okienko/apps/desk/flow/action"
	"okienko/apps/desk/flow/part"
	"okienko/apps/desk/flow/viewmodel"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/screen"
	"okienko/office/plan"
	"okienko/office/queue"
)

// ActiveTab returns the action that has opened the list.
func (m *Model) ActiveTab() action.Action {
	if m.openTab == "" {
		return action.ListWaiting
	}
	return m.openTab
}

// tabOf returns the tab that an action opens.
func tabOf(a action.Action) action.Action {
	if a == action.ListMissed || a == action.ListDone {
		return action.ListCalled
	}
	return a
}

// Sync switches to the tab of waiting tickets when the clerk changes, or when a visit begins. The
// exception is a list of parked tickets, which stays open during a visit since their holders will
// be back.
func (m *Model) Sync(w part.Env) {
	if m.clerk != w.Seat.Clerk {
		m.clerk = w.Seat.Clerk
		m.openTab = ""
	}
	if w.Office == nil || !w.IsSignedIn() {
		return
	}

	t, busy := w.CurrentTicket()
	visitBegins := busy && t.ID != m.inHand
	watchesParked := m.openTab == action.ListParked && len(ticketsOf(w, m.openTab)) > 0
	if visitBegins && !watchesParked {
		m.openTab = ""
	}
	m.inHand = t.ID
}

// Tabs returns the tabs with their ticket counts.
func (m *Model) Tabs(w part.Env) []screen.Item {
	var all []screen.Item
	for _, a := range action.Tabs() {
		all = append(all, screen.Item{
			ID:    string(a),
			Role:  screen.Toggle,
			Label: phrase.T("desk.tab." + string(a)),
			Value: tabCount(w, a),
			On:    a == tabOf(m.ActiveTab()),
		})
	}
	return all
}

// tabCount returns the length of a list, or "?" for the queue while there is no contact with the
// office.
func tabCount(w part.Env, tab action.Action) string {
	if tab == action.ListWaiting && !w.Contact.Current {
		return "?"
	}
	return strconv.Itoa(len(ticketsOf(w, tab)))
}

// ActiveList returns the rows of the open list.
func (m *Model) ActiveList(w part.Env) viewmodel.List {
	l := viewmodel.List{Empty: phrase.T("desk.empty." + string(tabOf(m.ActiveTab())))}
	if m.ActiveTab() == action.ListWaiting && !w.Contact.Current {
		l.Empty = phrase.T("desk.queue_unknown")
	}
	tickets := ticketsOf(w, m.ActiveTab())
	if m.ActiveTab() == action.ListWaiting && len(tickets) == 0 && w.Contact.Current {
		if others := w.OthersWaiting(); len(others) > 0 {
			l.Empty = othersText(w, others)
		}
	}

	for _, t := range tickets {
		l.Rows = append(l.Rows, row(w, *t))
	}
	if m.ActiveTab() == action.ListWaiting {
		l.Summary = waitingSummary(w)
	}
	return l
}

// othersText says how many wait for the department's other services and, if the clerk may help, how.
func othersText(w part.Env, others []queue.Ticket) phrase.Text {
	people := i18n.Localize(w.Lang, phrase.Plural("common.people", len(others)))
	desk, _ := w.Office.Desk(w.Seat.Desk)
	person, isInPlan := w.Office.Plan.Person(plan.PersonID(desk.Person))
	mayServe := func(t queue.Ticket) bool { return !isInPlan || person.MayServe(t.Service) }
	mayHelp := w.SupportsStatus() && slices.ContainsFunc(others, mayServe) &&
		slices.Contains(w.Office.HelpableAt(w.Seat.Desk), w.Desk().Department)
	if mayHelp {

		return phrase.T("deskhints.others_wait_help", "People", people)
	}
	return phrase.T("deskhints.others_wait", "People", people)
}

// ticketsOf returns the tickets of a list, in the order in which it shows them.
func ticketsOf(w part.Env, a action.Action) []*queue.Ticket {
	switch a {
	case action.ListWaiting:
		return waiting(w)
	case action.ListParked:
		return inPhase(w, queue.Parked)
	}
	return pastTickets(w, a)
}

// waiting returns the desk's queue, which starts with the ticket that Next would call. It ends with
// the tickets of interrupted services, which the clerk can call by hand.
func waiting(w part.Env) (list []*queue.Ticket) {
	line := slices.Concat(w.CallOrder(), w.Interrupted())
	for i := range line {
		list = append(list, &line[i])
	}
	return list
}

// inPhase returns the tickets in the given phases, for the services that this desk serves or
// currently helps with.
func inPhase(w part.Env, phases ...queue.Phase) []*queue.Ticket {
	servesCache := make(map[plan.ServiceID]bool)
	return ticketsWhere(w, func(t *queue.Ticket) bool {
		if !slices.Contains(phases, t.Phase) {
			return false
		}
		served, isCached := servesCache[t.Service]
		if !isCached {
			served = w.Serves(t.Service)
			servesCache[t.Service] = served
		}
		return served
	})
}

func ticketsWhere(w part.Env, fits func(*queue.Ticket) bool) (list []*queue.Ticket) {
	for i := range w.Office.Tickets {
		if t := &w.Office.Tickets[i]; fits(t) {
			list = append(list, t)
		}
	}
	return list
}
