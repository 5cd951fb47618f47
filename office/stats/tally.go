package stats

// Tally accumulates the visits and desk activity of one row of a report. The zero value is empty.
// Merging the tallies of the parts gives the tally of the whole.
type Tally struct {
	counts Counts

	wait, way, serving, parked, stay Durations

	desks    Desks
	estimate estimateTotals
	longest  int // longest overtaking, in seconds
}

// Counts holds the counters of a report. Visits is the sum of Served, Missed, Cancelled, Left,
// Moved and Open.
type Counts struct {
	Issued    int `json:"issued,omitempty"`    // tickets
	People    int `json:"people,omitempty"`    // residents who were served, each once
	Visits    int `json:"visits,omitempty"`    // stays with a service
	Served    int `json:"served,omitempty"`    // served, whatever followed
	Missed    int `json:"missed,omitempty"`    // called, and never came
	Cancelled int `json:"cancelled,omitempty"` // ended by the office
	Left      int `json:"left,omitempty"`      // gave up, or waited until the close
	Moved     int `json:"moved,omitempty"`     // transferred before being served
	Open      int `json:"open,omitempty"`      // still in progress
	Flagged   int `json:"flagged,omitempty"`   // visits of any kind that were not timed
	Overtaken int `json:"overtaken,omitempty"` // overtaken by a later arrival
	FromCall  int `json:"from_call,omitempty"` // served visits whose time counts from the call, not from arrival

	// Recorded outcomes of the served visits.
	Done        int `json:"done,omitempty"`
	NotPossible int `json:"not_possible,omitempty"`
	Services    int `json:"services,omitempty"` // services of any kind done in all visits

	// Appointments, by turnout.
	OnTime  int `json:"on_time,omitempty"`
	Late    int `json:"late,omitempty"`
	NoShows int `json:"no_shows,omitempty"`
}

// NotRecorded returns the number of served visits without a recorded outcome.
func (c Counts) NotRecorded() int { return c.Served - c.Done - c.NotPossible }

// Desks holds the time clerks spent at desks within opening hours, in seconds.
type Desks struct {
	Present int `json:"present,omitempty"` // the sum of the other fields, and the time of visits that were not timed
	Break   int `json:"break,omitempty"`
	Busy    int `json:"busy,omitempty"`  // calling or serving a ticket
	Idle    int `json:"idle,omitempty"`  // no ticket while someone waited
	Empty   int `json:"empty,omitempty"` // no ticket and nobody to call
}

// Visit adds a visit.
func (t *Tally) Visit(v *Visit) {
	t.counts.addVisit(v)
	if v.Flag { // called offline, so none of its durations count
		return
	}

	if v.Called {
		t.wait.Add(v.Wait)
	}
	if v.Called && v.Told {
		t.estimate.add(v)
	}
	if v.lacksTimes() {
		return
	}

	if v.End == Served {
		if !v.Combined { // a visit for several services does not show how long one takes
			t.serving.Add(v.Serving / (1 + v.Companions)) // per person
		}
		if v.FromCall && !v.Combined {
			t.counts.FromCall++
		}
		if v.Called && !v.FromCall && !v.AtDesk { // only then was there a walk to the desk, and was it measured
			t.way.Add(v.Way)
		}
	}

	if v.Parked > 0 && v.End != Open {
		t.parked.Add(v.Parked)
	}
	if v.Stay >= 0 { // set only on a ticket's last visit
		t.stay.Add(v.Stay)
	}
}

func (c *Counts) addVisit(v *Visit) {
	c.Visits++
	if v.First {
		c.Issued++
	}
	if v.Flag || v.lacksTimes() {
		c.Flagged++
	}

	switch v.End {
	case Served:
		c.Served++
		c.addResult(v.Result)
	case Missed:
		c.Missed++
	case Cancelled:
		c.Cancelled++
	case Left:
		c.Left++
	case Moved:
		c.Moved++
	default:
		c.Open++
	}
}

func (c *Counts) addResult(o Outcome) {
	switch o {
	case CouldBeDone:
		c.Done++
	case NotPossible:
		c.NotPossible++
	}
}

// Did adds a service that was done.
func (t *Tally) Did(d Done) { t.counts.Services += d.Count }

// Over adds an overtaking.
func (t *Tally) Over(o Over) {
	t.counts.Overtaken++
	t.longest = max(t.longest, o.Seconds)
}

// Presence adds a clerk's time at a desk.
func (t *Tally) Presence(p Presence) {
	t.desks.merge(Desks{
		Present: p.Break + p.Busy + p.Idle + p.Empty + p.Untimed,
		Break:   p.Break,
		Busy:    p.Busy,
		Idle:    p.Idle,
		Empty:   p.Empty,
	})
}

func (d *Desks) merge(o Desks) {
	d.Present += o.Present
	d.Break += o.Break
	d.Busy += o.Busy
	d.Idle += o.Idle
	d.Empty += o.Empty
}

// Merge adds o to t.
func (t *Tally) Merge(o *Tally) {
	t.counts.merge(o.counts)
	t.wait.Merge(&o.wait)
	t.way.Merge(&o.way)
	t.serving.Merge(&o.serving)
	t.parked.Merge(&o.parked)
	t.stay.Merge(&o.stay)
	t.desks.merge(o.desks)
	t.estimate.merge(o.estimate)
	t.longest = max(t.longest, o.longest)
}

func (c *Counts) merge(o Counts) {
	c.Issued += o.Issued
	c.People += o.People
	c.Visits += o.Visits
	c.Served += o.Served
	c.Missed += o.Missed
	c.Cancelled += o.Cancelled
	c.Left += o.Left
	c.Moved += o.Moved
	c.Open += o.Open
	c.Flagged += o.Flagged
	c.Overtaken += o.Overtaken
	c.FromCall += o.FromCall
	c.Done += o.Done
	c.NotPossible += o.NotPossible
	c.Services += o.Services
	c.OnTime += o.OnTime
	c.Late += o.Late
	c.NoShows += o.NoShows
}

// Figures holds the results of a tally. Durations are in seconds.
type Figures struct {
	Counts
	Wait        Spread   `json:"wait,omitzero"`    // from arrival or the booked time to the first call
	Way         Spread   `json:"way,omitzero"`     // from the last call to the beginning of serving
	Serving     Spread   `json:"serving,omitzero"` // all sessions of a visit, per person
	Parked      Spread   `json:"parked,omitzero"`  // of visits that were parked and have ended
	Stay        Spread   `json:"stay,omitzero"`    // of whole tickets, from arrival to the end
	Desks       Desks    `json:"desks,omitzero"`
	Estimate    Estimate `json:"estimate,omitzero"`
	LongestOver int      `json:"longest_over,omitempty"` // longest overtaking
}

// Figures returns the results of the tally.
func (t *Tally) Figures() Figures {
	return Figures{
		Counts:      t.counts,
		Wait:        t.wait.Spread(),
		Way:         t.way.Spread(),
		Serving:     t.serving.Spread(),
		Parked:      t.parked.Spread(),
		Stay:        t.stay.Spread(),
		Desks:       t.desks,
		Estimate:    t.estimate.report(),
		LongestOver: t.longest,
	}
}
