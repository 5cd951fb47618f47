package stats

import (
	"strconv"
	"time"

	"okienko/office/history"
	"okienko/office/plan"
	"okienko/office/queue"
)

// builder makes the summary of one day. Each step of [Summarize] is one of its methods.
type builder struct {
	summary  Summary
	zone     *time.Location
	midnight time.Time      // midnight on the date, in UTC
	now      queue.Moment   // whatever is still in progress is counted up to this moment
	opens    queue.Moment   // when the day opened
	words    map[string]int // index of each string in Summary.Words

	departmentOf map[plan.ServiceID]int // each service's department, as an index into Summary.Words
	desks        map[plan.DeskID]queue.ArrangedDesk
	legs         map[queue.TicketID][]legIndex // filled by addTicket, for findOvertakings
	untimed      []stay                        // filled by addTicket, for discountUntimed
}

// legIndex links one leg of a ticket to its index in Summary.Visits.
type legIndex struct {
	began     queue.Moment
	reference queue.Moment
	visit     int
}

// newBuilder starts a summary with the names of the day's departments, services and desks.
func newBuilder(d history.Day, zone *time.Location, now queue.Moment) *builder {
	midnight, _ := time.Parse(time.DateOnly, d.Date) // zero for an invalid date
	b := &builder{
		summary:      Summary{Date: d.Date, Words: []string{""}},
		zone:         zone,
		midnight:     midnight,
		now:          now,
		opens:        d.Opens,
		words:        map[string]int{"": 0},
		departmentOf: make(map[plan.ServiceID]int),
		desks:        make(map[plan.DeskID]queue.ArrangedDesk),
		legs:         make(map[queue.TicketID][]legIndex, len(d.Tickets)),
	}

	for _, v := range d.Arranged.Departments {
		b.summary.Departments = append(b.summary.Departments, b.nameOf(string(v.ID), v.Name.Main()))
	}
	for _, v := range d.Arranged.Services {
		b.summary.Services = append(b.summary.Services, b.nameOf(string(v.ID), v.Name.Main()))
		b.departmentOf[v.ID] = b.wordIndex(string(v.Department))
	}
	for _, v := range d.Arranged.Desks {
		b.summary.Desks = append(b.summary.Desks, b.nameOf(string(v.ID), strconv.Itoa(v.Number)))
		b.desks[v.ID] = v
	}
	return b
}

// wordIndex returns the index of s in Summary.Words, adding it if necessary.
func (b *builder) wordIndex(s string) int {
	i, known := b.words[s]
	if !known {
		i = len(b.summary.Words)
		b.words[s] = i
		b.summary.Words = append(b.summary.Words, s)
	}
	return i
}

func (b *builder) nameOf(id, name string) Name {
	return Name{ID: b.wordIndex(id), Name: b.wordIndex(name)}
}

// secondOfDay returns m as wall-clock seconds since midnight of the business day. It is negative for
// the start of a ticket that waited overnight.
func (b *builder) secondOfDay(m queue.Moment) int {
	at := m.Time().In(b.zone)
	day := time.Date(at.Year(), at.Month(), at.Day(), 0, 0, 0, 0, time.UTC)
	return int(day.Sub(b.midnight)/time.Second) + at.Hour()*3600 + at.Minute()*60 + at.Second()
}
