package stats

import (
	"slices"
	"sort"
	"time"

	"okienko/office/history"
	"okienko/office/plan"
	"okienko/office/queue"
)

// This file divides each clerk's time at a desk into four kinds: busy with a ticket, on a break,
// idle while somebody waits, and free with an empty queue. If several apply, the first of them
// counts.

type interval struct{ from, to queue.Moment }

// addPresence records the clerks' activity at their desks, per hour, within opening hours. A day
// whose names were erased has no attendances, but stores the sums for each desk in DeskHours.
func (b *builder) addPresence(d history.Day) {
	for _, h := range d.DeskHours {
		b.addDeskHour(h, "")
	}

	held, waiting := b.busyAndWaitingPeriods(d.Tickets)
	for _, attendance := range d.Attended {
		to := attendance.Ended
		if to == 0 {
			to = b.now
		}

		sweep := newSweep(max(attendance.Began, d.Opens), min(to, d.Closes))
		if attendance.Break != "" {
			sweep.add(resting, []interval{sweep.interval})
		}
		sweep.add(busy, held[attendance.Desk])
		for _, service := range b.desks[attendance.Desk].Services {
			sweep.add(awaited, waiting[service])
		}
		b.addAttendance(attendance, sweep)
	}
}

// busyAndWaitingPeriods returns the periods in which each desk had a current ticket, and the
// periods in which each service had a callable ticket waiting. A ticket reported absent does not
// count as waiting, unless that was before its booked time.
func (b *builder) busyAndWaitingPeriods(tickets []history.Ticket) (held map[plan.DeskID][]interval, waiting map[plan.ServiceID][]interval) {
	held = make(map[plan.DeskID][]interval)
	waiting = make(map[plan.ServiceID][]interval)
	for i := range tickets {
		for _, s := range b.staysOf(&tickets[i]) {
			s.eachSpan(func(part span) {
				period := interval{part.from, part.to}
				switch {
				case part.move.Phase == queue.Called || part.move.Phase == queue.Serving:
					held[part.move.Desk] = append(held[part.move.Desk], period)
				case part.move.Phase == queue.Waiting && (part.move.What != absentKind || part.from < s.notBefore):
					period.from = max(period.from, s.notBefore)
					waiting[s.leg.Service] = append(waiting[s.leg.Service], period)
				}
			})
		}
	}
	return held, waiting
}

var absentKind = queue.TicketAbsent{}.Kind()

// The kinds of interval that a sweep counts: the clerk is on a break, the desk has a ticket, or somebody waits for it.
const (
	resting = iota
	busy
	awaited
	kindCount
)

// sweepEvent increments or decrements one of a sweep's counters.
type sweepEvent struct {
	at   queue.Moment
	kind int
	by   int // 1 at the start of an interval, -1 at its end
}

// sweep counts the overlapping intervals of each kind within a period.
type sweep struct {
	interval
	changes []sweepEvent
}

func newSweep(from, to queue.Moment) *sweep { return &sweep{interval: interval{from, to}} }

// add adds intervals, clipped to the sweep's period.
func (s *sweep) add(kind int, list []interval) {
	for _, i := range list {
		from, to := max(i.from, s.from), min(i.to, s.to)
		if from < to {
			s.changes = append(s.changes,
				sweepEvent{at: from, kind: kind, by: 1},
				sweepEvent{at: to, kind: kind, by: -1})
		}
	}
}

// eachInterval calls yield for each interval in which the counts are constant.
func (s *sweep) eachInterval(yield func(i interval, count [kindCount]int)) {
	sort.Slice(s.changes, func(i, j int) bool { return s.changes[i].at < s.changes[j].at })

	var count [kindCount]int
	at := s.from
	for _, c := range s.changes {
		if c.at > at {
			yield(interval{at, c.at}, count)
			at = c.at
		}
		count[c.kind] += c.by
	}
	if s.to > at {
		yield(interval{at, s.to}, count)
	}
}

// addAttendance adds a clerk's activity to the summary, one entry per hour. s covers the
// attendance.
func (b *builder) addAttendance(a queue.Attendance, s *sweep) {
	var millis [24]struct{ rest, busy, idle, empty int64 }
	s.eachInterval(func(i interval, count [kindCount]int) {
		b.splitByHour(i, func(hour int, lasted int64) {
			m := &millis[hour]
			switch {
			case count[busy] > 0:
				m.busy += lasted
			case count[resting] > 0:
				m.rest += lasted
			case count[awaited] > 0:
				m.idle += lasted
			default:
				m.empty += lasted
			}
		})
	})

	for hour, m := range millis {
		if m.rest+m.busy+m.idle+m.empty == 0 {
			continue
		}
		b.addDeskHour(history.DeskHour{
			Desk:  a.Desk,
			Hour:  hour,
			Break: seconds(m.rest),
			Busy:  seconds(m.busy),
			Idle:  seconds(m.idle),
			Empty: seconds(m.empty),
		}, a.Clerk)
	}
}

func (b *builder) addDeskHour(h history.DeskHour, clerk string) {
	b.summary.Presence = append(b.summary.Presence, Presence{
		Desk:       b.wordIndex(string(h.Desk)),
		Clerk:      b.wordIndex(clerk),
		Department: b.wordIndex(string(b.desks[h.Desk].Department)),
		Hour:       h.Hour,
		Break:      h.Break,
		Busy:       h.Busy,
		Idle:       h.Idle,
		Empty:      h.Empty,
	})
}

// DeskHours adds up a sealed day's attendances by desk and hour, which is all that the figures need
// once the clerks' names are erased. Erased files store the result, so it must never change between
// releases. That is why untimed visits still count as busy time here.
func DeskHours(d history.Day, zone *time.Location) (all []history.DeskHour) {
	b := newBuilder(d, zone, 0)
	b.addPresence(d)

	for _, p := range b.summary.Presence {
		desk := plan.DeskID(b.summary.Words[p.Desk])
		i := slices.IndexFunc(all, func(h history.DeskHour) bool { return h.Desk == desk && h.Hour == p.Hour })
		if i < 0 {
			i = len(all)
			all = append(all, history.DeskHour{Desk: desk, Hour: p.Hour})
		}

		sum := &all[i]
		sum.Break += p.Break
		sum.Busy += p.Busy
		sum.Idle += p.Idle
		sum.Empty += p.Empty
	}
	return all
}

// splitByHour splits an interval at full wall-clock hours, and calls yield with the hour and the
// length of each part.
func (b *builder) splitByHour(i interval, yield func(hour int, millis int64)) {
	const hourMillis = 3_600_000
	for at := i.from; at < i.to; {
		clock := at.Time().In(b.zone)
		intoHour := int64(clock.Minute())*60_000 + int64(clock.Second())*1000 + int64(at)%1000
		next := min(i.to, at+queue.Moment(hourMillis-intoHour))
		yield(clock.Hour(), int64(next-at))
		at = next
	}
}
