package overview

import (
	"slices"
	"strings"
	"time"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/page"
	"okienko/office"
	"okienko/office/plan"
	"okienko/office/queue"
)

// A department helps another when its desks also call the other department's tickets. A manager can
// order such help, with all the helped department's services or only some, and until a given time or
// the end of the day. This file has the form and the commands for that. The log calls such help an
// overflow.
//
// The helped department is the one whose page is open, m.department. A nil list of services stands
// for all of them, and a zero time for the end of the day.

// helpPair names a department that helps, and the one that it helps.
type helpPair struct{ helper, helped plan.DepartmentID }

func (pb *pageBuilder) addHelpFields() {
	pb.addHelpedServicesField()
	pb.addHelperField()
	pb.addDurationChoice([]time.Duration{30 * time.Minute, time.Hour, 2 * time.Hour, restOfDay})
}

// addHelpedServicesField lets the help be limited to some services, if there is a choice.
func (pb *pageBuilder) addHelpedServicesField() {
	var options []builder.Option
	for _, service := range pb.office.Queue.Plan.Services {
		if service.Department != pb.department {
			continue
		}
		options = append(options, builder.Option{
			ID:     string(service.ID),
			Label:  pb.localized(service.Name),
			On:     slices.Contains(pb.form.helpedServices, service.ID),
			Choose: func() { pb.toggleHelpedService(service.ID) },
		})
	}

	if len(options) < 2 {
		return
	}
	b := pb.Select("helped_services", "staffnow.field_services", options)
	b.MultiSelect = true
	b.Empty = phrase.T("staffnow.all_services")
}

func (pb *pageBuilder) toggleHelpedService(id plan.ServiceID) {
	pb.form.helpedServices = toggled(pb.form.helpedServices, id)
	pb.nav.ClearNotice()
}

// tickedServices returns the services that the form limits the help to, in the plan's order, or nil for all.
func (m Model) tickedServices() (services []plan.ServiceID) {
	for _, service := range m.office.Queue.Plan.Services {
		if service.Department == m.department && slices.Contains(m.form.helpedServices, service.ID) {
			services = append(services, service.ID)
		}
	}
	return services
}

// addHelperField lists the departments that can help the current one or already do.
func (pb *pageBuilder) addHelperField() {
	b := pb.Add(page.Block{
		Kind:  page.Select,
		ID:    "helpers",
		Text:  phrase.T("now.field_helper"),
		Hint:  phrase.T("now.helpers_how"),
		Empty: phrase.T("now.choose"),
	})
	helps := pb.office.Queue.HelpingNow(pb.now)
	for _, d := range pb.office.Queue.Plan.Departments {
		if d.ID != pb.department {
			b.Rows = append(b.Rows, pb.helperRow(d, helps))
		}
	}
	if b.Rows == nil {
		b.Off = true
		b.Hint = phrase.T("now.helpers_none")
	}
	pb.Page.Focus = b.ID
	pb.onPick(b.ID, pb.setter(&pb.form.helper))
}

// helperRow returns the row of a possible helper, disabled with a reason if it cannot help.
func (m Model) helperRow(d plan.Department, helps []queue.Helping) page.Row {
	s := &m.office.Queue
	helped, _ := s.Plan.Department(m.department)
	row := page.Row{ID: string(d.ID), Text: m.shortText(d), On: d.ID == m.form.helper}

	openDesks := 0
	for _, config := range s.Plan.Desks {
		if config.Department != d.ID {
			continue
		}
		if desk, _ := s.Desk(config.ID); desk.Open() {
			openDesks++
		}
	}
	desks := phrase.Plural("now.helper_desks", openDesks)

	// Show the rule for automatic help, unless a case below applies.
	for _, h := range d.Helps {
		if h.Department == m.department {
			row.Detail = phrase.Plural("now.helper_by_plan", h.After)
		}
	}

	isHelping, byStaff := m.helpsNow(d.ID, helps)
	switch {
	case byStaff:
		row.Detail = phrase.T("now.helper_opened")
	case isHelping:
		row.Detail = phrase.T("now.helper_now")
	case d.MayHelp(m.department) && m.isAllHelpPaused():
		row.Detail = phrase.T("staffnow.help_paused")
	case d.Site != helped.Site:
		row.Detail = phrase.T("now.helper_far")
		row.Off = true
	case !s.Plan.Heard(d.ID, m.department): // its desks do not call into all the halls where those residents wait
		row.Detail = phrase.T("now.helper_unheard")
		row.Off = true
	}
	row.Detail = m.joined(desks, row.Detail)
	return row
}

