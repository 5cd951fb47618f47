package signage

import (
	"time"

	"okienko/office/calendar"
	"okienko/office/plan"
	"okienko/office/queue"
)

// A screen's content is chosen in three steps. Each item is tested, and becomes a [candidate] with a
// [Verdict] (why.go). The candidates of the highest rank, and any warnings, form the [rotation].
// Its items then take turns in a [cycle] (playlist_cycle.go), and the screen's [Place] in that cycle
// gives the slide. A candidate's item.Live is the edition that is published for this screen, if
// there is one; see [Item.On].

// Query is the input for deciding what one screen shows at one moment.
type Query struct {
	Screen Screen
	At     queue.Moment
	Zone   *time.Location
	Pager  Pager // if nil, rows are counted and not measured

	Holidays calendar.HolidayList // the office's public holidays
	Days     plan.Days            // for Settings.WhenOpen; see State.Days
	Plan     *plan.Plan           // used if Days has no plan; with neither, such a screen is always lit

	// Only the screen itself knows these.
	Calling bool            // a ticket is being announced
	Paused  Pause           // how long calls have interrupted the content
	Place   Place           // from the last Showing; if zero, the position is computed from the clock
	Has     func(File) bool // reports whether the screen has a file; nil if it has every file
}

// Pause is how long the content has been paused for calls. It applies only to the rotation that
// began at Rotation.
type Pause struct {
	Rotation queue.Moment
	For      time.Duration
}

// Reason says what occupies a screen.
type Reason string

// The reasons, of which the first that applies wins.
const (
	Emergency  Reason = "emergency"
	Call       Reason = "call"
	Dark       Reason = "dark"
	QueueOnly  Reason = "queue"
	ByPriority Reason = "priority"
	ByCampaign Reason = "campaign"
	ByList     Reason = "list"
	ByFallback Reason = "fallback"
	Nothing    Reason = "nothing" // the screen shows the name of its unit, with its hours or a clock
)

// Showing is what a screen shows.
type Showing struct {
	Reason Reason
	Alerts []Alert // in force, the most urgent first. In an Emergency the first fills the screen; others are a band
	Slide  *Slide  // nil if there is none. During a Call it is the one that waits

	Rotation queue.Moment  // when the present round of slides first began
	Place    Place         // for the next Query
	Elapsed  time.Duration // how long the slide has been shown
	Until    queue.Moment  // nothing changes before this time, unless the state or the query does
}

// What returns what a screen shows. An emergency comes first, and then the queue's call. Otherwise
// the screen plays its [Round], which consists of the items of the highest rank that are scheduled
// now, and of any warnings.
func (s *State) What(q Query) Showing {
	r := s.rotation(q)
	showing := Showing{Reason: r.reason, Alerts: r.alerts, Rotation: r.since, Place: q.Place, Until: r.until}
	if r.reason == Emergency {
		return showing
	}
	if q.Calling {
		showing.Reason = Call
	}

	all := r.cycle(q)
	if all.turns.Length() == 0 {
		return showing
	}

	slide, place := r.play(all, q)
	showing.Slide = &slide
	showing.Place = place
	showing.Elapsed = place.seen - place.began
	showing.Until = min(showing.Until, q.At.Add(slide.Length-showing.Elapsed))
	return showing
}

// rotation is the set of items that take turns on a screen.
type rotation struct {
	reason Reason
	alerts []Alert
	shown  []candidate // the items that are shown, in the screen's order
	all    []candidate // every item

	since   queue.Moment // when an editor or a schedule last changed what is shown; the round restarts only then
	changed queue.Moment // the same, but counting changes of the data too
	until   queue.Moment // when the rotation or its alerts may next change
}

// rotation evaluates every item for a screen at a moment, and selects those of the highest rank and the warnings.
func (s *State) rotation(q Query) rotation {
	r := rotation{reason: Nothing, all: make([]candidate, 0, len(s.Items))}
	// These are the periods around q.At in which the result stays the same. Each begins unbounded, and
	// every check that gets one cuts it at the times that it tests. scheduleStable follows editions and
	// schedules, and its start is when the round began. stable also follows data and alerts, and its
	// end is when the screen must ask again.
	scheduleStable := stablePeriodAt(q.At)
	stable := stablePeriodAt(q.At)
	lit := q.checkLit(&scheduleStable)

	// A rank combines an item's priority and class; see Edition.rank. The lowest is zero.
	topRank := -1
	for _, item := range s.Items {
		c := s.evaluate(item, q)
		if c.verdict == Shown && c.item.Live.rank() > topRank {
			topRank = c.item.Live.rank()
			r.reason = c.item.Live.reason()
		}
		r.all = append(r.all, c)
	}

	for i, c := range r.all {
		outranked := c.item.Live != nil && c.item.Live.rank() < topRank
		switch {
		case c.verdict == Shown && c.yieldsTo(topRank):
			r.all[i].verdict = Outranked
		case c.verdict == Shown:
			r.shown = append(r.shown, c)
		}
		// Changes of an item that a higher rank hides anyway must not restart the round.
		if !outranked || c.item.Live.MayWarn() {
			scheduleStable.narrowTo(c.scheduleStable)
			stable.narrowTo(c.dataStable)
		}
	}
	sortByScreenOrder(r.shown, q.Screen.Order)

	stable.narrowTo(scheduleStable)
	r.since = scheduleStable.since
	r.changed = stable.since // taken before the alerts narrow the period: they count only for until
	alerts, fullScreen := s.alertsOn(q.Screen, &stable)
	r.alerts = alerts
	r.until = stable.until

	switch {
	case fullScreen > 0:
		r.reason, r.shown = Emergency, nil
	case !lit:
		r.reason, r.shown = Dark, nil
	case q.Screen.Settings.Layout == QueueAlone:
		r.reason, r.shown = QueueOnly, nil
	}
	return r
}

// yieldsTo reports whether an item of the given rank hides a candidate that could otherwise be shown.
func (c *candidate) yieldsTo(rank int) bool { return c.item.Live.rank() < rank && !c.isWarning() }

func (e *Edition) reason() Reason {
	switch {
	case e.Class == Fallback:
		return ByFallback
	case e.Priority > 0:
		return ByPriority
	case e.Class == Campaign:
		return ByCampaign
	}
	return ByList
}
