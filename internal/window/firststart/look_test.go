package firststart

import (
	"testing"

	"okienko/internal/sys/statefile"
	"okienko/internal/window/firststart/flow"
	"okienko/office/machines"
)

func TestTheChosenLookGoesToTheWindowsOfStaffOnly(t *testing.T) {
	type state struct {
		Name, Lang string
		Contrast   bool
	}
	chosen := flow.Start{Lang: "uk", Contrast: true}
	before, after := state{Name: "Anna Nowak", Lang: "en"}, state{Name: "Anna Nowak", Lang: "uk", Contrast: true}
	for _, c := range []struct {
		role          machines.Role
		start         flow.Start
		desk, manager state
	}{
		{machines.Desk, chosen, after, state{Lang: "uk", Contrast: true}},
		{machines.Admin, chosen, after, state{Lang: "uk", Contrast: true}},
		{machines.Desk, flow.Start{}, before, state{}},
		{machines.Kiosk, chosen, before, state{}},
		{machines.Hall, chosen, before, state{}},
	} {
		data := t.TempDir()
		desk, manager := statefile.Open[state](data, DeskState), statefile.Open[state](data, ManagerState)
		if err := desk.Change(func(s *state) { *s = before }); err != nil {
			t.Fatal(err)
		}
		if err := handOverLook(data, c.role, c.start); err != nil {
			t.Fatal(err)
		}
		if desk.Read() != c.desk || manager.Read() != c.manager {
			t.Errorf("%s, %+v: the desk has %+v, the manager %+v", c.role, c.start, desk.Read(), manager.Read())
		}
	}
}
