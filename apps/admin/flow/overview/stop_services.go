package overview

import (
	"slices"
	"strings"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/office/plan"
	"okienko/office/queue"
)

// Tickets are stopped and resumed for the chosen services: those in form.services, or all of the shown department's if it
// is empty.

// shownServices returns the value of form.services for the page from which a form is opened.
func (m Model) shownServices() []plan.ServiceID {
	if m.nav.Contains(atService) {
		return []plan.ServiceID{m.service}
	}
	return nil
}

// withServices returns the model with other services chosen.
func (m Model) withServices(ids []plan.ServiceID) Model {
	m.form.services = ids
	return m
}

// addServiceChoice adds the field in which some of the offered services are ticked, if there is a choice.
func (pb *pageBuilder) addServiceChoice(offered []plan.ServiceID) {
	if len(offered) < 2 {
		return
	}

	options := builder.Map(offered, func(id plan.ServiceID) builder.Option {
		return builder.Option{
			ID:     string(id),
			Label:  phrase.Literal(pb.serviceName(id)),
			On:     slices.Contains(pb.form.services, id),
			Choose: func() { pb.setter(&pb.form.services)(toggled(pb.form.services, id)) },
		}
	})
	b := pb.Select("which", "now.field_which", options)
	b.MultiSelect = true
	b.Empty = phrase.T("now.all_services")
}

// toggled returns a copy of ids with id added, or removed if it was there.
func toggled(ids []plan.ServiceID, id plan.ServiceID) []plan.ServiceID {
	ids = slices.Clone(ids)
	if i := slices.Index(ids, id); i >= 0 {
		return slices.Delete(ids, i, i+1)
	}
	return append(ids, id)
}

func (m Model) departmentServices() (ids []plan.ServiceID) {
	for _, s := range m.office.Queue.Plan.Services {
		if s.Department == m.department {
			ids = append(ids, s.ID)
		}
	}
	return ids
}

// chosenServices returns the chosen services, in the plan's order.
func (m Model) chosenServices() []plan.ServiceID {
	return slices.DeleteFunc(m.departmentServices(), func(id plan.ServiceID) bool {
		return len(m.form.services) > 0 && !slices.Contains(m.form.services, id)
	})
}

// isWholeDepartment reports whether every service is chosen. A department's only service thus stands for the department, so
// that either page can end what the other began.
func (m Model) isWholeDepartment() bool {
	return len(m.chosenServices()) == len(m.departmentServices())
}

func (m Model) chosenSubjects() plan.Subjects {
	if m.isWholeDepartment() {
		return plan.Subjects{Departments: []plan.DepartmentID{m.department}}
	}
	return plan.Subjects{Services: m.chosenServices()}
}

// chosenStops returns the stop in effect for each chosen service that has one.
func (m Model) chosenStops() (stops []queue.Stop) {
	for _, id := range m.chosenServices() {
		if stop, stopped := m.office.Queue.Stopped(id, m.now); stopped {
			stops = append(stops, stop)
		}
	}
	return stops
}

func (m Model) countChosenWaiting() (n int) {
	for _, id := range m.chosenServices() {
		n += m.countWaiting(id)
	}
	return n
}

// chosenText returns the text with departmentKey if the whole department is chosen. Otherwise it
// returns the text with serviceKey, to which "_several" is added for more than one service. It adds
// the names of the services or the department to args.
func (m Model) chosenText(serviceKey, departmentKey string, args ...string) phrase.Text {
	if m.isWholeDepartment() {
		department, _ := m.office.Queue.Plan.Department(m.department)
		return phrase.T(departmentKey, append(args, "Department", m.shortName(department))...)
	}

	names := builder.Map(m.chosenServices(), m.serviceName)
	if len(names) > 1 {
		serviceKey += "_several"
	}
	return phrase.T(serviceKey, append(args, "Service", strings.Join(names, "; "))...)
}
