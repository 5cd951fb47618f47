package member

import (
	"slices"
	"testing"

	"okienko/cluster"
	"okienko/office"
	"okienko/office/feature"
	"okienko/office/history"
	"okienko/office/machines"
)

func TestWhenPublicMembersLeaveTheDaysToOthers(t *testing.T) {
	const level = feature.PublicMembersDropDays
	for name, c := range map[string]struct {
		second machines.Machine
		level  int
		leaves bool
	}{
		"a desk that is a member":     {machines.Machine{Role: machines.Desk, Keeps: true}, level, true},
		"a display in a staff room":   {machines.Machine{Role: machines.Hall, Place: machines.StaffRoom, Keeps: true}, level, true},
		"the trial of the upgrade":    {machines.Machine{Role: machines.Desk, Keeps: true}, level - 1, false},
		"a desk that stores nothing":  {machines.Machine{Role: machines.Desk}, level, false},
		"a desk that was removed":     {machines.Machine{Role: machines.Desk, Keeps: true, Revoked: 1}, level, false},
		"a display in a public place": {machines.Machine{Role: machines.Hall, Place: machines.PublicPlace, Keeps: true}, level, false},
		"another kiosk":               {machines.Machine{Role: machines.Kiosk, Keeps: true}, level, false},
	} {
		s := office.New()
		s.History.Sealed = []history.Seal{{Date: "2026-11-23"}}
		s.Machines.Level = c.level
		s.Machines.Machines = []machines.Machine{
			{ID: "manager", Role: machines.Admin, Keeps: true},
			{ID: "door", Role: machines.Kiosk, Keeps: true},
			c.second,
		}
		if keepers := dayKeepersOf(&s.Machines); (keepers != nil) != c.leaves {
			t.Errorf("%s: the days are left to %q, want them left to others: %t", name, keepers, c.leaves)
		}

		// A rescue from the kiosk alone says whether the days are lost.
		lacks := lacksOf(&s.Machines, map[machines.ID]cluster.Stored{"door": {}}, dataOutsideLog(s))
		if slices.Contains(lacks, LacksPastDays) != c.leaves {
			t.Errorf("%s: a rescue from the kiosk lacks %q, want the past days among them: %t", name, lacks, c.leaves)
		}
	}
}
