package office_test

import (
	"testing"

	"okienko/office"
	"okienko/office/feature"
	"okienko/office/machines"
	"okienko/office/people"
	"okienko/office/plan"
	"okienko/office/queue"
	"okienko/office/signage"
)

func TestRightsOverScreensHoldByUnit(t *testing.T) {
	s := guarded(t).State
	s.Queue.Plan.Units = []plan.Unit{{ID: "culture"}, {ID: "sport"}}
	s.People.SignedIn = []people.Presence{{Person: "anna", Machine: "pc1", Client: "pc1", Since: s.Queue.Now}}

	own, other := signage.Audience{Units: []plan.UnitID{"culture"}}, signage.Audience{Screens: []signage.ScreenID{"gym"}}
	s.Signage.Screens = []signage.Screen{{ID: "gym", Settings: signage.Settings{Unit: "sport"}}}
	s.Signage.Items = []signage.Item{
		{ID: "hangs", Unit: "culture", Version: signage.Version{Live: &signage.Edition{Audience: own}}, Before: &signage.Version{Live: &signage.Edition{Audience: other}}},
		{ID: "waits", Unit: "culture", Version: signage.Version{Draft: &signage.Edition{Audience: other}}, Before: &signage.Version{}},
		{ID: "theirs", Unit: "sport", Version: signage.Version{Draft: &signage.Edition{}}, Before: &signage.Version{}},
	}

	s.Signage.Sources = []signage.Source{{Origin: signage.Origin{ID: "storms", Unit: "culture", AlertFrom: signage.Orange}}}
	news := func(address string) signage.SetSource {
		return signage.SetSource{Origin: signage.Origin{ID: "news", Unit: "culture", Address: address}}
	}
	s.Signage.Sources = append(s.Signage.Sources, signage.Source{Origin: news("approved").Origin})
	s.Signage.Items = append(s.Signage.Items, signage.Item{Version: signage.Version{Live: &signage.Edition{Content: signage.Content{Source: "news"}, Audience: other}}})
	replaced := signage.Audience{Screens: []signage.ScreenID{"removed"}}
	s.Signage.Alerts = []signage.Alert{{ID: "fire", Audience: replaced}}

	save := func(item signage.ItemID, phase signage.Phase, a signage.Audience) office.Command {
		return signage.SaveItem{Ref: signage.Ref{Item: item}, Unit: "culture", Phase: phase, Edition: signage.Edition{Audience: a}}
	}
	hangs, waits := signage.Ref{Item: "hangs"}, signage.Ref{Item: "waits"}
	sport := signage.ListOf[plan.UnitID]("sport")
	withoutUnits := queue.AdoptPlan{Plan: s.Queue.Plan}
	withoutUnits.Plan.Units = nil
	in := func(r plan.RoleID, units ...plan.UnitID) plan.Grant { return plan.Grant{Role: r, Units: units} }

	for _, c := range []struct {
		grant       plan.Grant
		may, mayNot []office.Command
	}{
		{
			in(plan.Author, "culture"),
			[]office.Command{save("new", signage.Submitted, other), save("hangs", signage.Draft, own), signage.DeleteItem{Ref: waits}, signage.UndoItem{Ref: waits}},
			[]office.Command{save("new", signage.Published, own), save("theirs", signage.Draft, own), signage.DeleteItem{Ref: hangs}, signage.WithdrawItem{Ref: hangs}},
		},
		{
			in(plan.Editor, "culture"),
			[]office.Command{save("new", signage.Published, own), signage.WithdrawItem{Ref: hangs}, signage.SetSource{Origin: signage.Origin{ID: "new", Unit: "culture"}}},
			[]office.Command{
				save("new", signage.Published, other), save("new", signage.Published, signage.Audience{Everywhere: true}), signage.ApproveItem{Ref: waits},
				signage.UndoItem{Ref: hangs}, signage.RaiseAlert{Audience: own}, signage.SetSource{Origin: signage.Origin{ID: "storms", Unit: "culture"}},
			},
		},
		{in(plan.Editor, "culture"), []office.Command{save("hangs", signage.Published, replaced)}, nil},
		{
			in(plan.Approver, "sport"),
			[]office.Command{signage.ApproveItem{Ref: waits, For: sport}, signage.ReturnItem{Ref: waits, For: sport}, signage.WithdrawItem{Ref: hangs, For: sport}},
			[]office.Command{signage.ApproveItem{Ref: waits}, signage.ApproveItem{Ref: waits, For: signage.ListOf[plan.UnitID]("sport", "")}},
		},
		{in(plan.Editor, "culture"), nil, []office.Command{signage.SaveItem{Ref: waits, For: sport}, signage.WithdrawItem{Ref: hangs, For: sport}}},
		{in(plan.Editor, "culture"), []office.Command{news("approved")}, []office.Command{news("another")}},
		{in(plan.Editor, "culture", "sport"), []office.Command{news("another")}, nil},
		{in(plan.Editor, ""), []office.Command{signage.SaveItem{}}, []office.Command{save("new", signage.Draft, own)}},
		{in(plan.Crisis, "sport"), nil, []office.Command{signage.RaiseAlert{Audience: other, Sites: []plan.SiteID{"main"}}}},
		{in(plan.Crisis, "culture"), []office.Command{signage.EndAlert{Alert: "fire"}}, nil},
		{in(plan.Editor), nil, []office.Command{signage.EndAlert{Alert: "fire"}}},
		{in(plan.Approver), []office.Command{signage.ApproveItem{Ref: waits}, signage.ReturnItem{Ref: waits}}, []office.Command{save("new", signage.Draft, own)}},
		{in(plan.Crisis, "sport"), []office.Command{signage.RaiseAlert{Audience: other}}, []office.Command{signage.RaiseAlert{Audience: own}}},
		{in(plan.Technician), []office.Command{signage.SetScreen{Screen: "gym"}}, []office.Command{signage.WithdrawItem{Ref: hangs}}},
		{in(plan.Technician, "sport"), []office.Command{signage.SetScreen{Screen: "gym", Settings: signage.Settings{Unit: "sport"}}}, []office.Command{withoutUnits}},
		{in(plan.Manager, "sport"), []office.Command{save("theirs", signage.Draft, own)}, []office.Command{queue.CloseDay{}, machines.RenameMachine{}}},
		{plan.Grant{Role: plan.Manager, Departments: []plan.DepartmentID{"civil"}}, nil, []office.Command{save("new", signage.Draft, own)}},
	} {
		s.Queue.Plan.People[0].Grants = []plan.Grant{c.grant} // also in withoutUnits
		for i, command := range append(c.may, c.mayNot...) {
			if why := s.Forbids("pc1", "pc1", command, s.Queue.Now); (why == nil) != (i < len(c.may)) {
				t.Errorf("%v, %+v: %v", c.grant, command, why)
			}
		}
	}
}

