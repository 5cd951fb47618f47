package staffing

import (
	"cmp"
	"slices"
	"time"

	"okienko/office/calendar"
	"okienko/office/forecast"
	"okienko/office/history"
	"okienko/office/plan"
	"okienko/office/queue"
	"okienko/office/stats"
)

// This file reads the past days into one [team] for each department: who came, how long visits
// took, when desks were staffed, and how soon they called.

// pastDays holds what was observed on past days, arranged by the departments and services of the
// present plan.
type pastDays struct {
	plan  *plan.Plan
	zone  *time.Location
	dates []calendar.Date
	teams []*team

	teamOf map[plan.DeskID]*team

	// homeTeam is the team that a service's visits count for, unless a desk of another team that
	// offers the service served them.
	homeTeam map[plan.ServiceID]*team
}

// team is a department's desks, and the visits that fall to them. Each team is simulated alone.
type team struct {
	*pastDays
	id            plan.DepartmentID
	site          plan.SiteID
	desks         []plan.Desk
	streams       []*serviceStream // one for each service that its desks offer
	days          []teamDay        // parallel to pastDays.dates
	visits        int              // people who came on all days
	cachedPattern *arrivalPattern  // see walkInPattern

	staffedSeconds   map[plan.DeskID]int // over all days
	breaks           [][]calendar.Break  // each entry holds the breaks of one desk on one day
	gaps, answers    []time.Duration     // see forecast.Script
	keptAppointments int                 // appointments whose holder came
	allAppointments  int                 // these and the no-shows

	slowdown int // per cent by which simulated visits are longer than the samples; see fitPace
}

// teamDay is one past day of a team.
type teamDay struct {
	staffedSeconds map[plan.DeskID][24]int // by hour: seconds at the desk, breaks included
	open           calendar.Span
	waits          waitTotals
	isAfterClosure bool // it followed a closure
	isRearranged   bool // it had other opening hours, or desks that are gone or offer other services now
}

// serviceStream holds the past visits to one service in one team.
type serviceStream struct {
	plan.Service
	open     []calendar.Span // the service's hours, parallel to pastDays.dates
	arrivals []arrival
	samples  []forecast.Visitor // past visits to draw from, per person; only Takes and Absent are set
}

// arrival is one person who came on a past day.
type arrival struct {
	day   int // index into pastDays.dates
	at    calendar.TimeOfDay
	class queue.Class
}

// readPast builds the teams of a plan, and reads the days into them. It skips the days without
// tickets, and the departments whose desks offer no service.
func readPast(p *plan.Plan, zone *time.Location, days []history.Day) *pastDays {
	all := &pastDays{plan: p, zone: zone, teamOf: map[plan.DeskID]*team{}, homeTeam: map[plan.ServiceID]*team{}}
	for _, d := range p.Departments {
		t := &team{pastDays: all, id: d.ID, site: d.Site, staffedSeconds: map[plan.DeskID]int{}}
		for _, desk := range p.Desks {
			if desk.Department == d.ID {
				t.desks = append(t.desks, desk)
				all.teamOf[desk.ID] = t
			}
		}
		for _, s := range p.Services {
			if slices.ContainsFunc(t.desks, func(desk plan.Desk) bool { return desk.Offers(s.ID) }) {
				t.streams = append(t.streams, &serviceStream{Service: s})
				if all.homeTeam[s.ID] == nil || s.Department == d.ID {
					all.homeTeam[s.ID] = t
				}
			}
		}
		if t.streams != nil {
			all.teams = append(all.teams, t)
		}
	}

	for _, d := range days {
		if date, err := calendar.ParseDate(d.Date); err == nil && len(d.Tickets) > 0 {
			all.dates = append(all.dates, date)
			all.readHours(d, date)
			all.readVisits(d, date)
			all.readWaits(d)
			all.readBreaks(d)
			all.readGaps(d)
		}
	}
	return all
}

func (p *pastDays) timeOfDay(m queue.Moment) calendar.TimeOfDay {
	t := m.Time().In(p.zone)
	return calendar.TimeOfDay(60*t.Hour() + t.Minute())
}

