package flow

import (
	"slices"

	"okienko/apps/admin/flow/firstpin"
	"okienko/apps/admin/flow/section"
	"okienko/apps/admin/flow/setup"
	"okienko/apps/admin/flow/staff"
	"okienko/internal/brand"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
	"okienko/office/machines"
)

// The set-up edits a draft of the office's plan. It serves several sidebar entries: Services,
// Departments and Settings alone, Hours together with the calendar, and People together with
// package staff.

func setupTab() tab {
	return tab{
		entries: []section.NavItem{section.Services, section.Departments, section.Settings},
		update:  Model.updateSetup,
		page:    Model.setupPage,
		hits: func(m Model) []section.Hit {
			return slices.DeleteFunc(m.setup.Hits(), func(h section.Hit) bool { return !m.offersSetup(h.NavItem) })
		},
		warnings: warningSource{
			entry:    section.Settings,
			priority: 10,
			list:     func(m Model, w section.Env) []section.Warning { return m.setup.Warnings(w) },
		},
	}
}

// offersSetup reports whether the user may open the set-up's pages under an entry. Somebody may
// have the calendar, but not the pages below it.
func (m Model) offersSetup(e section.NavItem) bool {
	return m.offers(e) && (e != section.Hours || m.editsHours())
}

// showsFirstSetup reports whether the set-up is shown in a new office, which has no plan yet.
func (m Model) showsFirstSetup() bool {
	return m.stage == officeNew && (m.showsSetup() || m.tab == section.People)
}

func (m Model) showsGuide() bool { return m.showsFirstSetup() && m.setup.InGuide() }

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

func (m Model) updateSetup(msg Msg) (_ Model, intents []Intent) {
	if pressed, _ := msg.(page.Pressed); pressed.ID == firstComputerID {
		return m, []Intent{section.Open{NavItem: section.Computers, Item: "add"}}
	}

	m.setup, intents = setup.Update(m.setup, msg, m.setupEnv())
	// When the set-up asks for Hours without an item, it means its own page there, and not the calendar.
	if slices.Contains(intents, Intent(section.Open{NavItem: section.Hours})) {
		m.isBelowCalendar = true
	}
	return m, intents
}

// setupEnv returns the environment for the set-up. While Hours shows the calendar, the
// environment names no entry, so that the set-up stays on the page where it was.
func (m Model) setupEnv() section.Env {
	w := m.env()
	if w.NavItem == section.Hours && !m.showsSetup() {
		w.NavItem = ""
	}
	return w
}

func (m Model) setupPage() (page.Page, bool) {
	p, isHome := m.setup.Page(m.env()), m.setup.AtHome()
	if isHome {
		p.Top = slices.Concat(m.nextStep(), p.Top)
	}
	if m.setup.ReviewsFirstOffer() {
		p.Top = slices.Concat(m.computers.SecondCopyNote(m.env()), p.Top)
	}
	return p, isHome
}

const firstComputerID = "first_computer"

// mayAddFirstComputer reports whether the office has only this computer, and the user may add another.
func (m Model) mayAddFirstComputer() bool {
	return len(m.computers.List()) == 1 && m.auth.forbids(machines.InviteMachine{}) == nil
}

// nextStep proposes adding a computer, once the guide has made a plan and while the office has only this one.
func (m Model) nextStep() []page.Block {
	if m.tab != section.Services || m.stage == officeNew || !m.mayAddFirstComputer() {
		return nil
	}

	add := page.Button(firstComputerID, phrase.T("setup.do_add_computer"), "")
	return []page.Block{{
		Kind:  page.Note,
		ID:    "next_step",
		Glyph: "arrow-right",
		Text:  phrase.T("admin.next_step"),
		Items: []screen.Item{add},
	}}
}

// updatePeople divides input between the two parts of People. m.setup has the table of people and
// their form. m.staff has the tasks with PINs, such as issuing a new one; m.staff.AtHome means that
// no such task is open. Messages other than input and links go only to m.staff, since setupTab
// already passes them to the set-up.
func (m Model) updatePeople(msg Msg) (_ Model, intents []Intent) {
	o, opens := msg.(section.Open)
	if opens {
		m.staff = m.staff.HidePIN()
	}
	if staff.OwnsButton(o.Item) { // a link to a task with PINs opens People, and presses the task's button
		m, _ = m.updateSetup(section.Open{NavItem: section.People})
		msg = page.Pressed{ID: o.Item}
	}

	pressed, _ := msg.(page.Pressed)
	if o.Item == firstpin.Item || pressed.ID == firstpin.Item {
		m.firstPIN = m.firstPIN.Ask()
		return m.updateSetup(section.Open{NavItem: section.People})
	}

	// While no task with PINs is open, everything but the PINs' buttons goes to the set-up.
	// Those buttons act on the person who is selected in the set-up's table.
	if m.staff.AtHome() && (opens || isUserInput(msg)) {
		selected, _ := m.setup.SelectedPerson()
		if isUserInput(msg) {
			m.staff = m.staff.SelectPerson(selected)
		}
		if !staff.OwnsButton(pressed.ID) {
			return m.updateSetup(msg)
		}
	}

	chosenBefore := m.staff.SelectedPerson()
	wasInTask := !m.staff.AtHome()
	m.staff, intents = staff.Update(m.staff, msg, m.env())
	if wasInTask && m.staff.SelectedPerson() != chosenBefore { // the task has gone on to another person, and the table follows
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

// syncDraftOwner runs after every message. Each person has their own draft (their unapplied changes
// to the plan), so it switches the set-up to the draft of whoever is signed in. If that is another
// person's draft than before and has changes, it shows the entry where that draft was last edited.
//
// It also hides a newly issued PIN once People is left, so that the next user does not find it
// there.
func (m Model) syncDraftOwner() Model {
	next := m.setup.ForPerson(m.auth.who)
	if next.DraftOwner() != m.setup.DraftOwner() && next.HasChanges() {
		m.tab = next.NavItem()
		m.isBelowCalendar = next.NavItem() == section.Hours
	}
	m.setup = next
	if m.tab != section.People {
		m.staff = m.staff.HidePIN()
	}
	return m
}

// Brand returns the office's crest and colour.
func (m Model) Brand() brand.Identity { return m.setup.Brand() }

// openReview shows the unapplied changes, under the entry of the set-up that was used last.
func (m Model) openReview() (Model, []Intent) {
	entry := m.setup.NavItem()
	if !m.offersSetup(entry) {
		entry = section.Settings // whoever may change the plan has it
	}
	return m.open(section.Open{NavItem: entry, Item: setup.ReviewItem})
}
