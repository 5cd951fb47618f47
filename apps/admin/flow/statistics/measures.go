package statistics

import (
	"slices"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/screen"
	"okienko/office/stats"
)

// The measures of time are: wait (until the call), way (from the call until the visit begins),
// serving (the visit), parked (a visit that was set aside) and stay (all the time spent in the
// office). Each measure is built from one of the wrappers below, which decides when its value
// counts as known.

// measure is one column of figures, such as the mean wait. A measure is unknown if the office does
// not record it or had no case of it. Tables leave out the measures that are unknown in their
// total.
type measure struct {
	id   string // the last part of its catalogue keys
	unit unit
	of   func(*stats.Figures) (n int, known bool) // seconds for times, hundredths of a per cent for shares
}

func (m measure) header() phrase.Text { return phrase.T("figures.head." + m.id) }

func (m measure) column() screen.Column {
	return screen.Column{Header: m.header(), Unit: m.unit.brief()}
}

// cell returns the measure's value, or an empty cell if it is unknown or not recorded.
func (m measure) cell(f *stats.Figures) phrase.Cell {
	n, known := m.of(f)
	if !known {
		return phrase.Cell{}
	}
	return phrase.DecimalCell(m.unit.rounded(n), m.unit.digits())
}

// rowCell is like cell, for a row under a total. A row that has no outcomes still shows how many were
// not recorded, so that the column adds up.
func (m measure) rowCell(f *stats.Figures) phrase.Cell {
	if n, _ := m.of(f); m.id == notRecorded.id && n > 0 {
		return phrase.CountCell(n)
	}
	return m.cell(f)
}

// csvCell is like cell, for the CSV file. There a count that is not recorded is still a number, except in
// two columns that programs expect to be empty.
func (m measure) csvCell(f *stats.Figures) phrase.Cell {
	n, _ := m.of(f)
	if m.unit == countUnit && m.id != parkedCount.id && m.id != estimateCount.id {
		return phrase.CountCell(n)
	}
	return m.cell(f)
}

// chartValue is like cell, for a chart.
func (m measure) chartValue(f *stats.Figures) int {
	if n, known := m.of(f); known {
		return m.unit.rounded(n)
	}
	return screen.NoValue
}

// recordedIn returns the measures whose value is known in f.
func recordedIn(f *stats.Figures, all []measure) []measure {
	return slices.DeleteFunc(slices.Clone(all), func(m measure) bool { return m.cell(f).Kind == phrase.KindEmpty })
}

// ifAny wraps a count of something that not every office does. It is known if it is positive.
func ifAny(of func(*stats.Figures) int) func(*stats.Figures) (int, bool) {
	return func(f *stats.Figures) (int, bool) { return of(f), of(f) > 0 }
}

// ofOutcomes wraps a count that is known where clerks record outcomes.
func ofOutcomes(of func(*stats.Figures) int) func(*stats.Figures) (int, bool) {
	return func(f *stats.Figures) (int, bool) { return of(f), f.Done+f.NotPossible > 0 }
}

// ofBookings wraps a count that is known where there were appointments.
func ofBookings(of func(*stats.Figures) int) func(*stats.Figures) (int, bool) {
	return func(f *stats.Figures) (int, bool) { return of(f), f.Appointments() > 0 }
}

// always wraps a count, which is always known.
func always(of func(*stats.Figures) int) func(*stats.Figures) (int, bool) {
	return func(f *stats.Figures) (int, bool) { return of(f), true }
}

// spread wraps a duration statistic, which is known if there is at least one sample.
func spread(of func(*stats.Figures) stats.Spread, value func(stats.Spread) int) func(*stats.Figures) (int, bool) {
	return func(f *stats.Figures) (int, bool) {
		s := of(f)
		return value(s), s.Count > 0
	}
}

// atDesks wraps a desk statistic, which is known if a clerk was present.
func atDesks(of func(stats.Desks) int) func(*stats.Figures) (int, bool) {
	return func(f *stats.Figures) (int, bool) { return of(f.Desks), f.Desks.Present > 0 }
}

// estimated wraps a statistic on wait estimates, which is known if any were given.
func estimated(of func(stats.Estimate) int) func(*stats.Figures) (int, bool) {
	return func(f *stats.Figures) (int, bool) { return of(f.Estimate), f.Estimate.Count > 0 }
}

// share returns part/whole in hundredths of a per cent.
func share(part, whole int) int {
	if whole == 0 {
		return 0
	}
	return round(10_000*part, whole)
}

func wait(f *stats.Figures) stats.Spread    { return f.Wait }
func way(f *stats.Figures) stats.Spread     { return f.Way }
func serving(f *stats.Figures) stats.Spread { return f.Serving }
func parked(f *stats.Figures) stats.Spread  { return f.Parked }
func stay(f *stats.Figures) stats.Spread    { return f.Stay }

func meanOf(s stats.Spread) int      { return s.Mean }
func medianOf(s stats.Spread) int    { return s.Median }
func ninetiethOf(s stats.Spread) int { return s.Ninetieth }
func longestOf(s stats.Spread) int   { return s.Longest }
func countOf(s stats.Spread) int     { return s.Count }

