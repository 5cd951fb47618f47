package emergency

import (
	"okienko/apps/desk/flow/action"
	"okienko/apps/desk/flow/describe"
	"okienko/apps/desk/flow/part"
	"okienko/apps/desk/flow/viewmodel"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/screen"
)

// Emergency calling lets a desk go on while the office is unreachable: a supervisor calls aloud
// the tickets that kiosks have issued offline. This file describes what the desk shows for it, and
// [Model] explains its states.

// startLine returns the question that confirms the start of emergency calling, with its buttons.
func startLine(w part.Env) viewmodel.StatusLine {
	yes := w.Button(action.StartEmergency)
	yes.Primary = true
	yes.Label = phrase.T("desk.do.start_yes")
	return viewmodel.StatusLine{
		Severity: viewmodel.Warning,
		Text:     phrase.T("desk.ask_emergency"),
		Items:    []screen.Item{yes, w.CancelButton()},
	}
}

// FillScreen fills in the desk's screen while emergency calling is on: the ticket being called, the
// next ticket, and the list of tickets that can be called.
func (m *Model) FillScreen(w part.Env, s *viewmodel.Screen) {
	s.Emergency = true
	s.Title = phrase.T("desk.emergency_title")

	// Lit marks a ticket that is called and whose holder has not come yet. Here that is true of any
	// current ticket, since recording the arrival frees the desk.
	s.Current = viewmodel.CurrentTicket{State: phrase.T("desk.emergency_empty")}
	if ticket := m.current; ticket.Ticket != "" {
		s.Current = currentPanel(w, ticket)
	}

	// A kiosk assigns each ticket to the one computer that is to call it. The free tickets are those
	// that are neither assigned nor called yet, oldest first.
	free := m.unassigned()
	s.Next = viewmodel.Person{Title: phrase.T("desk.next_title")}
	if len(free) > 0 {
		s.Next = describeTicket(w, free[0])
		s.Next.Title = phrase.T("desk.next_title")
	} else {
		s.Next.Service = phrase.T("desk.reason_nobody")
	}

	list := viewmodel.List{Title: phrase.Plural("desk.emergency_list", len(free)), Empty: phrase.T("desk.emergency_none")}
	for _, offline := range free {
		shown := describeTicket(w, offline)
		list.Rows = append(list.Rows, viewmodel.Row{
			ID:      offline.Ticket,
			Letter:  offline.Letter,
			Number:  offline.Number,
			Service: shown.Service,
			End:     describe.Minutes(w.MinutesSince(offline.Issued)),
			Badges:  shown.Badges,
		})
	}
	s.List = list
}

func describeTicket(w part.Env, ticket OfflineTicket) viewmodel.Person {
	shown := viewmodel.Person{
		Number:  ticket.Number,
		Letter:  ticket.Letter,
		Service: w.ServiceName(ticket.Service),
		Waited:  phrase.Plural("desk.waited", w.MinutesSince(ticket.Issued)),
	}
	if ticket.HasPriority {
		shown.Badges = []viewmodel.Badge{{Glyph: "star", Text: phrase.T("desk.mark_preferential")}}
	}
	if ticket.AssignedTo == w.Machine || describe.SeesNeeds(w, ticket.asQueued()) {
		shown.Badges = append(shown.Badges, needBadges(ticket)...)
	}
	return shown
}

// Notice returns the notice that the desk shows during emergency calling, instead of its usual
// notice about lost contact with the office.
func Notice(w part.Env) viewmodel.Notice {
	n := viewmodel.Notice{Severity: viewmodel.Alarm, Glyph: "warning", Text: phrase.T("desk.emergency_notice")}
	if w.Contact.Current { // the office is reachable again
		n = viewmodel.Notice{Severity: viewmodel.Info, Glyph: "check", Text: phrase.T("desk.emergency_back")}
	}
	return n
}
