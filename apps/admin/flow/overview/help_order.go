package overview

import (
	"slices"

	"okienko/internal/text/phrase"
	"okienko/office"
	"okienko/office/plan"
	"okienko/office/queue"
)

// A department helps another when its desks also call the other department's tickets. A manager can
// order such help, with all the helped department's services or only some, and until a given time or
// the end of the day. This file has the commands for that. The log calls such help an
// overflow.
//
// The helped department is the one whose page is open, m.department. A nil list of services stands
// for all of them, and a zero time for the end of the day.

// helpPair names a department that helps, and the one that it helps.
type helpPair struct{ helper, helped plan.DepartmentID }

// helpArgs returns the template arguments that name the two departments.
func (m Model) helpArgs(pair helpPair) []string {
	return []string{"Helper", m.shortNameOf(pair.helper), "Helped", m.shortNameOf(pair.helped)}
}

// on returns the command that orders help with one service, or with all if service is empty.
func (pair helpPair) on(service plan.ServiceID, until queue.Moment) office.Command {
	return queue.OpenOverflow{Department: pair.helper, Helps: pair.helped, Service: service, On: true, Until: until}
}

// off returns the command that ends the help with one service, or with all if service is empty.
func (pair helpPair) off(service plan.ServiceID) office.Command {
	return queue.OpenOverflow{Department: pair.helper, Helps: pair.helped, Service: service}
}

// commands returns the commands that replace the order before, which may be zero, with wanted.
func (pair helpPair) commands(wanted, before helpOrder) (all []office.Command) {
	if wanted.only == nil {
		return []office.Command{pair.on("", wanted.until)}
	}
	for _, id := range wanted.only {
		all = append(all, pair.on(id, wanted.until))
	}
	for _, id := range before.only {
		if !slices.Contains(wanted.only, id) {
			all = append(all, pair.off(id))
		}
	}
	return all
}

// helpOrder is what a manager has ordered for a pair of departments.
type helpOrder struct {
	only  []plan.ServiceID // in the plan's order
	until queue.Moment
}

// orderedHelp returns the order in force for a pair, or false if there is none.
func orderedHelp(s *queue.State, pair helpPair) (helpOrder, bool) {
	only, isOrdered := s.OrderedHelp(pair.helper, pair.helped)
	return helpOrder{only: only, until: s.OrderedHelpEnds(pair.helper, pair.helped)}, isOrdered
}

// wantedHelp returns the order that the form describes.
func (m Model) wantedHelp() helpOrder {
	wanted := helpOrder{until: m.until()}
	if ticked := m.form.helpedServices; len(ticked) > 0 {
		wanted.only = m.servicesOf(ticked).ids
	}
	return wanted
}

// startHelpDecision returns the decision to order help, or to change the services or the end of
// help that is already ordered.
func (m Model) startHelpDecision() decision {
	if m.form.helper == "" {
		return decision{inputError: phrase.T("now.fault_helper")}
	}

	pair := helpPair{helper: m.form.helper, helped: m.department}
	args := m.helpArgs(pair)
	wanted := m.wantedHelp()
	before, wasOrdered := orderedHelp(&m.office.Queue, pair)
	hasSameServices := slices.Equal(wanted.only, before.only)

	d := decision{commands: pair.commands(wanted, before)}
	if wasOrdered && hasSameServices && wanted.until == before.until {
		d.inputError = phrase.T("staffnow.fault_same", args...)
		return d
	}

	d.effects = []phrase.Text{phrase.T("now.effect.help", args...)}
	if wanted.only != nil {
		d.effects = append(d.effects, phrase.T("staffnow.only", "Services", m.serviceNames(wanted.only)))
	}
	d.effects = append(d.effects, m.outageTexts(wanted.only)...)
	if wasOrdered && !hasSameServices {
		d.effects = append(d.effects, m.replacedHelpText(before.only))
	}
	d.effects = append(d.effects, m.helpEndText(wanted.until))

	d.done = phrase.T("now.done.help", args...)
	if wasOrdered {
		d.undo = pair.commands(before, wanted)
		d.undone = phrase.T("staffnow.as_before", args...)
	} else {
		d.undo = []office.Command{pair.off("")}
		d.undone = phrase.T("now.done.help_over", args...)
	}
	return d
}

func (m Model) helpEndText(until queue.Moment) phrase.Text {
	if until == 0 {
		return phrase.T("now.effect.help_until")
	}
	return phrase.T("staffnow.ends", "Time", m.clock(until))
}

// replacedHelpText says which earlier order the new one replaces. If before is nil, that order was
// for all services.
func (m Model) replacedHelpText(before []plan.ServiceID) phrase.Text {
	if before == nil {
		return phrase.T("staffnow.replaces_all")
	}
	return phrase.T("staffnow.replaces_some", "Services", m.serviceNames(before))
}

// endHelpDecision returns the decision to end the ordered help, if there is any, and the help that
// the clerks at the desks chosenAt have chosen themselves. It cannot end the automatic help that
// the plan starts after a long wait. The notice then says that this help goes on.
func (m Model) endHelpDecision(pair helpPair, chosenAt []plan.DeskID) decision {
	args := m.helpArgs(pair)
	d := decision{
		done:   phrase.T("now.done.help_over", args...),
		undone: phrase.T("now.done.help", args...),
	}
	if m.helpsAutomatically(pair) {
		d.done = phrase.T("staffnow.done_but_by_itself", args...)
	}

	if order, isOrdered := orderedHelp(&m.office.Queue, pair); isOrdered {
		d.commands = []office.Command{pair.off("")}
		d.undo = pair.commands(order, helpOrder{})
	}

	for _, id := range chosenAt {
		end := queue.OpenOverflow{Department: pair.helper, Helps: pair.helped, Desk: id}
		d.commands = append(d.commands, end)
		d.undo = nil // only the clerk can choose it again
	}
	return d
}