// helpsNow reports whether a department is helping now, and whether staff enabled that manually.
func (m Model) helpsNow(id plan.DepartmentID, helps []queue.Helping) (isHelping, byStaff bool) {
	for _, h := range helps {
		if h.Department == id && h.Helps == m.department {
			return true, h.Opened
		}
	}
	return false, false
}

// helpArgs returns the template arguments that name the two departments.
func (m Model) helpArgs(pair helpPair) []string {
	return []string{"Helper", m.shortNameOf(pair.helper), "Helped", m.shortNameOf(pair.helped)}
}

func (m Model) serviceNames(ids []plan.ServiceID) string {
	return strings.Join(builder.Map(ids, m.serviceName), ", ")
}

// on returns the command that orders help with one service, or with all if service is empty.
func (pair helpPair) on(service plan.ServiceID, until queue.Moment) office.Command {
	return queue.OpenOverflow{Department: pair.helper, Helps: pair.helped, Service: service, On: true, Until: until}
}

// off returns the command that ends the help with one service, or with all if service is empty.
func (pair helpPair) off(service plan.ServiceID) office.Command {
	return queue.OpenOverflow{Department: pair.helper, Helps: pair.helped, Service: service}
}

// commands returns the commands that order help with the services in only, or with all services if
// only is nil. They end the help with the services in before that are no longer wanted.
func (pair helpPair) commands(only, before []plan.ServiceID, until queue.Moment) (all []office.Command) {
	if only == nil {
		return []office.Command{pair.on("", until)}
	}
	for _, id := range only {
		all = append(all, pair.on(id, until))
	}
	for _, id := range before {
		if !slices.Contains(only, id) {
			all = append(all, pair.off(id))
		}
	}
	return all
}

// startHelpDecision returns the decision to order help, or to change the services or the end of
// help that is already ordered.
func (m Model) startHelpDecision() decision {
	d := decision{addFields: (*pageBuilder).addHelpFields}
	if m.form.helper == "" {
		d.inputError = phrase.T("now.fault_helper")
		return d
	}

	pair := helpPair{helper: m.form.helper, helped: m.department}
	args := m.helpArgs(pair)
	only := m.tickedServices()
	before, wasOrdered := m.office.Queue.OrderedHelp(pair.helper, pair.helped)
	until := m.until()
	untilBefore := m.office.Queue.OrderedHelpEnds(pair.helper, pair.helped)
	d.commands = pair.commands(only, before, until)

	hasSameServices := slices.Equal(only, before)
	if wasOrdered && hasSameServices && until == untilBefore {
		d.inputError = phrase.T("staffnow.fault_same", args...)
		return d
	}

	d.effects = []phrase.Text{phrase.T("now.effect.help", args...)}
	if only != nil {
		d.effects = append(d.effects, phrase.T("staffnow.only", "Services", m.serviceNames(only)))
	}
	d.effects = append(d.effects, m.outageTexts(only)...)

	// Undo ends new help altogether. After a change of ordered help, it orders the earlier services
	// and end again.
	d.done = phrase.T("now.done.help", args...)
	d.undo = []office.Command{pair.off("")}
	d.undone = phrase.T("now.done.help_over", args...)
	if wasOrdered {
		d.undo = pair.commands(before, only, untilBefore)
		d.undone = phrase.T("staffnow.as_before", args...)
	}

	if wasOrdered && !hasSameServices {
		d.effects = append(d.effects, m.replacedHelpText(before))
	}
	d.effects = append(d.effects, m.helpEndText(until))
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

	if only, isOrdered := m.office.Queue.OrderedHelp(pair.helper, pair.helped); isOrdered {
		until := m.office.Queue.OrderedHelpEnds(pair.helper, pair.helped)
		d.commands = []office.Command{pair.off("")}
		d.undo = pair.commands(only, nil, until)
	}

	for _, id := range chosenAt {
		end := queue.OpenOverflow{Department: pair.helper, Helps: pair.helped, Desk: id}
		d.commands = append(d.commands, end)
		d.undo = nil // only the clerk can choose it again
	}
	return d
}
