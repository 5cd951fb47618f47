package flow

import (
	"slices"

	"okienko/apps/admin/flow/section"
	"okienko/apps/admin/flow/setup"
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
		hits:    Model.setupHits,
		warnings: warningSource{
			entry:    section.Settings,
			priority: 10,
			list:     func(m Model, w section.Env) []section.Warning { return m.setup.Warnings(w) },
		},
	}
}

// setupHits returns the set-up's hits for the search, under the entries that the user may open.
func (m Model) setupHits() []section.Hit {
	isOffered := make(map[section.NavItem]bool)
	for _, e := range sidebar {
		isOffered[e.id] = m.offersSetup(e.id)
	}
	return slices.DeleteFunc(m.setup.Hits(), func(h section.Hit) bool { return !isOffered[h.NavItem] })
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
