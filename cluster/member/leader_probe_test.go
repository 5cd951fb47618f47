package member

import (
	"testing"
	"time"

	"okienko/test/kit/virtual"
)

func TestTheLeaderForgetsARemovedMachine(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		now := time.Now()
		earlier := now.Add(-time.Minute)
		c := control{peers: map[string]*peerStatus{
			"present": {healthySince: earlier, answeredAt: now, clockAhead: time.Second},
			"removed": {healthySince: earlier, answeredAt: earlier},
		}}
		c.beginRound([]string{"self", "present"})
		if got := c.clocks(); len(got) != 1 || got["present"].Ahead != time.Second {
			t.Errorf("got the clocks %v, want only that of the present machine", got)
		}
		if c.hasSilentPeer() {
			t.Error("the removed machine counts as silent")
		}
	})
}
