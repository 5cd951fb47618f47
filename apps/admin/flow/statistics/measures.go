package statistics

import (
	"strconv"

	"okienko/internal/text/phrase"
	"okienko/office/figures"
)

// measure is one column of figures.
type measure struct {
	head string // catalogue key
	unit unit
	of   func(*figures.Figures) (n int, known bool) // seconds for times, hundredths of a per cent for shares
}

// unit is the unit of a column.
type unit int

// The units.
const (
	pieces unit = iota
	minutesUnit
	hoursUnit
	percentUnit
)

// text returns the unit's label.
func (u unit) text() phrase.Text {
	switch u {
	case minutesUnit:
		return phrase.T("figures.unit.minutes")
	case hoursUnit:
		return phrase.T("figures.unit.hours")
	case percentUnit:
		return phrase.Words("%")
	}
	return phrase.Text{}
}

// digits returns the number of decimal places shown.
func (u unit) digits() int {
	if u == pieces {
		return 0
	}
	return 1
}

// rounded converts a raw value to multiples of the last decimal place shown.
func (u unit) rounded(n int) int {
	switch u {
	case minutesUnit:
		return round(10*n, 60)
	case hoursUnit:
		return round(10*n, 3600)
	case percentUnit:
		return round(n, 10)
	}
	return n
}

// round returns n/by rounded to the nearest integer, halves away from zero.
func round(n, by int) int {
	if n < 0 {
		return -round(-n, by)
	}
	return (2*n + by) / (2 * by)
}

// cell returns the measure's value for display, or an empty cell if it is unknown.
func (m measure) cell(f *figures.Figures) phrase.Cell {
	n, known := m.of(f)
	if !known {
		return phrase.Cell{}
	}
	return phrase.Decimal(m.unit.rounded(n), m.unit.digits())
}

// always wraps a count, which is always known.
func always(of func(*figures.Figures) int) func(*figures.Figures) (int, bool) {
	return func(f *figures.Figures) (int, bool) { return of(f), true }
}

// spread wraps a duration statistic, which is known if there is at least one sample.
func spread(of func(*figures.Figures) figures.Spread, value func(figures.Spread) int) func(*figures.Figures) (int, bool) {
	return func(f *figures.Figures) (int, bool) { s := of(f); return value(s), s.Count > 0 }
}

// atDesks wraps a desk statistic, which is known if a clerk was present.
func atDesks(of func(figures.Desks) int) func(*figures.Figures) (int, bool) {
	return func(f *figures.Figures) (int, bool) { return of(f.Desks), f.Desks.Present > 0 }
}

// estimated wraps a statistic on wait estimates, which is known if any were given.
func estimated(of func(figures.Estimate) int) func(*figures.Figures) (int, bool) {
	return func(f *figures.Figures) (int, bool) { return of(f.Estimate), f.Estimate.Count > 0 }
}

// share returns part/whole in hundredths of a per cent.
func share(part, whole int) int {
	if whole == 0 {
		return 0
	}
	return round(10_000*part, whole)
}

func wait(f *figures.Figures) figures.Spread    { return f.Wait }
func way(f *figures.Figures) figures.Spread     { return f.Way }
func serving(f *figures.Figures) figures.Spread { return f.Serving }
func parked(f *figures.Figures) figures.Spread  { return f.Parked }
func stay(f *figures.Figures) figures.Spread    { return f.Stay }

func meanOf(s figures.Spread) int    { return s.Mean }
func medianOf(s figures.Spread) int  { return s.Median }
func ninthOf(s figures.Spread) int   { return s.Ninetieth }
func longestOf(s figures.Spread) int { return s.Longest }
func countOf(s figures.Spread) int   { return s.Count }

