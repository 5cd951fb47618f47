package public

import (
	"fmt"
	"math"
	"slices"
	"time"

	"okienko/office/calendar"
	"okienko/office/plan"
	"okienko/office/stats"
)

// The web pages tell residents in which hours of the week a service's wait is usually short. An
// hour is called quiet only if past days show that it is notably shorter than the rest of the day,
// and not by chance.

// Quiet lists the quiet hours of the services that share one queue: the same desks, in the same
// hours.
type Quiet struct {
	Services []plan.ServiceID `json:"services"`
	Days     []QuietDay       `json:"days"` // only weekdays that have a quiet hour
}

// QuietDay lists, in order, the hours of a weekday for which there is enough data.
type QuietDay struct {
	Weekday time.Weekday `json:"weekday"`
	Hours   []QuietHour  `json:"hours"`
}

// QuietHour is the usual wait of those who come in one hour.
type QuietHour struct {
	Hour    int  `json:"hour"`
	Minutes int  `json:"minutes"`         // the mean
	Quiet   bool `json:"quiet,omitempty"` // shorter than in the rest of the day, and not by chance
}

// An hour is published only with this many days and visits behind it. It is quiet only if its mean wait is shorter
// than in the rest of the day by minQuietGain, and is at most maxQuietShare of that.
const (
	minQuietDays   = 3
	minQuietVisits = 6
	minQuietGain   = 3 * 60  // seconds
	maxQuietShare  = 2.0 / 3 // of the wait in the rest of the day
)

// QuietHours finds the quiet hours in past days. Call [QuietHours.Add] for each day, and then
// [QuietHours.Found].
type QuietHours struct {
	queues  []quietQueue
	indexOf map[plan.ServiceID]int // index into queues
}

// quietQueue is one queue with its past days.
type quietQueue struct {
	Quiet
	past []queueDay
}

// queueDay is one day of one queue.
type queueDay struct {
	weekday time.Weekday
	hours   [24]tally
}

// tally sums up visits.
type tally struct {
	visits   int
	seconds  int // the sum of their waits
	uncalled int // how many left without being called
}

func (t tally) plus(o tally) tally {
	return tally{t.visits + o.visits, t.seconds + o.seconds, t.uncalled + o.uncalled}
}

// mean returns the mean wait, in seconds.
func (t tally) mean() float64 { return float64(t.seconds) / float64(t.visits) }

// NewQuietHours returns a QuietHours for the services of p, without any days. It keeps no reference
// to the plan.
func NewQuietHours(p *plan.Plan) *QuietHours {
	q := &QuietHours{indexOf: map[plan.ServiceID]int{}}
	indexByKey := map[string]int{}

	for _, service := range p.Services {
		// Services share a queue if they have the same department, hours and desks.
		queueKey := fmt.Sprintf("%q %v", service.Department, service.Hours)
		for i, desk := range p.Desks {
			if desk.Offers(service.ID) {
				queueKey += fmt.Sprint(" ", i)
			}
		}

		i, seen := indexByKey[queueKey]
		if !seen {
			i = len(q.queues)
			indexByKey[queueKey] = i
			q.queues = append(q.queues, quietQueue{})
		}
		q.indexOf[service.ID] = i
		q.queues[i].Services = append(q.queues[i].Services, service.ID)
	}
	return q
}

// Add counts the ordinary tickets of a day. People who left without being called count with the
// time that they waited. Otherwise an hour in which people give up would look quiet.
func (q *QuietHours) Add(s *stats.Summary) {
	date, err := calendar.ParseDate(s.Date)
	if err != nil {
		return
	}

	days := make([]queueDay, len(q.queues))
	for _, v := range s.Visits {
		i, known := q.indexOf[plan.ServiceID(s.Words[v.Service])] // a visit's strings are indexes into Words
		hour, isCounted := hourOfOrdinaryTicket(s, v)

		// Flag marks a visit that a desk without a connection has reported later, so the time of its
		// call is unknown.
		gaveUp := !v.Called && (v.End == stats.Left || v.Flag)
		hasTimedCall := v.Called && !v.Flag
		if !known || !isCounted || (!gaveUp && !hasTimedCall) {
			continue
		}

		inHour := &days[i].hours[hour]
		inHour.visits++
		inHour.seconds += v.Wait
		if gaveUp {
			inHour.uncalled++
		}
	}

	for i, d := range days {
		if d != (queueDay{}) {
			d.weekday = date.Weekday()
			q.queues[i].past = append(q.queues[i].past, d)
		}
	}
}

