// Package realqueues reads two public records of real queues and replays them as days of an office, so
// that the forecast and the rehearsal can be measured on what really happened.
//
//	queues, err := realqueues.Read(folder)
//	days, err := queues[0].Replay(realqueues.Options{})
//
// The records are not ours to pass on, so they are not in the repository.
// test/bench/forecastaccuracy/README.md says where they are published and whom to credit.
package realqueues

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"okienko/office/plan"
)

// Flag is the usage of the -records flag of the commands that read the records.
const Flag = "a `folder` with the records of real queues: base.xlsx, january.txt, february.txt and so on"

// Queue is the record of one real queue.
type Queue struct {
	Name  string
	Hours time.Duration // for which people arrive each day
	Days  []Recorded
}

// Recorded is one day of a record.
type Recorded struct {
	Date   time.Time // its midnight, in UTC
	Visits []Visit   // in order of arrival
}

// Visit is one customer. Times count from the day's opening.
type Visit struct {
	Arrived time.Duration
	Called  time.Duration // or gave up
	Ended   time.Duration
	Desk    int // from 1, in order of first use; 0 if the customer gave up
	Service plan.ServiceID
}

// Read returns the queues whose files are in folder: the counters, the bank in February and March,
// and the bank in the other months, which are kept apart to check what was tuned on the first two.
func Read(folder string) ([]Queue, error) {
	var queues []Queue
	for _, source := range []struct {
		period
		read func() ([]row, error)
	}{
		{counterHours, func() ([]row, error) { return readCounters(folder) }},
		{bankHours("bank"), func() ([]row, error) { return readBank(folder, true) }},
		{bankHours("bank, other months"), func() ([]row, error) { return readBank(folder, false) }},
	} {
		rows, err := source.read()
		if err != nil {
			return nil, err
		}
		if q := source.queue(rows); len(q.Days) > 0 {
			queues = append(queues, q)
		}
	}

	if len(queues) == 0 {
		return nil, fmt.Errorf("%s holds no records: it needs %s, or the bank's months, such as march.txt", folder, countersFile)
	}
	return queues, nil
}

// row is one customer, as read from a record.
type row struct {
	arrived      time.Time
	wait, length time.Duration
	desk         string // empty if they gave up
	service      string
}

// period is the part of a record that resembles an office's week.
type period struct {
	name     string
	from, to time.Duration // since midnight
	weekend  [2]time.Weekday
	stretch  time.Duration // multiplies all times
}

// queue divides the rows that lie in the period into days.
func (p period) queue(rows []row) Queue {
	slices.SortStableFunc(rows, func(a, b row) int { return cmp.Compare(a.arrived.Unix(), b.arrived.Unix()) })
	q := Queue{Name: p.name, Hours: (p.to - p.from) * p.stretch}
	desks := map[string]int{"": 0} // their numbers, by their names in the record

	for _, r := range rows {
		date := r.arrived.Truncate(24 * time.Hour)
		clock := r.arrived.Sub(date)
		if clock < p.from || clock >= p.to || slices.Contains(p.weekend[:], date.Weekday()) {
			continue
		}

		if _, known := desks[r.desk]; !known {
			desks[r.desk] = len(desks)
		}
		if len(q.Days) == 0 || !q.Days[len(q.Days)-1].Date.Equal(date) {
			q.Days = append(q.Days, Recorded{Date: date})
		}

		day := &q.Days[len(q.Days)-1]
		arrived := clock - p.from
		day.Visits = append(day.Visits, Visit{
			Arrived: arrived * p.stretch,
			Called:  (arrived + r.wait) * p.stretch,
			Ended:   (arrived + r.wait + r.length) * p.stretch,
			Desk:    desks[r.desk],
			Service: plan.ServiceID(strings.ToLower(r.service)),
		})
	}
	return q
}

// columns finds the cells of a table by the names in its first row.
type columns map[string]int

func columnsOf(head []string, needed ...string) (columns, error) {
	c := columns{}
	for _, name := range needed {
		c[name] = slices.Index(head, name)
		if c[name] < 0 {
			return nil, fmt.Errorf("the first row names no column %q: use the file as it was published", name)
		}
	}
	return c, nil
}

func (c columns) cell(cells []string, name string) string {
	if c[name] >= len(cells) {
		return ""
	}
	return strings.TrimSpace(cells[c[name]])
}
