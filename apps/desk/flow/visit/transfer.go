package visit

import (
	"slices"
	"strconv"
	"strings"

	"okienko/apps/desk/flow/action"
	"okienko/apps/desk/flow/describe"
	"okienko/apps/desk/flow/dialog"
	"okienko/apps/desk/flow/part"
	"okienko/apps/desk/flow/viewmodel"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/destination"
	"okienko/office"
	"okienko/office/plan"
	"okienko/office/public"
	"okienko/office/queue"
)

// One form handles a resident's next service. It either transfers the ticket to another service,
// desk or person, or continues with another service at this desk ("stays here"). A checkbox
// switches between the two.

// canTransfer reports whether the dialog's ticket can be transferred: it is waiting, or this desk
// is serving it.
func canTransfer(w part.Env) bool {
	t, _ := w.Office.Ticket(w.Dialog.Ticket)
	_, serving := mayParkOrTransfer(w)
	if serving && isAboutCurrentTicket(w) {
		return true
	}
	return t.Phase == queue.Waiting && !transferOf(w).StaysHere
}

// The arguments of transferDialogHandler.
const (
	continueHere  = true
	sendElsewhere = false
)

// transferDialogHandler returns a handler that opens the form for the current ticket.
func transferDialogHandler(stays bool) part.Handler {
	return part.EditHandler(func(w part.Env) {
		t, _ := w.CurrentTicket()
		w.OpenDialog(dialog.Transfer, t.ID)
		carryNote(w, t.ID)
		w.EditInput(func(in *transferInput) { in.StaysHere = stays })
	})
}

// isAboutCurrentTicket reports whether the form is about the current ticket, rather than a waiting
// one.
func isAboutCurrentTicket(w part.Env) bool {
	t, busy := w.CurrentTicket()
	return busy && t.ID == w.Dialog.Ticket
}

// staysHere reports whether the form continues at this desk, rather than transferring the ticket.
func staysHere(w part.Env) bool { return transferOf(w).StaysHere && isAboutCurrentTicket(w) }

func isTransferring(w part.Env) bool { return w.Dialog.Kind == dialog.Transfer && !staysHere(w) }

// nextPosition cycles through the queue positions.
func nextPosition(w part.Env) {
	positions := destination.QueuePositions
	i := slices.Index(positions, transferOf(w).position())
	w.EditInput(func(in *transferInput) { in.Where = positions[(i+1)%len(positions)] })
}

func toggleComesBack(w part.Env) {
	w.EditInput(func(in *transferInput) { in.ComesBack = !in.ComesBack })
}

// destinations returns the transfer targets that match the typed text: this department's services,
// other services, staffed desks, then people.
func destinations(w part.Env) []destination.Target {
	if staysHere(w) {
		return otherServices(w)
	}

	t, _ := w.Office.Ticket(w.Dialog.Ticket)
	isThisClerk := func(p plan.Person) bool { return p.Name == w.Seat.Clerk }
	matches := matchingDestinations(w, slices.Concat(
		destination.Services(w.Office, t, w.Desk().Department),
		destination.Desks(w.Office, t, w.Seat.Desk),
		destination.People(w.Office, t, isThisClerk),
	))
	return withColleagues(w, matches)
}

func matchingDestinations(w part.Env, all []destination.Target) []destination.Target {
	return w.Matching(w.Dialog.Text, all, func(d destination.Target) (plan.ServiceID, string) {
		return d.Service, searchText(w, d)
	})
}

// searchText returns the searchable text of a destination.
func searchText(w part.Env, d destination.Target) string {
	planned, _ := w.Office.Plan.Desk(d.Desk)
	desk, _ := w.Office.Desk(d.Desk)
	person, _ := w.Office.Plan.Person(d.Person)

	words := []string{w.ServiceName(d.Service).Literal, w.DepartmentName(d.Service), desk.Clerk, person.Name}
	if d.Desk != "" {
		words = append(words, strconv.Itoa(planned.Number))
	}
	return strings.Join(words, " ")
}

// destinationChoices returns the destinations as choices. Services that are closed for the day follow, to say why
// they cannot be chosen.
func destinationChoices(w part.Env) []viewmodel.Choice {
	var all []viewmodel.Choice
	answers := w.PublicAnswers()
	for _, d := range destinations(w) {
		all = append(all, destinationChoice(w, answers, d))
	}

	for _, s := range w.MatchingServices() {
		if reopening := w.ReopeningText(s.ID); !reopening.Empty() && !staysHere(w) {
			c := destinationChoice(w, answers, destination.Target{Service: s.ID})
			c.Off = true
			c.Detail = w.JoinSentences(reopening, w.ServiceRemarks(s.ID))
			all = append(all, c)
		}
	}

	if len(all) == 0 { // the clerk may mean a place without a queue, such as the cash desk
		return errandChoices(w)
	}
	return all
}

