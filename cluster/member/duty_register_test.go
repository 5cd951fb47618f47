package member

import (
	"testing"

	"okienko/office"
	"okienko/office/machines"
	"okienko/test/kit/virtual"
)

func TestALevelIsRaisedWhenAllHaveIt(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		member := func(level int) machines.Machine { return machines.Machine{Keeps: true, Level: level} }
		gone := member(office.Level - 1)
		gone.Revoked = 1
		window := func(level int) machines.Machine {
			return machines.Machine{Level: level, Processes: []machines.Process{{Place: "desk-1"}}}
		}
		scrapped := window(office.Level - 1)
		scrapped.Revoked = 1
		for _, c := range []struct {
			what string
			s    machines.State
			due  bool
		}{
			{"not founded", machines.State{Machines: []machines.Machine{member(office.Level)}}, false},
			{"all have it", machines.State{Office: "o", Machines: []machines.Machine{member(office.Level), gone, {Level: 0}}}, true},
			{"one is older", machines.State{Office: "o", Machines: []machines.Machine{member(office.Level), member(office.Level - 1)}}, false},
			{"a window is older", machines.State{Office: "o", Machines: []machines.Machine{member(office.Level), window(office.Level - 1)}}, false},
			{"windows have it, or were removed", machines.State{Office: "o", Machines: []machines.Machine{member(office.Level), window(office.Level), scrapped}}, true},
			{"it is active", machines.State{Office: "o", Level: office.Level, Machines: []machines.Machine{member(office.Level)}}, false},
		} {
			if (levelDuty(&c.s) != nil) != c.due {
				t.Errorf("%s: due is %v", c.what, !c.due)
			}
		}
	})
}
