package queue

import (
	"math"
	"slices"
	"time"

	"okienko/office/calendar"
	"okienko/office/plan"
)

// The rules know no time zone, so a day's hours are stored as moments. The leader or a window
// converts the plan's local hours with [PlannedDay] or [OpenedByHand], and sends the result as a
// command. An [Opening] holds hours as moments, and a [calendar.Span] holds them by the local
// clock. openingOn and [Opening.Span] convert between the two.

// Opening holds the hours of one service on a business day, or of the whole office if Service is
// empty. An empty range means closed all day.
type Opening struct {
	Service plan.ServiceID `json:"service"`
	Opens   Moment         `json:"opens"`
	Closes  Moment         `json:"closes"`
	Break   Interval       `json:"break,omitzero"` // the first break; see BreakAt

	Later     Intervals `json:"later,omitempty" level:"17"`      // the breaks after the first
	NoTickets Intervals `json:"no_tickets,omitempty" level:"17"` // when the public gets no tickets, even if the service is open
	Early     Moment    `json:"early,omitempty" level:"17"`      // when tickets begin, if that is before Opens; otherwise 0
}

// ChangeHours changes the hours of the open day, to close early or to follow a new plan. Existing
// tickets are still served.
type ChangeHours struct {
	Date   string    `json:"date"`
	Opens  Moment    `json:"opens"`
	Closes Moment    `json:"closes"`
	Hours  []Opening `json:"hours,omitempty"`
	ByPlan bool      `json:"by_plan,omitempty"`
	Break  Interval  `json:"break,omitzero"`

	Later  Intervals `json:"later,omitempty" level:"17"`  // as in Day
	Noon   Moment    `json:"noon,omitempty" level:"17"`   // as in Day
	Amends int       `json:"amends,omitempty" level:"17"` // as in OpenDay
}

// HoursChanged reports that the day's hours changed.
type HoursChanged struct {
	Date   string `json:"date"`
	Opens  Moment `json:"opens"`
	Closes Moment `json:"closes"`
}

// Kind names the command in the log.
func (ChangeHours) Kind() string { return "change_hours" }

// Kind names the event in stored answers.
func (HoursChanged) Kind() string { return "hours_changed" }

func (c ChangeHours) apply(s *State, _ Moment) ([]Event, *Refusal) {
	switch {
	case s.Day.isStale(OpenDay(c)):
		return nil, nil
	case !s.Day.Open:
		return nil, refuse(DayIsClosed)
	case c.Date != s.Day.Date:
		return nil, refuse(DayHasPassed, "date", c.Date, "current", s.Day.Date)
	}
	if r := s.checkHours(OpenDay(c)); r != nil {
		return nil, r
	}

	s.setHours(OpenDay(c))
	return []Event{HoursChanged{Date: c.Date, Opens: c.Opens, Closes: c.Closes}}, nil
}

// setHours replaces the day with an open day that has the command's date and hours.
func (s *State) setHours(c OpenDay) {
	day := c.Day()
	day.Carried = s.Day.Carried
	day.Forgone = s.Day.Forgone
	day.Former = s.Day.Former
	day.EndedNeeds = s.Day.EndedNeeds
	// Hours set by hand keep their amendment while the leader adjusts them, so that removing an
	// entry can restore them.
	if c.Amends != 0 && !c.ByPlan {
		day.Amended = s.Day.Amended
	}

	hadNoon := s.Day.Noon != 0
	s.Day = day
	s.today = s.resolved()

	// Day.Noon is needed to convert an absence's local hours to moments. Without it, no part-day
	// absence could begin, so the absences under way are marked now.
	if !hadNoon {
		s.markBegunAbsences(0, s.Now)
	}
}

func (h Opening) isValid() bool {
	if h.Opens > h.Closes || !h.Break.inside(h.Opens, h.Closes) {
		return false
	}
	earlyTicketsFit := h.Early == 0 || 0 < h.Early && h.Early < h.Opens
	if !earlyTicketsFit {
		return false
	}
	laterBreaksFit := h.Later == "" || !h.Break.IsZero() && h.Later.isValid(h.Break.To, h.Closes)
	return laterBreaksFit && h.NoTickets.isValid(0, math.MaxInt64)
}

