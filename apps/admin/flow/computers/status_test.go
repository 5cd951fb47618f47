package computers

import (
	"testing"
	"time"

	"okienko/internal/status/feed"
	"okienko/office/machines"
)

func TestAComputerJustAdmittedHasTimeToStart(t *testing.T) {
	added := keeper("b", "Cellar")
	added.Joined = noon.Add(time.Hour)
	w := open(t, keeper("a", "Office"), added)
	w.tell(feed.Tick{Now: added.Joined}, Health{Known: true, Machines: []MachineStatus{{ID: "a", Reachable: true}, {ID: "b"}}})
	if state, warn := w.m.stateText(added); warn || w.told("fault/b") != "" {
		t.Errorf("at once: got the state %v and the note %q, want no warning", state, w.told("fault/b"))
	}
	w.tell(feed.Tick{Now: added.Joined.Add(firstStartTimeout)})
	if state, warn := w.m.stateText(added); !warn || w.told("fault/b") == "" {
		t.Errorf("it has never started: got the state %v, want it red and in the list", state)
	}
}

func TestAKioskJustAdmittedHasTimeForItsQuestions(t *testing.T) {
	added := keeper("b", "Entrance")
	added.Role, added.Joined = machines.Kiosk, noon.Add(time.Hour)
	for after, want := range map[time.Duration]bool{4 * time.Minute: false, 5 * time.Minute: true} {
		w := open(t, keeper("a", "Office"), added)
		w.tell(feed.Tick{Now: added.Joined.Add(after)}, Health{Known: true, Machines: []MachineStatus{{ID: "a", Reachable: true}, {ID: "b"}}})
		if state, isBroken := w.m.stateText(added); isBroken != want {
			t.Errorf("after %v: got the state %v, want broken: %t", after, state, want)
		}
	}
}

func TestThisComputerHasAMinuteToAnswerAfterItsStart(t *testing.T) {
	w := open(t, keeper("a", "Here"), keeper("b", "There"))
	w.m.startedAt = 0
	w.tell(Health{Known: true, Machines: []MachineStatus{{ID: "a"}, {ID: "b"}}})
	for _, when := range []string{"before the first tick", "after it"} {
		if own, other := w.told("fault/a"), w.told("fault/b"); own != "" || other == "" {
			t.Errorf("%s: got %q and %q, want only the other computer's fault", when, own, other)
		}
		w.m.onTick(noon)
	}
	w.m.onTick(noon.Add(2 * firstStartTimeout))
	if w.told("fault/a") == "" {
		t.Error("after two minutes: got no fault, want this computer's")
	}
}

func TestNobodyIsAskedToLeaveADeadComputerOn(t *testing.T) {
	o := byTheHandbook()
	o.state.Replacements = []machines.Replacement{{Old: "h", New: "e"}}
	o.switchOff("h")
	if got := o.open(t).stateOf("h"); got != "being replaced" {
		t.Errorf("got the state %q, want being replaced", got)
	}
}
