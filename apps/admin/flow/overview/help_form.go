package overview

import (
	"time"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/office/plan"
	"okienko/office/queue"
)

// A department helps another when its desks also call the other department's tickets. This file draws
// the form in which a manager orders help for the department whose page is open, m.department.

func (pb *pageBuilder) addHelpFields() {
	pb.addHelpedServicesField()
	pb.addHelperField()
	pb.addDurationChoice([]time.Duration{30 * time.Minute, time.Hour, 2 * time.Hour, restOfDay})
}

// addHelpedServicesField lets the help be limited to some services, if there is a choice.
func (pb *pageBuilder) addHelpedServicesField() {
	offered := pb.wholeDepartment().ids
	if len(offered) < 2 {
		return
	}
	b := pb.Select("helped_services", "staffnow.field_services", pb.serviceOptions(offered, &pb.form.helpedServices))
	b.MultiSelect = true
	b.Empty = phrase.T("staffnow.all_services")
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

// helperState says whether a department helps the shown one, or else whether it could.
type helperState int

const (
	helperAvailable helperState = iota
	helperByStaff               // it helps, since a manager or a clerk has said so
	helperByPlan                // it helps, since the plan starts that after a long wait
	helperPaused                // the plan would start its help, but stopped tickets pause that
	helperFar                   // it is in another building
	helperUnheard               // its desks do not call into all the halls where the residents wait
)

// helperStateOf returns the state of a possible helper. helps is all the help that is going on.
func (m Model) helperStateOf(helper plan.Department, helps []queue.Helping) helperState {
	for _, h := range helps {
		if h.Department == helper.ID && h.Helps == m.department {
			if h.Opened {
				return helperByStaff
			}
			return helperByPlan
		}
	}
	if helper.MayHelp(m.department) && m.isAllHelpPaused() {
		return helperPaused
	}

	p := &m.office.Queue.Plan
	if helped, _ := p.Department(m.department); helper.Site != helped.Site {
		return helperFar
	}
	if !p.Heard(helper.ID, m.department) {
		return helperUnheard
	}
	return helperAvailable
}

// helperRow returns the row of a possible helper, disabled with a reason if it cannot help.
func (m Model) helperRow(helper plan.Department, helps []queue.Helping) page.Row {
	state := m.helperStateOf(helper, helps)

	var remark phrase.Text
	switch state {
	case helperAvailable:
		for _, rule := range helper.Helps { // the plan's rules for automatic help
			if rule.Department == m.department {
				remark = phrase.Plural("now.helper_by_plan", rule.After)
			}
		}
	case helperByStaff:
		remark = phrase.T("now.helper_opened")
	case helperByPlan:
		remark = phrase.T("now.helper_now")
	case helperPaused:
		remark = phrase.T("staffnow.help_paused")
	case helperFar:
		remark = phrase.T("now.helper_far")
	case helperUnheard:
		remark = phrase.T("now.helper_unheard")
	}

	openDesks := phrase.Plural("now.helper_desks", m.deskFactsOf(helper.ID).openDesks)
	return page.Row{
		ID:     string(helper.ID),
		Text:   m.shortText(helper),
		Detail: m.joined(openDesks, remark),
		On:     helper.ID == m.form.helper,
		Off:    state == helperFar || state == helperUnheard,
	}
}
