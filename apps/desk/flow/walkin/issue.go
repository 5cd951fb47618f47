package walkin

import (
	"okienko/apps/desk/flow/action"
	"okienko/apps/desk/flow/dialog"
	"okienko/apps/desk/flow/part"
	"okienko/apps/desk/flow/viewmodel"
	"okienko/internal/text/phrase"
	"okienko/internal/text/queuetext"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/refusal"
	"okienko/internal/ui/screen"
	"okienko/office"
	"okienko/office/plan"
	"okienko/office/public"
	"okienko/office/queue"
)

func togglePriority(w part.Env) {
	w.EditInput(func(in *input) { in.HasPriority = !in.HasPriority })
}

// serviceChoices returns the services, each with its queue length or the reason why it issues no
// tickets. A desk may issue tickets that the kiosk currently does not.
func (m *Model) serviceChoices(w part.Env) []viewmodel.Choice {
	var all []viewmodel.Choice
	answers := m.PublicAnswers(w)
	today := w.Office.Planned()
	for _, s := range w.MatchingServices() {
		choice := viewmodel.Choice{ID: string(s.ID), Letter: s.Series, Text: w.ServiceName(s.ID), Detail: w.OtherDepartment(s)}
		choice.Sentence = w.SentenceNow(s.ID)

		ahead := answers.AheadOfNew(s.ID)
		state := queueText(w, answers.Service(s.ID, queue.Ordinary), ahead)
		remarks := w.ServiceRemarks(s.ID)
		deskRefusal := w.Office.RefusesAtDesk(s.ID)
		kioskRefusal := w.Office.Refuses(s.ID, w.Now)

		switch reopening := w.ReopeningText(s.ID); {
		case deskRefusal != nil:
			choice.Off = true
			choice.Detail = refusal.Text(deskRefusal)
		case today.Rests(s.ID):
			choice.Detail = phrase.T("offered.resting")
			choice.End = phrase.Plural("desk.in_queue", ahead)
		case !reopening.Empty():
			choice.Detail = w.JoinSentences(reopening, remarks)
			choice.End = phrase.T("answer.nobody_serves")
		case kioskRefusal != nil && (kioskRefusal.Code != queue.ByAppointment || len(remarks) == 0):
			// Only a desk issues tickets now. "By appointment" is left to the next case, where the remarks explain it.
			choice.Detail = w.JoinSentences(phrase.T("desk.only_here"), remarks)
			choice.End = state
		case len(remarks) > 0:
			choice.Detail = w.JoinTexts(remarks...)
			choice.End = state
		default:
			choice.End = state
		}
		all = append(all, choice)
	}
	return all
}

// issue issues a ticket for the selected service and prints it if requested.
func (m *Model) issue(w part.Env) []part.Intent {
	all := w.MatchingServices()
	if w.Dialog.Cursor >= len(all) {
		return nil
	}
	s := all[w.Dialog.Cursor]
	if w.Office.RefusesAtDesk(s.ID) != nil {
		return nil // its row shows why
	}
	// If the typed time identifies an appointment, check that in. With a plain ticket its holder would be listed as absent.
	if found := bookingsAtHour(w, s.ID); len(found) == 1 {
		arrive := w.CheckInCommand(found[0])
		arrive.Needs = inputOf(w).Needs
		arrive.Priority = inputOf(w).HasPriority
		return w.Issue(arrive, arrive.Ticket)
	}

	ticket := queue.IssueTicket{
		Ticket:  w.NewTicketID(),
		Service: s.ID,
		Class:   queue.Ordinary,
		Source:  queue.FromClerk,
		Needs:   inputOf(w).Needs,
		Lang:    w.OfficeLang(),
		Place:   string(w.Seat.Desk),
		NoPaper: !w.PrintsTickets(),
	}
	ticket.Booked = bookedFor(w)
	switch {
	case inputOf(w).HasPriority:
		ticket.Class = queue.Preferential // priority takes precedence over a booking
	case ticket.Booked != 0:
		ticket.Class = queue.Booked
	}

	ticket.Told = m.forecastFor(w, ticket)
	return w.Issue(ticket, ticket.Ticket)
}

// queueText returns how many people are ahead of a new ticket and, if no desk is staffed, the
// hall's explanation.
func queueText(w part.Env, a public.Answer, ahead int) phrase.Text {
	if a.Staffed {
		return phrase.Plural("desk.in_queue", ahead)
	}
	a.People = ahead
	return queuetext.JoinParts(w.Lang, queuetext.People(a), queuetext.Pause(a, w.Zone))
}

// ShowIssued shows the number of a ticket issued here.
func ShowIssued(w part.Env, a office.Answer) {
	for _, e := range a.Events {
		if e, ok := e.(queue.TicketIssued); ok {
			w.SuspendDialog()
			w.Dialog = dialog.State{
				Kind:  dialog.Issued,
				Input: issued{e},
			}
		}
	}
}

