package diaryprint

import (
	"slices"

	"okienko/internal/status/printerstate"
	"okienko/office"
	"okienko/office/machines"
	"okienko/office/plan"
)

// Kiosk returns the ID of a kiosk in a building whose printer was last known to work, for use as
// the Place of booking.PrintSlip. It is empty if there is none.
func Kiosk(s *office.State, site plan.SiteID) string {
	q := &s.Queue
	empty := PlacesWithoutKiosk(&q.Plan, &s.Machines)
	for _, printer := range q.Printers {
		k, known := q.Plan.Kiosk(plan.KioskID(printer.Place))
		isInBuilding := known && k.Site == site && !slices.Contains(empty, k.ID)
		if isInBuilding && printerstate.Condition(printer.Condition).CanPrint() {
			return printer.Place
		}
	}
	return ""
}

// PlacesWithoutKiosk returns the plan's kiosks that have had no computer since one was removed from
// the office. A kiosk in the plan is only a place, and a computer's set-up names the place at which
// it stands. The log still holds the last report of the printer at an empty place, and callers must
// ignore that report.
//
// The result is nil unless some kiosk computer has been removed. Otherwise a place counts as empty
// if no remaining kiosk computer may be at it. A computer that has not named a place of the plan
// may be at any of them.
func PlacesWithoutKiosk(p *plan.Plan, s *machines.State) (empty []plan.KioskID) {
	isKiosk := func(machine machines.Machine) bool {
		return machine.Role == machines.Kiosk || machine.HasRun(machines.Kiosk)
	}
	isRemovedKiosk := func(machine machines.Machine) bool { return isKiosk(machine) && !machine.Belongs() }
	if !slices.ContainsFunc(s.Machines, isRemovedKiosk) {
		return nil
	}

	for _, k := range p.Kiosks {
		mayBeThisKiosk := func(machine machines.Machine) bool {
			setup, _ := s.Setup(machine.ID)
			_, isPlaced := p.Kiosk(plan.KioskID(setup.Kiosk))
			isElsewhere := isPlaced && setup.Kiosk != string(k.ID)
			return isKiosk(machine) && machine.Belongs() && !isElsewhere
		}
		if !slices.ContainsFunc(s.Machines, mayBeThisKiosk) {
			empty = append(empty, k.ID)
		}
	}
	return empty
}
