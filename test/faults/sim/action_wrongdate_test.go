package sim

import (
	"fmt"
	"testing"
	"time"

	"okienko/office/machines"
	"okienko/test/kit/suite"
)

func TestEachWrongDate(t *testing.T) {
	suite.Long(t)
	t.Parallel()
	for _, roles := range [][]machines.Role{nil, twoDesks} {
		for _, offset := range wrongDates {
			play := func(site *Site) { site.wrongDate(offset) }
			c := script{roles: roles, play: play, want: []Action{DateCorrected}}
			c.run(t, fmt.Sprintf("%d members, %v", 1+len(roles), offset))
		}
	}
}

// The log goes back only as far as it has leapt ahead, so this office has had two days off.
func TestYesterdaysDateAfterDaysOff(t *testing.T) {
	suite.Long(t)
	t.Parallel()
	s := Settings{Scripted: true, Members: 3, Roles: twoDesks, Windows: 2, Pace: 10 * time.Second, FastVoterChanges: true}
	inBubble(t, s, func(dir string, s Settings) error {
		site := newSite(dir, s)
		site.untilMorning()
		site.foundOffice()
		site.sleep(site.votersSettleTime())

		site.forgetAnswers()
		for _, w := range site.standaloneWindows() {
			w.close()
		}
		for _, m := range site.machines {
			m.stop()
		}
		site.sleep(48 * time.Hour)
		site.untilMorning()
		for _, w := range site.standaloneWindows() {
			w.open()
		}
		site.settle()
		site.mustServe("the days off", time.Minute)

		site.wrongDate(-24 * time.Hour)
		script{want: []Action{DateCorrected}}.check(site)
		return site.close()
	})
}
