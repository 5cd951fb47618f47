package history

import (
	"okienko/office/calendar"
	"okienko/office/feature"
	"okienko/office/queue"
)

// An office's first tickets are usually taken only to try the system. A manager can therefore choose
// the day on which statistics begin. Earlier days stay in the history, so their tickets can still be
// looked up, and an earlier choice counts them again.

// BeginStatistics sets the first day that statistics count. That day may still be to come.
type BeginStatistics struct {
	Date string `json:"date,omitempty"` // such as "2026-11-02"; empty to count all days
}

// Kind names the command in the log.
func (BeginStatistics) Kind() string { return "begin_statistics" }

// FeatureLevel returns the level that brought the command.
func (BeginStatistics) FeatureLevel() int { return feature.StatisticsBeginning }

func (c BeginStatistics) apply(s *State, _ *queue.State) ([]queue.Event, *queue.Refusal) {
	// Dates are compared as texts, so only their usual form is accepted.
	date, err := calendar.ParseDate(c.Date)
	if c.Date != "" && (err != nil || date.String() != c.Date) {
		return nil, &queue.Refusal{Code: queue.WrongRequest, Facts: map[string]string{"field": "date"}}
	}
	s.StatisticsBegin = c.Date
	return nil, nil
}

// IsCounted reports whether statistics count the day with the given date.
func (s *State) IsCounted(date string) bool { return date >= s.StatisticsBegin }
