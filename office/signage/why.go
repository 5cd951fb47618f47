package signage

import (
	"slices"
	"time"

	"okienko/office/queue"
)

// An item is tested for a screen and a moment in [State.verdict]. [State.What] uses the verdicts to
// select items, and [State.Why] shows them to an editor who wonders why an item does not appear.
//
// A stablePeriod contains the moment that is tested, and the period around it in which the result
// stays the same. Its checkPassed method reports whether a time has been reached (zero never is),
// and cuts the period at that time; narrowAt only cuts it. The period tells a screen when to ask again.

// Verdict says whether an item takes its turn on a screen, or the first reason why it does not.
type Verdict string

// The verdicts.
const (
	Shown        Verdict = "shown"
	NotPublished Verdict = "not_published"
	OtherScreens Verdict = "other_screens"
	ConsentEnded Verdict = "consent_ended"
	NotYet       Verdict = "not_yet"
	Expired      Verdict = "expired"
	Excluded     Verdict = "excluded" // this date is left out
	OtherDay     Verdict = "other_day"
	DayOff       Verdict = "day_off"
	OtherHours   Verdict = "other_hours"
	NoData       Verdict = "no_data" // its warnings are over, or its source has nothing fresh
	FileMissing  Verdict = "file_missing"
	Outranked    Verdict = "outranked" // an item of a higher rank is on
	Covered      Verdict = "covered"   // the screen is dark, or shows an emergency or only the queue
)

// candidate is an item that has been tested for a screen and a moment.
type candidate struct {
	item           Item
	verdict        Verdict
	scheduleStable stablePeriod // the period in which its edition and its schedule's verdict stay the same
	dataStable     stablePeriod // the period in which its data stay the same
	data           Data         // what it shows, from its source or typed in
	credit         Credit
	hasExtraTurns  bool // it gets extra turns in the round
	isCancelled    bool // as a whole, for good or for this day
	asTable        bool // its chart is shown as a table
}

// evaluate returns an item as a candidate for the query's screen. It does not compare the item's
// rank with other items.
func (s *State) evaluate(item Item, q Query) candidate {
	c := candidate{item: item.On(q.Screen), scheduleStable: stablePeriodAt(q.At), dataStable: stablePeriodAt(q.At)}
	c.verdict = s.verdict(&c, q)
	c.hasExtraTurns = c.verdict == Shown && c.isFrequent(q)
	return c
}

// verdict returns the first reason why an item is not shown, or Shown. It also fills in the candidate's data and
// periods.
func (s *State) verdict(c *candidate, q Query) Verdict {
	edition := c.item.Live
	stable := &c.scheduleStable
	wasPublishedHere := c.item.Before != nil && c.item.Before.PublishedOn(q.Screen)
	isPublishedHere := edition != nil && edition.Audience.Includes(q.Screen)

	// Switched is when the item's published editions last changed. The period begins no earlier
	// than that, if the item is on this screen or the last change took it away.
	if wasPublishedHere || isPublishedHere {
		stable.narrowAt(c.item.Switched)
	}
	switch {
	case edition == nil:
		return NotPublished
	case !isPublishedHere:
		return OtherScreens
	}

	// Each check also narrows the period in which the verdict holds, so their order matters.
	hasConsentEnded := stable.checkPassed(edition.Consent.Until)
	if hasConsentEnded {
		return ConsentEnded
	}
	isOver := stable.checkPassed(c.item.End(edition))
	if isOver {
		return Expired
	}
	if v := edition.Schedule.verdict(&q, stable); v != Shown {
		return v
	}

	hasData := s.fillData(c, q.Zone)
	if !hasData {
		return NoData
	}
	if q.Has != nil {
		isMissing := func(f File) bool { return !q.Has(f) }
		waitsForFiles := edition.Content.Kind != Outage // an outage is urgent, so its words are shown without its pictures
		if waitsForFiles && slices.ContainsFunc(edition.Content.Files(), isMissing) {
			return FileMissing
		}
		c.data = c.data.WithPhotographs(q.Has)
	}
	return Shown
}

// fillData sets the candidate's data: the data of its source while they are fresh, or else the data
// that were typed in. It also sets the credit and what is cancelled. It reports whether there is
// anything to show.
func (s *State) fillData(c *candidate, zone *time.Location) (found bool) {
	content := c.item.Live.Content
	stable := &c.dataStable
	c.isCancelled = c.item.checkCancelled(c.item.Live, stable)
	// Whichever data are found below, their cancelled rows are marked.
	defer func() { c.data.Events = c.item.Cancelled.marked(c.data.Events) }()

	source, hasSource := s.Source(content.Source)
	if hasSource {
		stable.narrowAt(source.Changed)
	}
	if hasSource && source.Answered != 0 {
		isStale := stable.checkPassed(source.Answered.Add(formats[source.Format].lasts))
		if !isStale {
			recent := source.Data.recent(content.NewsDays, stable).withoutStaleStories(zone, stable)
			c.data, found = recent.current(content.Kind, hasSource, stable)
			c.asTable = found && content.Kind == Chart && source.Reshaped()
			if c.asTable {
				c.data.Table = c.data.Table.withSeenRoles(source.SeenShape)
			}
		}
	}

	if !found {
		c.data, found = content.Data.current(content.Kind, hasSource, stable)
		if found || !hasSource || content.Kind != Warnings {
			return found
		}
	}
	// Either the source's data are shown, or its list of warnings is empty. Such a list still gets a slide, since
	// "there are none" and "we could not ask" are both worth saying.
	c.credit = source.credit(stable)
	return true
}

// Explanation says why a screen shows what it does.
type Explanation struct {
	Reason Reason
	Items  []ItemVerdict // of all items, in the state's order
}

// ItemVerdict is the verdict on one item.
type ItemVerdict struct {
	Item    ItemID
	Verdict Verdict
}

// Why explains the answer of What.
func (s *State) Why(q Query) Explanation {
	r := s.rotation(q)
	e := Explanation{Reason: r.reason}
	if q.Calling && r.reason != Emergency {
		e.Reason = Call
	}

	for _, c := range r.all {
		if c.verdict == Shown && len(r.shown) == 0 { // rotation empties shown if the screen has no room for items
			c.verdict = Covered
		}
		e.Items = append(e.Items, ItemVerdict{c.item.ID, c.verdict})
	}
	return e
}

// Period is a time in which the same items take turns on a screen.
type Period struct {
	From, Until queue.Moment
	Reason      Reason
	Items       []ItemID
}

// Timeline returns which items a screen shows from q.At up to until, as periods without gaps.
func (s *State) Timeline(q Query, until queue.Moment) []Period {
	relevant := State{Items: s.upcomingItems(q.Screen, q.At), Sources: s.Sources, Alerts: s.Alerts}
	var periods []Period
	for q.At < until {
		r := relevant.rotation(q)
		p := Period{From: q.At, Until: min(r.until, until), Reason: r.reason}
		for _, c := range r.shown {
			p.Items = append(p.Items, c.item.ID)
		}

		last := len(periods) - 1
		continuesLast := last >= 0 && periods[last].Reason == p.Reason && slices.Equal(periods[last].Items, p.Items)
		if continuesLast {
			periods[last].Until = p.Until
		} else {
			periods = append(periods, p)
		}
		q.At = p.Until // always later than q.At, so the loop ends
	}
	return periods
}