// The measures.
var (
	issued     = measure{"figures.issued", pieces, always(func(f *figures.Figures) int { return f.Issued })}
	servedOnes = measure{"figures.people", pieces, always(func(f *figures.Figures) int { return f.People })}
	visits     = measure{"figures.visits", pieces, always(func(f *figures.Figures) int { return f.Visits })}
	served     = measure{"figures.served", pieces, always(func(f *figures.Figures) int { return f.Served })}
	missed     = measure{"figures.missed", pieces, always(func(f *figures.Figures) int { return f.Missed })}
	cancelled  = measure{"figures.cancelled", pieces, always(func(f *figures.Figures) int { return f.Cancelled })}
	gone       = measure{"figures.left", pieces, always(func(f *figures.Figures) int { return f.Left })}
	moved      = measure{"figures.moved", pieces, always(func(f *figures.Figures) int { return f.Moved })}
	goingOn    = measure{"figures.open", pieces, always(func(f *figures.Figures) int { return f.Open })}
	flagged    = measure{"figures.flagged", pieces, always(func(f *figures.Figures) int { return f.Flagged })}
	fromCall   = measure{"figures.from_call", pieces, always(func(f *figures.Figures) int { return f.FromCall })}
	overtaken  = measure{"figures.overtaken", pieces, always(func(f *figures.Figures) int { return f.Counts.Overtaken })}

	done        = measure{"figures.done", pieces, always(func(f *figures.Figures) int { return f.Done })}
	notPossible = measure{"figures.not_possible", pieces, always(func(f *figures.Figures) int { return f.NotPossible })}
	notRecorded = measure{"figures.not_recorded", pieces, always(func(f *figures.Figures) int { return f.NotRecorded() })}
	didServices = measure{"figures.did_services", pieces, always(func(f *figures.Figures) int { return f.Services })}

	booked   = measure{"figures.appointments", pieces, always(func(f *figures.Figures) int { return f.Appointments() })}
	onTime   = measure{"figures.on_time", pieces, always(func(f *figures.Figures) int { return f.OnTime })}
	cameLate = measure{"figures.came_late", pieces, always(func(f *figures.Figures) int { return f.Late })}
	noShows  = measure{"figures.no_shows", pieces, always(func(f *figures.Figures) int { return f.NoShows })}

	waitMean    = measure{"figures.wait_mean", minutesUnit, spread(wait, meanOf)}
	waitMedian  = measure{"figures.wait_median", minutesUnit, spread(wait, medianOf)}
	waitNinth   = measure{"figures.wait_ninetieth", minutesUnit, spread(wait, ninthOf)}
	waitLongest = measure{"figures.wait_longest", minutesUnit, spread(wait, longestOf)}
	longestOver = measure{"figures.longest_over", minutesUnit, func(f *figures.Figures) (int, bool) { return f.LongestOver, f.Counts.Overtaken > 0 }}

	servingMean    = measure{"figures.serving_mean", minutesUnit, spread(serving, meanOf)}
	servingMedian  = measure{"figures.serving_median", minutesUnit, spread(serving, medianOf)}
	servingNinth   = measure{"figures.serving_ninetieth", minutesUnit, spread(serving, ninthOf)}
	servingLongest = measure{"figures.serving_longest", minutesUnit, spread(serving, longestOf)}
	wayMean        = measure{"figures.way_mean", minutesUnit, spread(way, meanOf)}
	wayNinth       = measure{"figures.way_ninetieth", minutesUnit, spread(way, ninthOf)}
	parkedCount    = measure{"figures.parked_count", pieces, spread(parked, countOf)}
	parkedMean     = measure{"figures.parked_mean", minutesUnit, spread(parked, meanOf)}
	stayMean       = measure{"figures.stay_mean", minutesUnit, spread(stay, meanOf)}
	stayNinth      = measure{"figures.stay_ninetieth", minutesUnit, spread(stay, ninthOf)}

	deskPresent = measure{"figures.desk_present", hoursUnit, atDesks(func(d figures.Desks) int { return d.Present })}
	deskBusy    = measure{"figures.desk_busy", hoursUnit, atDesks(func(d figures.Desks) int { return d.Busy })}
	deskIdle    = measure{"figures.desk_idle", hoursUnit, atDesks(func(d figures.Desks) int { return d.Idle })}
	deskEmpty   = measure{"figures.desk_empty", hoursUnit, atDesks(func(d figures.Desks) int { return d.Empty })}
	deskBreak   = measure{"figures.desk_break", hoursUnit, atDesks(func(d figures.Desks) int { return d.Break })}

	told       = measure{"figures.told", pieces, estimated(func(e figures.Estimate) int { return e.Count })}
	toldError  = measure{"figures.told_error", minutesUnit, estimated(func(e figures.Estimate) int { return e.Error })}
	toldBias   = measure{"figures.told_bias", minutesUnit, estimated(func(e figures.Estimate) int { return e.Bias })}
	toldWithin = measure{"figures.told_within", percentUnit, estimated(func(e figures.Estimate) int { return share(e.Within, e.Count) })}
	toldUnder  = measure{"figures.told_under", percentUnit, estimated(func(e figures.Estimate) int { return share(e.Under, e.Count) })}
	toldIn     = measure{"figures.told_covered", percentUnit, estimated(func(e figures.Estimate) int { return share(e.Covered, e.Count) })}
)