// The measures.
var (
	issued       = measure{"issued", countUnit, always(func(f *stats.Figures) int { return f.Issued })}
	peopleServed = measure{"people", countUnit, always(func(f *stats.Figures) int { return f.People })}
	visits       = measure{"visits", countUnit, always(func(f *stats.Figures) int { return f.Visits })}
	served       = measure{"served", countUnit, always(func(f *stats.Figures) int { return f.Served })}
	missed       = measure{"missed", countUnit, always(func(f *stats.Figures) int { return f.Missed })}
	cancelled    = measure{"cancelled", countUnit, always(func(f *stats.Figures) int { return f.Cancelled })}
	leftQueue    = measure{"left", countUnit, always(func(f *stats.Figures) int { return f.Left })}
	unserved     = measure{"unserved", countUnit, always(func(f *stats.Figures) int { return f.Missed + f.Left })}
	moved        = measure{"moved", countUnit, always(func(f *stats.Figures) int { return f.Moved })}
	stillOpen    = measure{"open", countUnit, ifAny(func(f *stats.Figures) int { return f.Open })}
	flagged      = measure{"flagged", countUnit, ifAny(func(f *stats.Figures) int { return f.Flagged })}
	fromCall     = measure{"from_call", countUnit, ifAny(func(f *stats.Figures) int { return f.FromCall })}
	overtaken    = measure{"overtaken", countUnit, always(func(f *stats.Figures) int { return f.Counts.Overtaken })}

	done         = measure{"done", countUnit, ofOutcomes(func(f *stats.Figures) int { return f.Done })}
	notPossible  = measure{"not_possible", countUnit, ofOutcomes(func(f *stats.Figures) int { return f.NotPossible })}
	notRecorded  = measure{"not_recorded", countUnit, ofOutcomes(func(f *stats.Figures) int { return f.NotRecorded() })}
	servicesDone = measure{"did_services", countUnit, ifAny(func(f *stats.Figures) int { return f.Services })}

	booked   = measure{"appointments", countUnit, ofBookings(func(f *stats.Figures) int { return f.Appointments() })}
	onTime   = measure{"on_time", countUnit, ofBookings(func(f *stats.Figures) int { return f.OnTime })}
	cameLate = measure{"came_late", countUnit, ofBookings(func(f *stats.Figures) int { return f.Late })}
	noShows  = measure{"no_shows", countUnit, ofBookings(func(f *stats.Figures) int { return f.NoShows })}

	waitMean      = measure{"wait_mean", minutesUnit, spread(wait, meanOf)}
	waitMedian    = measure{"wait_median", minutesUnit, spread(wait, medianOf)}
	waitNinetieth = measure{"wait_ninetieth", minutesUnit, spread(wait, ninetiethOf)}
	waitLongest   = measure{"wait_longest", minutesUnit, spread(wait, longestOf)}
	longestOver   = measure{"longest_over", minutesUnit, func(f *stats.Figures) (int, bool) { return f.LongestOver, f.Counts.Overtaken > 0 }}

	servingMean      = measure{"serving_mean", minutesUnit, spread(serving, meanOf)}
	servingMedian    = measure{"serving_median", minutesUnit, spread(serving, medianOf)}
	servingNinetieth = measure{"serving_ninetieth", minutesUnit, spread(serving, ninetiethOf)}
	servingLongest   = measure{"serving_longest", minutesUnit, spread(serving, longestOf)}
	wayMean          = measure{"way_mean", minutesUnit, spread(way, meanOf)}
	wayNinetieth     = measure{"way_ninetieth", minutesUnit, spread(way, ninetiethOf)}
	parkedCount      = measure{"parked_count", countUnit, spread(parked, countOf)}
	parkedMean       = measure{"parked_mean", minutesUnit, spread(parked, meanOf)}
	stayMean         = measure{"stay_mean", minutesUnit, spread(stay, meanOf)}
	stayNinetieth    = measure{"stay_ninetieth", minutesUnit, spread(stay, ninetiethOf)}

	deskPresent = measure{"desk_present", hoursUnit, atDesks(func(d stats.Desks) int { return d.Present })}
	deskBusy    = measure{"desk_busy", hoursUnit, atDesks(func(d stats.Desks) int { return d.Busy })}
	deskIdle    = measure{"desk_idle", hoursUnit, atDesks(func(d stats.Desks) int { return d.Idle })}
	deskEmpty   = measure{"desk_empty", hoursUnit, atDesks(func(d stats.Desks) int { return d.Empty })}
	deskBreak   = measure{"desk_break", hoursUnit, atDesks(func(d stats.Desks) int { return d.Break })}

	estimateCount   = measure{"told", countUnit, estimated(func(e stats.Estimate) int { return e.Count })}
	estimateError   = measure{"told_error", minutesUnit, estimated(func(e stats.Estimate) int { return e.Error })}
	estimateBias    = measure{"told_bias", minutesUnit, estimated(func(e stats.Estimate) int { return e.Bias })}
	estimateWithin  = measure{"told_within", percentUnit, estimated(func(e stats.Estimate) int { return share(e.Within, e.Count) })}
	estimateUnder   = measure{"told_under", percentUnit, estimated(func(e stats.Estimate) int { return share(e.Under, e.Count) })}
	estimateCovered = measure{"told_covered", percentUnit, estimated(func(e stats.Estimate) int { return share(e.Covered, e.Count) })}
)

// The lengths of the queue have only names here: their values are not in stats.Figures.
var queueMean, queueMax = measure{id: "queue_mean"}, measure{id: "queue_most"}

// allMeasures are the columns of the CSV file, in the order that programs expect.
var allMeasures = []measure{
	issued, peopleServed, visits, served, missed, cancelled, leftQueue, moved, stillOpen, flagged,
	done, notPossible, notRecorded, servicesDone, overtaken, longestOver,
	waitMean, waitMedian, waitNinetieth, waitLongest, wayMean, wayNinetieth,
	servingMean, servingMedian, servingNinetieth, servingLongest, parkedCount, parkedMean, stayMean, stayNinetieth,
	deskPresent, deskBusy, deskIdle, deskEmpty, deskBreak, estimateCount, estimateError, estimateBias, estimateWithin, estimateUnder, estimateCovered,
	booked, onTime, cameLate, noShows, fromCall,
}
