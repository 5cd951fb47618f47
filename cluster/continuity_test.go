package cluster

import (
	"testing"

	"okienko/office"
)

func TestAStateWithFewerCallsHasGoneBack(t *testing.T) {
	t.Parallel()
	for calls, want := range map[uint64]bool{3: true, 4: false, 5: false} {
		c := &Client{cfg: ClientConfig{}.withDefaults(), state: office.New(), beforeJump: progress{call: 4}}
		c.state.Queue.LastCall = calls
		if c.checkContinuity(); c.contact.status().LostTickets != want {
			t.Errorf("with %d calls after 4: got the warning: %t, want %t", calls, !want, want)
		}
	}
}
