package member_test

import (
	"slices"
	"sync"
	"testing"
	"time"

	"okienko/cluster/clustertest"
	"okienko/office"
	"okienko/office/machines"
	"okienko/test/kit/suite"
	"okienko/test/kit/virtual"
)

// lastTwo returns an office in which only m3 and the computer for the night, m1, are still on.
func lastTwo(t *testing.T, leader string) *clustertest.Office {
	o, w := smallOffice(t, leader)
	defer w.Close()
	w.Until("the office has its level", func(s *office.State) bool { return s.Machines.Level == office.Level })
	w.Must(machines.SetNight{Machine: "m1"})
	last := o.Reaching("m3")
	defer last.Close()
	last.Until("m3 knows the choice", func(s *office.State) bool { return s.Machines.Nights().Machine == "m1" })
	o.Stop("m2")
	return o
}

func TestTheLastLeaverWaitsForAnElection(t *testing.T) {
	suite.Long(t)
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		o := lastTwo(t, "m1")
		o.Cut("m3") // as when a busy computer stalls
		until(t, "the leader is lost", func() bool { return !stored(t, o, "m1").Works && !stored(t, o, "m3").Works })
		o.Join("m3")
		o.Stop("m3")
		if got := stored(t, o, "m1").Voters; !slices.Equal(got, []machines.ID{"m1"}) {
			t.Errorf("%v vote, want m1 alone", got)
		}
	})
}

func TestNobodyWaitsForANightComputerThatGoesOffToo(t *testing.T) {
	t.Parallel()
	for name, switchOff := range map[string]func(*clustertest.Office, string){
		"shut down": (*clustertest.Office).Stop, "at the wall": (*clustertest.Office).Drop,
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			virtual.Test(t, func(t *testing.T) {
				o := lastTwo(t, "m3")
				began := time.Now()
				var both sync.WaitGroup
				both.Go(func() { switchOff(o, "m1") })
				both.Go(func() { o.Stop("m3") })
				both.Wait()
				if took := time.Since(began); took > 7*time.Second {
					t.Errorf("shutting down took %v, want less than the time allowed for it", took)
				}
			})
		})
	}
}