// readHours adds a day to each team, and records when each service was open and each desk was
// staffed. The other read methods fill in the day that it added.
func (p *pastDays) readHours(d history.Day, date calendar.Date) {
	// Going by the last open moment makes a close at midnight 24:00, and not 0:00.
	whole := calendar.Span{From: p.timeOfDay(d.Opens), To: p.timeOfDay(d.Closes-1) + 1}
	day, planned := queue.PlannedDay(p.plan, date, p.zone)
	resolved := p.plan.On(date)
	hadOtherHours := !planned || (day.Closes.Since(day.Opens)-d.Closes.Since(d.Opens)).Abs() > 30*time.Minute

	for _, t := range p.teams {
		var spans []calendar.Span
		for _, s := range t.streams {
			open := whole
			if planned { // otherwise it was opened by hand, or the plan has changed
				open = whole.Within(resolved.Service(s.ID).Planned)
			}
			s.open = append(s.open, open)
			spans = append(spans, open)
		}
		t.days = append(t.days, teamDay{
			staffedSeconds: map[plan.DeskID][24]int{},
			open:           calendar.Cover(spans...),
			isAfterClosure: followsClosure(p.plan, t.site, date),
			isRearranged:   hadOtherHours || t.hadOtherDesks(&d.Arranged),
		})
	}

	for _, deskHour := range stats.DeskHours(d, p.zone) {
		if t := p.teamOf[deskHour.Desk]; t != nil {
			seconds := deskHour.Break + deskHour.Busy + deskHour.Idle + deskHour.Empty
			hours := t.days[len(t.days)-1].staffedSeconds[deskHour.Desk]
			hours[deskHour.Hour] += seconds
			t.days[len(t.days)-1].staffedSeconds[deskHour.Desk] = hours
			t.staffedSeconds[deskHour.Desk] += seconds
		}
	}
}

// hadOtherDesks reports whether a desk that the team had on a past day is gone, or offers other services.
func (t *team) hadOtherDesks(past *queue.Arrangement) bool {
	return slices.ContainsFunc(past.Desks, func(was queue.ArrangedDesk) bool {
		if was.Department != t.id {
			return false
		}
		if t.teamOf[was.ID] != t {
			return true
		}
		current, _ := t.plan.Desk(was.ID)
		offered := slices.Sorted(slices.Values(was.Services))
		offers := slices.Sorted(slices.Values(current.Services))
		return !slices.Equal(offered, offers)
	})
}

// teamFor returns the team that a visit to a service at a desk counts for, or nil if no team offers
// the service.
func (p *pastDays) teamFor(service plan.ServiceID, desk plan.DeskID) *team {
	if t := p.teamOf[desk]; t != nil && t.streamOf(service) != nil {
		return t
	}
	return p.homeTeam[service]
}

// goneAfter is the wait after which somebody who does not answer the call has probably given up.
const goneAfter = 15 * time.Minute

// readVisits records a day's arrivals and visit lengths. It also counts the people who gave up,
// since they would have stayed for a shorter wait.
func (p *pastDays) readVisits(d history.Day, date calendar.Date) {
	for i := range d.Tickets {
		ticket := &d.Tickets[i]
		courses := stats.Courses(ticket)
		for legIndex, leg := range ticket.Legs { // a leg is the ticket's stay with one service
			t := p.teamFor(leg.Service, leg.Desk)
			removedUncalled := leg.FirstCalled == 0 && (leg.How == queue.LegCancelled || leg.How == queue.LegTransferred)
			if t == nil || removedUncalled {
				continue
			}

			// Record the arrival.
			stream := t.streamOf(leg.Service)
			a := arrival{day: len(p.dates) - 1, at: p.timeOfDay(leg.Began), class: queue.Ordinary}
			switch {
			case legIndex == 0 && ticket.Booked != 0:
				a.at = p.timeOfDay(ticket.Booked)
				a.class = queue.Booked
				t.keptAppointments++
				t.allAppointments++
			case ticket.Class == queue.Preferential:
				a.class = queue.Preferential
			}
			people := ticket.PeopleFor(leg.Service)
			if calendar.DateOf(leg.Began.Time(), p.zone) == date { // a ticket kept overnight is no arrival of this day
				for range people {
					stream.arrivals = append(stream.arrivals, a)
					t.visits++
					a.at += calendar.TimeOfDay(stream.Minutes) // a family is served one after another
				}
			}

			// Keep the visit as a sample, if it shows how long a desk is occupied.
			takes := time.Duration(leg.WayMillis+leg.ServedMillis) * time.Millisecond
			switch {
			case legIndex < len(courses) && courses[legIndex].Untimed: // its real length is unknown
			case leg.ServedMillis > 0:
				stream.samples = append(stream.samples, forecast.Visitor{Takes: takes / time.Duration(people)})
			case leg.How == queue.LegMissed && leg.FirstCalled.Since(leg.Began) < goneAfter: // absent even after a short wait
				stream.samples = append(stream.samples, forecast.Visitor{Absent: leg.Calls})
			}
		}
	}

	for _, a := range d.NoShows {
		if t := p.homeTeam[a.Service]; t != nil {
			t.allAppointments++
		}
	}
}

