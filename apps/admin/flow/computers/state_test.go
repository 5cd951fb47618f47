package computers

import (
	"testing"
	"time"

	"okienko/internal/status/feed"
)

func TestAComputerJustAdmittedHasTimeToStart(t *testing.T) {
	added := keeper("b", "Cellar")
	added.Joined = noon.Add(time.Hour)
	w := open(t, keeper("a", "Office"), added)
	w.tell(feed.Tick{Now: added.Joined}, Health{Known: true, Machines: []Condition{{ID: "a", Reachable: true}, {ID: "b"}}})
	if state, warn := w.m.stateText(added); warn || w.told("fault/b") != "" {
		t.Errorf("at once: got the state %v and the note %q, want no warning", state, w.told("fault/b"))
	}
	w.tell(feed.Tick{Now: added.Joined.Add(firstStartTimeout)})
	if state, warn := w.m.stateText(added); !warn || w.told("fault/b") == "" {
		t.Errorf("it has never started: got the state %v, want it red and in the list", state)
	}
}
