package history

import (
	"strconv"

	"okienko/office/manifest"
	"okienko/office/queue"
)

// State is this package's part of the replicated state: the list of sealed days. To seal a day is
// to make its file final, and to remove the day's tickets from the queue's state.
type State struct {
	Sealed []Seal `json:"sealed,omitempty"` // in the order sealed

	Erased []Erased `json:"erased,omitempty"` // by index into Sealed; it ends at the last day from which anything was erased
	Months int      `json:"months,omitempty"` // the retention period for names at the last sealing

	StatisticsBegin string `json:"statistics_begin,omitempty"` // the first date that statistics count; empty for all
}

// Seal is the log's record of a day, enough to verify its file.
type Seal struct {
	Date  string `json:"date"`
	Count int    `json:"count"`  // of tickets
	Sum   string `json:"sha256"` // the address of its file (package manifest)
}

// Command is a command that changes the history. The set is closed.
type Command interface {
	// Kind returns the command's name in the log. It never changes.
	Kind() string
	apply(s *State, q *queue.State) ([]queue.Event, *queue.Refusal)
}

// Commands returns a zero value of each command, for decoding a log.
func Commands() []Command { return []Command{SealDay{}, EraseNames{}, BeginStatistics{}} }

// Events returns a zero value of each event.
func Events() []queue.Event { return []queue.Event{DaySealed{}} }

// SealDay permanently seals a past day. It describes the day's file as the sending member produced
// it.
type SealDay Seal

// DaySealed reports that a day was sealed.
type DaySealed Seal

// Kind names the command in the log.
func (SealDay) Kind() string { return "seal_day" }

// Kind names the event in stored answers.
func (DaySealed) Kind() string { return "day_sealed" }

// Refusal codes.
const (
	DayNotOver   queue.Code = "day_not_over"   // the day is not over, or is already sealed
	DayIsAnother queue.Code = "day_is_another" // the day does not match the command
	NamesAreKept queue.Code = "names_are_kept" // the day's period is not over, or its file is another
)

// Codes returns all refusal codes, so that tests can check their texts.
func Codes() []queue.Code { return []queue.Code{DayNotOver, DayIsAnother, NamesAreKept} }

// Apply applies a command to the history. A refused command changes nothing.
func (s *State) Apply(c Command, q *queue.State) ([]queue.Event, *queue.Refusal) {
	return c.apply(s, q)
}

// File returns the seal and the file of the oldest past day that is not sealed yet. It returns
// false if there is no such day, or if the day cannot be encoded.
func File(q *queue.State) (Seal, []byte, bool) {
	past, ok := q.Unsealed()
	if !ok {
		return Seal{}, nil, false
	}

	file, err := Of(past).Encode()
	if err != nil {
		return Seal{}, nil, false
	}

	seal := Seal{
		Date:  past.Day.Date,
		Count: len(past.Tickets),
		Sum:   manifest.Of(file).Address().String(),
	}
	return seal, file, true
}

// apply rebuilds the file and compares seals. If a late print or ticket has changed the day since
// the command was sent, it is refused and must be sent again.
func (c SealDay) apply(s *State, q *queue.State) ([]queue.Event, *queue.Refusal) {
	seal, _, ok := File(q)
	switch {
	case !ok || seal.Date != c.Date:
		return nil, &queue.Refusal{Code: DayNotOver, Facts: map[string]string{"date": c.Date}}
	case seal != Seal(c):
		return nil, &queue.Refusal{Code: DayIsAnother, Facts: map[string]string{"date": c.Date, "count": strconv.Itoa(seal.Count)}}
	}

	q.ForgetUnsealed()
	s.Sealed = append(s.Sealed, seal)
	s.Months = q.Plan.Rules.KeepNamesMonths
	s.eraseEntries(q)
	return []queue.Event{DaySealed(c)}, nil
}
