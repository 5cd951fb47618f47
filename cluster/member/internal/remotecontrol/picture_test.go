package remotecontrol

import (
	"testing"

	"okienko/internal/status/remote"
	"okienko/office"
	"okienko/office/plan"
	"okienko/office/signage"
)

func TestAPublisherSeesOnlyThePicturesOfHerScreens(t *testing.T) {
	h, _ := start(t)
	h.Read(func(s *office.State) {
		anna := &s.Queue.Plan.People[0]
		anna.Grants, s.People.SignedIn[0].Person = []plan.Grant{{Role: plan.Approver, Units: []plan.UnitID{"gok"}}}, anna.ID
		s.Signage.Screens = []signage.Screen{{ID: "foyer", Settings: signage.Settings{Unit: "gok"}}, {ID: "gate"}}
	})
	for i, o := range []remote.Order{
		{Machine: "foyer", Program: "hall", Action: remote.Screenshot},
		{Machine: "gate", Program: "hall", Action: remote.Screenshot},
		{Machine: "foyer", Program: "kiosk", Action: remote.Screenshot},
		{Machine: "foyer", Program: "hall", Action: remote.Restart},
	} {
		if err := (&control{host: h}).permitOrder(manager, o); (err == nil) != (i == 0) {
			t.Errorf("%+v: %v", o, err)
		}
	}
}

func TestOnlyItsTechnicianSetsADisplayUpAndTriesItsSound(t *testing.T) {
	for _, c := range []struct {
		role plan.RoleID
		unit plan.UnitID
		may  bool
	}{{plan.Technician, "gok", true}, {plan.Technician, "", false}, {plan.Approver, "gok", false}} {
		h, _ := start(t)
		h.Read(func(s *office.State) {
			anna := &s.Queue.Plan.People[0]
			anna.Grants, s.People.SignedIn[0].Person = []plan.Grant{{Role: c.role, Units: []plan.UnitID{"gok"}}}, anna.ID
			s.Signage.Screens = []signage.Screen{{ID: "foyer", Settings: signage.Settings{Unit: c.unit}}}
		})
		control := &control{host: h}
		for _, action := range []remote.Action{remote.SetUpDisplay, remote.Test, remote.KeepOutput} {
			err := control.permitOrder(manager, remote.Order{Machine: "foyer", Program: "hall", Action: action})
			if (err == nil) != c.may {
				t.Errorf("%s: got %v, want %+v", action, err, c)
			}
		}
		if err := control.permitOrder(manager, remote.Order{Machine: "foyer", Program: "kiosk", Action: remote.Test}); err == nil {
			t.Errorf("%s may have the kiosk that drives the display print a test ticket", c.role)
		}
	}
}
