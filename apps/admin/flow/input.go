package flow

import (
	"strings"

	"okienko/apps/admin/flow/calendareditor"
	"okienko/apps/admin/flow/computers"
	"okienko/apps/admin/flow/content"
	"okienko/apps/admin/flow/nav"
	"okienko/apps/admin/flow/section"
	"okienko/apps/admin/flow/setup"
	"okienko/internal/ui/page"
	"okienko/office/machines"
)

// Input from the keyboard or the pointer is meant for the frame (the sidebar, the status line, the
// search and the menu) or for the page inside it. This file tells which, by the ID of the button
// that was pressed. For other input that ID is empty, and matches none of the frame's buttons.

// isUserInput reports whether msg comes from the keyboard or the pointer. Input goes only to the
// page that is shown.
func isUserInput(msg Msg) bool {
	switch msg.(type) {
	case page.Pressed, page.Typed, page.FocusLost, page.Chose, page.Picked, page.Pointed, page.Opened, page.ChooseFile, page.FileChosen,
		page.FilesChosen, page.Moved, page.PickedDay, page.PickedTime, page.Stepped, page.TypedAhead, content.FilesDropped:
		return true
	}
	return false
}

// handleInput handles the frame's buttons that work over any page, even at a locked window. It
// passes other input to the page that is on top.
func (m Model) handleInput(msg Msg) (Model, []Intent) {
	pressed, _ := msg.(page.Pressed)
	if depth, isBreadcrumb := nav.Depth(pressed.ID); isBreadcrumb {
		return m.backTo(depth)
	}
	for _, a := range m.accountActions() {
		if a.button.ID == pressed.ID {
			return a.do(m)
		}
	}

	switch id := pressed.ID; {
	case id == helpID:
		return m, []Intent{section.OpenHandbook{Lang: m.prefs.Lang, Page: m.Page().Help}}
	case id == installedID, id == restartID, id == restartLaterID:
		return m.onRestartPressed(id)
	case id == alertID && m.offersAlert():
		m.screens = m.screens.OpenAlert()
		return m, nil
	case id == endAlertID && m.offersEndOfAlert():
		return m.onEndAlertPressed(), nil
	case strings.HasPrefix(id, helpCallPrefix):
		return m.answerHelp(id)
	}
	return m.updateTopPage(msg)
}

// handleUncoveredInput handles the rest of the frame, which works only while nothing covers the
// section's page. It passes other input to that section.
func (m Model) handleUncoveredInput(msg Msg) (Model, []Intent) {
	pressed, _ := msg.(page.Pressed)
	if target, isLink := m.linkTarget(pressed.ID); isLink {
		return m.open(target)
	}
	if entry := section.NavItem(pressed.ID); m.isSidebarLine(entry) {
		return m.onSidebarPressed(entry)
	}
	if isForSearch(msg) {
		return m.updateSearch(msg)
	}

	switch pressed.ID {
	case upkeepID:
		m.showsUpkeep = !m.showsUpkeep
		return m, nil
	case approvalNoteID:
		return m.openAwaitingApproval()
	}

	switch msg := msg.(type) {
	case content.FilesDropped:
		if crest := m.setup.DropMessage(m.tab, msg.Paths); crest != nil { // dropped on the page where the office's crest is chosen
			return m.updateShown(crest)
		}
		return m.onDropped(msg)
	case page.ChooseFile:
		return m, []Intent{msg}
	}
	return m.updateShown(msg)
}

// linkTarget returns where a button of the frame leads, or false if id is not such a link.
func (m Model) linkTarget(id string) (section.Open, bool) {
	switch id {
	case wayBackID:
		return section.Open{NavItem: m.wayBack.to}, true
	case draftID:
		return m.hiddenWork(), true
	case upgradeID:
		return section.Open{NavItem: section.Computers, Item: computers.UpgradeItem}, true
	case aboutID:
		return section.Open{NavItem: section.Computers, Item: "about"}, true
	}

	if entry, isDenied := strings.CutPrefix(id, deniedKeyPrefix); isDenied {
		return section.Open{NavItem: section.NavItem(entry)}, true
	}
	if machine, isRemoval := strings.CutPrefix(id, removeOldPrefix); isRemoval {
		return section.Open{NavItem: section.Computers, Item: computers.RemoveItem(machines.ID(machine))}, true
	}

	// Other sections show notes with links to Computers. On its own pages, Computers follows them.
	target, isLink := computers.LinkTarget(id)
	return target, isLink && m.tab != section.Computers
}

// hiddenWork returns the page with the unsaved work that the footer points to: the review of the
// set-up's changes, or else the calendar's form.
func (m Model) hiddenWork() section.Open {
	if !m.hidesDraft() && m.hidesCalendarEntry() {
		return section.Open{NavItem: section.Hours, Item: calendareditor.Item}
	}

	entry := m.setup.NavItem() // the entry of the set-up that was used last
	if !m.offersSetup(entry) {
		entry = section.Settings // whoever may change the plan has it
	}
	return section.Open{NavItem: entry, Item: setup.ReviewItem}
}

// isSidebarLine reports whether an ID names the current entry, or an entry that the user may open.
func (m Model) isSidebarLine(id section.NavItem) bool {
	return (id == m.tab && m.hasState()) || m.offers(id)
}

// onSidebarPressed opens an entry where the user left it. The current entry goes to its first page.
func (m Model) onSidebarPressed(entry section.NavItem) (Model, []Intent) {
	m.search = searchState{}
	if entry == m.tab && m.hasState() {
		return m.backTo(0)
	}
	return m.open(section.Open{NavItem: entry})
}
