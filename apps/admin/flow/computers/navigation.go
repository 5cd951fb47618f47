package computers

import (
	"slices"
	"strings"

	"okienko/apps/admin/flow/section"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
	"okienko/office"
	"okienko/office/feature"
	"okienko/office/machines"
)

// An item is a string that names a page or an action of this section. The menu, the search,
// warnings and other sections all lead here through items, which open interprets.

// Items that section.Open can name, besides the pages of the menu. Some items have an argument after a colon: "add:ROLE",
// "machine:ID" and "check:ID"; see also RemoveItem.
const (
	addID       = "add"
	supportID   = "support"
	machineItem = "machine"
)

// NewKeyItem is the item that makes a recovery key.
const NewKeyItem = string(replacingKey)

// UpgradeItem is the item that shows the progress of an upgrade.
const UpgradeItem = string(upgrading)

// RemoveItem returns the item that asks to confirm the removal of a machine.
func RemoveItem(id machines.ID) string { return string(removing) + ":" + string(id) }

// linkPrefix starts the ID of a button that opens an item. The item follows it.
const linkPrefix = "computers:"

// link returns a button that opens an item.
func link(item, label string) []screen.Item {
	return []screen.Item{page.Button(linkPrefix+item, phrase.T(label), "")}
}

// LinkTarget reports whether a button is one of this section's links, and where it leads.
func LinkTarget(id string) (section.Open, bool) {
	item, is := strings.CutPrefix(id, linkPrefix)
	return section.Open{NavItem: section.Computers, Item: item}, is
}

// bindLinks gives the links on the finished page their actions.
func (pb *pageBuilder) bindLinks() {
	for _, b := range pb.page.Items() {
		if to, isLink := LinkTarget(b.ID); isLink {
			pb.Bind(b, func() { pb.open(to.Item) })
		}
	}
}

// opener returns the button bound to open the item that its ID names.
func (pb *pageBuilder) opener(b screen.Item) screen.Item { return pb.Bind(b, func() { pb.open(b.ID) }) }

// menu returns the buttons of the rare actions. Each button's ID is its item.
func (f fleet) menu() (all []screen.Item) {
	add := func(offered bool, to pageID, label, glyph string, needs office.Command) {
		b := page.Button(string(to), phrase.T(label), glyph)
		b.Off = needs != nil && f.env.Forbids(needs) != nil
		if offered {
			all = append(all, b)
		}
	}

	const always = true
	isMember := f.isKnown && f.cfg.CanRescue
	add(f.isKnown, rollingOut, "admin.way_roll_out", "plus", nil)
	add(f.office.level >= feature.NightComputer, choosingNight, "nights.way", "clock", machines.SetNight{})
	add(f.isKnown, upgrading, "admin.way_upgrade", "arrow-up", nil)
	add(isMember && f.office.recovery != "", checkingKey, "admin.way_check_key", "check", machines.ConfirmRecoveryKey{})
	add(isMember, replacingKey, "admin.way_new_key", "key", machines.ConfirmRecoveryKey{})
	add(f.office.level >= feature.ChangingSecrets, changingSecrets, "place.way", "key", nil)
	add(f.office.level >= feature.TechnicianMail, mailingOutages, "technician.way", "message", machines.SetTechnician{})
	add(always, supportID, "admin.way_support", "save", nil)
	add(always, about, "frame.about", "info", nil)
	add(f.cfg.CanRescue, rescueIntro, "admin.do_rescue", "warning", nil)
	add(isMember, switchingOff, "admin.way_off", "cross", nil)
	add(f.canStartOver(), startingOver, "startover.way", "warning", machines.StartOver{})
	return all
}

func (f fleet) isInMenu(item string) bool {
	return slices.ContainsFunc(f.menu(), func(b screen.Item) bool { return b.ID == item && !b.Off })
}

// open cancels the current task and opens an item. It does nothing while a rescue is running.
func (m *Model) open(item string) {
	if item == "" || m.nav.Current() == rescueRunning {
		return
	}

	m.leave()
	kind, arg, _ := strings.Cut(item, ":")
	switch {
	case kind == machineItem:
		m.chosen = machines.ID(arg)
	case kind == string(checking), kind == string(removing):
		m.chosen = machines.ID(arg)
		m.show(pageID(kind))
	case kind == addID && m.isKnown:
		m.beginAdding(machines.Role(arg))
	case item == secondCopyID && m.isKnown:
		m.beginSecondCopy()
	case item == rejoinID && m.awaitsRejoining():
		m.beginRejoining()
	case item == returnBookingsID:
		m.recoverBookings()
	case item == returnCalendarID:
		m.readLostCalendar()
	case item == stopCopyID && m.contact.IsSpareCopy():
		m.request(SwitchOff{})
	case item == supportID:
		m.requestAndWait(m.supportRequest())
	default:
		m.openMenuPage(pageID(item))
	}
}

// openMenuPage opens a page of the menu, if the user is offered it, and fills in its form.
func (m *Model) openMenuPage(to pageID) {
	if !m.isInMenu(string(to)) {
		if to == checkingKey || to == replacingKey { // Backups links to these even if the menu lacks them
			m.nav.Warn(m.whyNoKeyPage())
		}
		return
	}

	m.show(to)
	switch to {
	case about:
		m.typed = m.office.support
	case mailingOutages:
		m.typed = m.office.technician
	case choosingNight:
		m.pickNight(m.office.night.Machine)
	}
}

// Hits returns what the window's search can find in this section.
func (m Model) Hits(w section.Env) (all []section.Hit) {
	m.fleet = m.withEnv(w)
	open := func(item string) section.Open { return section.Open{NavItem: section.Computers, Item: item} }

	for _, b := range append([]screen.Item{m.addButton()}, m.menu()...) {
		if !b.Off {
			all = append(all, section.Hit{Open: open(b.ID), Name: b.Label})
		}
	}
	if m.isKnown {
		all = append(all, section.Hit{Open: open(checkItem(m.env.Self)), Name: phrase.T("check.title")})
	}
	for _, machine := range m.list {
		all = append(all, section.Hit{
			Open:     open(machineItem + ":" + string(machine.ID)),
			Name:     phrase.Literal(machine.Title()),
			Keywords: strings.Join(m.addresses(machine), " "),
			IsThing:  true,
		})
	}
	return all
}
