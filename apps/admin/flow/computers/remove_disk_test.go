package computers

import (
	"strings"
	"testing"

	"okienko/internal/ui/page"
	"okienko/office/machines"
)

func TestRemovingAndReplacingSayWhatStaysOnTheDisk(t *testing.T) {
	for want, old := range map[string]machines.Machine{
		"staff names and visits": {ID: "old", Role: machines.Kiosk, Keeps: true},
		"drafts":                 {ID: "old", Role: machines.Desk},
		"settings and some":      {ID: "old", Role: machines.Hall},
		"“For staff”":            {ID: "old", Role: machines.Kiosk},
		"uninstall":              {ID: "old", Role: machines.Web},
	} {
		w := open(t, keeper("a", "Office"), old)
		w.tell(page.Picked{ID: listID, Row: "old"})
		w.press(removeID)
		if got := w.textOf("disk"); !strings.Contains(got, want) {
			t.Errorf("before a removal got %q, want %q in it", got, want)
		}

		w.m.beginReplacing(old)
		w.m.show(machineReplaced)
		old.Revoked = noon
		w.hear(machines.State{Machines: []machines.Machine{keeper("a", "Office"), old}})
		if got := w.textOf("disk"); !strings.Contains(got, want) {
			t.Errorf("after a replacement got %q, want %q in it", got, want)
		}
	}
}
