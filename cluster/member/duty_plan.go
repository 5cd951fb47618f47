package member

import (
	"bytes"
	"encoding/json"

	"okienko/office"
	"okienko/office/machines"
	"okienko/office/plan"
	"okienko/office/queue"
)

// planIsNew reports whether the office file holds a higher revision. It warns once if the file was
// changed without a new revision.
func (m *Member) planIsNew(s *queue.State) bool {
	mine := m.duties.plan
	switch {
	case mine.Revision > s.Plan.Revision:
		return true
	case mine.Revision == 0:
		return false
	case mine.Revision == s.Plan.Revision && !samePlan(mine, s.Plan):
		m.cfg.Log.Warn("the office file was changed but not its revision: give it a higher one", "revision", mine.Revision)
	}
	m.duties.plan = plan.Plan{} // nothing left to adopt
	return false
}

// planFitsLevel reports whether the office's feature level allows the file's plan. A plan sent too
// early would be refused and put off, and a new office has no level until it is founded.
func (m *Member) planFitsLevel(s *machines.State) bool {
	needs := office.Needs(queue.AdoptPlan{Plan: m.duties.plan})
	if needs <= max(1, s.Level, m.cfg.Rehearsal.Level) {
		return true
	}
	if s.Founded() && !m.duties.waits {
		m.duties.waits = true
		m.cfg.Log.Warn("the office file needs a newer feature level: it takes effect once every computer is upgraded", "needs", needs, "level", s.Level)
	}
	return false
}

// planKeepsPINs reports whether the file's plan may be adopted without a PIN. Anybody may get at a kiosk
// or display, so once PINs are on, its file changes no people, roles or lock.
func (m *Member) planKeepsPINs(s *office.State) bool {
	guards := func(p plan.Plan) plan.Plan {
		return plan.Plan{People: p.People, Roles: p.Roles, Rules: plan.Rules{LockMinutes: p.Rules.LockMinutes}.Filled()}
	}
	role := m.cfg.Identity.Self().Role
	public := role == machines.Kiosk || role == machines.Hall
	if !public || !s.People.Guarded(&s.Queue.Plan) || samePlan(guards(m.duties.plan), guards(s.Queue.Plan)) {
		return true
	}
	m.cfg.Log.Warn("the office file is left out: it changes people or rights, which a kiosk or display may not; use the manager's computer",
		"revision", m.duties.plan.Revision)
	m.duties.plan = plan.Plan{}
	return false
}

func samePlan(a, b plan.Plan) bool {
	a.Rules = a.Rules.Filled()
	one, _ := json.Marshal(a) // plain fields: it cannot fail
	two, _ := json.Marshal(b)
	return bytes.Equal(one, two)
}
