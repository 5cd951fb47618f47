package member_test

import (
	"slices"
	"testing"
	"time"

	"okienko/cluster"
	"okienko/cluster/clustertest"
	"okienko/cluster/member"
	"okienko/office"
	"okienko/office/machines"
	"okienko/office/officetest"
	"okienko/test/kit/virtual"
)

// joins adds a machine by an invitation and starts its member.
func joins(t *testing.T, w *clustertest.Window, wanted cluster.Wanted) (*clustertest.Formed, machines.ID) {
	t.Helper()
	return joinsTuned(t, w, wanted, hasten)
}

func joinsTuned(t *testing.T, w *clustertest.Window, wanted cluster.Wanted, tune func(*member.Config)) (*clustertest.Formed, machines.ID) {
	t.Helper()
	i, err := w.Client.Invite(t.Context(), wanted)
	if err != nil {
		t.Fatal(err)
	}
	f := clustertest.Machine(t)
	f.Tune = tune
	id := machines.ID(f.Join(i.Text).Machine)
	f.Start()
	return f, id
}

func isReplaced(old, next machines.ID, name string) (string, func(*office.State) bool) {
	return name + " is replaced", func(s *office.State) bool {
		before, _ := s.Machines.Machine(old)
		after, _ := s.Machines.Machine(next)
		return !before.Belongs() && after.Name == name && after.Role == before.Role && after.Keeps && after.StaysOn
	}
}

func settledWith(n int) func(cluster.Health) bool {
	return func(h cluster.Health) bool { return h.Settled && len(h.Machines) == n && len(votersOf(h)) == n }
}

func TestADeadVoterIsReplaced(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		first, _ := clustertest.FoundTuned(t, officetest.Plan(), hasten)
		w := first.Window()
		w.OpenDay()
		joins(t, w, cluster.Wanted{Name: "desk", Role: machines.Desk, Keeps: true, StaysOn: true})
		dead, old := joins(t, w, cluster.Wanted{Name: "kiosk", Role: machines.Kiosk, Keeps: true, StaysOn: true})
		awaitHealth(t, w, "three vote", settledWith(3))
		dead.Member.Drop()
		dead.Member = nil

		_, next := joins(t, w, cluster.Wanted{Replaces: old})
		w.Until(isReplaced(old, next, "kiosk"))
		awaitHealth(t, w, "three vote again", settledWith(3))
		w.Must(clustertest.Issue())
	})
}

// The old one is the only voter, and the only holder of the office's key.
func TestTheOnlyMachineIsReplaced(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		first, _ := clustertest.FoundTuned(t, officetest.Plan(), hasten)
		w := first.Window()
		w.OpenDay()
		w.Must(clustertest.Issue())
		old := machines.ID(first.Credentials().Machine)
		second, next := joins(t, w, cluster.Wanted{Replaces: old})
		w = second.Window()
		w.Until(isReplaced(old, next, "back office"))
		first.Stop()
		w.Must(clustertest.Issue())
		w.Until(ticketsAre(2))
		w.Invite("another", machines.Desk, false)
	})
}

// People unplug the old one as soon as the new one works, long before a stand-by has proved itself.
func TestASuccessorTakesTheVoteWithoutDelay(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		patient := func(c *member.Config) {
			hasten(c)
			c.Voters.Settle, c.Voters.Healthy = time.Hour, time.Hour
		}
		first, _ := clustertest.FoundTuned(t, officetest.Plan(), patient)
		w := first.Window()
		w.OpenDay()
		second, next := joinsTuned(t, w, cluster.Wanted{Replaces: machines.ID(first.Credentials().Machine)}, patient)
		w = second.Window()
		awaitHealth(t, w, "only the new one votes", func(h cluster.Health) bool {
			return h.Settled && !slices.ContainsFunc(h.Machines, func(m cluster.MachineHealth) bool { return m.Votes != (m.Machine == next) })
		})
		first.Member.Drop()
		first.Member = nil
		w.Must(clustertest.Issue())
		w.Until("the old one still belongs, as it may have files to hand over", func(s *office.State) bool {
			return s.Queue.CountWaiting() == 1 && len(s.Machines.Replacements) == 1
		})
	})
}
