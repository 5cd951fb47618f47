package flow

import (
	"cmp"
	"math"
	"slices"

	"okienko/internal/status/feed"
	"okienko/internal/status/remote"
	"okienko/office/machines"
	"okienko/office/plan"
	"okienko/office/queue"
	"okienko/office/signage"
)

// The office keeps a copy of each machine's answers, and gives it to a computer that replaces it.

// record is what the office has of this machine's answers.
type record struct {
	setup      machines.Setup
	isAccepted bool   // the office accepts a copy: its level allows it, and this window is what the machine is for, or a staff computer's display
	name       string // the machine's
	level      int
}

func (m Model) recordIn(s *machines.State) record {
	id := machines.ID(m.cfg.Machine)
	entry, _ := s.Machine(id)
	kept, _ := s.Setup(id)
	isStaffs := entry.Role == machines.Desk || entry.Role == machines.Admin
	isItsDisplay := isStaffs && m.cfg.Role == string(machines.Hall) && s.Level >= remote.SetUpLevel
	return record{kept, s.Level >= queue.WayBackLevel && string(entry.Role) == m.cfg.Role || isItsDisplay, entry.Name, s.Level}
}

// inherited returns the office's copy of the answers, if this machine has given none of its own.
func (m Model) inherited() (a Answers, ok bool) {
	v := m.record.setup
	if v.Machine == "" || !m.record.isAccepted || m.hasApplied || m.saved != (Answers{}) {
		return a, false
	}
	a = Answers{
		Kiosk: plan.KioskID(v.Kiosk), Printer: v.Printer,
		Hall: plan.HallID(v.Hall), Desk: v.Desk, Unit: plan.UnitID(v.Unit), Distance: v.Distance,
	}
	if slices.Contains(paperWidths, v.Paper) {
		a.Paper = v.Paper
	}
	if slices.Contains(Layouts, v.Layout) {
		a.Layout = v.Layout
	}
	if inches := float64(v.Diagonal) / 10; inches >= minInches && inches <= maxInches {
		a.Inches = inches
	}
	if m.cfg.Role == "kiosk" {
		a.KioskInches, a.Inches, a.Mount = a.Inches, 0, min(v.Mount, maxMount)
	}
	if slices.Contains(PrinterModels, v.PrinterModel) {
		a.PrinterModel = v.PrinterModel
	}
	return m.cfg.FromFile.or(a).withDefaults(), true
}

// reportSetup appends the command that updates the office's copy, once for each change.
func reportSetup(m Model, intents []Intent) (Model, []Intent) {
	a := m.applied
	v := machines.Setup{Machine: machines.ID(m.cfg.Machine), Kiosk: string(a.Kiosk), Printer: a.Printer, Paper: a.Paper}
	if m.record.level >= machines.TechnicianLevel {
		v.Diagonal, v.Mount = int(math.Round(a.KioskInches*10)), a.Mount
		if slices.Contains(PrinterModels, a.PrinterModel) {
			v.PrinterModel = a.PrinterModel
		}
	}
	if m.cfg.Role != "kiosk" {
		v = machines.Setup{
			Machine: v.Machine, Hall: string(a.Hall), Layout: cmp.Or(a.Layout, Layouts[0]), Desk: a.Desk, Unit: string(a.Unit),
			Diagonal: int(math.Round(a.Inches * 10)),
		}
		if m.record.level >= signage.ContentLevel {
			v.Distance = a.Distance
		}
	}
	if !m.hasApplied || !m.contact.Current || !m.record.isAccepted || v == m.record.setup || v == m.reported {
		return m, intents
	}
	m.reported = v
	return m, append(intents, feed.Send{Command: machines.ReportSetup{Setup: v}})
}
