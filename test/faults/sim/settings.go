package sim

import (
	"io"
	"time"
)

// Settings configures a simulation.
type Settings struct {
	Seed    uint64
	Members int // at the start
	Windows int
	Pace    time.Duration // mean time between user actions
	Virtual time.Duration // run length in virtual time
	Calm    bool          // no faults, and people change nothing
	Busy    bool          // people act in every round
	Dated   bool          // the office begins at the feature level of the previous release
	Hurried bool          // the leader waits an eighth of the usual times before it changes the voters
	Awake   bool          // without nights
	Evening int           // closing hour, UTC; zero means 22
	Log     io.Writer     // for the logs of all members and windows; may be nil

	// Look, if set, is called with the elapsed virtual time between rounds, once the office has
	// settled.
	Look func(time.Duration)
}

func (s Settings) evening() int {
	if s.Evening == 0 {
		return 22
	}
	return s.Evening
}
