package firststart

import (
	"os"
	"slices"
	"testing"

	"okienko/internal/ui/page"
	"okienko/internal/window/firststart/flow"
	"okienko/office/machines"
)

func press(id string) any { return page.Pressed{ID: id} }
func pick(row string) any { return page.Picked{Row: row} }

var (
	pressNext   = press("next")
	giveCode    = []any{page.Typed{ID: "code", Text: "7kf2mqx4d"}, pressNext, flow.CompareDigits{Digits: "482913"}}
	givePrinter = []any{pick("tcp:own"), pressNext}
	givePIN     = []any{page.Typed{ID: "pin", Text: "481527"}, pressNext}
	skip        = []any{pick("none"), press("later")}
	twoMinutes  = slices.Repeat([]any{flow.MembershipChecked{}}, 120)
)

func TestAKioskStartsWithWhatItWasToldWhileItWaited(t *testing.T) {
	admitted, back := []any{flow.Joined{}, flow.MembershipChecked{Belongs: true}}, []any{press("back")}
	passerBy := slices.Concat([]any{pick("tcp:other"), pressNext}, givePIN)
	again := func(why string) []any {
		return slices.Concat([]any{flow.Failed{Reason: why}, pressNext}, giveCode, twoMinutes)
	}
	for name, c := range map[string]struct {
		steps   [][]any
		printer string
		hasPIN  bool
	}{
		"answered first":       {[][]any{giveCode, givePrinter, givePIN, passerBy, admitted}, "tcp:own", true},
		"admitted first":       {[][]any{giveCode, admitted, back, givePrinter, givePIN}, "tcp:own", true},
		"admitted halfway":     {[][]any{giveCode, givePrinter, admitted, givePIN}, "tcp:own", true},
		"admitted and left":    {[][]any{giveCode, admitted, twoMinutes}, "none", false},
		"admitted and skipped": {[][]any{giveCode, admitted, skip}, "none", false},
		"skipped":              {[][]any{giveCode, skip, passerBy, admitted}, "none", false},
		"gone back":            {[][]any{giveCode, back, givePrinter, givePIN, admitted}, "tcp:own", true},
		"not answered":         {[][]any{giveCode, twoMinutes, passerBy, admitted}, "none", false},
		"left halfway":         {[][]any{giveCode, givePrinter, twoMinutes, givePIN, admitted}, "tcp:own", false},
		"a replacement":        {[][]any{giveCode[:2], {flow.Replaces{}}, giveCode[2:], back, givePIN, admitted}, "none", true},
		"refused before":       {[][]any{giveCode, passerBy, again("joining.said_no"), admitted}, "none", false},
		"the code ran out":     {[][]any{giveCode, givePrinter, givePIN, again("joining.code_expired"), admitted}, "tcp:own", true},
	} {
		k := newComputer(t, machines.Kiosk)
		k.tell(slices.Concat(c.steps...)...)
		if k.used.Printer != c.printer || k.hasPIN != c.hasPIN {
			t.Errorf("%s: got the printer %q and a PIN: %t, want %q and %t", name, k.used.Printer, k.hasPIN, c.printer, c.hasPIN)
		}
	}
}

func TestAnswersOutlastADataFolderThatAdmissionSetsAside(t *testing.T) {
	k := newComputer(t, machines.Kiosk)
	k.tell(slices.Concat(giveCode, givePrinter, givePIN, twoMinutes)...)
	if err := os.RemoveAll(k.wizard.machine.Data); err != nil {
		t.Fatal(err)
	}
	k.tell(flow.Joined{})
	if k.used.Printer != "tcp:own" || !k.hasPIN {
		t.Errorf("got %+v and a PIN: %t, want its printer and PIN", k.used, k.hasPIN)
	}
}

func TestAKioskShowsItsDigitsOnlyOnceItAsksNothing(t *testing.T) {
	m := newComputer(t, machines.Kiosk).first
	steps := slices.Concat(giveCode, []any{press("back")}, givePrinter, givePIN)
	for i, msg := range steps {
		m, _ = flow.Update(m, msg)
		if _, shown := m.Page().Block("digits"); shown != (i == len(steps)-1) {
			t.Errorf("after %+v, digits shown: %v, want them only at the end", msg, shown)
		}
	}
}

func TestTheOfficesNameOutlastsARestartUntilThereIsAPlan(t *testing.T) {
	s := newComputer(t, machines.Admin).wizard
	s.saveProgress(progress{Office: "Town Hall"})
	if got := OfficeName(s.machine.Data); got != "Town Hall" {
		t.Errorf("got %q, want Town Hall", got)
	}
	if err := ForgetOfficeName(s.machine.Data); err != nil || OfficeName(s.machine.Data) != "" {
		t.Errorf("got %q and %v, want no name", OfficeName(s.machine.Data), err)
	}
}
