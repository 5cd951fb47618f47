package main

import "testing"

// TestAppointmentsOnACrowdedDay holds the rule to the figures in README.md. Seeds are
// fixed, so the result is deterministic.
func TestAppointmentsOnACrowdedDay(t *testing.T) {
	w := measure(setting(1.1, 0.15, defaultOrder), 12)
	if got := w.bookedWellStaffed.share(); got < 0.9 {
		t.Errorf("with three desks open, %.2f of the appointments start within ten minutes, want at least 0.9", got)
	}
	if w.booked.share() < 0.75 || w.preferential.share() < 0.75 {
		t.Errorf("%s of the appointments and %s of the preferential tickets start within ten minutes, want at least 75 %%",
			w.booked.punctual(), w.preferential.punctual())
	}
}
