package member_test

import (
	"testing"
	"time"

	"okienko/cluster"
	"okienko/cluster/clustertest"
	"okienko/internal/status/remote"
	"okienko/office"
	"okienko/office/machines"
	"okienko/office/officetest"
	"okienko/test/kit/virtual"
)

// The only member that has heard the screen stays off.
func TestADeadScreensLastContactSurvivesARestartOfAllMembers(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		o := clustertest.PrepareRoles(t, officetest.Plan(), machines.Admin, machines.Hall)
		o.Start("m1")
		o.Start("m2")
		o.Window().Until(registered("m2"))
		display := o.Identity("m2")
		display.Process = cluster.NewProcess("hall")
		w := clustertest.Watch(t, cluster.ClientConfig{Identity: display, Members: o.Members})
		w.Until("the display has run", func(s *office.State) bool {
			one, _ := s.Machines.Machine("m2")
			return one.HasRun(machines.Hall)
		})
		reported := time.Now()
		// The answer waits for an order, which never comes.
		_ = cluster.AskMember(t.Context(), display, o.Members[1], cluster.AboutStatus, remote.Status{Program: "hall"}, nil)
		time.Sleep(time.Minute) // the members compare their times

		o.Drop("m2")
		o.Drop("m1")
		o.Start("m1")
		running, gone := cluster.ProgramsAndGone(t.Context(), o.Identity("m1"), o.Members[:1])
		if want := time.Since(reported); len(running) > 0 || (gone["m2"]-want).Abs() > time.Second {
			t.Errorf("%v run and %v are gone, want m2 gone for %v", running, gone, want)
		}
	})
}
