package computers

import (
	"strings"
	"testing"
	"time"

	"okienko/internal/status/remote"
	"okienko/internal/text/i18n"
	"okienko/office"
	"okienko/office/machines"
)

// withManagers returns three members, of which the first n are managers' computers.
func withManagers(n int) []machines.Machine {
	all := []machines.Machine{keeper("a", "Back office"), keeper("b", "Front door"), keeper("c", "Cellar")}
	for i := n; i < len(all); i++ {
		all[i].Role = machines.Desk
	}
	return all
}

func TestADeadManagementIsNotTheSecondOne(t *testing.T) {
	laptop := machines.Machine{ID: "l", Role: machines.Admin, Processes: []machines.Process{{Place: "admin-1"}}}
	for name, c := range map[string]struct {
		gone    map[machines.ID]time.Duration
		uptime  time.Duration
		isAlone bool
	}{
		"off since yesterday":                 {map[machines.ID]time.Duration{"l": 20 * time.Hour}, 900 * time.Hour, false},
		"off for a month":                     {map[machines.ID]time.Duration{"l": 720 * time.Hour}, 900 * time.Hour, true},
		"not heard in a month":                {nil, 720 * time.Hour, true},
		"not heard since the morning's start": {nil, time.Hour, false},
	} {
		w := open(t)
		w.hear(machines.State{Level: office.Level, Machines: append(withManagers(1), laptop)})
		member := MachineStatus{ID: "a", Reachable: true, Started: noon.Add(-c.uptime)}
		w.tell(Health{Known: true, TolerableFailures: 1, Machines: []MachineStatus{member}}, Programs{Running: []remote.Status{{Machine: "a", Program: "admin"}}, Gone: c.gone})
		if says := w.told("one_manager"); strings.Contains(says, "only one computer") != c.isAlone {
			t.Errorf("the second is %s: got %q, want the risk: %t", name, says, c.isAlone)
		}
	}
}

func TestAComputerThatDiedBeforeTheWindowOpenedWasLastSeen(t *testing.T) {
	for c, want := range map[struct {
		silent   time.Duration
		wasHeard bool
	}]string{{time.Hour, true}: "7:00", {time.Hour, false}: "before 7:00", {48 * time.Hour, true}: "13.01.2027, 8:00", {}: "unknown"} {
		w := open(t, keeper("a", "Office"), keeper("b", "Cellar"))
		w.tell(Health{Known: true, Machines: []MachineStatus{{ID: "b", SilentFor: c.silent, WasHeard: c.wasHeard}}})
		if got := i18n.Localize("en", w.m.seenCell(w.m.list[1]).Text); got != want {
			t.Errorf("%+v: got %q, want %q", c, got, want)
		}
	}
}

func TestRemovingTheOnlyManagementTellsTheWayBack(t *testing.T) {
	for _, c := range []struct {
		managers int
		recovery string
		want     string
	}{
		{1, "age1", "only the recovery key admits another one"}, {1, "", "nobody could manage the office"}, {2, "age1", ""},
	} {
		w := open(t)
		w.hear(machines.State{Machines: withManagers(c.managers), Recovery: c.recovery, Level: office.Level})
		w.press(removeID)
		if says := w.textOf("last_manager"); !strings.Contains(says, c.want) || (says == "") != (c.want == "") {
			t.Errorf("%+v: got %q, want %q", c, says, c.want)
		}
	}
}
