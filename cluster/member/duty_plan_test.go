package member_test

import (
	"log/slog"
	"testing"

	"okienko/cluster/clustertest"
	"okienko/cluster/member"
	"okienko/office"
	"okienko/office/machines"
	"okienko/office/officetest"
	"okienko/office/plan"
)

func TestAFileInThePublicHallSwitchesNoPINsOff(t *testing.T) {
	t.Parallel()
	o := clustertest.PrepareRoles(t, officetest.Plan(officetest.WithPeople), machines.Admin, machines.Hall, machines.Kiosk)
	for _, m := range o.Members {
		o.Start(m.ID)
	}
	w := o.Window("m1")
	w.Until("the secret for PINs", func(s *office.State) bool { return s.People.Pepper.Shared() })
	w.Must(officetest.SetPIN("zofia", w.State().People.Pepper.ID, "735281"))
	guarded := func(s *office.State) bool { return s.People.Guarded(&s.Queue.Plan) }
	w.Until("PINs are on", guarded)
	restart := func(id string, revision int, changes ...func(*plan.Plan)) *record {
		logs := &record{}
		o.Stop(id)
		o.Tune(id, func(c *member.Config) {
			c.Plan, c.Log = officetest.Plan(changes...), slog.New(slog.NewTextHandler(logs, nil))
			c.Plan.Revision = revision
		})
		o.Start(id)
		o.Lead(id) // a kiosk's file counts only then
		return logs
	}
	for _, public := range []string{"m2", "m3"} {
		restart(public, 2).wait(t, "the office file is left out")
	}

	restart("m2", 3, officetest.WithPeople)
	w.Until("a file with the same people is adopted", func(s *office.State) bool { return s.Queue.Plan.Revision == 3 && guarded(s) })
	restart("m1", 4)
	w.Until("the manager's computer has the way back", func(s *office.State) bool { return s.Queue.Plan.Revision == 4 && !guarded(s) })
}
