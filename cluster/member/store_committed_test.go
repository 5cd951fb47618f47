package member_test

import (
	"testing"

	"okienko/cluster/clustertest"
	"okienko/cluster/member"
	"okienko/office"
	"okienko/office/officetest"
	"okienko/test/kit/suite"
	"okienko/test/kit/virtual"
)

// One of three members restarts alone. It serves the last committed state and does not report
// itself current.
func TestALoneMemberShowsTheLastState(t *testing.T) {
	suite.Long(t)
	for _, c := range []struct {
		name string
		tune func(*member.Config)
	}{
		{"from the log", func(*member.Config) {}},
		{"from a snapshot and the log behind it", func(c *member.Config) {
			c.Raft.SnapshotAfter, c.Raft.TrailingLogs, c.Raft.SnapshotEvery = 16, 4, 20e6
		}},
	} {
		t.Run(c.name, func(t *testing.T) {
			t.Parallel()
			virtual.Test(t, func(t *testing.T) {
				o := clustertest.Prepare(t, 3, officetest.Plan())
				for _, m := range o.Members {
					o.Tune(m.ID, c.tune)
					o.Start(m.ID)
				}

				w := o.Window("m1", "m2")
				w.OpenDay()
				for range 40 {
					w.Must(clustertest.Issue())
				}
				lone := o.Window("m3")
				lone.Until(tickets(40)) // it knew they were committed
				lone.Close()
				w.Close()

				for _, m := range o.Members {
					o.Drop(m.ID)
				}
				o.Start("m3")
				back := o.Window("m3")
				back.Until(tickets(40))
				for _, c := range back.Contacts() {
					if c.Current {
						t.Error("it said that it was current")
					}
				}

				// It also votes, because the replay includes the configuration.
				o.Start("m1")
				o.Window("m1", "m3").Must(clustertest.Issue())
				back.Until("everything is there", func(s *office.State) bool { return len(s.Queue.Tickets) == 41 })
			})
		})
	}
}
