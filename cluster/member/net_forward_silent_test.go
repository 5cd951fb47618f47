package member_test

import (
	"sync"
	"testing"
	"time"

	"okienko/cluster/clustertest"
	"okienko/office/officetest"
	"okienko/office/queue"
	"okienko/test/kit/virtual"
)

// The times are virtual, so the machine's load does not matter.
func TestACommandLeavesASilentLeaderOnceAnotherIsElected(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		o := clustertest.New(t, 3, officetest.Plan())
		silent := o.Leader()
		followers := o.Others(silent)
		w := o.Window(followers[0])
		w.OpenDay()

		o.Cut(silent)
		var answered time.Time
		var sending sync.WaitGroup
		sending.Go(func() {
			if _, err := w.Client.Do(t.Context(), queue.PassTime{}); err != nil {
				t.Error(err)
			}
			answered = time.Now()
		})

		until(t, "another member leads", func() bool { return o.Leader(followers...) != silent })
		elected := time.Now()
		sending.Wait()
		if delay := answered.Sub(elected); delay > clustertest.Times.Heartbeat {
			t.Errorf("the command was answered %v after the election", delay)
		}
	})
}