// allMeasures are the columns of exported files.
var allMeasures = []measure{
	issued, servedOnes, visits, served, missed, cancelled, gone, moved, goingOn, flagged, done, notPossible, notRecorded, didServices, overtaken, longestOver,
	waitMean, waitMedian, waitNinth, waitLongest, wayMean, wayNinth,
	servingMean, servingMedian, servingNinth, servingLongest, parkedCount, parkedMean, stayMean, stayNinth,
	deskPresent, deskBusy, deskIdle, deskEmpty, deskBreak, told, toldError, toldBias, toldWithin, toldUnder, toldIn,
	booked, onTime, cameLate, noShows, fromCall,
}

// topic defines one page of figures: its columns, and which of them are charted.
type topic struct {
	name    string // catalogue key
	title   string // of its chart
	columns []measure
	drawn   []measure
}

// topics lists the topics in display order. The queue-length topic has its own rows.
var topics = []topic{
	{"figures.topic.people", "figures.chart.people", []measure{issued, servedOnes, missed, cancelled, gone}, []measure{servedOnes, issued}},
	{"figures.topic.outcome", "figures.chart.outcome", []measure{served, done, notPossible, notRecorded, didServices}, []measure{done, served}},
	{"figures.topic.waiting", "figures.chart.waiting", []measure{waitMean, waitMedian, waitNinth, waitLongest}, []measure{waitMedian, waitNinth}},
	{"figures.topic.serving", "figures.chart.serving", []measure{servingMean, servingNinth, wayMean, parkedMean, stayMean}, []measure{servingMean, servingNinth}},
	{"figures.topic.desks", "figures.chart.desks", []measure{deskPresent, deskBusy, deskIdle, deskEmpty, deskBreak}, []measure{deskBusy, deskPresent}},
	{"figures.topic.queue", "figures.chart.queue", nil, nil},
	{"figures.topic.estimate", "figures.chart.estimate", []measure{toldError, toldBias, toldWithin, toldUnder, toldIn}, []measure{toldWithin}},
	{"figures.topic.appointments", "figures.chart.appointments", []measure{booked, onTime, cameLate, noShows}, []measure{noShows, booked}},
}

// countedFromCall says how many of the serving times include the way to the desk.
func countedFromCall(all *figures.Figures) phrase.Text {
	return phrase.T("figures.from_call_note", "Some", strconv.Itoa(all.FromCall), "All", strconv.Itoa(all.Serving.Count))
}

// servingTopic is the index in topics of the serving times.
const servingTopic = 3

// queueTopic is the index in topics of the queue length over the day.
const queueTopic = 5

// appointmentsTopic is the index in topics of the appointments.
const appointmentsTopic = 7
