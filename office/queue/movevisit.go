package queue

import (
	"cmp"
	"slices"

	"okienko/office/plan"
)

// visit is what has happened at a desk since a ticket's last call. CorrectHolder moves it to another ticket.
type visit struct {
	call       Move
	line       int // of the call in the history, from 1
	calls      int // with recalls
	calledFor  plan.ServiceID
	lastCalled Moment
	began      Moment // the marked start, or else the last call
	legs       []Leg  // several if the desk continued with other services
}

// lastVisit reads the visit from the history. It returns false if something interrupted it, such as the day's close.
func (t *Ticket) lastVisit() (v visit, isWhole bool) {
	void, firstLeg := VoidMoves(t.Moves), len(t.Legs)
	for i, m := range slices.Backward(t.Moves) {
		m.At = m.When()
		switch {
		case void[i], m.What == TicketFinished{}.Kind():
		case m.IsRemark():
			v.calledFor = cmp.Or(m.Was, v.calledFor)
		case m.What == VisitContinued{}.Kind():
			firstLeg, v.calledFor = firstLeg-1, ""
		case m.What == ServingStarted{}.Kind():
			v.began = m.At
		case m.What == Recall{}.Kind():
			v.calls, v.lastCalled = v.calls+1, max(v.lastCalled, m.At)
		case m.What == TicketCalled{}.Kind():
			v.call, v.line, v.legs = m, i+1, t.AllLegs()[firstLeg:]
			v.calls, v.lastCalled = v.calls+1, max(v.lastCalled, m.At)
			v.began, v.calledFor = cmp.Or(v.began, v.lastCalled), cmp.Or(v.calledFor, v.legs[0].Service)
			return v, true
		default:
			return v, false
		}
	}
	return v, false
}

// inVainSince finds what befell a ticket only because its holder was at a desk under another number, or had gone home
// served. It returns the first such line of the history, or zero, and the number of calls from there on.
func (t *Ticket) inVainSince(began Moment) (line, calls int) {
	void := VoidMoves(t.Moves)
	for i, m := range slices.Backward(t.Moves) {
		if void[i] || m.IsRemark() {
			continue
		}
		if t.StartedAt != 0 || m.When() < began && m.Phase != Called {
			break
		}
		switch m.What {
		case TicketCalled{}.Kind(), Recall{}.Kind():
			calls++
		case TicketAbsent{}.Kind(), TicketMissed{}.Kind(), TicketLeft{}.Kind(), TicketCancelled{}.Kind(), TicketWaitsAgain{}.Kind(), PlaceCorrected:
		default:
			return line, calls
		}
		line = i + 1
	}
	return line, calls
}

// giveVisitAway makes a ticket wait as it did before the call, and first if it was its turn.
func (s *State) giveVisitAway(t *Ticket, v visit, entry Move) {
	leg := v.legs[0]
	if kept := len(t.Legs) + 1 - len(v.legs); kept < len(t.Legs) {
		t.Service, t.Legs = leg.Service, append([]Leg(nil), t.Legs[:kept]...)
	}
	s.setService(t, v.calledFor)
	entry.What, entry.Remark, entry.Strikes = VisitGivenAway, true, v.line
	s.enter(t, Waiting, entry)
	t.FirstCalled, t.LegCalls, t.ParkedMillis = leg.FirstCalled, leg.Calls, leg.ParkedMillis
	t.StartedAt, t.WayMillis, t.ServedMillis = 0, 0, 0
	t.Outcome, t.Done, t.Flagged = "", nil, false
	counted := CountedMoves(t.Moves)
	if leg.StartedAt != 0 && leg.StartedAt < v.call.At { // its holder had been at a desk before
		t.StartedAt, t.WayMillis = leg.StartedAt, max(0, leg.WayMillis-int64(v.began-v.lastCalled))
		t.ServedMillis = max(0, leg.ServedMillis-int64(cmp.Or(leg.Ended, v.began)-v.began))
	} else {
		t.ForDesk, t.ForPerson = reservationAfter(counted)
	}
	t.uncountCalls(v.calls)
	t.BackFirst = v.call.Reason == "" && !t.IsEarly(entry.At)
	if counted[len(counted)-1].Phase != Waiting {
		t.appendMove(Move{At: entry.At, Happened: v.call.At, What: TicketWaitsAgain{}.Kind(), Machine: entry.Machine, Desk: entry.Desk, Clerk: entry.Clerk})
	}
}

