package member_test

import (
	"testing"

	"okienko/cluster"
	"okienko/cluster/clustertest"
	"okienko/cluster/member"
	"okienko/office/machines"
	"okienko/office/officetest"
	"okienko/test/kit/suite"
	"okienko/test/kit/virtual"
)

func TestTheOnlyCopyOfAFilmIsHandedOverBeforeARemoval(t *testing.T) {
	suite.Long(t)
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		o, w := smallOffice(t, "m1")
		evening(o, w)
		film := w.Put(clustertest.Film(1, 48<<20)) // it takes seconds to fetch
		w.Must(clustertest.Hang("film", film))
		o.Start("m2")
		o.Start("m3")
		refused := false
		until(t, "it is removed", func() bool {
			a, err := w.Do(t.Context(), machines.RevokeMachine{Machine: "m1"})
			refused = refused || a.Refusal != nil && a.Refusal.Code == member.OnlyCopy
			return err == nil && a.Refusal == nil
		})
		if !refused || !exists(storedAt(o.Dir("m2"), film)) && !exists(storedAt(o.Dir("m3"), film)) {
			t.Errorf("the removal was refused at first: %t; %d members have the film", refused, holders(o, film))
		}
	})
}

func TestAReplacementEndsWhenTheNewComputerHasEverything(t *testing.T) {
	suite.Long(t)
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		first, _ := clustertest.FoundTuned(t, officetest.Plan(), hasten)
		w := first.Window()
		film := w.Put(clustertest.Film(1, 24<<20))
		w.Must(clustertest.Hang("film", film))
		old := machines.ID(first.Credentials().Machine)
		second, next := joins(t, w, cluster.Wanted{Replaces: old})
		second.Window().Until(isReplaced(old, next, "back office"))
		if !exists(storedAt(second.Dir, film)) {
			t.Error("the old computer is removed, and the new one lacks the film")
		}
	})
}
