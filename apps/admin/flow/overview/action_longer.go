package overview

import (
	"okienko/apps/admin/flow/section"
	"okienko/internal/text/calendartext"
	"okienko/internal/text/phrase"
	"okienko/office/plan"
)

// The manager's actions apply only today. If the cause will last longer, a button in the action's form
// opens the calendar with a matching entry: a stop becomes a closure, and help a stand-in.

// addLongerButton adds the button that continues the action in the calendar, for more days than
// today.
func (pb *pageBuilder) addLongerButton() {
	if e, label := pb.longerEntry(); e.What != "" {
		pb.HeaderButton(pb.Button("longer", phrase.T(label), func() {
			pb.nav.Back()
			pb.intents = []Intent{section.OpenCalendarEntry{Entry: e}}
		}), "")
	}
}

// longerEntry turns the form, which applies only today, into a calendar entry whose days the user
// will fill in. It also returns the label of the button that opens the entry. e.What is empty if
// the action has no such entry.
func (m Model) longerEntry() (e plan.CalendarEntry, label string) {
	e.Sentence = tidied(m.form.text)
	label = "now.do_longer"

	switch m.action {
	case stopTickets:
		e.What = plan.Closed
		e.Who = m.servicesOf(m.form.services).subjects()
	case changeHours:
		e.What = plan.OtherHours
		e.Who.Office = true
		if typed, ok := calendartext.ParseHours(m.form.hours); ok && typed != m.office.Queue.Day.Span(m.cfg.Zone) {
			e.Hours = typed
		}
	case showMessage:
		e.What = plan.OnlySentence
		e.Who = m.messageSubjects()
	case startHelp:
		e.What = plan.Away
		e.Who.Desks = m.onlyDesk(m.department)
		e.StandIns = m.onlyDesk(m.form.helper)
		label = "now.do_stand_in"
	}

	return e, label
}

// messageSubjects returns the subjects of a calendar entry that replaces the form's message: the
// chosen hall's building, or the whole office.
func (m Model) messageSubjects() plan.Subjects {
	p := &m.office.Queue.Plan
	halls := m.chosenHalls()
	if len(halls) == 1 && len(p.Sites) > 1 {
		hall, _ := p.Hall(halls[0])
		return plan.Subjects{Sites: []plan.SiteID{hall.Site}}
	}
	return plan.Subjects{Office: true}
}

// onlyDesk returns a department's desk if it has exactly one, and nil otherwise.
func (m Model) onlyDesk(id plan.DepartmentID) (desks []plan.DeskID) {
	for _, desk := range m.office.Queue.Plan.Desks {
		if desk.Department == id {
			desks = append(desks, desk.ID)
		}
	}
	if len(desks) > 1 {
		return nil
	}
	return desks
}
