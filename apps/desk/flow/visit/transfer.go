package visit

import (
	"slices"
	"strconv"
	"strings"

	"okienko/apps/desk/flow/action"
	"okienko/apps/desk/flow/notes"
	"okienko/apps/desk/flow/part"
	"okienko/apps/desk/flow/question"
	"okienko/apps/desk/flow/viewmodel"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/destination"
	"okienko/internal/ui/screen"
	"okienko/office/plan"
	"okienko/office/queue"
)

// canTransfer reports whether the question's ticket can be transferred: it is waiting, or this desk is serving it.
func canTransfer(w part.Window) bool {
	t, _ := w.Office.Ticket(w.Question.Ticket)
	current, _ := w.CurrentTicket()
	_, serving := mayParkOrTransfer(w)
	return t.Phase == queue.Waiting || serving && current.ID == w.Question.Ticket
}

// nextPosition cycles through the queue positions.
func nextPosition(w part.Window) {
	i := slices.Index(destination.Wheres, w.Question.Transfer.Position())
	w.Question.Transfer.Where = destination.Wheres[(i+1)%len(destination.Wheres)]
}

func toggleComesBack(w part.Window) {
	w.Question.Transfer.ComesBack = !w.Question.Transfer.ComesBack
}

// destinations returns the transfer targets that match the typed text: this department's services,
// other services, staffed desks, then people.
func destinations(w part.Window) []destination.Place {
	t, _ := w.Office.Ticket(w.Question.Ticket)
	me := func(p plan.Person) bool { return p.Name == w.Seat.Clerk }
	return matchingPlaces(w, slices.Concat(
		destination.Services(w.Office, t, w.Desk().Department), destination.Desks(w.Office, t, w.Seat.Desk), destination.People(w.Office, t, me),
	))
}

func matchingPlaces(w part.Window, all []destination.Place) []destination.Place {
	return part.Matching(w, w.Question.Text, all, func(d destination.Place) (plan.ServiceID, string) { return d.Service, searchText(w, d) })
}

// searchText returns the searchable text of a destination.
func searchText(w part.Window, d destination.Place) string {
	place, _ := w.Office.Plan.Desk(d.Desk)
	desk, _ := w.Office.Desk(d.Desk)
	person, _ := w.Office.Plan.Person(d.Person)
	words := []string{w.ServiceName(d.Service).Words, w.DepartmentName(d.Service), desk.Clerk, person.Name}
	if d.Desk != "" {
		words = append(words, strconv.Itoa(place.Number))
	}
	return strings.Join(words, " ")
}

// destinationChoices returns the destinations as choices. Services that are closed for the day follow, to say why
// they cannot be chosen.
func destinationChoices(w part.Window) []viewmodel.Choice {
	var all []viewmodel.Choice
	for _, d := range destinations(w) {
		all = append(all, destinationChoice(w, d))
	}
	for _, s := range w.MatchingServices() {
		if reopening := w.Reopening(s.ID); !reopening.Empty() {
			c := destinationChoice(w, destination.Place{Service: s.ID})
			c.Off, c.Detail = true, w.Followed(reopening, w.Remarks(s.ID))
			all = append(all, c)
		}
	}
	return all
}

func destinationChoice(w part.Window, d destination.Place) viewmodel.Choice {
	s, _ := w.Office.Plan.Service(d.Service)
	c := viewmodel.Choice{ID: d.ID(), Letter: s.Series, Text: w.ServiceName(d.Service), Sentence: w.SentenceNow(d.Service)}
	switch {
	case d.Desk != "":
		place, _ := w.Office.Plan.Desk(d.Desk)
		desk, _ := w.Office.Desk(d.Desk)
		c.Text, c.Glyph = phrase.T("desk.title_desk", "Number", strconv.Itoa(place.Number)), "screen"
		c.Detail, c.End = w.ServiceName(d.Service), phrase.Words(desk.Clerk)
	case d.Person != "":
		p, _ := w.Office.Plan.Person(d.Person)
		c.Text = phrase.Words(p.Name)
		c.Glyph = "people"
		c.Detail = w.ServiceName(d.Service)
	default:
		c.Detail = phrase.Words(w.DepartmentName(d.Service))
		if remarks := w.Remarks(d.Service); len(remarks) > 0 {
			c.Detail = w.JoinTexts(remarks...)
		}
		if len(w.OpenDesksFor(d.Service)) == 0 {
			c.End = phrase.T("desk.nobody_there")
		}
	}
	return c
}

// transferSelected transfers the ticket to the selected destination.
func transferSelected(w part.Window) []part.Intent {
	if w.Question.Page == question.NotePage {
		notes.KeepAttached(w)
		return nil
	}
	all := destinations(w)
	if w.Question.Cursor >= len(all) {
		return nil
	}
	to, how := all[w.Question.Cursor], w.Question.Transfer
	return w.Send(queue.TransferTicket{
		Desk: w.Seat.Desk, Ticket: w.Question.Ticket, Service: to.Service, ToDesk: to.Desk, ToPerson: string(to.Person),
		Where: how.Position(), Note: queue.Sealed(w.Question.Note), Back: how.ComesBack,
	})
}

// transferLine returns the prompt for a transfer.
func transferLine(w part.Window) viewmodel.Line {
	t, _ := w.Office.Ticket(w.Question.Ticket)
	how := w.Question.Transfer
	if w.Question.Page == question.NotePage {
		return notes.AttachedLine(w, "desk.ask_send_note", t)
	}
	where := w.Button(action.TransferPosition)
	where.Label = phrase.T("desk.where." + string(how.Position()))
	back, note := w.Button(action.TransferBack), w.Button(action.AttachNote)
	back.On, note.On = how.ComesBack, w.Question.Note != ""
	yes := w.AcceptButton("desk.do.transfer")
	return viewmodel.Line{Field: w.Field("desk.ask_send", t.Number()), Items: []screen.Item{where, back, note, yes, w.CancelButton()}}
}

// otherServices returns the desk's other services that match the typed text.
func otherServices(w part.Window) []destination.Place {
	t, _ := w.CurrentTicket()
	var all []destination.Place
	for _, id := range w.Desk().Services {
		if id != t.Service {
			all = append(all, destination.Place{Service: id})
		}
	}
	return matchingPlaces(w, all)
}

func continueChoices(w part.Window) []viewmodel.Choice {
	var all []viewmodel.Choice
	for _, d := range otherServices(w) {
		all = append(all, destinationChoice(w, d))
	}
	return all
}

// continueSelected ends the current service and starts the selected one for the same person.
func continueSelected(w part.Window) []part.Intent {
	all := otherServices(w)
	if w.Question.Cursor >= len(all) {
		return nil
	}
	return w.Send(queue.ContinueWith{Desk: w.Seat.Desk, Service: all[w.Question.Cursor].Service})
}

func continueLine(w part.Window) viewmodel.Line {
	return w.SearchLine("desk.ask_continue", action.Continue)
}
