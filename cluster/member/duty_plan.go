package member

import (
	"bytes"
	"encoding/json"
	"slices"
	"time"

	"okienko/cluster"
	"okienko/office"
	"okienko/office/calendar"
	"okienko/office/feature"
	"okienko/office/machines"
	"okienko/office/plan"
	"okienko/office/queue"
)

// A member may be started with an office file, which contains a plan (Config.Plan). The office
// adopts that plan if its revision is higher than the current one. Anybody with access to the
// computer can edit the file, so part or all of it may be held back; cluster.FileHeld says why.
//
// The plan is the office's configuration: services, desks, hours and people. A member is in public,
// and not trusted, if it runs on a kiosk or on a display that is marked as public (trust.go).

// planDuty returns the command that adopts as much of the office file as a file may change, or nil.
func (m *Member) planDuty(s *office.State) office.Command {
	file := m.duties.plan
	current := s.Queue.Plan
	isAlreadyChecked := m.trust.checkedRevision == current.Revision && m.trust.checkedRevision > 0
	if isAlreadyChecked {
		return nil
	}
	if file.Revision < max(1, current.Revision) { // there is no file, or it is older than the office's plan
		m.setFileHeld("")
		return nil
	}

	file = s.People.KeepingManagers(&current, file)
	allowed, held := m.allowedPlan(s, withoutErasedAbsences(file, &s.Queue))
	m.setFileHeld(held)

	switch {
	case held == cluster.FileInPublic || held == cluster.FileLeftOut: // nothing of the file may be adopted
	case file.Revision == current.Revision:
		if changesPlan(allowed, &s.Queue) {
			m.cfg.Log.Warn("the office file was changed but not its revision: give it a higher one", "revision", file.Revision)
		}
	case m.isTrusted() || m.isLeader():
		if !m.planFitsLevel(&s.Machines) {
			return nil
		}
		return adoptionOf(allowed, &s.Queue)
	default: // a member in public submits its file only as the leader, so it looks again in the next round
		return nil
	}

	// There is nothing to adopt. Comparing large plans is slow, so it is not repeated for this
	// revision. Calendar entries that staff make meanwhile do not change the result.
	m.trust.checkedRevision = current.Revision
	return nil
}

// withoutErasedAbsences takes out of an adopted file the past absences that the office no longer has. Otherwise the
// file would seem to have been changed.
func withoutErasedAbsences(file plan.Plan, q *queue.State) plan.Plan {
	if file.Revision == q.Plan.Revision {
		today := calendar.DateOf(q.Now.Time(), time.UTC)

		file.Absences = slices.DeleteFunc(slices.Clone(file.Absences), func(a plan.Absence) bool {
			return a.To.Before(today) && !slices.Contains(q.Plan.Absences, a)
		})
	}
	return file
}

// allowedPlan returns the part of an office file that may be adopted, and why that is not all of
// it. Changing a file needs no PIN, so a file may not change who has which rights. The exception is
// an office below feature.GuardedOfficeFiles, where a trusted computer's file is the only remedy
// for a forgotten PIN.
func (m *Member) allowedPlan(s *office.State, file plan.Plan) (plan.Plan, cluster.FileHeld) {
	current := s.Queue.Plan
	guardsFiles := s.Machines.Level >= feature.GuardedOfficeFiles
	role := m.cfg.Identity.Self().Role
	self, _ := s.Machines.Machine(machines.ID(m.cfg.ID))

	// Anybody could have put a file on a computer that is or was in public. It may still give the first plan.
	isSuspect := self.WasPublic
	if !isSuspect && guardsFiles {
		isSuspect = !m.isTrusted() && s.Machines.HasTrustedMember()
	}

	switch {
	case isSuspect && current.Revision > 0 && changesPlan(file, &s.Queue):
		return current, cluster.FileInPublic
	case !s.ChangesWhoMay(file):
		return file, ""
	case !guardsFiles && (role == machines.Kiosk || role == machines.Hall):
		return current, cluster.FileLeftOut
	case !guardsFiles:
		return file, ""
	}

	// Try the file with the office's present people and rights in place of its own.
	file.People = current.People
	file.Roles = current.Roles
	file.Rules.LockMinutes = current.Rules.LockMinutes
	file.Rules.KeepNamesMonths = current.Rules.KeepNamesMonths

	if s.ChangesWhoMay(file) || len(file.Check()) > 0 { // the people do not fit its departments
		return current, cluster.FileLeftOut
	}
	return file, cluster.FileWithoutPeople
}

