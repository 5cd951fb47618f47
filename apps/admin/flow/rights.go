package flow

import (
	"slices"

	"okienko/office/plan"
)

// These predicates decide which pages the user is offered; the table sidebar refers to them. They
// only hide what is of no use to the user: the office checks the rights to each command itself. In
// an office without PINs, the user has every right.
//
// An editor's computer is a computer that was added only to edit content, such as one in a library.
// It never has the pages about queues, whoever signs in. So most predicates call usesAny, which is
// false there, and not mayAny, which looks only at the person.

// mayAny reports whether the user has one of these rights anywhere. It checks the person whom the
// window has let in, because the office's state may report the sign-in only later, and the pages
// must not vanish meanwhile.
func (m Model) mayAny(rights ...plan.Right) bool {
	if !m.auth.NeedsPIN() {
		return true
	}
	for _, r := range rights {
		if m.office.plan.May(m.auth.who, r, "") {
			return true
		}
	}
	return false
}

// editsContent reports whether the user writes or approves content for the screens.
func (m Model) editsContent() bool {
	return m.cfg.IsEditorComputer || m.mayAny(plan.WriteContent, plan.PublishContent)
}

// managesScreens reports whether the user needs the pages about screens.
func (m Model) managesScreens() bool {
	return m.mayAny(plan.EditDisplays, plan.RaiseAlerts, plan.PublishContent)
}

// hasOnly reports whether the user has no rights other than these.
func (m Model) hasOnly(rights ...plan.Right) bool {
	others := slices.DeleteFunc(plan.Rights(), func(r plan.Right) bool { return slices.Contains(rights, r) })
	return !m.mayAny(others...)
}

// runsOffice reports whether the user has anything to do with the office's own work, such as its
// queues. It is false at an editor's computer, and for a user whose only rights are about what the
// screens show, such as the head of a culture centre. That user is spared the tabs and alarms of
// the queues.
func (m Model) runsOffice() bool {
	if m.cfg.IsEditorComputer {
		return false
	}
	worksWithScreens := m.editsContent() || m.managesScreens()
	isOnlyForScreens := worksWithScreens && m.hasOnly(plan.WriteContent, plan.PublishContent, plan.RaiseAlerts)
	return !isOnlyForScreens
}

// usesAny reports whether the user has one of these rights, and this is not an editor's computer.
func (m Model) usesAny(rights ...plan.Right) bool {
	return !m.cfg.IsEditorComputer && m.mayAny(rights...)
}

// watchesQueues reports whether the user has anything to do with today's queues.
func (m Model) watchesQueues() bool {
	return m.seesAppointments() || m.usesAny(plan.RecallMissed, plan.Transfer, plan.SeeStatistics, plan.Messages)
}

// seesAppointments checks the rights with which booking.Viewer shows an appointment.
func (m Model) seesAppointments() bool {
	return m.usesAny(plan.Issue, plan.Serve, plan.StopIssuing, plan.EditHours, plan.EditServices)
}

func (m Model) seesStatistics() bool { return m.usesAny(plan.SeeStatistics) }

// seesNextWeek reports whether the user may see the statistics of the whole office, which the plan
// for next week is based on.
func (m Model) seesNextWeek() bool {
	if !m.seesStatistics() {
		return false
	}
	return !m.auth.NeedsPIN() || m.office.plan.MayEverywhere(m.auth.who, plan.SeeStatistics)
}

// editsServices also accepts the right to edit hours, which covers the times of appointments.
func (m Model) editsServices() bool { return m.usesAny(plan.EditServices, plan.EditHours) }

// editsPlaces also accepts the right to edit displays, which covers halls, kiosks and units.
func (m Model) editsPlaces() bool { return m.editsServices() || m.usesAny(plan.EditDisplays) }

func (m Model) editsHours() bool { return m.usesAny(plan.EditHours) }

func (m Model) editsPeople() bool { return m.usesAny(plan.EditPeople) }

// editsPlan reports whether the user may change any part of the plan. The settings have a page for
// each of those rights.
func (m Model) editsPlan() bool { return m.editsPlaces() || m.editsPeople() }

func (m Model) readsHistory() bool { return m.usesAny(plan.Audit) }

func (m Model) managesComputers() bool { return m.usesAny(plan.EditMachines) }

// needsComputers reports whether the user is offered the page Computers. The right to edit displays
// is enough, because displays are restarted there. While the office is unreachable or runs as two
// copies, all staff have the page: it says what to switch on, and a rescue needs the recovery key,
// not a right.
func (m Model) needsComputers() bool {
	if m.usesAny(plan.EditMachines, plan.EditDisplays) {
		return true
	}
	isInTrouble := !m.contact.Current || m.contact.RunsTwice() || m.computers.ShowsRescue()
	return isInTrouble && m.runsOffice()
}
