package computers

import (
	"testing"
	"time"
)

func TestAMemberThatHasLostTheOfficeIsToldWithItsWayBack(t *testing.T) {
	lost := keeper("b", "Cellar")
	for adrift, want := range map[time.Duration]bool{10 * time.Second: false, 2 * time.Minute: true} {
		w := open(t, keeper("a", "Back office"), lost)
		w.tell(Health{Known: true, Machines: []MachineStatus{{ID: "a", Reachable: true, IsVoter: true}, {ID: "b", Reachable: true, OutOfSyncFor: adrift}}})
		state, _ := w.m.stateText(lost)
		if alarm := w.m.faultText(lost, w.m.faultOf(lost)); (state.Key == "adrift.state") != want || (alarm.Key == "adrift.alarm") != want {
			t.Errorf("after %v: got the state %q and the alarm %q, want adrift: %t", adrift, state.Key, alarm.Key, want)
		}
	}
}
