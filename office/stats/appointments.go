package stats

import (
	"okienko/office/history"
	"okienko/office/plan"
	"okienko/office/queue"
)

// Appointment is a booked visit, and whether it was kept.
type Appointment struct {
	Service, Department, Source int // indexes into Summary.Words
	Hour                        int // the hour of the booked time
	Turnout                     Turnout
}

// Turnout is whether and when the holder of an appointment came.
type Turnout uint8

// The possible turnouts.
const (
	OnTime Turnout = iota
	Late           // came too late, and so waited from the arrival
	NoShow
	turnoutCount
)

// addAppointments adds the day's appointments to the summary, whether they were kept or not.
func (b *builder) addAppointments(d history.Day) {
	add := func(service plan.ServiceID, source queue.Source, booked queue.Moment, turnout Turnout) {
		b.summary.Appointments = append(b.summary.Appointments, Appointment{
			Service:    b.wordIndex(string(service)),
			Department: b.departmentOf[service],
			Source:     b.wordIndex(string(source)),
			Hour:       max(0, b.secondOfDay(booked)/3600) % 24,
			Turnout:    turnout,
		})
	}

	for i := range d.Tickets {
		t := &d.Tickets[i]
		if t.Booked == 0 || len(t.Legs) == 0 {
			continue
		}

		join, isJoined := lastJoin(t)
		// Whoever checks in too late gets a ticket that waits from the arrival, and not from the booked time.
		lostBookedTime := t.Issued > t.Booked && t.Class != queue.Booked && t.Legs[0].Reference != t.Booked
		switch {
		case isJoined && join.Reason == queue.JoinedLate:
			add(join.To.Service, queue.FromBooking, t.Booked, Late)
		case isJoined:
			add(join.To.Service, queue.FromBooking, t.Booked, OnTime)
		case lostBookedTime:
			add(t.Legs[0].Service, t.Source, t.Booked, Late)
		default:
			add(t.Legs[0].Service, t.Source, t.Booked, OnTime)
		}
	}

	for _, a := range d.NoShows {
		add(a.Service, queue.FromBooking, a.Booked, NoShow)
	}
}

// lastJoin returns the last move by which staff joined a plain ticket to its holder's appointment,
// or false if there is none that still counts.
func lastJoin(t *history.Ticket) (join queue.Move, found bool) {
	for i, isVoid := range queue.VoidMoves(t.Moves) {
		if m := t.Moves[i]; !isVoid && m.What == queue.AppointmentJoined && m.To != nil {
			join = m
			found = true
		}
	}
	return join, found
}

// rowOfAppointment returns the row for an appointment, or nil if there is none.
func (d *dayFold) rowOfAppointment(a Appointment) *Tally {
	switch d.fold.query.By {
	case ByDepartment:
		return d.rowOfWord(a.Department)
	case ByService:
		return d.rowOfWord(a.Service)
	case BySource:
		return d.rowOfWord(a.Source)
	case ByHour:
		return d.rowOfHour(a.Hour)
	}
	return d.wholeDayRow
}

// Appointment adds an appointment.
func (t *Tally) Appointment(a Appointment) {
	switch a.Turnout {
	case OnTime:
		t.counts.OnTime++
	case Late:
		t.counts.Late++
	default:
		t.counts.NoShows++
	}
}

// Appointments returns the number of appointments, kept or not.
func (c Counts) Appointments() int { return c.OnTime + c.Late + c.NoShows }
