package cluster_test

import (
	"testing"
	"testing/synctest"
	"time"

	"okienko/cluster"
	"okienko/cluster/clustertest"
	"okienko/office"
	"okienko/office/queue"
	"okienko/test/kit/virtual"
)

// stateAt returns a state whose time is the given number of seconds.
func stateAt(seconds uint64) *office.State {
	s := office.New()
	s.Apply(pass(seconds))
	return s
}

// suspectingAFork returns a window that shows entry 20 with the time 20000, and has left a member
// that stayed behind it. The next member has just answered with its state, which is at entry 18.
func suspectingAFork(t *testing.T) (*clustertest.Window, *fakeConn) {
	o, members := fakes(t, 2)
	w := o.Window()
	first := members[0].next()
	first.Send(stateFrame(t, 20, stateAt(20)))
	go first.beatUntil(t.Context().Done(), cluster.Beat{Current: true, Index: 18, Voters: 1})

	second := members[1].next()
	if second.from != 0 {
		t.Fatalf("the client asks for what is after %d, want the whole state", second.from)
	}
	second.Send(stateFrame(t, 18, stateAt(18)))
	return w, second
}

func TestAClientWaitsForAMemberThatIsCatchingUp(t *testing.T) {
	t.Parallel()
	for name, beat := range map[string]cluster.Beat{
		"it knows that it is behind": {Index: 18, Voters: 1},
		"it lags a lone leader":      {Index: 18, Voters: 1, Current: true},
		"it lags several voters":     {Index: 18, Voters: 3, Current: true},
	} {
		t.Run(name, func(t *testing.T) {
			virtual.Test(t, func(t *testing.T) {
				w, member := suspectingAFork(t)
				for range 4 {
					beat.Now = queue.At(time.Now())
					member.Send(cluster.BeatFrame(beat))
					time.Sleep(cluster.BeatEvery)
				}
				member.Send(commit(t, 19, pass(19)))
				synctest.Wait()
				if now := w.State().Queue.Now; now != 20000 {
					t.Errorf("the client's time went back to %d, want 20000", now)
				}

				member.Send(commit(t, 20, pass(20)), commit(t, 21, pass(21)))
				member.beat(21)
				w.Until(at(21000))
				w.UntilContact("the client is current", isCurrent)
			})
		})
	}
}

func TestAClientGoesBackIfTheOfficeHas(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		w, member := suspectingAFork(t)
		go member.beatUntil(t.Context().Done(), cluster.Beat{Current: true, Index: 18, Voters: 1})
		w.Until(at(18000))
		w.UntilContact("the client is current", isCurrent)
	})
}

func TestALateHeartbeatIsNoSignOfAFork(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		o, members := fakes(t, 2)
		w := o.Window()
		member := members[0].next()
		member.Send(stateFrame(t, 10, stateAt(10)))
		for index := uint64(11); index <= 20; index++ {
			time.Sleep(cluster.BeatEvery)
			member.Send(commit(t, index, pass(index)))
		}

		member.Send(cluster.BeatFrame(cluster.Beat{Now: queue.At(time.Now()), Current: true, Index: 10, Voters: 1}))
		member.beat(20)
		w.UntilContact("the client is current at the same member", isCurrent)
	})
}