// checkHours refuses hours that end before they begin, breaks outside them, and services that are not
// in the plan or named twice.
func (s *State) checkHours(c OpenDay) *Refusal {
	if day := c.Day(); c.Closes <= c.Opens || !day.whole().isValid() || c.Noon < 0 {
		return refuse(WrongHours)
	}

	for i, hours := range c.Hours {
		if _, known := s.Plan.Service(hours.Service); !known {
			return refuse(UnknownService, "service", string(hours.Service))
		}
		if !hours.isValid() {
			return refuse(WrongHours)
		}
		for _, other := range c.Hours[:i] {
			if other.Service == hours.Service {
				return refuse(WrongRequest, "field", "hours")
			}
		}
	}
	return nil
}

// HoursOf returns a service's hours on the current business day. If it is closed all day, closes
// is not after opens.
func (s *State) HoursOf(id plan.ServiceID) (opens, closes Moment) {
	h := s.Day.Of(id)
	return h.Opens, h.Closes
}

// Of returns a service's hours on the day. They are the office's hours unless the service has its
// own.
func (d *Day) Of(id plan.ServiceID) Opening {
	for i := range d.Hours {
		if d.Hours[i].Service == id {
			return d.Hours[i]
		}
	}
	h := d.whole()
	h.Service = id
	return h
}

// whole returns the hours of the office.
func (d *Day) whole() Opening {
	return Opening{Opens: d.Opens, Closes: d.Closes, Break: d.Break, Later: d.Later}
}

// PlannedDay returns the command that opens a date with the plan's hours: from the first
// building's opening to the last one's closing, with separate hours for services that are open for
// less. It returns false if no building opens.
func PlannedDay(p *plan.Plan, d calendar.Date, zone *time.Location) (OpenDay, bool) {
	day := plannedDay(p, p.On(d), zone)
	return day, day.Closes > day.Opens
}

// plannedDay is like PlannedDay for a day that is already resolved. If nothing opens, the hours are
// empty.
func plannedDay(p *plan.Plan, planned plan.Day, zone *time.Location) OpenDay {
	whole := openingOn(planned.Span(), planned.Date, zone)
	day := openDayCommand(p, planned, whole, zone, func(s plan.Service) Opening {
		return openingOn(planned.Service(s.ID).Planned, planned.Date, zone)
	})
	day.ByPlan = true
	return day
}

// openDayCommand returns the command for a day with the given hours for the whole office and for
// each service. It adds the plan's rules on when tickets are issued.
func openDayCommand(p *plan.Plan, planned plan.Day, whole Opening, zone *time.Location, serviceHours func(plan.Service) Opening) OpenDay {
	date := planned.Date
	day := OpenDay{Date: date.String(), Opens: whole.Opens, Closes: whole.Closes, Break: whole.Break, Later: whole.Later}
	for _, service := range p.Services {
		hours := serviceHours(service).withTickets(planned.Service(service.ID).TicketLimit, p.Rules, date, zone)
		hours.Service = "" // whole names no service, and only the hours are compared
		if hours != whole {
			hours.Service = service.ID
			day.Hours = append(day.Hours, hours)
		}
	}

	if slices.ContainsFunc(planned.Entries(), isPartDayAbsence) {
		day.Noon = At(time.Date(date.Year, date.Month, date.Day, 12, 0, 0, 0, zone))
	}
	return day
}

// The length of a manually opened day, which ends at midnight at the latest.
const (
	reopenedDayDuration = 2 * time.Hour // if its planned hours are over
	manualDayDuration   = 8 * time.Hour // if it has no planned hours
)

