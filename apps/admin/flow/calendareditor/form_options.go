package calendareditor

import (
	"slices"

	"okienko/office/calendar"
	"okienko/office/plan"
	"okienko/office/queue"
)

// This file decides which effects and subjects the user is offered. That depends on the user's
// rights, and on the scope (the subject whose calendar is shown).

// effects are the answers to "What happens?", the most frequent first.
var effects = []plan.Effect{
	plan.Closed,
	plan.OtherHours,
	plan.Away,
	plan.OnDuty,
	plan.OtherAccess,
	plan.OtherRoom,
	plan.OfferedOnly,
	plan.OnlySentence,
	plan.NoNewBookings,
}

// canApplyTo reports whether an entry with the given effect can name s as a subject.
func canApplyTo(what plan.Effect, s subject) bool {
	switch what {
	case plan.Away:
		return s.is(deskKind)
	case plan.OfferedOnly:
		return s.is(departmentKind, serviceKind)
	case plan.OtherRoom:
		return !s.is(unitKind)
	case plan.OtherAccess, plan.NoNewBookings:
		return !s.is(unitKind, deskKind)
	}
	return !s.is(deskKind)
}

// permittedSubjects returns the subjects for which the user may make entries. It asks the office's
// rules whether the user could save a day off for each subject or, for a desk, an absence.
func (m *Model) permittedSubjects() []subject {
	return filter(allSubjects(m.plan), func(s subject) bool {
		e := plan.CalendarEntry{ID: "trial", What: plan.Closed, Who: joined(s), When: calendar.Between(m.today(), m.today())}
		if s.is(deskKind) {
			e.What = plan.Away
		}
		return m.env.Forbids(queue.SaveEntry{Entry: e}) == nil
	})
}

// subjectsFor returns the permitted subjects to which an effect can apply.
func (m *Model) subjectsFor(what plan.Effect) []subject {
	return filter(m.permitted, func(s subject) bool { return canApplyTo(what, s) })
}

// offeredEffects returns the effects that the user can choose. The form's current effect is
// always among them.
func (m *Model) offeredEffects() []plan.Effect {
	return filter(effects, func(what plan.Effect) bool {
		lacksBookings := what == plan.NoNewBookings && len(m.plan.Appointments) == 0
		isPossible := !lacksBookings && m.subjectsFor(what) != nil
		return what == m.form.what || isPossible
	})
}

// managesOnlyUnits reports whether the user works for a unit, such as a library, and has nothing to
// do with the queues.
func (m *Model) managesOnlyUnits() bool {
	hasOnlyUnits := m.permitted != nil && len(filter(m.permitted, ofKind(unitKind))) == len(m.permitted)
	return m.env.IsEditorComputer || hasOnlyUnits
}

// scopes returns the subjects whose calendars can be shown. There is at least one.
func (m *Model) scopes() []subject {
	if m.managesOnlyUnits() && m.permitted != nil {
		return m.permitted
	}
	return allSubjects(m.plan)
}

// defaultWho returns the subject to propose for a new entry: the scope, or else the one part of it
// for which the user may make entries. It returns nil if there is no single such subject.
func (m *Model) defaultWho(what plan.Effect) []subject {
	// The whole office is not proposed for another room.
	if m.scope.is(officeKind) && what == plan.OtherRoom && slices.Contains(m.permitted, m.scope) {
		return nil
	}

	own := filter(m.subjectsFor(what), func(s subject) bool { return s.isWithin(m.plan, m.scope) })

	// The widest subject comes first. It is proposed only if it contains all the others.
	if own == nil || slices.ContainsFunc(own, func(s subject) bool { return !s.isWithin(m.plan, own[0]) }) {
		return nil
	}
	return own[:1:1]
}

// possibleExceptions returns the parts of the form's subjects that can be left out.
func (m *Model) possibleExceptions() []subject {
	f := &m.form
	return filter(allSubjects(m.plan), func(s subject) bool {
		isOnlyBuilding := s.is(siteKind) && len(m.plan.Sites) == 1
		if isOnlyBuilding || !canApplyTo(f.what, s) {
			return false
		}
		return !slices.Contains(f.who, s) && s.isWithin(m.plan, f.who...)
	})
}

// isInScope reports whether an entry belongs in the calendar that is shown.
func (m *Model) isInScope(e *plan.CalendarEntry) bool {
	if m.env.IsEditorComputer && e.What == plan.Away {
		return false
	}
	if m.scope.is(officeKind) {
		return true
	}

	involved := append(split(e.Who), subjectsOf(deskKind, e.StandIns)...)
	return slices.ContainsFunc(involved, func(s subject) bool {
		if s.is(deskKind) && m.scope.is(serviceKind) {
			desk, _ := m.plan.Desk(plan.DeskID(s.id))
			return desk.Offers(plan.ServiceID(m.scope.id))
		}
		// A department's calendar shows entries about its parts, and those about its building whose effect can apply to it.
		return s.isWithin(m.plan, m.scope) || (canApplyTo(e.What, m.scope) && m.scope.isWithin(m.plan, s))
	})
}
