package computers

import (
	"slices"

	"okienko/apps/admin/flow/section"
	"okienko/internal/status/remote"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/screen"
	"okienko/office"
	"okienko/office/machines"
)

// The selected computer has many actions, such as a restart or its removal. The menu of its row in
// the table lists all of them, and its details show the two that are most likely wanted.

// machineButtons returns a button for each action that a machine offers.
func (pb *pageBuilder) machineButtons(machine machines.Machine) (all []screen.Item) {
	add := func(id, label string, needs office.Command, do func()) {
		all = append(all, pb.restricted(pb.Button(id, phrase.T(label), pb.withSelected(machine, do)), needs))
	}

	all = pb.orderButtons(machine, false)
	if machine.Role != machines.Hall { // a desk or a kiosk may drive a display besides
		all = append(all, pb.orderButtons(machine, true)...)
	}
	pb.bindConfirmation(machine)

	if _, isScreen := pb.screenOf(machine); isScreen || machine.Role == machines.Hall {
		settings := section.Open{NavItem: section.Screens, Item: "screen_settings:" + string(machine.ID)}
		all = append(all, pb.Button(screenSettingsID, phrase.T("screens.do_settings"), func() { pb.request(settings) }))
	}
	if pb.needsLocation(machine.Role, machine.Keeps) {
		add(locationID, "place.do_open", machines.SetPlace{}, func() { pb.show(choosingLocation) })
	}
	all = append(all, pb.Button(string(checking), phrase.T("check.do_open"), pb.withSelected(machine, func() { pb.show(checking) })))

	if pb.canReplace(machine) {
		add(replaceID, "computers.do_replace", machines.InviteMachine{}, func() { pb.beginReplacing(machine) })
	}
	if pb.canStartOver() { // the only computer cannot be removed
		add(removeID, "startover.way", machines.StartOver{}, func() { pb.show(startingOver) })
	} else {
		add(removeID, "admin.do_remove", machines.RevokeMachine{}, func() { pb.show(removing) })
	}
	return all
}

// mainButtons picks from all of a machine's buttons those that its details show.
func (f fleet) mainButtons(machine machines.Machine, all []screen.Item) (main []screen.Item) {
	for _, id := range f.likelyActions(machine) {
		if i := slices.IndexFunc(all, func(b screen.Item) bool { return b.ID == id }); i >= 0 {
			main = append(main, all[i])
		}
	}

	const maxButtons = 2
	return main[:min(len(main), maxButtons)]
}

// likelyActions returns IDs of buttons, the most likely wanted first: the check, the remedies for
// the machine's state, and then everyday actions. The machine need not offer them all.
func (f fleet) likelyActions(machine machines.Machine) []string {
	ids := []string{string(checking)}
	if machine.Copied > 0 { // its key was found in use on two machines
		ids = append(ids, removeID)
	}
	if f.programs.isOutOfOrder(machine) {
		ids = append(ids, string(remote.Restart))
	}
	if kiosk, _ := f.kioskReport(machine); kiosk.StaffPIN == remote.NoPIN {
		ids = append(ids, string(remote.NewStaffPIN))
	}
	if machine.PlaceUnsaid() {
		ids = append(ids, locationID)
	}
	return append(ids, string(remote.Screenshot), displayPrefix+string(remote.Screenshot), string(remote.Identify), replaceID)
}

// withSelected wraps an action so that it first makes a machine the chosen one, since the machine
// may be selected only by default. A notice about another machine is cleared.
func (m *Model) withSelected(machine machines.Machine, do func()) func() {
	return func() {
		if machine.ID != m.chosen {
			m.nav.ClearNotice()
			m.chosen = machine.ID
		}
		do()
	}
}
