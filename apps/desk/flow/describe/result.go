package describe

import (
	"cmp"
	"strconv"
	"time"

	"okienko/apps/desk/flow/action"
	"okienko/apps/desk/flow/part"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/destination"
	"okienko/office/plan"
	"okienko/office/public"
	"okienko/office/queue"
)

// Confirmation returns the status that confirms an accepted command, given the events that it
// caused. Results that the window shows prominently anyway, such as a call, get an empty status.
func Confirmation(w part.Env, done part.SentCommand, events []queue.Event) part.Status {
	text := resultText(w, done)
	var sent part.SentTicket
	for _, e := range events {
		switch e := e.(type) {
		case queue.TicketTransferred:
			sent = part.SentTicket{Ticket: e.Ticket, To: e.To}
		case queue.TicketAbsent:
			return absenceStatus(w, e)
		case queue.HolderCorrected:
			text = phrase.T("desk.did.holder", "Number", e.Number, "Holder", e.HolderNumber)
		case queue.TicketCorrected:
			c, _ := done.Command.(queue.CorrectTicket)
			hasNewTarget := c.Service != "" || c.For != nil
			if e.To != nil && hasNewTarget { // such a correction is confirmed like a transfer
				done.Command = queue.TransferTicket{Ticket: e.Ticket, Service: e.To.Service, ToDesk: e.To.Desk, ToPerson: e.To.Person}
				text = resultText(w, done)
				sent = part.SentTicket{Ticket: e.Ticket, To: *e.To}
			}
		case queue.TicketSentBack:
			text = SentBackText(w, events)
			sent = part.SentTicket{Ticket: e.Ticket, To: queue.Sent{Service: e.To.Service, Person: e.To.Person}}
		case queue.TicketMissed:
			text = phrase.T("desk.did.missed", "Number", e.Number, "Key", action.Shortcut(action.ListMissed))
		}
	}

	if text.Empty() {
		text = done.Earlier
	}
	if text.Empty() {
		return part.Status{}
	}

	status := w.BriefStatus(text)
	status.Sent = sent
	return status
}

// goneOfferPeriod is how long after an absence the clerk is offered to say that the person has gone.
const goneOfferPeriod = 30 * time.Second

// absenceStatus confirms an absence. If the person may have gone for good, the status stays longer,
// so that the clerk can report that.
func absenceStatus(w part.Env, e queue.TicketAbsent) part.Status {
	status := w.BriefStatus(phrase.T("desk.did.absent", "Number", e.Number, "Time", w.FormatTime(e.Again)))
	if t, _ := w.Office.Ticket(e.Ticket); w.Office.MayHaveGone(w.Seat.Desk, t) {
		status.Absent = t.ID
		status.Until = w.Now.Add(goneOfferPeriod)
	}
	return status
}

// resultText returns the confirmation of a command, or an empty text if the command needs none.
func resultText(w part.Env, done part.SentCommand) phrase.Text {
	about := func(key string, pairs ...string) phrase.Text {
		return phrase.T("desk.did."+key, append([]string{"Number", done.Number}, pairs...)...)
	}

	switch c := done.Command.(type) {
	case queue.Recall:
		return about("recall")
	case queue.ParkTicket:
		if c.Until == 0 {
			return about("park", "Desk", strconv.Itoa(w.Desk().Number))
		}
		return about("park_until", "Time", w.FormatTime(c.Until))
	case queue.TransferTicket:
		to := destination.Target{Service: c.Service, Desk: c.ToDesk, Person: plan.PersonID(c.ToPerson)}
		service := w.ServiceName(c.Service).Literal
		pause := pauseSuffix(w, to)
		switch meeting := meetingAfter(w, c); { // no room is named to somebody who is to wait for the clerk
		case meeting.ClerkComes():
			return about("transfer_stay", "Service", service+pause)
		case meeting == public.OnGroundFloor:
			return phrase.T("deskhints.transfer_below", "Number", done.Number, "Service", service+pause)
		}
		return about("transfer", "Where", service+wayTo(w, to)+pause)
	case queue.FinishServing:
		return about("finish")
	case queue.CorrectFinish:
		return about("correct")
	case queue.CancelTicket, queue.GiveUp:
		return about("cancel")
	case queue.ChangeClass:
		if c.Class == queue.Ordinary {
			return about("ordinary")
		}
		return about("favour")
	case queue.WaitAgain, queue.ReleaseParked:
		return about("again")
	case queue.NoteTicket:
		if len(c.Note) == 0 {
			return about("needs")
		}
		return about("note")
	case queue.CorrectTicket:
		changesMore := c.Redirects() || c.Appointment != nil || c.Priority != nil || c.Needs != nil
		if len(c.Note) > 0 && !changesMore {
			return about("note")
		}
		return about("saved")
	case queue.PrintCopy:
		kiosk, _ := w.Office.Plan.Kiosk(plan.KioskID(c.Place))
		return about("copy", "Kiosk", kiosk.Name.In(w.Lang))
	case queue.PrintAgain:
		return about("print")
	case queue.Undo:
		return about("undo")
	case queue.ResumeService:
		return phrase.T("pause.resumed")
	case queue.ShowMessage:
		return phrase.T("desk.did.message")
	case queue.ClearMessage:
		return phrase.T("desk.did.message_off")
	}
	return phrase.Text{}
}

// meetingAfter returns how the holder of a transferred ticket meets the next clerk. The window's
// copy of the office may not have the transfer yet.
func meetingAfter(w part.Env, c queue.TransferTicket) public.MeetingMode {
	t, _ := w.Office.Ticket(c.Ticket)
	sent := queue.Ticket{Service: cmp.Or(c.Service, t.Service), ForDesk: c.ToDesk, ForPerson: c.ToPerson}
	return public.VenueNow(w.Office, sent, w.Now).MeetingMode(t.Needs)
}

// OfferPreviousVisit extends the confirmation of an undone call to say that the visit before it can
// be brought back too. Only the office's next state shows that, and it may arrive after the
// confirmation, so this is called after every message.
func OfferPreviousVisit(w part.Env) {
	if w.Status.Text.Key != "desk.did.undo" {
		return
	}

	undone := w.Status.Text.With["Number"]
	if t, ok := w.PreviousVisit(); ok && t.Number() != undone {
		w.Status.Text = phrase.T("deskvisit.call_undone",
			"Number", undone,
			"Previous", t.Number(),
			"Key", action.Shortcut(action.Undo),
		)
	}
}