// reservationAfter returns for whom a ticket was last told to wait.
func reservationAfter(moves []Move) (plan.DeskID, string) {
	for _, m := range slices.Backward(moves) {
		if m.To != nil && m.What != (TicketWaitsAgain{}).Kind() {
			return m.To.Desk, m.To.Person
		}
	}
	return "", ""
}

// uncountCalls forgets the last n calls of the current leg, and any absence.
func (t *Ticket) uncountCalls(n int) {
	t.Calls, t.AbsentAt, t.LegCalls = 0, 0, max(0, t.LegCalls-n)
	if t.LegCalls == 0 && t.StartedAt == 0 {
		t.FirstCalled, t.CalledAt, t.Desk, t.Clerk = 0, 0, "", ""
	}
}

// takeVisitOver writes a visit into a ticket as if ServeNow had begun it.
func (s *State) takeVisitOver(t *Ticket, v visit, reason string, entry Move) {
	note := entry
	var calls int
	note.Strikes, calls = t.inVainSince(v.began)
	t.remark(note, VisitTakenOver)
	t.uncountCalls(calls)
	counted, firstNew := CountedMoves(t.Moves), len(t.Moves)
	began := min(entry.At, max(v.began, t.LegBegan(), counted[len(counted)-1].At))
	if t.Reference > began && !t.CameEarly {
		t.Reference = min(t.arrivalReference(), t.LegBegan())
	}
	step := Move{At: began, Desk: v.call.Desk, Clerk: v.call.Clerk, Machine: entry.Machine}
	s.beginSilently(t, reason, step)
	if v.legs[0].Service != v.calledFor {
		s.correctService(t, v.legs[0].Service, step)
	}
	for i, leg := range v.legs {
		step.At, step.Outcome, step.Done = max(began, leg.Ended), leg.Outcome, leg.Done
		switch {
		case i+1 < len(v.legs):
			s.continueVisit(t, v.legs[i+1].Service, step)
		case leg.Ended != 0:
			s.endTakenVisit(t, step)
		}
	}
	for i := firstNew; i < len(t.Moves); i++ {
		t.Moves[i].Happened, t.Moves[i].At = t.Moves[i].At, entry.At
	}
}

func (s *State) beginSilently(t *Ticket, reason string, step Move) {
	call := step
	call.What, call.Reason, step.What = TicketCalled{}.Kind(), reason, ServingStarted{}.Kind()
	s.enter(t, Called, call)
	s.enter(t, Serving, step)
	t.Desk, t.Clerk, t.CalledAt, t.ServingSince = step.Desk, step.Clerk, step.At, step.At
	t.Calls, t.LegCalls, t.FirstCalled = 1, t.LegCalls+1, cmp.Or(t.FirstCalled, step.At)
	t.BackFirst, t.BackFor, t.SentFirst = false, "", false
	t.markStarted(step.At)
}

func (s *State) continueVisit(t *Ticket, service plan.ServiceID, step Move) {
	step.What, step.To = VisitContinued{}.Kind(), &Sent{Service: service, Desk: step.Desk}
	s.enter(t, Serving, step)
	t.continueAfter(step)
}

// endTakenVisit ends the visit as FinishServing would have.
func (s *State) endTakenVisit(t *Ticket, step Move) {
	t.Outcome, t.Done = step.Outcome, step.Done
	back, goesBack := s.returnTarget(t)
	if !goesBack {
		step.What = TicketFinished{}.Kind()
		s.enter(t, Finished, step)
		return
	}
	step.What = TicketSentBack{}.Kind()
	step.To = &Sent{Service: back.Service, Person: back.Person, Where: AtFront}
	s.enter(t, Waiting, step)
	t.sendBack(back, step.At)
}
