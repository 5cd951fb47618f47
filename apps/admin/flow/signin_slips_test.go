package flow

import (
	"okienko/apps/admin/flow/section"
	"okienko/internal/status/printjob"
	"okienko/internal/ui/keycopy"
	"okienko/internal/ui/page"
	"okienko/internal/ui/pinslips"
	"slices"
	"testing"
)

// printsSlips prints the page's PINs on the office's only printer, and returns the sheet.
func (g *guarded) printsSlips() pinslips.Sheet {
	g.t.Helper()
	g.press(keycopy.PrintID)
	takeRequest[keycopy.ListPrinters](g)
	g.tell(keycopy.PrintersListed{Names: []string{"Office"}})
	g.press(keycopy.PrinterID + "Office")
	return takeRequest[pinslips.Print](g).Sheet
}

func TestTheFirstPINsArePrintedAsSlips(t *testing.T) {
	g := withoutPINs(t)
	g.press("colleague:+Basia")
	g.typesFirstPIN()
	g.does(nextID)

	sheet := g.printsSlips()
	if want := []pinslips.Slip{{Name: "Basia", PIN: drawnPIN}}; !slices.Equal(sheet.Slips, want) {
		t.Errorf("got the slips %v, want %v", sheet.Slips, want)
	}

	// The window locks while the manager is at the printer.
	g.wait(idle)
	g.tell(pinslips.JobChanged{Tag: sheet.Tag, Report: printjob.Report{Printer: "Office", Stage: printjob.Withdrawn, Cause: printjob.NoPaper}})
	g.write(pinID, ownPIN)
	g.does(nextID)
	g.shows("has no paper")
	g.shows("Basia: " + drawnPIN)
}

func TestASinglePINIsPrintedAsASlip(t *testing.T) {
	g := guard(t)
	g.signInAs("zofia", pins["zofia"])
	g.press(string(section.People))
	g.tell(page.Picked{ID: "people", Row: "jan"})
	g.press("give_pin")
	g.does(nextID)

	if got, want := g.printsSlips().Slips, []pinslips.Slip{{Name: "Jan", PIN: drawnPIN}}; !slices.Equal(got, want) {
		t.Errorf("got the slips %v, want %v", got, want)
	}
}
