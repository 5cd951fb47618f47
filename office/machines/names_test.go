package machines_test

import (
	"strings"
	"testing"

	"okienko/office/machines"
)

func TestAKioskIsKnownByItsComputersName(t *testing.T) {
	s := machines.State{
		Machines:     []machines.Machine{{ID: "old", Name: "Door"}, {ID: "new", Name: "Door"}, {ID: "twin", Name: "Lift"}, {ID: "gone", Name: "Yard", Revoked: 1}, {ID: "tv", Name: "Hall"}},
		Setups:       []machines.Setup{{Machine: "old", Kiosk: "a"}, {Machine: "new", Kiosk: "a"}, {Machine: "twin", Kiosk: "a"}, {Machine: "gone", Kiosk: "b"}, {Machine: "tv", Hall: "h"}},
		Replacements: []machines.Replacement{{Old: "old", New: "new"}},
	}
	if got := s.KioskNames(); len(got) != 1 || got["a"] != "Door / Lift" {
		t.Errorf("the names are %q", got)
	}
}

func TestTheSupportContactIsOneShortLine(t *testing.T) {
	longest := strings.Repeat("ż", machines.MaxSupport)
	for contact, want := range map[string]string{"": "", longest: longest, longest + "x": "old", "a\nb": "old"} {
		s := machines.State{Support: "old"}
		if _, refusal := s.Apply(machines.SetSupport{Contact: contact}, 1); s.Support != want || (refusal != nil) != (want == "old") {
			t.Errorf("%q leaves %q, refusal %v", contact, s.Support, refusal)
		}
	}
}
