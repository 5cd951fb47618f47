package station

import (
	"slices"

	"okienko/internal/status/printerstate"
	"okienko/office/machines"
	"okienko/office/plan"
	"okienko/office/queue"
)

// noPrinter is the condition of a kiosk that has none.
const noPrinter = string(printerstate.NoPrinter)

// PlacesWithoutKiosk returns the plan's places at which no kiosk stands since one was removed. What was last reported
// from there stays in the log, and is true of nothing. A kiosk that has not said where it stands may be at any.
func PlacesWithoutKiosk(p *plan.Plan, s *machines.State) (empty []plan.KioskID) {
	isKiosk := func(one machines.Machine) bool { return one.Role == machines.Kiosk || one.HasRun(machines.Kiosk) }
	if !slices.ContainsFunc(s.Machines, func(one machines.Machine) bool { return isKiosk(one) && !one.Belongs() }) {
		return nil
	}
	for _, k := range p.Kiosks {
		mayStandThere := func(one machines.Machine) bool {
			setup, _ := s.Setup(one.ID)
			_, isPlaced := p.Kiosk(plan.KioskID(setup.Kiosk))
			return isKiosk(one) && one.Belongs() && (!isPlaced || setup.Kiosk == string(k.ID))
		}
		if !slices.ContainsFunc(s.Machines, mayStandThere) {
			empty = append(empty, k.ID)
		}
	}
	return empty
}

// LacksKiosk reports whether a place has lost its kiosk.
func (s *Station) LacksKiosk(id plan.KioskID) bool { return slices.Contains(s.EmptyPlaces, id) }

// LacksPrinter reports whether a kiosk has no printer.
func (s *Station) LacksPrinter(id plan.KioskID) bool {
	return slices.ContainsFunc(s.Office.Printers, func(p queue.PrinterState) bool {
		return p.Place == string(id) && p.Condition == noPrinter
	})
}

// PrinterFor returns the kiosk that should print a ticket: the one that issued it, or else the first
// at this site.
func (s *Station) PrinterFor(issuedAt string) string {
	department, _ := s.Office.Plan.Department(s.Desk().Department)
	first := ""
	for _, k := range s.Office.Plan.Kiosks {
		switch {
		case s.LacksPrinter(k.ID) || s.LacksKiosk(k.ID):
		case string(k.ID) == issuedAt:
			return issuedAt
		case first == "" && k.Site == department.Site:
			first = string(k.ID)
		}
	}
	return first
}
