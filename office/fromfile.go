package office

import "okienko/office/queue"

// notePlanSource records whether a command that replaced the plan of the given revision came from an
// office file. Nobody has confirmed such a change on a screen, so the manager must be told.
func (s *State) notePlanSource(e Envelope, before int, at queue.Moment) {
	if before == 0 || s.Queue.Plan.Revision == before || !s.Queue.AtLevel(queue.WayBackLevel) {
		return
	}
	s.Queue.FromFile = queue.FromFile{}
	if e.Own {
		s.Queue.FromFile = queue.FromFile{Machine: e.Origin, At: at}
	}
}
