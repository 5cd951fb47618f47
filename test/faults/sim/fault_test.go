package sim

import (
	"slices"
	"testing"
	"time"

	"okienko/office/machines"
	"okienko/test/kit/memnet"
	"okienko/test/kit/suite"
)

// faultCase says in which office a fault is played, and how it shows.
type faultCase struct {
	quick bool
	roles []machines.Role
	shows func(*Site) bool
}

// faultCases lacks Disaster, which is played by the scripts of the actions that follow it.
var faultCases = map[Fault]faultCase{
	Killed:            {roles: twoDesks, shows: anotherLeads},
	PowerLost:         {quick: true, roles: twoDesks, shows: anotherLeads},
	Stopped:           {roles: twoDesks, shows: anotherLeads},
	OneWay:            {roles: twoDesks, shows: anotherLeads},
	CutOff:            {roles: twoDesks, shows: anotherLeads},
	Split:             {quick: true, roles: twoDesks, shows: anotherLeads},
	HostSilent:        {roles: twoDesks, shows: anotherLeads},
	HandOver:          {roles: twoDesks, shows: anotherLeads},
	WrongTime:         {quick: true, roles: twoDesks, shows: anotherLeads},
	SlowLinks:         {roles: twoDesks, shows: func(site *Site) bool { return site.lineTo(1).Delay > healthyLink.Delay }},
	TwoHostsApart:     {roles: twoDesks, shows: func(site *Site) bool { return site.lineTo(1).Down && !site.lineTo(2).Down }},
	Ring:              {roles: slices.Repeat(twoDesks, 2), shows: func(site *Site) bool { return !site.lineTo(1).Down && site.lineTo(2).Down }},
	WindowClosed:      {roles: twoDesks, shows: func(site *Site) bool { return site.windows[0].client == nil }},
	BrokenConnections: {roles: twoDesks, shows: func(site *Site) bool { return site.brokenConnections > 0 }},
	ClockDrifts:       {roles: twoDesks, shows: func(site *Site) bool { return site.machines[0].clock.currentOffset() > 10*time.Millisecond }},
	AllPowerLost:      {quick: true, roles: twoDesks, shows: func(site *Site) bool { return !site.probeKiosk.inContact() }},
}

func anotherLeads(site *Site) bool { return slices.ContainsFunc(site.machines[1:], (*machine).leads) }

// lineTo returns the link from the first machine to another.
func (site *Site) lineTo(i int) memnet.Line {
	return site.lan.Line(site.machines[0].host, site.machines[i].host)
}

// TestEachFault lets each fault hit the leader of an office at work, or a kiosk if it is a fault of windows.
func TestEachFault(t *testing.T) {
	t.Parallel()
	whole := suite.Whole()
	for _, one := range slices.Concat(outages, disturbances) {
		c, exists := faultCases[one.fault]
		if !exists {
			t.Errorf("the fault %q has no case", one.fault)
		} else if whole || c.quick {
			script{roles: c.roles, play: func(site *Site) { c.play(site, one) }}.run(t, string(one.fault))
		}
	}
}

func (c faultCase) play(site *Site, one injector) {
	if c.shows(site) {
		site.failf("the fault shows before it is injected")
	}
	revert := site.inject(one)
	site.mustSee("the fault shows", func() bool { return c.shows(site) })
	if one.fault != AllPowerLost {
		site.mustServe(string(one.fault), 0)
	}
	site.sleep(2 * maxStaleness) // a member that has missed that ticket must stop calling itself current
	revert()
}
