package main

import (
	"testing"
	"time"
)

func TestPartsOfAList(t *testing.T) {
	var list []time.Duration
	for i := range 101 {
		list = append(list, time.Duration(100-i)*time.Millisecond)
	}
	if got := middle(list); got != 50*time.Millisecond {
		t.Errorf("the middle is %v", got)
	}
	if quantile(list, 0.99) != 99*time.Millisecond || quantile(list, 1) != 100*time.Millisecond || quantile(nil, 0.5) != 0 {
		t.Error("the slow end is wrong")
	}
}

func TestRoundsAreMedians(t *testing.T) {
	var r rounds
	for _, ms := range []int{9, 1, 2} { // one round is an outlier
		r.add(8, []time.Duration{time.Duration(ms) * time.Millisecond}, time.Second)
	}
	if r.middle(8) != 2*time.Millisecond || r.rate(8) != 1 {
		t.Errorf("got %v and %v", r.middle(8), r.rate(8))
	}
}

func TestTheNewestSnapshotIsFound(t *testing.T) {
	if got := newestSnapshot([]string{"s/2-900-17", "s/3-4100-18", "s/3-9000-19.tmp", "s/permTest"}); got != 4100 {
		t.Errorf("it covers entry %d", got)
	}
}
