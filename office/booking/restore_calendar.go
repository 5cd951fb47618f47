package booking

import (
	"okienko/office/feature"
	"okienko/office/queue"
)

// After a restore, appointments return by themselves, but the lost changes of the calendar wait for
// a person. Until that person decides, a returned appointment may seem to have no desk, for example
// because the backup still has a closure that was called off. Its holder must not be told so. The
// member that has the lost changes therefore reports when they begin to wait, and when they no
// longer do.

// maxCalendarWait is the longest that lost changes of the calendar are offered to a person.
const maxCalendarWait = 7 * day

// CalendarWait records the last time that lost changes of the calendar waited for a person.
type CalendarWait struct {
	Of      queue.Moment `json:"of"`                // see AwaitCalendar
	Until   queue.Moment `json:"until"`             // when the changes are no longer offered
	Decided bool         `json:"decided,omitempty"` // a person has applied or declined them
}

func (w CalendarWait) isOn(now queue.Moment) bool { return !w.Decided && now < w.Until }

// AwaitCalendar reports whether lost changes of the calendar wait for a person. While they do, an
// appointment that returns without a desk is not withdrawn.
type AwaitCalendar struct {
	Of    queue.Moment `json:"of"`              // the time of the last command in the data that has the changes
	Until queue.Moment `json:"until,omitempty"` // when they are no longer offered; zero if none wait
}

// Kind names the command in the log.
func (AwaitCalendar) Kind() string { return "await_calendar" }

// FeatureLevel returns the level that brought the command.
func (AwaitCalendar) FeatureLevel() int { return feature.AutomaticReturns }

// Heeds reports whether c would change s. Several members may report, and the one with the newest
// data decides, since only its changes are offered.
func (s *State) Heeds(c AwaitCalendar, now queue.Moment) bool {
	wait := s.CalendarWait
	if c.Until <= now {
		return wait.isOn(now) && c.Of >= wait.Of
	}
	return wait.Until <= now || c.Of > wait.Of
}

func (c AwaitCalendar) apply(s *State, q *queue.State, now queue.Moment) ([]queue.Event, *queue.Refusal) {
	if !s.Heeds(c, now) {
		return nil, nil
	}

	if c.Until > now {
		s.CalendarWait = CalendarWait{Of: c.Of, Until: min(c.Until, now.Add(maxCalendarWait))}
		s.deferReviews(q, now)
		return nil, nil
	}

	s.CalendarWait.Of = c.Of
	s.CalendarWait.Decided = true
	for i := range s.Bookings {
		if b := &s.Bookings[i]; now < b.ReviewFrom {
			b.ReviewFrom = 0
			s.ReviewAt = now
		}
	}
	return nil, nil
}

// deferReviews keeps the appointments that have just returned without a desk from being withdrawn,
// for as long as the calendar waits. Those that have a desk are left alone, so that their holders
// learn of a closure that is entered later.
func (s *State) deferReviews(q *queue.State, now queue.Moment) {
	if !s.CalendarWait.isOn(now) {
		return
	}

	for _, date := range s.comingDates(now) {
		for _, seat := range s.SeatsAt(&q.Plan, date, now) {
			if seat.Undecided && now < seat.ReviewFrom {
				s.booking(seat.ID).ReviewFrom = s.CalendarWait.Until
			}
		}
	}
}
