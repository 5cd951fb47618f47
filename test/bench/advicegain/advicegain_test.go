package main

import (
	"testing"

	"okienko/test/kit/quirksim"
)

func TestFollowingAdviceShortensWaitsWithoutMoreHours(t *testing.T) {
	all := measure(quirksim.Setting{Departments: 2, Load: 0.85, SpareDesks: 1}, []policy{doNothing, byAdvice(markedHelp)}, 1, 3)
	before, after := all[0], all[1]
	if after.mean() >= before.mean() || after.served < before.served || after.clicks == 0 {
		t.Errorf("%d clicks take the mean from %.1f to %.1f, and those served from %d to %d", after.clicks, before.mean(), after.mean(), before.served, after.served)
	}
	if after.worked > before.worked*101/100 {
		t.Errorf("%v at desks, and %v without advice", after.worked, before.worked)
	}
}