func TestADisplayOnlyReportsOnItself(t *testing.T) {
	for _, c := range signage.Commands() {
		for _, role := range []machines.Role{machines.Kiosk, machines.Web, machines.Hall, machines.Desk} {
			if office.May("m", role, c) {
				t.Errorf("a %s may send %s", role, c.Kind())
			}
		}
	}
	if shown := (signage.AlertShown{Machine: "m"}); !office.May("m", machines.Hall, shown) || office.May("m", machines.Kiosk, shown) {
		t.Error("AlertShown is refused to a display, or allowed to a kiosk")
	}
}

// An earlier release refuses such a plan, so it must wait until no member runs one.
func TestAPlanWithTheRolesOfScreensNeedsTheirLevel(t *testing.T) {
	p := plan.Plan{People: []plan.Person{{Grants: []plan.Grant{{Role: plan.Editor}}}}}
	if got := office.Needs(queue.AdoptPlan{Plan: p}); got != feature.InformationScreens {
		t.Errorf("the built-in role needs level %d, want %d", got, feature.InformationScreens)
	}
	p.Roles = []plan.Role{{ID: plan.Editor, Rights: []plan.Right{plan.EditHours}}}
	if got := office.Needs(queue.AdoptPlan{Plan: p}); got != 1 {
		t.Errorf("an office's own role of that name needs level %d, want 1", got)
	}
}