// destinationChoice returns the row of a desk, a person or a service.
func destinationChoice(w part.Env, answers public.Answers, d destination.Target) viewmodel.Choice {
	s, _ := w.Office.Plan.Service(d.Service)
	c := viewmodel.Choice{ID: d.ID(), Letter: s.Series, Text: w.ServiceName(d.Service), Sentence: w.SentenceNow(d.Service)}
	colleague, hasColleague := soleColleague(w, d.Service)
	pause := describe.WhyNobodyCalls(w, answers, d)

	switch {
	case d.Desk != "":
		planned, _ := w.Office.Plan.Desk(d.Desk)
		desk, _ := w.Office.Desk(d.Desk)
		c.Text = phrase.T("desk.title_desk", "Number", strconv.Itoa(planned.Number))
		c.Glyph = "screen"
		c.Detail = w.ServiceName(d.Service)
		c.End = w.JoinTexts(phrase.Literal(desk.Clerk), pause)
		if d.Desk == colleague { // this row is listed among the services, so it leads with the service
			c.Text, c.Detail, c.Glyph = c.Detail, c.Text, ""
		}
	case d.Person != "":
		p, _ := w.Office.Plan.Person(d.Person)
		c.Text = phrase.Literal(p.Name)
		c.Glyph = "people"
		c.Detail = w.ServiceName(d.Service)
		c.End = pause
	default:
		c.Detail = w.OtherDepartment(s)
		if remarks := w.ServiceRemarks(d.Service); len(remarks) > 0 {
			c.Detail = w.JoinTexts(remarks...)
		}
		switch {
		case !pause.Empty():
			c.End = pause
		case hasColleague:
			c.End = phrase.T("deskhints.shared_queue")
		case sendsToOwnQueue(w, d.Service) && len(otherOpenDesks(w, d.Service)) == 0:
			c.End = phrase.T("deskhints.only_you")
		}
	}
	return c
}

// transferSelected transfers the ticket to the selected destination, or goes on with that service here.
func transferSelected(w part.Env) []part.Intent {
	if reason, isErrand := selectedErrand(w); isErrand {
		w.OpenDialog(dialog.Park, "")
		setParkReason(w, reason)
		return nil
	}

	all := destinations(w)
	if w.Dialog.Cursor >= len(all) { // no row, or one of the closed services that follow the destinations
		return nil
	}

	to := all[w.Dialog.Cursor]
	input := transferOf(w)
	note := queue.Sealed(typedNote(w))

	if staysHere(w) {
		commands := []office.Command{queue.ContinueWith{Desk: w.Seat.Desk, Service: to.Service}}
		if len(note) > 0 {
			commands = append(commands, queue.NoteTicket{Desk: w.Seat.Desk, Ticket: w.Dialog.Ticket, Note: note})
		}
		return w.Send(commands...)
	}

	return w.Send(queue.TransferTicket{
		Desk:     w.Seat.Desk,
		Ticket:   w.Dialog.Ticket,
		Service:  to.Service,
		ToDesk:   to.Desk,
		ToPerson: string(to.Person),
		Where:    input.position(),
		Note:     note,
		Back:     input.ComesBack,
	})
}

// transferForm builds the form that asks where the resident's next service is provided.
func transferForm(w part.Env, f *part.Form) {
	t, _ := w.Office.Ticket(w.Dialog.Ticket)
	if staysHere(w) {
		addContinueFields(w, f, t)
	} else {
		addTransferFields(w, f, t)
	}
	addNote(w, f)
}

func addContinueFields(w part.Env, f *part.Form, t queue.Ticket) {
	f.Page.Title = phrase.T("deskforms.continue", "Number", t.Number())
	f.SearchField(phrase.T("deskforms.service"))
	addStaysHere(w, f, action.Transfer)
	f.Buttons(w.AcceptButton("desk.do.continue"))
}

func addTransferFields(w part.Env, f *part.Form, t queue.Ticket) {
	input := transferOf(w)
	f.Page.Title = phrase.T("deskforms.send", "Number", t.Number())
	f.SearchField(phrase.T("deskforms.send_to"))

	name := func(where queue.Where) phrase.Text { return phrase.T("desk.where." + string(where)) }
	setWhere := w.InputSetter(func(in *transferInput, where queue.Where) { in.Where = where })
	f.Choice("place", "ticketcard.place", builder.OneOf(input.position(), setWhere, name, destination.QueuePositions...))

	addStaysHere(w, f, action.Continue)
	setComesBack := w.InputSetter(func(in *transferInput, on bool) { in.ComesBack = on })
	f.Checkbox("comes_back", "desk.do.send_back", input.ComesBack, setComesBack).HalfWidth = true
	f.Keys(action.TransferPosition, action.TransferBack)

	if _, isErrand := selectedErrand(w); isErrand {
		f.Buttons(w.AcceptButton("desk.do.onward"))
	} else {
		f.Buttons(w.AcceptButton("desk.do.transfer"))
	}
}

// addStaysHere adds the tick box that switches the form between Transfer and Continue. other is the one of the two
// that is not shown now; the box is left out if the clerk could not perform it.
func addStaysHere(w part.Env, f *part.Form, other action.Action) {
	if !isAboutCurrentTicket(w) || w.CheckActionRight(other) != nil {
		return
	}
	hasOtherService := len(w.Desk().Services) > 1
	if !staysHere(w) && !hasOtherService {
		return
	}

	f.Checkbox("stays_here", "deskforms.stays_here", staysHere(w), func(on bool) {
		was := w.Selection()
		w.EditInput(func(in *transferInput) { in.StaysHere = on })
		w.RestoreSelection(was)
	}).HalfWidth = true
}

// otherServices returns the desk's other services that match the typed text.
func otherServices(w part.Env) []destination.Target {
	t, _ := w.CurrentTicket()
	var all []destination.Target
	for _, id := range w.Desk().Services {
		if id != t.Service {
			all = append(all, destination.Target{Service: id})
		}
	}
	return matchingDestinations(w, all)
}
