package sim

import (
	"testing"

	"okienko/office/machines"
	"okienko/test/kit/suite"
)

var actionScripts = map[Action]script{
	ComputerAdded: {quick: true, play: (*Site).addComputer},
	ComputerRemoved: {quick: true, roles: twoDesks, play: func(site *Site) {
		m := site.machines[1]
		_ = site.revoke(machines.ID(m.id)) // it counts the outcome
		site.mustSee("the removed member ends", m.isRejected)
		m.checkState() // a search may do these two before it has noticed a removal
		site.handOver()
	}},
	RemovalRefused:   {play: (*Site).removeComputer},
	ComputerReplaced: {quick: true, roles: twoDesks, play: func(site *Site) { site.replace(site.machines[0].registerEntry()) }},
	StaysOnToggled: {roles: twoDesks, play: func(site *Site) {
		m := site.machines[1]
		site.toggleStaysOn(m.registerEntry())
		site.mustSee("the mark is gone", func() bool { return !m.registerEntry().StaysOn })
		site.mustServe("taking the mark away", site.votersSettleTime())
	}},
	Upgraded:    {roles: twoDesks, play: (*Site).upgrade},
	LevelRaised: {quick: true, roles: twoDesks, oldLevel: true, play: (*Site).upgrade},

	LoneNight:             {quick: true, roles: twoManagers, play: atNight((*Site).quietNight)},
	OldCopyPutBack:        {roles: twoManagers, play: atNight((*Site).putOldCopyBack)},
	ClockJumped:           {roles: twoManagers, play: atNight((*Site).clockJump)},
	DateCorrected:         {roles: twoDesks, play: (*Site).anyWrongDate},
	BookingReturned:       {roles: twoManagers, play: atNight((*Site).deadInTheMorning)},
	LoneVoterRemoved:      {roles: twoManagers, play: atNight((*Site).removedInTheMorning)}, // from its own window, which may get no answer
	BackFromRepair:        {roles: twoManagers, play: atNight((*Site).backFromRepair)},
	RescuedWithOldSecrets: {roles: twoManagers, play: (*Site).missedSecrets},

	RestoreRefused:  {quick: true, play: func(site *Site) { site.restoreBeside(false) }},
	CopyRunBeside:   {roles: twoDesks, play: func(site *Site) { site.restoreBeside(true) }},
	Restored:        {roles: twoDesks, play: afterLosing(0, 3)},
	Recovered:       {quick: true, roles: twoDesks, play: afterLosing(1, 3)},
	RecoveryKeyUsed: {roles: twoDesks, play: afterLosing(0, 1)},
}

// atNight plays a trouble while the first machine votes alone.
func atNight(trouble func(*Site, night)) func(*Site) {
	return func(site *Site) {
		if n, alone := site.beginNight(); alone {
			trouble(site, n)
		} else {
			site.failf("%s does not vote alone", n.loneVoter.name)
		}
	}
}

// afterLosing plays the way back from the loss of machines[from:to], which turn up again afterwards.
func afterLosing(from, to int) func(*Site) {
	return func(site *Site) {
		site.backUp()
		site.book()
		site.lose(site.machines[from:to]...)
		site.recoverFromDisaster()
	}
}

func TestEachAction(t *testing.T) {
	t.Parallel()
	whole := suite.Whole()
	for _, action := range Actions() {
		c, exists := actionScripts[action]
		if !exists {
			t.Errorf("the action %q has no script", action)
		} else if whole || c.quick {
			c.want = []Action{action}
			c.run(t, string(action))
		}
	}
}
