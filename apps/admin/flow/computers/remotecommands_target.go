package computers

import (
	"okienko/internal/status/remote"
	"okienko/office"
	"okienko/office/machines"
	"okienko/office/signage"
)

// Management can order a computer to restart, to take a screenshot and so on. A computer may run
// several programs: its windows, the watchdog that restarts a kiosk's or a display's window, and the
// system service. This file decides which program gets an order, and which right the user needs.
// remotecommands.go sends the orders.

// programFor returns the report of the program that can carry out an action on a machine, or false
// if there is none.
func (f fleet) programFor(machine machines.Machine, action remote.Action) (remote.Status, bool) {
	report, runs := f.programs.mainReport(machine)
	switch action {
	case remote.Identify:
		return report, runs && isWindow(report) && machine.Role != machines.Web
	case remote.Screenshot, remote.Test:
		return report, runs && isPublic(report.Program) && isPublic(string(machine.Role))
	}

	// Any other action goes to the machine's main program: its window, or else the watchdog that
	// restarts the window, or else the system service. The system service is left out if the
	// kiosk's or display's window is missing, since it cannot bring a window back.
	needsWindowBack := report.Program == remote.Service && f.isScreenDark(machine)
	return report, runs && !needsWindowBack
}

// newOrder returns the order for an action on a machine. It does not check that a program can carry
// the action out; callers offer only the actions that programFor allows.
func (f fleet) newOrder(machine machines.Machine, a remote.Action) Order {
	s, _ := f.programFor(machine, a)
	return Order{remote.Order{Machine: machine.ID, Program: s.Program, Action: a, Text: machine.Title()}, s.Member}
}

// actionsFor returns the actions that a machine's programs can carry out now.
func (f fleet) actionsFor(machine machines.Machine) (all []remote.Action) {
	for _, a := range []remote.Action{remote.Identify, remote.Screenshot, remote.Restart} {
		if _, ok := f.programFor(machine, a); ok {
			all = append(all, a)
		}
	}
	if _, ok := f.kioskReport(machine); ok {
		all = append(all, remote.NewStaffPIN)
	}
	return all
}

// asDisplay returns a copy of a machine whose orders go to its display's program, even if a clerk
// works at it too.
func asDisplay(machine machines.Machine) machines.Machine {
	machine.Role = machines.Hall
	return machine
}

// targetScreen returns the screen that an action on a machine would reach, or false if it reaches
// none.
func (f fleet) targetScreen(machine machines.Machine, a remote.Action) (signage.Screen, bool) {
	s, runs := f.programFor(machine, a)
	v, isScreen := f.screenOf(machine)
	reachesDisplay := runs && (s.Program == string(machines.Hall) || s.Program == remote.Watchdog)
	return v, isScreen && reachesDisplay && a != remote.NewStaffPIN
}

func (f fleet) screenOf(machine machines.Machine) (signage.Screen, bool) {
	return (&signage.State{Screens: f.office.screens}).Screen(signage.ScreenID(machine.ID))
}

// rightFor returns a command that needs the same right as an action. The command is never sent:
// orders have no rights of their own, so callers check this command instead.
//
// Whoever may set up a screen may send it orders, and whoever may publish there may take its
// screenshot. Everything else takes the right to rename a machine.
func (f fleet) rightFor(machine machines.Machine, a remote.Action) office.Command {
	v, isScreen := f.targetScreen(machine, a)
	set := signage.SetScreen{Screen: v.ID, Settings: v.Settings}
	publish := signage.OrderRound{Screen: v.ID}

	switch {
	case isScreen && f.env.Forbids(set) == nil:
		return set
	case isScreen && a == remote.Screenshot && f.env.Forbids(publish) == nil:
		return publish
	}
	return machines.RenameMachine{}
}