// streamOf returns the team's stream for a service, or nil if its desks do not offer the service.
func (t *team) streamOf(id plan.ServiceID) *serviceStream {
	if i := slices.IndexFunc(t.streams, func(s *serviceStream) bool { return s.ID == id }); i >= 0 {
		return t.streams[i]
	}
	return nil
}

// readBreaks records the breaks of the desks that were staffed for most of the day.
func (p *pastDays) readBreaks(d history.Day) {
	for _, desk := range p.plan.Desks {
		var breaks []calendar.Break
		var staffed time.Duration
		for _, attendance := range d.Attended {
			from := max(attendance.Began, d.Opens)
			to := min(cmp.Or(attendance.Ended, d.Closes), d.Closes)
			if attendance.Desk != desk.ID || from >= to {
				continue
			}
			staffed += to.Since(from)
			if attendance.Break != "" {
				breaks = append(breaks, calendar.Break{From: p.timeOfDay(from), To: p.timeOfDay(to)})
			}
		}

		t := p.teamOf[desk.ID]
		if 3*staffed >= 2*d.Closes.Since(d.Opens) { // at least two thirds of the day
			t.breaks = append(t.breaks, breaks)
		}
	}
}

// deskEvent is a period in which a desk had a ticket, or the start or end of a clerk's attendance.
type deskEvent struct {
	from, to      queue.Moment
	callableSince queue.Moment // since when the ticket could be called; 0 for an attendance
}

// readGaps measures how soon desks call while somebody waits. A gap runs from the end of one ticket
// to the call of another that was already waiting. An answer runs from an arrival at a free desk to
// its call.
func (p *pastDays) readGaps(d history.Day) {
	events := deskEventsOf(d)
	for _, desk := range p.plan.Desks {
		t := p.teamOf[desk.ID]
		list := events[desk.ID]
		slices.SortStableFunc(list, func(a, b deskEvent) int { return cmp.Compare(a.from, b.from) })

		for i := 1; i < len(list); i++ {
			before, next := list[i-1], list[i]
			took := next.from.Since(max(before.to, next.callableSince))
			bothAreTickets := before.callableSince != 0 && next.callableSince != 0
			switch {
			case !bothAreTickets, took < 0, took > queue.LongestPause: // skipped: a clerk came, went or paused, or the times overlap
			case next.callableSince <= before.to:
				t.gaps = append(t.gaps, took)
			case took < maxAnswerDelay: // longer ones are tickets that could not be called yet
				t.answers = append(t.answers, took)
			}
		}
	}
}

