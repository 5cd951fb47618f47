package queue

import (
	"slices"
	"time"

	"okienko/office/calendar"
	"okienko/office/plan"
)

// Opening holds the issuing hours of a service when they are shorter than the business day's. An
// empty range means closed all day.
type Opening struct {
	Service plan.ServiceID `json:"service"`
	Opens   Moment         `json:"opens"`
	Closes  Moment         `json:"closes"`
	Break   Interval       `json:"break,omitzero"`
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
	case !s.Day.Open:
		return nil, refuse(DayIsClosed)
	case c.Date != s.Day.Date:
		return nil, refuse(DayHasPassed, "date", c.Date, "current", s.Day.Date)
	}
	if r := s.checkHours(OpenDay(c)); r != nil {
		return nil, r
	}
	s.Day.Opens = c.Opens
	s.Day.Closes = c.Closes
	s.Day.Hours = c.Hours
	s.Day.ByPlan = c.ByPlan
	s.Day.Break = c.Break
	return []Event{HoursChanged{Date: c.Date, Opens: c.Opens, Closes: c.Closes}}, nil
}

// checkHours refuses hours that end before they begin, breaks outside them, and services that are not
// in the plan or named twice.
func (s *State) checkHours(c OpenDay) *Refusal {
	if c.Closes <= c.Opens || !c.Break.inside(c.Opens, c.Closes) {
		return refuse(WrongHours)
	}
	for i, h := range c.Hours {
		if _, known := s.Plan.Service(h.Service); !known {
			return refuse(UnknownService, "service", string(h.Service))
		}
		if h.Closes < h.Opens || !h.Break.inside(h.Opens, h.Closes) {
			return refuse(WrongHours)
		}
		for _, other := range c.Hours[:i] {
			if other.Service == h.Service {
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

// Of returns a service's hours on the day.
func (d *Day) Of(id plan.ServiceID) Opening {
	for _, h := range d.Hours {
		if h.Service == id {
			return h
		}
	}
	return Opening{id, d.Opens, d.Closes, d.Break}
}

// PlannedDay returns the command that opens a date with the plan's hours: from the first
// building's opening to the last one's closing, with separate hours for services that are open for
// less. It returns false if no building opens.
func PlannedDay(p *plan.Plan, d calendar.Date, zone *time.Location) (OpenDay, bool) {
	day := openDayCommand(p, d, p.On(d).Span(), zone, func(s plan.Service) calendar.Span { return PlannedSpan(p, s, d) })
	day.ByPlan = true
	return day, day.Closes > day.Opens
}

// openDayCommand returns a day with the given hours for the whole office and for each service.
func openDayCommand(p *plan.Plan, d calendar.Date, officeHours calendar.Span, zone *time.Location, serviceHours func(plan.Service) calendar.Span) OpenDay {
	usual := openingOn(officeHours, d, zone)
	day := OpenDay{Date: d.String(), Opens: usual.Opens, Closes: usual.Closes, Break: usual.Break}
	for _, service := range p.Services {
		if h := openingOn(serviceHours(service), d, zone); h != usual {
			h.Service = service.ID
			day.Hours = append(day.Hours, h)
		}
	}
	return day
}

// The length of a manually opened day, capped at midnight: when its planned hours are over, and
// when it has none.
const (
	reopenedDayDuration = 2 * time.Hour
	manualDayDuration   = 8 * time.Hour
)

// OpenedByHand returns the command that opens the day manually, starting now. It uses the planned
// closing time if that is still ahead. Later plans do not change these hours.
func OpenedByHand(p *plan.Plan, now Moment, zone *time.Location) OpenDay {
	date := calendar.DateOf(now.Time(), zone)
	day, open := PlannedDay(p, date, zone)
	if !open || day.Closes <= now {
		duration := manualDayDuration
		if open {
			duration = reopenedDayDuration
		}
		midnight := time.Date(date.Year, date.Month, date.Day+1, 0, 0, 0, 0, zone)
		day.Closes, day.Hours = min(now.Add(duration), At(midnight)), nil
		for _, s := range p.Services {
			if staysClosed(p, s, date) {
				day.Hours = append(day.Hours, Opening{Service: s.ID})
			}
		}
	}
	if day.Break.From <= now { // whoever opens during the break means to work
		for i, h := range day.Hours {
			if h.Break == day.Break {
				day.Hours[i].Break = Interval{}
			}
		}
		day.Break = Interval{}
	}
	day.Opens, day.ByPlan = now, false
	return day
}

// staysClosed reports whether a service is left out when a day is opened outside its planned hours: an exception
// closes it, or its building is closed on a working day.
func staysClosed(p *plan.Plan, s plan.Service, d calendar.Date) bool {
	building, own := p.ServiceHours(s, d)
	closes := func(e plan.Exception) bool { return e.IsClosure() && e.Has(d) }
	return !own.Valid() && slices.ContainsFunc(s.Exceptions, closes) || !building.Valid() && p.On(d).Span().Valid()
}

// openingOn converts local hours to moments. Those of a closed day are zero.
func openingOn(span calendar.Span, d calendar.Date, zone *time.Location) Opening {
	opens, closes, ok := span.On(d, zone)
	if !ok || !span.Valid() {
		return Opening{}
	}
	h := Opening{Opens: At(opens), Closes: At(closes)}
	if from, to, ok := span.Break.On(d, zone); ok && from.After(opens) && to.Before(closes) {
		h.Break = Interval{At(from), At(to)}
	}
	return h
}
