package flow

import (
	"okienko/apps/admin/flow/firstpin"
	"okienko/apps/admin/flow/section"
	"okienko/apps/admin/flow/staff"
	"okienko/internal/ui/page"
)

// The sidebar entry People is shared by two sections. The set-up (m.setup) has the table of people
// and their form. Package staff (m.staff) adds buttons for the tasks with PINs, such as issuing a
// new one, and shows its own pages while such a task is open. m.staff.AtHome means that none is.

// staffTab is People: the set-up's table and form, with the PINs of package staff.
func staffTab() tab {
	return tab{
		entries: []section.NavItem{section.People},
		update:  Model.updatePeople,
		page:    Model.peoplePage,
		hits:    func(m Model) []section.Hit { return m.staff.Hits() },
		badge:   func(m Model, _ section.NavItem) int { return m.staff.CountBlocked() },
		warnings: warningSource{
			entry:    section.People,
			priority: 40,
			list:     func(m Model, _ section.Env) []section.Warning { return m.staff.Warnings() },
		},
		blocksRestart: true,
	}
}

// updatePeople passes a message to the section that it is meant for. Events go only to m.staff,
// since setupTab already passes them to the set-up.
func (m Model) updatePeople(msg Msg) (Model, []Intent) {
	if o, isOpen := msg.(section.Open); isOpen {
		return m.openPeople(o)
	}

	pressed, _ := msg.(page.Pressed)
	if pressed.ID == firstpin.Item {
		m.firstPIN = m.firstPIN.Ask()
		return m.updateSetup(section.Open{NavItem: section.People})
	}
	if !isUserInput(msg) || !m.staff.AtHome() {
		return m.updateStaff(msg)
	}

	// The buttons for PINs act on the person who is selected in the set-up's table.
	selected, _ := m.setup.SelectedPerson()
	m.staff = m.staff.SelectPerson(selected)
	if staff.OwnsButton(pressed.ID) {
		return m.updateStaff(msg)
	}
	return m.updateSetup(msg)
}

// openPeople follows a link to People. A link to a task with PINs presses that task's button.
func (m Model) openPeople(o section.Open) (Model, []Intent) {
	m.staff = m.staff.HidePIN()
	switch {
	case o.Item == firstpin.Item:
		return m.updatePeople(page.Pressed{ID: o.Item})
	case staff.OwnsButton(o.Item):
		m, _ = m.updateSetup(section.Open{NavItem: section.People})
		return m.updatePeople(page.Pressed{ID: o.Item})
	case m.staff.AtHome():
		return m.updateSetup(o)
	}
	return m.updateStaff(o)
}

// updateStaff passes a message to package staff. If an open task goes on to another person, the
// set-up's table follows.
func (m Model) updateStaff(msg Msg) (_ Model, intents []Intent) {
	chosenBefore := m.staff.SelectedPerson()
	wasInTask := !m.staff.AtHome()
	m.staff, intents = staff.Update(m.staff, msg, m.env())
	if wasInTask && m.staff.SelectedPerson() != chosenBefore {
		m.setup = m.setup.SelectPerson(m.staff.SelectedPerson())
	}
	return m, intents
}

func (m Model) peoplePage() (page.Page, bool) {
	if !m.staff.AtHome() {
		return m.staff.Page(m.env()), false
	}
	p, isHome := m.setupPage()
	if isHome {
		p.Top = append(p.Top, m.firstPIN.Note()...)
	}
	if selected, shown := m.setup.SelectedPerson(); shown {
		p = m.staff.WithFirstPINOffered(m.firstPIN.IsPossible()).AddToPeoplePage(p, selected, m.env())
	}
	return p, isHome
}