// issueForm asks for a new ticket's service and details.
func issueForm(w part.Env, f *part.Form) {
	f.Page.Title = phrase.T("desk.do.walk_in")
	f.SearchField(phrase.T("deskforms.service"))
	addHour(w, f)
	addNeeds(w, f)
	f.Checkbox("priority", "desk.do.favour", inputOf(w).HasPriority, func(bool) { togglePriority(w) }).HalfWidth = true
	f.Keys(action.AppointmentTime, action.Needs, action.Priority)
	if OffersPrinting(w) {
		f.Checkbox("on_paper", "desk.do.paper", w.WantsPrinting, builder.Setter(&w.WantsPrinting)).HalfWidth = true
		f.Keys(action.TogglePrinting)
	}

	f.Buttons(w.AcceptButton("desk.do.issue"))
}

// issuedLine returns the prompt to read out the number.
func issuedLine(w part.Env) viewmodel.StatusLine {
	done := w.Button(action.Accept)
	done.Primary = true
	done.Label = phrase.T("desk.do.told")
	line := viewmodel.StatusLine{Text: phrase.T("desk.tell", "Number", JustIssued(w).Number), Items: []screen.Item{done}}
	if OffersPrinting(w) {
		line.Items = []screen.Item{w.Button(action.TogglePrinting), done}
	} else if kiosk, prints := printingKiosk(w); prints {
		line.Text = phrase.T("desk.tell_paper", "Number", JustIssued(w).Number, "Kiosk", kiosk.Name.In(w.Lang))
	}
	return line
}

// printingKiosk returns the kiosk that prints the ticket just issued here, or false if none does.
func printingKiosk(w part.Env) (plan.Kiosk, bool) {
	t, _ := w.Office.Ticket(JustIssued(w).Ticket)
	if t.Print.State != queue.PrintQueued && t.Print.State != queue.Printed {
		return plan.Kiosk{}, false
	}
	return w.Office.Plan.Kiosk(plan.KioskID(w.PrinterFor("")))
}

// IssuedPanel returns the panel of the ticket just issued here, or the zero value if none is shown.
func (m *Model) IssuedPanel(w part.Env) viewmodel.IssuedTicket {
	event := JustIssued(w)
	if w.Dialog.Kind != dialog.Issued {
		return viewmodel.IssuedTicket{}
	}

	answers := m.PublicAnswers(w)
	answer := answers.Ticket(event.Ticket)
	t, _ := w.Office.Ticket(event.Ticket)
	if t.Phase != queue.Waiting { // the window's copy of the office may not have the new ticket yet
		answer = answers.Service(event.Service, event.Class)
		answer.People = event.Ahead
	}

	panel := viewmodel.IssuedTicket{
		Number:  event.Number,
		Service: w.ServiceName(event.Service),
		Ahead:   phrase.Plural("desk.ahead", answer.People),
		Wait:    phrase.T("answer.unknown"),
	}
	panel.Sentence = w.SentenceNow(event.Service)
	t.Service = event.Service
	venue := public.VenueNow(w.Office, t, w.Now)
	panel.Where = w.JoinTexts(queuetext.WhereServed(venue, t.Needs, w.Lang)...) // there may be no paper to name the room

	if answer.Booked != 0 {
		panel.Ahead = queuetext.PeopleAhead(answer, w.Zone)
	}
	answer.Status = "" // this person has a ticket, so the summary must not say why the kiosk gives none
	if answer.Wait.Known || !answer.Staffed || answer.Early {
		panel.Wait = queuetext.JoinParts(w.Lang, queuetext.Summary(answer, w.Zone)...)
	}
	if reopening := w.ReopeningText(event.Service); !reopening.Empty() {
		panel.Wait = queuetext.JoinParts(w.Lang, queuetext.Pause(answer, w.Zone), reopening)
	}
	return panel
}

// OffersPrinting reports whether printing is offered: before a ticket is issued, or after one was issued without paper.
func OffersPrinting(w part.Env) bool {
	switch w.Dialog.Kind {
	case dialog.Issue:
		return w.PrinterFor("") != ""
	case dialog.Issued:
		t, _ := w.Office.Ticket(JustIssued(w).Ticket)
		return t.Print.State == queue.NoPaper && w.PrinterFor("") != ""
	}
	return false
}

// TogglePrinting toggles printing, or prints the ticket if it is already issued.
func TogglePrinting(w part.Env) []part.Intent {
	if w.Dialog.Kind != dialog.Issued {
		w.WantsPrinting = !w.WantsPrinting
		return nil
	}
	current := w.Dialog
	intents := w.Send(queue.PrintAgain{Ticket: JustIssued(w).Ticket, Place: w.PrinterFor("")})
	w.Dialog = current // Send has closed the dialog, but the number must stay in sight
	return intents
}
