package flow

import (
	"slices"
	"strings"
	"testing"

	"okienko/internal/text/i18n"
)

// failsToJoin types a code and an address, and returns the text of the page that reports the failure.
func (p *person) failsToJoin(address, reason string) (text string) {
	p.t.Helper()
	p.m = p.m.goTo(stepEnterCode)
	p.write(codeID, "7kf2mqx4d")
	p.write(addressID, address)
	p.press(nextID)
	p.asked()

	p.tell(Failed{Reason: reason})
	p.on(stepFailed)
	for _, block := range p.m.Page().Left {
		text += i18n.Localize("en", block.Text) + " "
	}
	return text
}

func TestAComputerThatReachesNoOfficeSaysWhereItCalled(t *testing.T) {
	for address, want := range map[string]string{
		"":                 "No office answers on this network.",
		"10.0.0.7":         "No answer from: 10.0.0.7:7411.",
		"203.0.113.9:7500": "No answer from: 203.0.113.9:7500.",
	} {
		got := begin(t, Config{Role: "desk"}).failsToJoin(address, "joining.nobody_there")
		if !strings.Contains(got, want) || !strings.Contains(got, "port 7411") {
			t.Errorf("at %q: got %q, want %q and the port", address, got, want)
		}
	}
}

func TestAnAddressThatCannotBeDialledStaysInTheForm(t *testing.T) {
	p := begin(t, Config{Role: "hall"})
	p.m = p.m.goTo(stepEnterCode)
	p.write(codeID, "7kf2mqx4d")
	p.write(addressID, "203.0.113.9:75000")
	p.press(nextID)

	p.on(stepEnterCode)
	field, _ := p.m.Page().Block(addressID)
	if field.Value != "203.0.113.9:75000" || field.Error.Key != "address.bad_port" {
		t.Errorf("got %q with the error %q, want the typed address and its wrong port", field.Value, field.Error.Key)
	}
}

func TestAWrongCodeAtTheOnlyOfficeBlamesNoOther(t *testing.T) {
	p := begin(t, Config{Role: "desk"})
	p.tell(Discovered{Offices: here.Offices[:1]})
	got := p.failsToJoin("", "joining.wrong_code")
	if !strings.Contains(got, "mistyped or no longer valid") || strings.Contains(got, "several offices") {
		t.Errorf("got %q, want only that the code is wrong", got)
	}
}

func TestACodeForTheOtherOfficeOnTheNetworkNeedNotBeTypedAgain(t *testing.T) {
	p := begin(t, Config{Role: "desk"})
	p.tell(here)
	if got := p.failsToJoin("", "joining.wrong_code"); !strings.Contains(got, "“Town Hall” does not know this code.") {
		t.Errorf("got %q, want the office that was called", got)
	}

	p.press(nextID)
	p.pick("2")
	p.press(nextID)
	if got := p.asked().(Join); got.Code != "7kf2mqx4d" || !slices.Equal(got.Addresses, here.Offices[1].Addresses) {
		t.Errorf("got %+v, want the same code at the library", got)
	}
}

func TestACodeForAnotherProgramNamesBoth(t *testing.T) {
	p := begin(t, Config{Role: "desk"})
	p.write(codeID, "7kf2mqx4d")
	p.press(nextID)
	p.tell(Joined{Name: "Entrance", Role: "kiosk"})

	note, _ := p.m.Page().Block("other-role")
	if got := i18n.Localize("en", note.Text); !strings.Contains(got, "for “Kiosk”, but this is “Clerk’s desk”") {
		t.Errorf("got %q, want both programs", got)
	}
}

func TestTryingAgainSelectsTheAddressIfNobodyHasAnswered(t *testing.T) {
	for _, c := range []struct {
		address, reason string
		selectsAddress  bool
	}{
		{"", "joining.nobody_there", true},
		{"203.0.113.9", "joining.nobody_there", true},
		{"203.0.113.9", "joining.wrong_code", false},
	} {
		p := begin(t, Config{Role: "hall"})
		p.failsToJoin(c.address, c.reason)
		p.press(nextID)

		p.on(stepEnterCode)
		if got := p.m.Page().Focus; (got == addressID) != c.selectsAddress {
			t.Errorf("%+v: got the focus on %q", c, got)
		}
	}
}
