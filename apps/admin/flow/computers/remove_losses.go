package computers

import (
	"slices"

	"okienko/office/machines"
	"okienko/office/signage"
)

// Before a manager removes a computer from the office, the page warns of what would be lost with it. This
// file decides what that is, and remove_losses_page.go words it. The work of clerks at that computer is
// in remove_desk.go.

// losses is what the office would lose with a computer. The zero value is nothing.
type losses struct {
	onlyCopy   onlyCopy
	recovery   recoveryLoss
	lastOfRole machines.Role // set if no other computer does the same for residents; see [fleet.isLastForResidents]
}

// onlyCopy says which data no other computer is sure to have. Such data is not in the log, so it is copied separately.
type onlyCopy struct {
	ofContacts bool // the keys to residents' contact details
	ofFiles    bool // pictures and films
	isOn       bool // the computer is on, so the office refuses to remove it until the data is copied
}

// recoveryLoss says what could no longer be recovered after a restore. A restore sets the office back to a
// backup. Each computer keeps its newer appointments and calendar entries aside, as its [ReplacedData],
// until the manager recovers them.
type recoveryLoss int

const (
	noRecoveryLoss               recoveryLoss = iota // the computer has no such data, or another has it too
	losesEntries                                     // only calendar entries
	losesBookings                                    // appointments, which can be recovered now
	losesBookingsAwaitingUpgrade                     // appointments, which can be recovered only after an upgrade
)

// lossesOf returns what would be lost with a machine.
func (f fleet) lossesOf(machine machines.Machine) losses {
	var others []ReplacedData
	for _, other := range f.list {
		if other.ID != machine.ID {
			status, _ := f.memberStatus(other.ID)
			others = append(others, status.Replaced)
		}
	}

	own, _ := f.memberStatus(machine.ID)
	lost := losses{
		onlyCopy: onlyCopy{ofContacts: own.HasOnlyCopyOfKeys, ofFiles: own.HasOnlyCopyOfFiles, isOn: own.Reachable},
		recovery: recoveryLossOf(own.Replaced, others, f.canReturnBookings()),
	}
	if f.isLastForResidents(machine) {
		lost.lastOfRole = machine.Role
	}
	return lost
}

// recoveryLossOf compares one computer's replaced data, own, with the other computers' replaced data.
// canRecoverBookings is false while the office's programs are too old to recover appointments.
func recoveryLossOf(own ReplacedData, others []ReplacedData, canRecoverBookings bool) recoveryLoss {
	hasThemToo := func(other ReplacedData) bool {
		isAsNew := other.Until >= own.Until
		return isAsNew && (own.Bookings == 0 || other.Bookings > 0)
	}
	if own.Bookings+own.Entries == 0 || slices.ContainsFunc(others, hasThemToo) {
		return noRecoveryLoss
	}

	if own.Bookings == 0 {
		return losesEntries
	}
	if canRecoverBookings {
		return losesBookings
	}
	return losesBookingsAwaitingUpgrade
}

// isLastForResidents reports whether a machine is the office's last kiosk, its last display that shows
// calls, or its last computer for the web pages.
func (f fleet) isLastForResidents(machine machines.Machine) bool {
	servesResidents := machine.Role == machines.Kiosk || machine.Role == machines.Hall || machine.Role == machines.Web
	if !servesResidents || f.showsOnlyInformation(machine) {
		return false
	}

	standsIn := func(other machines.Machine) bool {
		return other.ID != machine.ID && other.Role == machine.Role && !f.showsOnlyInformation(other)
	}
	return !slices.ContainsFunc(f.list, standsIn)
}

// showsOnlyInformation reports whether a machine is a display that never calls residents: it shows only
// notices, and announces the calls of no hall. A display without screen settings, such as a removed one,
// is judged by what it was added for.
func (f fleet) showsOnlyInformation(machine machines.Machine) bool {
	screens := signage.State{Screens: f.office.screens}
	screen, hasSettings := screens.Screen(signage.ScreenID(machine.ID))
	if machine.Role != machines.Hall || !hasSettings {
		return machine.Purpose == machines.ForInformation
	}

	setup, _ := f.setupOf(machine)
	return screen.Settings.Layout == signage.ContentAlone && setup.Hall == ""
}
