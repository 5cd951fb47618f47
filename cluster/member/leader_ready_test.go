package member_test

import (
	"os"
	"path/filepath"
	"sync"
	"testing"
	"time"

	"okienko/cluster"
	"okienko/cluster/clustertest"
	"okienko/cluster/member"
	"okienko/office/officetest"
	"okienko/test/kit/virtual"
)

// A power cut loses the record of what was committed. The member is elected with an old state, and its
// disk delays the first entry of its term. Duties wait for the same condition as windows.
func TestANewLeaderIsNotCurrentWithAnOldState(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		o := clustertest.New(t, 1, officetest.Plan())
		w := o.Window()
		w.OpenDay()
		w.Must(clustertest.Issue())
		w.Close()
		o.Drop("m1")
		if err := os.Remove(filepath.Join(o.Dir("m1"), "committed")); err != nil {
			t.Fatal(err)
		}
		held := make(chan struct{})
		release := sync.OnceFunc(func() { close(held) })
		defer release()
		o.Tune("m1", func(c *member.Config) {
			c.Watch = member.Watch{Every: time.Hour}
			member.HoldWrites(c, func() { <-held })
		})
		o.Start("m1")
		var beat cluster.Beat
		until(t, "it is elected", func() bool {
			beat, _ = cluster.Ask(t.Context(), o.Identity("window"), o.Members[0])
			return beat.Leader == "m1"
		})
		if beat.Current {
			t.Errorf("it is current at entry %d", beat.Index)
		}
		release()
		w = o.Window()
		w.UntilContact("it is current", isCurrent)
		w.Until(tickets(1))
	})
}
