package overview

import (
	"slices"
	"strings"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/office/plan"
	"okienko/office/plan/edit"
	"okienko/office/queue"
)

// The manager stops or resumes the tickets of a whole department, or of some of its services. This file
// has that choice. A stop is a queue.Stop: an order that one service issues no tickets for now.

// serviceSet is the services of one department whose tickets are to be stopped or resumed.
type serviceSet struct {
	department plan.DepartmentID
	ids        []plan.ServiceID // in the plan's order

	// isWhole says that ids has every service of the department. A department's only service thus
	// stands for the department, so that either page can end what the other began.
	isWhole bool
}

// servicesOf returns the ticked services of the shown department. No tick means all of them.
func (m Model) servicesOf(ticked []plan.ServiceID) serviceSet {
	set := serviceSet{department: m.department, isWhole: true}
	for _, id := range edit.ServicesOf(&m.office.Queue.Plan, m.department) {
		if len(ticked) == 0 || slices.Contains(ticked, id) {
			set.ids = append(set.ids, id)
		} else {
			set.isWhole = false
		}
	}
	return set
}

func (m Model) wholeDepartment() serviceSet { return m.servicesOf(nil) }

// shownServices returns the ticks with which a form begins: the service whose page is open, or none.
func (m Model) shownServices() []plan.ServiceID {
	if m.nav.Contains(atService) {
		return []plan.ServiceID{m.service}
	}
	return nil
}

func (set serviceSet) has(id plan.ServiceID) bool { return slices.Contains(set.ids, id) }

// subjects returns the set as a calendar entry names it.
func (set serviceSet) subjects() plan.Subjects {
	if set.isWhole {
		return plan.Subjects{Departments: []plan.DepartmentID{set.department}}
	}
	return plan.Subjects{Services: set.ids}
}

// stops returns the stop in effect for each service that has one.
func (set serviceSet) stops(s *queue.State, now queue.Moment) (stops []queue.Stop) {
	for _, id := range set.ids {
		if stop, stopped := s.Stopped(id, now); stopped {
			stops = append(stops, stop)
		}
	}
	return stops
}

// countWaiting counts the tickets that wait for any of the services.
func countWaiting(s *queue.State, services ...plan.ServiceID) (n int) {
	s.Live(func(t queue.Ticket) {
		if t.Phase == queue.Waiting && slices.Contains(services, t.Service) {
			n++
		}
	})
	return n
}

// setText has the catalogue keys of one text about a [serviceSet], for each way of naming the set.
type setText struct{ service, services, department string }

// The notices of a stop and of resuming. Each also reports the undoing of the other.
var (
	stoppedText = setText{"now.done.stop", "now.done.stop_several", "now.done.shut"}
	resumedText = setText{"now.done.resume", "now.done.resume_several", "now.done.reopen"}
)

// textAbout returns a text that names the set. args are further values of the text.
func (m Model) textAbout(set serviceSet, text setText, args ...string) phrase.Text {
	if set.isWhole {
		return phrase.T(text.department, append(args, "Department", m.shortNameOf(set.department))...)
	}

	key := text.service
	if len(set.ids) > 1 {
		key = text.services
	}
	names := strings.Join(builder.Map(set.ids, m.serviceName), "; ")
	return phrase.T(key, append(args, "Service", names)...)
}

// addServiceChoice adds the field in which some of the offered services are ticked, if there is a choice.
func (pb *pageBuilder) addServiceChoice(offered []plan.ServiceID) {
	if len(offered) < 2 {
		return
	}
	b := pb.Select("which", "now.field_which", pb.serviceOptions(offered, &pb.form.services))
	b.MultiSelect = true
	b.Empty = phrase.T("now.all_services")
}

// serviceOptions returns an option for each offered service, which ticks or unticks it in *ticked.
func (pb *pageBuilder) serviceOptions(offered []plan.ServiceID, ticked *[]plan.ServiceID) []builder.Option {
	setTicked := pb.setter(ticked)
	return builder.Map(offered, func(id plan.ServiceID) builder.Option {
		return builder.Option{
			ID:     string(id),
			Label:  phrase.Literal(pb.serviceName(id)),
			On:     slices.Contains(*ticked, id),
			Choose: func() { setTicked(toggled(*ticked, id)) },
		}
	})
}

// toggled returns a copy of ids with id added, or removed if it was there.
func toggled(ids []plan.ServiceID, id plan.ServiceID) []plan.ServiceID {
	ids = slices.Clone(ids)
	if i := slices.Index(ids, id); i >= 0 {
		return slices.Delete(ids, i, i+1)
	}
	return append(ids, id)
}