// Found returns the queues that have a quiet hour on some weekday.
func (q *QuietHours) Found() (all []Quiet) {
	for _, quiet := range q.queues {
		for weekday := range time.Weekday(7) {
			hours := quiet.hours(weekday)
			if slices.ContainsFunc(hours, func(h QuietHour) bool { return h.Quiet }) {
				quiet.Days = append(quiet.Days, QuietDay{Weekday: weekday, Hours: hours})
			}
		}
		if quiet.Days != nil {
			all = append(all, quiet.Quiet)
		}
	}
	return all
}

// hours returns the hours of a weekday for which there is enough data.
func (q *quietQueue) hours(weekday time.Weekday) (hours []QuietHour) {
	days := slices.DeleteFunc(slices.Clone(q.past), func(d queueDay) bool { return d.weekday != weekday })
	for hour := range 24 {
		onWeekday := compareHour(days, hour)
		if len(onWeekday.gains) < minQuietDays || onWeekday.inHour.visits < minQuietVisits {
			continue
		}

		// An hour in which tickets often ran out has short waits only on easy days. So it must have
		// had tickets on two days in three, and four in five of them must have been called.
		hadTickets := 3*len(onWeekday.gains) >= 2*len(days)
		wereCalled := 5*onWeekday.inHour.uncalled <= onWeekday.inHour.visits

		// A few Mondays seldom prove anything, so the other days may confirm what Mondays show.
		isProven := onWeekday.isSignificant() || compareHour(q.past, hour).isSignificant()

		hours = append(hours, QuietHour{
			Hour:    hour,
			Minutes: int(math.Round(onWeekday.inHour.mean() / 60)),
			Quiet:   hadTickets && wereCalled && onWeekday.isNotable() && isProven,
		})
	}
	return hours
}

// comparison compares an hour with the rest of the same days, so that a bad day counts for neither.
type comparison struct {
	inHour, rest tally
	gains        []float64 // how many seconds shorter the hour's mean wait was, for each day that has both
}

// compareHour compares an hour with the rest of each of days. Days without visits in either are
// left out.
func compareHour(days []queueDay, hour int) (c comparison) {
	for i := range days {
		var rest tally
		for h, t := range days[i].hours {
			if h != hour {
				rest = rest.plus(t)
			}
		}

		if inHour := days[i].hours[hour]; inHour.visits > 0 && rest.visits > 0 {
			c.inHour = c.inHour.plus(inHour)
			c.rest = c.rest.plus(rest)
			c.gains = append(c.gains, rest.mean()-inHour.mean())
		}
	}
	return c
}

// isNotable reports whether the hour's wait is so much shorter that it is worth publishing.
func (c comparison) isNotable() bool {
	return c.inHour.mean() <= min(c.rest.mean()-minQuietGain, c.rest.mean()*maxQuietShare)
}

// criticalT has the value that Student's t exceeds by chance once in two hundred times. Its index
// is the number of days minus minQuietDays.
var criticalT = [...]float64{9.92, 5.84, 4.60, 4.03, 3.71, 3.50, 3.36, 3.25, 3.17, 3.11, 3.05, 3.01, 2.98, 2.95}

// isSignificant reports whether the gain is too steady to be chance, by a one-sided t-test: the
// mean gain must exceed its standard error criticalT times. c must have at least minQuietDays
// gains. Beyond the end of the table, its last value is used, which errs on the strict side.
func (c comparison) isSignificant() bool {
	n := float64(len(c.gains))
	mean := 0.0
	for _, gain := range c.gains {
		mean += gain / n
	}

	squares := 0.0
	for _, gain := range c.gains {
		squares += (gain - mean) * (gain - mean)
	}

	standardError := math.Sqrt(squares / (n - 1) / n)
	critical := criticalT[min(len(c.gains)-minQuietDays, len(criticalT)-1)]
	return mean > critical*standardError
}
