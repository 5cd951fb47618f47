package member

import (
	"testing"

	"okienko/internal/status/trial"
	"okienko/office"
)

func TestRecoveryKeepsOlderRulesOnlyWhereTheOfficeCanGoBack(t *testing.T) {
	for level, want := range map[int]int{
		trial.PreviousLevel - 1: office.Level,
		trial.PreviousLevel:     trial.PreviousLevel,
		office.Level:            office.Level,
	} {
		s := office.New()
		s.Machines.Level = level
		if got := recoveryLevel(s); got != want {
			t.Errorf("at level %d: got %d, want %d", level, got, want)
		}
	}
}