// deskEventsOf returns the events of each desk on a day, in no particular order. A ticket's moves
// are the recorded changes of its phase. Each unbroken run of moves at a desk becomes one event,
// which lasts from the call until the next move away from the desk.
func deskEventsOf(d history.Day) map[plan.DeskID][]deskEvent {
	events := make(map[plan.DeskID][]deskEvent)
	for _, a := range d.Attended {
		events[a.Desk] = append(events[a.Desk], deskEvent{from: a.Began}, deskEvent{from: a.Ended})
	}

	for i := range d.Tickets {
		moves := d.Tickets[i].Moves
		if slices.ContainsFunc(moves, func(m queue.Move) bool { return m.Remark }) { // its visit may have changed hands
			moves = queue.CountedMoves(moves)
		}

		for n := 1; n < len(moves); n++ {
			call := moves[n]
			if !isAtDesk(call) || isAtDesk(moves[n-1]) {
				continue
			}
			end := slices.IndexFunc(moves[n:], func(m queue.Move) bool { return !isAtDesk(m) })
			if end < 0 {
				continue // the ticket never left the desk
			}

			// An appointment counts from its booked time, or from its call if that came sooner.
			callableSince := max(moves[n-1].At, min(call.At, d.Tickets[i].Booked))
			event := deskEvent{from: call.At, to: moves[n+end].At, callableSince: callableSince}
			events[call.Desk] = append(events[call.Desk], event)
		}
	}
	return events
}

// maxAnswerDelay is the limit for the delays that readGaps counts as answers.
const maxAnswerDelay = 5 * time.Minute

func isAtDesk(m queue.Move) bool { return m.Phase == queue.Called || m.Phase == queue.Serving }

// usualDesks returns the median number of desks that were staffed in an hour of a weekday, or
// Unknown if the team was never open then.
func (t *team) usualDesks(weekday time.Weekday, hour int) int {
	var all []float64
	for i, d := range t.days {
		if open := partOf(d.open, 60*hour, 60).Minutes(); open > 0 && t.dates[i].Weekday() == weekday {
			seconds := 0
			for _, desk := range t.desks {
				seconds += d.staffedSeconds[desk.ID][hour]
			}
			all = append(all, float64(seconds)/60/float64(open))
		}
	}
	if all == nil {
		return Unknown
	}

	slices.Sort(all)
	median := (all[len(all)/2] + all[(len(all)-1)/2]) / 2
	return min(len(t.desks), int(median+0.5))
}

// staffedShare returns the share of some hours of a weekday in which a desk was staffed.
func (t *team) staffedShare(desk plan.DeskID, weekday time.Weekday, hours []Hour) float64 {
	var staffed, open int
	for i, d := range t.days {
		for _, h := range hours {
			if t.dates[i].Weekday() == weekday {
				staffed += d.staffedSeconds[desk][h.Clock()]
				open += 60 * partOf(d.open, 60*h.Clock(), 60).Minutes()
			}
		}
	}
	return float64(staffed) / float64(max(1, open))
}

// partOf returns the part of s within a period, which is given in minutes from midnight.
func partOf(s calendar.Span, from, minutes int) calendar.Span {
	return s.Within(calendar.Span{From: calendar.TimeOfDay(from), To: calendar.TimeOfDay(from + minutes)})
}

// openingOrder returns the desks in the order in which they should be opened: first the desks that
// add a service, and among equals the desks that are staffed most. So the first desks are the usual
// ones, and a simulated day with them is like a real day.
func (t *team) openingOrder() (ids []plan.DeskID) {
	left := slices.Clone(t.desks)
	sharing := map[plan.ServiceID]int{} // how many of the desks chosen so far offer each service

	// worth rates a desk as the next to open. adds is 1 if it brings a service in demand that no
	// chosen desk offers, and otherwise 0. shares is the minutes of work that would fall to it.
	worth := func(d plan.Desk) (adds, shares int) {
		for _, s := range t.streams {
			work := len(s.arrivals) * s.Minutes
			if d.Offers(s.ID) {
				shares += work / (1 + sharing[s.ID])
				if sharing[s.ID] == 0 {
					adds = max(adds, min(1, work))
				}
			}
		}
		return adds, shares
	}

	for len(left) > 0 {
		// Compare by adds first, then by the time staffed in the past, and then by shares.
		best := slices.MaxFunc(left, func(a, b plan.Desk) int {
			aAdds, aShares := worth(a)
			bAdds, bShares := worth(b)
			return cmp.Or(aAdds-bAdds, t.staffedSeconds[a.ID]-t.staffedSeconds[b.ID], aShares-bShares)
		})
		for _, id := range best.Services {
			sharing[id]++
		}
		ids = append(ids, best.ID)
		left = slices.DeleteFunc(left, func(d plan.Desk) bool { return d.ID == best.ID })
	}
	return ids
}