// OpenedByHand returns the command that opens the day manually, starting now. It uses the planned
// closing time if that is still ahead. It overrules a day off of the whole office, but no other
// closure in the calendar. A later change of the weekly hours leaves these hours alone, but later
// calendar entries change them.
func OpenedByHand(p *plan.Plan, now Moment, zone *time.Location) OpenDay {
	date := calendar.DateOf(now.Time(), zone)
	planned := p.On(date)
	day := plannedDay(p, planned, zone).Day()
	reopened := planned.Reopened()
	usual := day.whole()
	isOver := day.Closes <= now // also on a day without planned hours

	// Whoever opens during a break means to work, so the breaks that have begun are dropped.
	begun := slices.DeleteFunc(usual.Breaks(), func(b Interval) bool { return now < b.From })
	withoutBegun := func(h Opening) Opening {
		return h.withBreaks(slices.DeleteFunc(h.Breaks(), func(b Interval) bool { return slices.Contains(begun, b) }))
	}

	whole := withoutBegun(usual)
	whole.Opens = now
	if isOver {
		duration := manualDayDuration
		if day.Closes > day.Opens {
			duration = reopenedDayDuration
		}
		endOfDay := At(time.Date(date.Year, date.Month, date.Day+1, 0, 0, 0, 0, zone))
		whole.Closes = min(now.Add(duration), endOfDay)
	}

	// The function below returns the hours of each service. A service that keeps the office's hours
	// gets the new hours of the office, and so does every service that may open once the planned
	// day is over. Any other service keeps its own hours.
	return openDayCommand(p, planned, whole, zone, func(service plan.Service) Opening {
		h := day.Of(service.ID)
		switch {
		case isOver && staysClosed(p, planned, service):
			return Opening{}
		case isOver, h.Span(zone) == usual.Span(zone):
			h = whole
		default:
			h = withoutBegun(h)
		}

		// Hours that a calendar entry has closed (barred) stay closed. reopened is the planned day
		// without a day off of the whole office, which opening by hand overrules.
		span := h.Span(zone)
		barred := reopened.Barred(service.ID)
		if span.Within(barred).Valid() {
			return openingOn(span.Outside(barred), date, zone)
		}
		return h
	})
}

// staysClosed reports whether a service is left out when a day is opened outside its planned hours:
// an exception closes it, or its building is closed on a working day.
func staysClosed(p *plan.Plan, planned plan.Day, service plan.Service) bool {
	date := planned.Date
	building, own := p.ServiceHours(service, date)
	closes := func(e plan.Exception) bool { return e.IsClosure() && e.Has(date) }
	if !own.Valid() && slices.ContainsFunc(service.Exceptions, closes) {
		return true
	}
	return !building.Valid() && planned.Span().Valid()
}

// openingOn converts the local hours of a date to moments. It returns the zero Opening for a closed
// day.
func openingOn(span calendar.Span, d calendar.Date, zone *time.Location) Opening {
	opens, closes, ok := span.On(d, zone)
	if !ok || !span.Valid() {
		return Opening{}
	}

	h := Opening{Opens: At(opens), Closes: At(closes)}
	isOutside := func(b Interval) bool { return !b.inside(h.Opens, h.Closes) }
	return h.withBreaks(slices.DeleteFunc(closedIntervalsOn(span.Breaks(), d, zone), isOutside))
}

// between returns the part of the hours between two moments, or the zero Opening if nothing is
// left. A break at either end shortens the hours.
func (h Opening) between(from, to Moment) Opening {
	h.Opens = max(h.Opens, from)
	h.Closes = min(h.Closes, to)

	var breaks []Interval
	for _, b := range h.Breaks() {
		switch {
		case b.inside(h.Opens, h.Closes):
			breaks = append(breaks, b)
		case b.Has(h.Opens):
			h.Opens = b.To
		case b.Has(h.Closes - 1): // the last moment before closing
			h.Closes = b.From
		}
	}

	if h.Closes <= h.Opens {
		return Opening{}
	}
	return h.withBreaks(breaks)
}

// ComingOpening returns today's planned opening time. It returns false unless that time is still
// ahead and the day has yet to open by itself. A day that has been closed does not count, since it
// stays closed.
func (s *State) ComingOpening(now Moment, zone *time.Location) (Moment, bool) {
	today := calendar.DateOf(now.Time(), zone)
	if s.Day.Open || today.String() <= s.Day.Date {
		return 0, false
	}
	day, isWorked := PlannedDay(&s.Plan, today, zone)
	return day.Opens, isWorked && now < day.Opens
}
