package history_test

import (
	"testing"

	"okienko/office/history"
	"okienko/office/queue"
)

func TestStatisticsCountTheDaysFromTheirBeginning(t *testing.T) {
	var s history.State
	for _, step := range []struct {
		date                    string
		isRefused, countsMonday bool
	}{
		{date: "2026-11-23", countsMonday: true},
		{date: "2026-11-24"},
		{date: "2026-1-1", isRefused: true},
		{date: "", countsMonday: true},
	} {
		_, refusal := s.Apply(history.BeginStatistics{Date: step.date}, new(queue.State))
		if counts := s.IsCounted("2026-11-23"); (refusal != nil) != step.isRefused || counts != step.countsMonday {
			t.Errorf("got the refusal %v and a counted Monday %v, want %+v", refusal, counts, step)
		}
	}
}
