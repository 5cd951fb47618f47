package member

import (
	"time"

	"okienko/cluster"
	"okienko/office"
	"okienko/office/machines"
	"okienko/office/queue"
)

// replacementDuty returns the removal of a machine whose successor works. Like any removal, it takes the
// vote first and waits while that would cost the majority.
func (m *Member) replacementDuty(s *machines.State) office.Command {
	for _, r := range s.Replacements {
		if next, _ := s.Machine(r.New); s.Relieved(r.Old) && (!next.Keeps || m.hasTakenOver(r)) {
			return machines.RevokeMachine{Machine: r.Old}
		}
	}
	return nil
}

// relieving returns, for each successor that works, the machine that it replaces.
func relieving(s *machines.State) map[machines.ID]string {
	old := make(map[machines.ID]string)
	for _, r := range s.Replacements {
		if s.Relieved(r.Old) {
			old[r.New] = string(r.Old)
		}
	}
	return old
}

// hasTakenOver reports whether a new member has the log. While the old one answers, the new one also gets
// time to fetch the keys and files that may be nowhere else.
func (m *Member) hasTakenOver(r machines.Replacement) bool {
	if string(r.New) == m.cfg.ID { // it may have got the lead within seconds, and not have heard the old one yet
		return time.Since(m.started) >= m.cfg.Voters.Healthy
	}
	next := m.control.report(string(r.New))
	oldAnswers := string(r.Old) == m.cfg.ID || m.control.report(string(r.Old)).Reachable
	return next.Reachable && !next.Lacks && (!oldAnswers || m.upFor(next) >= m.cfg.Voters.Healthy)
}

// wantedInstead completes the request for a machine that replaces another.
func (m *Member) wantedInstead(w cluster.Wanted) (cluster.Wanted, error) {
	old, known := m.directory.machine(string(w.Replaces))
	switch {
	case m.level() < queue.WayBackLevel:
		return w, &cluster.RefusedError{Code: string(machines.LevelNotReached)}
	case !known:
		return w, &cluster.RefusedError{Code: string(machines.UnknownMachine)}
	}
	w.Name, w.Role = old.Title(), old.Role // the rules take the rest
	return w, nil
}