// fileHeldRemedies tell the reader of the log file why an office file is not adopted, and what to do.
var fileHeldRemedies = map[cluster.FileHeld]string{
	cluster.FileInPublic:      "the office file is left out: this computer stands or stood in a public place, where anybody could have put it; delete it, and make changes in Management",
	cluster.FileToReplace:     "the office file is left out: this computer stands or stood in a public place, where anybody could have put it; replace it with one saved in Management",
	cluster.FileLeftOut:       "the office file is left out: it changes people or rights, and PINs are on; sign in to Management and load it there",
	cluster.FileWithoutPeople: "the office file counts without its people, roles, lock and period for names, because PINs are on; sign in to Management and load it there",
}

// setFileHeld records for the health report why the office file is not adopted in full, and logs a new reason. The
// empty reason clears it.
func (m *Member) setFileHeld(why cluster.FileHeld) {
	// A member that was set up from files cannot start without an office file, so the advice must not be to delete it.
	isFromFiles := !m.cfg.Joined && m.cfg.Found == nil
	if isFromFiles && why == cluster.FileInPublic {
		why = cluster.FileToReplace
	}

	previous := m.trust.fileHeld.Swap(why)
	if previous != why && why != "" {
		m.cfg.Log.Warn(fileHeldRemedies[why], "revision", m.duties.plan.Revision)
	}
}

// fileHeld returns the reason that setFileHeld has recorded, or "".
func (m *Member) fileHeld() cluster.FileHeld {
	why, _ := m.trust.fileHeld.Load().(cluster.FileHeld)
	return why
}

// planFitsLevel reports whether the office's feature level allows the file's plan. A plan sent too
// early would be refused and put off. A new office has no level until it is founded, so it never
// serves by the rules of an older one.
func (m *Member) planFitsLevel(s *machines.State) bool {
	needs := office.Needs(queue.AdoptPlan{Plan: m.duties.plan})
	if needs <= max(s.Level, m.cfg.Rehearsal.Level) {
		return true
	}

	if s.Founded() && !m.duties.loggedPlanWaits {
		m.duties.loggedPlanWaits = true
		m.cfg.Log.Warn("the office file needs a newer feature level: it takes effect once every computer is upgraded and the trial of the new version has ended", "needs", needs, "level", s.Level)
	}
	return false
}

// adoptionOf returns the command that adopts an office file. OfMember lets the rules remove the
// calendar entries that an earlier file brought. It needs a newer feature level, so it is set only
// if this file has entries, or the office remembers entries from a file.
func adoptionOf(file plan.Plan, q *queue.State) queue.AdoptPlan {
	return queue.AdoptPlan{Plan: file, OfMember: len(file.Calendar)+len(q.CalendarMemory.Files) > 0}
}

// changesPlan reports whether adopting a file would change the plan. Merged keeps what staff have
// done in the calendar, as the adoption would, and Marked puts the present plan's names into their
// stored form.
func changesPlan(file plan.Plan, q *queue.State) bool {
	return !samePlan(adoptionOf(file, q).Merged(q), q.Plan.Marked())
}

// samePlan reports whether a, with its default rules filled in, equals b.
func samePlan(a, b plan.Plan) bool {
	a.Rules = a.Rules.Filled()
	encodedA, _ := json.Marshal(a) // plain fields: it cannot fail
	encodedB, _ := json.Marshal(b)
	return bytes.Equal(encodedA, encodedB)
}
