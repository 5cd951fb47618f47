package overview

import (
	"okienko/internal/text/phrase"
	"okienko/office/queue"
)

// Several tables say what goes on at a desk. This file names the state of a desk, and words it.

// deskState is what goes on at a desk, as far as the manager needs to know.
type deskState int

const (
	deskAbsent       deskState = iota // nobody is there, and the calendar has an absence for it
	deskBackAt                        // its clerk has left or takes a break, and has named a time of return
	deskNotToday                      // its clerk has signed out for the rest of the day
	deskEmpty                         // nobody is signed in
	deskSilent                        // its window has stopped answering
	deskUnattended                    // its window runs, but nobody reacts there
	deskCalling                       // it has called a ticket, and nobody has come yet
	deskServing                       // a visit is going on
	deskInBackOffice                  // its clerk does other work
	deskOnBreak
	deskFree
)

// deskStateOf returns the state of a desk. Of several that are true, the first below tells most.
// isPlannedAway says that the calendar has an absence for the desk now.
func deskStateOf(s *queue.State, d queue.Desk, now queue.Moment, isPlannedAway bool) deskState {
	isSilent := d.Silent != 0 // the time of the window's last heartbeat
	if isPlannedAway && !d.There() {
		return deskAbsent
	}
	if returnTime(d) > now && !isSilent {
		return deskBackAt
	}
	if d.Out.NotToday {
		return deskNotToday
	}
	if !d.Taken() {
		return deskEmpty
	}

	// A clerk is signed in.
	if isSilent {
		return deskSilent
	}
	if d.Away {
		return deskUnattended
	}
	if t, hasTicket := s.InHand(d.ID); hasTicket {
		if s.Unanswered(t, now) {
			return deskCalling
		}
		return deskServing
	}
	if !d.OnBreak() {
		return deskFree
	}
	if d.Break.What == queue.BackOffice {
		return deskInBackOffice
	}
	return deskOnBreak
}

// returnTime returns the time that a desk's clerk named on signing out or on taking a break, or zero.
func returnTime(d queue.Desk) queue.Moment { return max(d.Out.Until, d.Break.Until) }

// deskActivity says what goes on at a desk.
func (m Model) deskActivity(d queue.Desk) phrase.Text {
	s := &m.office.Queue
	t, _ := s.InHand(d.ID)
	switch deskStateOf(s, d, m.now, m.isAway(d.ID)) {
	case deskAbsent:
		return phrase.T("now.at.absent")
	case deskBackAt:
		return phrase.T("now.at.back_at", "Time", m.clock(returnTime(d)))
	case deskNotToday:
		return phrase.T("now.at.not_today")
	case deskEmpty:
		return phrase.T("now.at.nobody")
	case deskSilent:
		return phrase.T("now.at.silent", "Time", m.clock(d.Silent))
	case deskUnattended:
		return phrase.T("now.at.away")
	case deskCalling:
		return phrase.T("now.at.called", "Number", t.Number(), "Time", m.clock(t.CalledAt))
	case deskServing:
		began := m.now.Add(-s.VisitTime(t, m.now))
		return phrase.T("now.at.serving", "Number", t.Number(), "Time", m.clock(began))
	case deskInBackOffice:
		return phrase.T("now.at.back_office", "Time", m.clock(d.Break.Since))
	case deskOnBreak:
		return phrase.T("now.at.break", "Time", m.clock(d.Break.Since))
	}
	return phrase.T("now.at.free")
}
