package overview

import (
	"slices"
	"strings"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/office/plan"
	"okienko/office/queue"
)

// A department helps another when its desks also call the other department's tickets. Help begins
// in three ways: a manager orders it, a clerk chooses it for one desk, or the plan starts it
// automatically after a long wait. This file shows the help that is going on.
//
// The desks' live states (s.Desks) and their settings (s.Plan.Desks) have the same order, so one
// index serves both.

// helpInterventions returns a note for each pair of departments with help going on, however it began.
// Automatic help comes and goes. Its notes go last, so that they do not move the other notes' buttons.
func (m Model) helpInterventions() []intervention {
	s := &m.office.Queue
	if !s.Day.Open {
		return nil
	}

	active := s.HelpingNow(m.now)
	desksThatChose := m.desksThatChose()
	var byStaff, automatic []intervention
	for _, helper := range s.Plan.Departments {
		for _, helped := range s.Plan.Departments {
			if helper.ID == helped.ID {
				continue
			}

			pair := helpPair{helper: helper.ID, helped: helped.ID}
			_, isOrdered := s.OrderedHelp(helper.ID, helped.ID)
			chosenAt := desksThatChose[pair]
			isAutomatic := slices.Contains(active, queue.Helping{Department: helper.ID, Helps: helped.ID, Opened: false})
			if isOrdered || chosenAt != nil {
				byStaff = append(byStaff, m.helpIntervention(pair, chosenAt))
			} else if isAutomatic && m.hasHelpingDesk(pair) {
				automatic = append(automatic, m.helpIntervention(pair, nil))
			}
		}
	}
	return append(byStaff, automatic...)
}

// desksThatChose returns, for each help that clerks have ticked themselves, the desks of those clerks.
func (m Model) desksThatChose() map[helpPair][]plan.DeskID {
	s := &m.office.Queue
	desks := make(map[helpPair][]plan.DeskID)
	for i := range s.Desks {
		for _, helped := range s.Desks[i].Helps {
			pair := helpPair{helper: s.Plan.Desks[i].Department, helped: helped}
			desks[pair] = append(desks[pair], s.Desks[i].ID)
		}
	}
	return desks
}

// hasHelpingDesk reports whether an open desk of the helping department now calls a service of the
// helped department that is not one of the desk's own.
func (m Model) hasHelpingDesk(pair helpPair) bool {
	s := &m.office.Queue
	for i := range s.Desks {
		d := &s.Desks[i]
		if !d.Open() || s.Plan.Desks[i].Department != pair.helper {
			continue
		}
		isHelped := func(service plan.Service) bool {
			return service.Department == pair.helped && !s.Offers(d.ID, service.ID) && s.Serves(d.ID, service.ID, m.now)
		}
		if slices.ContainsFunc(s.Plan.Services, isHelped) {
			return true
		}
	}
	return false
}

// helpsAutomatically reports whether the plan starts the help after a long wait.
func (m Model) helpsAutomatically(pair helpPair) bool {
	helper, _ := m.office.Queue.Plan.Department(pair.helper)
	return helper.MayHelp(pair.helped)
}

// helpIntervention returns a note that says who helps whom and why. Its button ends the ordered and
// the chosen help. chosenAt lists the desks whose clerks have chosen to help.
func (m Model) helpIntervention(pair helpPair, chosenAt []plan.DeskID) intervention {
	s := &m.office.Queue
	sentences := []phrase.Text{phrase.T("advice.helping", m.helpArgs(pair)...)}

	only, isOrdered := s.OrderedHelp(pair.helper, pair.helped)
	if only != nil {
		sentences = append(sentences, phrase.T("staffnow.ordered_for", "Services", m.serviceNames(only)))
	} else if isOrdered {
		sentences = append(sentences, phrase.T("staffnow.ordered"))
	}
	if until := s.OrderedHelpEnds(pair.helper, pair.helped); until != 0 {
		sentences = append(sentences, m.helpEndText(until))
	}

	var clerks []string
	for _, id := range chosenAt {
		d, _ := s.Desk(id)
		clerks = append(clerks, d.Clerk)
	}
	if clerks != nil {
		sentences = append(sentences, phrase.T("staffnow.chosen", "Names", strings.Join(clerks, ", ")))
	}

	isOrderedForAll := isOrdered && only == nil
	helper, _ := s.Plan.Department(pair.helper)
	for _, rule := range helper.Helps {
		if rule.Department == pair.helped && !isOrderedForAll {
			sentences = append(sentences, phrase.Plural("staffnow.by_itself", rule.After))
		}
	}

	texts := builder.Map(sentences, m.localize)
	return intervention{
		id:    "end_help:" + string(pair.helper) + "/" + string(pair.helped),
		text:  phrase.Literal(strings.Join(texts, " ")),
		label: phrase.T("now.yes.help_over"),
		undo:  m.endHelpDecision(pair, chosenAt),
	}
}
