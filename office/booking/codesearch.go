package booking

import (
	"time"

	"okienko/office/calendar"
	"okienko/office/feature"
	"okienko/office/queue"
)

// A resident without a link can look an appointment up by its six-digit code and its day. Codes can
// be guessed, so the search is closed for a while after too many wrong codes. The members (the
// programs that replicate the log) count the wrong codes outside the log, and send ReportGuesses.

// CodeSearchPause is how long the search by code stays closed after too many wrong codes.
const CodeSearchPause = 3 * time.Hour

// CodeSearch records when the search by code was last closed, or reopened by staff.
type CodeSearch struct {
	Closed   queue.Moment `json:"closed,omitempty"`
	Reopened queue.Moment `json:"reopened,omitempty"` // by staff
}

// IsClosed reports whether residents are turned away. A clock that is set far back ends the pause too.
func (s CodeSearch) IsClosed(now queue.Moment) bool {
	return s.Closed != 0 && now.Since(s.Closed).Abs() < CodeSearchPause
}

// ByCodeAndDay returns the appointment that a resident may see for a code and a day, or false if
// there is none. A printed slip still shows the old day after a change by the office, so this also
// finds an appointment that the office has cancelled, or moved from that day.
func (s *State) ByCodeAndDay(code string, day calendar.Date, now queue.Moment) (Booking, bool) {
	b, _ := s.ByCode(code)

	// The year is not compared: the old day may be past, and is then read as next year's if typed
	// without a year.
	wasOnDay := func(at queue.Moment) bool {
		date := s.Zone.Date(at)
		return at != 0 && date.Month == day.Month && date.Day == day.Day
	}

	isCancelledByOffice := b.Phase == Cancelled && b.ByOffice
	isShown := b.Phase == Booked || b.Phase == Unconfirmed || isCancelledByOffice
	if !isShown || s.Past(b, now) {
		return Booking{}, false
	}

	// After moves by the office, Chosen is the time that the holder chose, and Was the time that the
	// holder was last told.
	if s.Zone.Date(b.At) == day || wasOnDay(b.Chosen) || wasOnDay(b.Was) {
		return b, true
	}
	return Booking{}, false
}

// ReportGuesses closes the search by code for [CodeSearchPause].
type ReportGuesses struct{}

// ReopenSearch lets residents search by code again.
type ReopenSearch struct{}

// Kind names the command in the log.
func (ReportGuesses) Kind() string { return "report_guesses" }

// Kind names the command in the log.
func (ReopenSearch) Kind() string { return "reopen_search" }

// FeatureLevel returns the level that brought the command.
func (ReportGuesses) FeatureLevel() int { return feature.GuessedCodes }

// FeatureLevel returns the level that brought the command.
func (ReopenSearch) FeatureLevel() int { return feature.GuessedCodes }

func (ReportGuesses) apply(s *State, _ *queue.State, now queue.Moment) ([]queue.Event, *queue.Refusal) {
	s.CodeSearch.Closed = now
	return nil, nil
}

func (ReopenSearch) apply(s *State, _ *queue.State, now queue.Moment) ([]queue.Event, *queue.Refusal) {
	s.CodeSearch = CodeSearch{Reopened: now}
	return nil, nil
}
