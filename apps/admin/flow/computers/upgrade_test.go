package computers

import (
	"maps"
	"testing"

	"okienko/internal/status/remote"
	"okienko/internal/ui/page"
	"okienko/office/machines"
)

const oldVersion, newVersion = "0.3-dev (bcc9c14)", "0.3.540 (9beb424, 2026-12-26)"

func TestTheUpgradeIsLedStepByStep(t *testing.T) {
	all := []machines.Machine{keeper("a", "Office"), keeper("l", "Leader"), keeper("v", "Voter"), keeper("s", "Stand-by"), entrance, {ID: "t", Name: "Terminal only"}}
	all[4].Version = oldVersion
	h := Health{Known: true, Failures: 1, Machines: []Condition{
		{ID: "a", Reachable: true, Votes: true, Version: newVersion}, {ID: "l", Reachable: true, Votes: true, Leads: true, Version: oldVersion},
		{ID: "v", Reachable: true, Votes: true, Version: oldVersion}, {ID: "s", Reachable: true, Version: oldVersion},
	}}
	leader, voter, standBy := &h.Machines[1], &h.Machines[2], &h.Machines[3]
	w := open(t, all...)
	w.tell(page.Pressed{ID: string(upgrading)})
	next := func(name string) string {
		return "Next: " + name + ". Install version 0.3.540 there. The office keeps working."
	}
	for _, step := range []struct {
		do   func()
		want string
	}{
		{func() {}, next("Door")},
		{func() {
			all[4].Version = newVersion
			w.tell(running(remote.Status{Program: "kiosk", Version: "0.3.500"}))
		}, next("Door")},
		{func() { w.tell(running(remote.Status{Program: remote.Watchdog, Version: "0.3.500"})) }, next("Stand-by")},
		{func() { standBy.Reachable = false }, next("Voter")}, // it has failed, and holds nobody up
		{func() { voter.Reachable, h.Failures = false, 0 }, "Wait until “Voter” is back. Another installation would stop the office now."},
		{func() { voter.Reachable, voter.Version, voter.Behind = true, newVersion, 5000 }, "Wait until “Voter” is back. Another installation would stop the office now."},
		{func() { voter.Behind, h.Failures = 0, 1 }, next("Leader")},
		{func() { h.Failures = 0 }, "Next: Leader. Install version 0.3.540 there after hours. The office stops during the installation."},
		{func() { leader.Version, standBy.Version = newVersion, newVersion }, "All computers run the same version, 0.3.540."},
	} {
		step.do()
		w.hear(machines.State{Machines: all})
		if w.tell(h); w.textOf("advice") != step.want {
			t.Fatalf("it says %q, want %q", w.textOf("advice"), step.want)
		}
	}
}

func TestTheUpgradeCallsNoOldProgramUpToDate(t *testing.T) {
	w := open(t, keeper("a", "Office"), keeper("b", "Back"), keeper("c", "Off"))
	w.tell(Health{Known: true, Machines: []Condition{
		{ID: "a", Reachable: true, Version: newVersion}, {ID: "b", Reachable: true, Version: oldVersion}, {ID: "c", Version: oldVersion},
	}})
	want := map[string]string{"a": "admin.upgrade_installed", "b": "admin.upgrade_due", "c": "admin.upgrade_due"}
	w.m.show(upgrading)
	order, _ := w.page().Block("order")
	got := make(map[string]string)
	for _, row := range order.Rows {
		got[row.ID] = row.Cells[1].Text.Key
	}
	if !maps.Equal(got, want) {
		t.Errorf("got %v, want %v", got, want)
	}
}
