package flow

import (
	"slices"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/office/machines"
)

// risks returns what one loss would cost although the queue went on, each with its remedy.
func (m Model) risks() (all []phrase.Text) {
	if len(m.managers()) == 1 {
		all = append(all, phrase.T("risk.one_manager"))
	}
	if m.health.BackupsLocal {
		all = append(all, phrase.T("risk.local_backups"))
	}
	return all
}

// managers returns the machines from which the office can be managed.
func (m Model) managers() []machines.Machine {
	return slices.DeleteFunc(m.list(), func(one machines.Machine) bool {
		return one.Role != machines.Admin || one.Copied > 0 || !one.RunsProgram()
	})
}

// removalIsFinal says that a removal cannot be undone, and how the machine could come back. Without
// a manager's computer nobody can invite one.
func (m Model) removalIsFinal(one machines.Machine) page.Block {
	if all := m.managers(); len(all) != 1 || all[0].ID != one.ID {
		return page.Block{Kind: page.Body, Text: phrase.T("admin.remove_for_good")}
	}
	key := "bykey.remove_last_manager_for_good"
	if m.keyLetsIn() {
		key = "bykey.remove_last_manager"
	}
	return page.Block{Kind: page.Note, ID: "last_manager", Weight: page.Alarm, Text: phrase.T(key)}
}
