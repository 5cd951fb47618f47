package helpcall

import (
	"testing"

	"okienko/office/queue"
)

// Raising the window on every ring would prevent switching to another.
func TestOnlyTheFirstRingOfACallRaisesTheWindow(t *testing.T) {
	var last Rung
	for i, step := range []struct {
		call  uint64
		first bool
	}{{1, true}, {1, false}, {2, true}} {
		next, due := last.Due([]queue.HelpCall{{No: step.call}}, last.at.Add(ringInterval))
		if ring := next.After(last); !due || ring.First != step.first {
			t.Errorf("ring %d: due %v, %+v", i+1, due, ring)
		}
		last = next
	}
}
