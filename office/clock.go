package office

import (
	"reflect"
	"slices"

	"okienko/office/feature"
	"okienko/office/queue"
)

// The rules have no clock. They use log time: the latest timestamp in the log, which is
// queue.State.Now. It normally never decreases. But if the leader's clock jumps ahead by mistake
// and is then set right, the office would stand still until the real time caught up. So log time
// can go back after such a jump.

// advanceClock returns the moment at which to apply e. Log time moves back only if the step is so
// large that the clock must have been wrong. The timestamps recorded since the error are then
// shifted, which preserves durations. A command that some programs may skip never causes such a
// correction.
func (s *State) advanceClock(e Envelope) queue.Moment {
	if e.Level < feature.ClockCorrection || e.MaySkip {
		return max(e.At, s.Queue.Now)
	}

	// The state records each jump forward in log time. A step back is accepted as a correction only
	// if a jump was at least as long as that step. JoinClockJumps first merges the latest jumps if only
	// their sum is long enough. AheadSince then returns the end of the jump that explains the step.
	s.Queue.JoinClockJumps(e.At)
	if since, wrong := s.Queue.AheadSince(e.At); wrong {
		ahead := s.Queue.Now - e.At
		s.correctClock(since, ahead)
		s.Queue.TurnBack(e.At)
		if e.Level >= feature.ReturningDays {
			s.correctPastDaysAndJumps(clockCorrection{since, ahead})
		}
		return e.At
	}

	// There is nothing to correct. NoteClockJump records this step if it is itself a jump.
	s.Queue.NoteClockJump(e.At)
	return max(e.At, s.Queue.Now)
}

// correctClock subtracts ahead from the timestamps that were recorded since the clock jumped to
// since.
func (s *State) correctClock(since, ahead queue.Moment) {
	c := clockCorrection{since, ahead}
	c.shiftFields(reflect.ValueOf(&s.Queue).Elem())
	c.shiftFields(reflect.ValueOf(&s.People).Elem())
	s.Signage.TurnBack(s.Queue.Now, func(m *queue.Moment) { c.shiftMoment(reflect.ValueOf(m).Elem()) })
	for i := range s.Sessions {
		c.shiftMoment(reflect.ValueOf(&s.Sessions[i].Last).Elem())
	}

	// shiftFields has skipped Day, but the moments below did come from the clock.
	day := &s.Queue.Day
	c.shiftMoment(reflect.ValueOf(&day.Closed).Elem())
	if !day.ByPlan {
		c.shiftMoment(reflect.ValueOf(&day.Opens).Elem()) // opened manually at that time
	}
}

// correctPastDaysAndJumps corrects the moments that older feature levels leave in the future.
func (s *State) correctPastDaysAndJumps(c clockCorrection) {
	// The close of a day that was set aside decides when it is sealed, and whether it returns.
	for i := range s.Queue.Past {
		c.shiftMoment(reflect.ValueOf(&s.Queue.Past[i].Day.Closed).Elem())
	}

	// A joined jump may include the wrong jump. It would otherwise misplace the next correction.
	s.Queue.ClockJumps = slices.Clone(s.Queue.ClockJumps)
	for i := range s.Queue.ClockJumps {
		if jump := &s.Queue.ClockJumps[i]; jump.To > s.Queue.Now {
			jump.To -= c.ahead
		}
	}
}

// clockCorrection shifts moments back after a wrong jump of the clock. since is the log time just
// after the jump, and ahead is the size of the error.
type clockCorrection struct{ since, ahead queue.Moment }

// uncorrectedFields lists, by name and in any struct, the fields that clockCorrection skips. Their
// moments come from the calendar or from a person, or are corrected separately. Every other
// exported queue.Moment in the queue's and the people's state is shifted, also in fields that are
// added later.
var uncorrectedFields = map[string]bool{
	"Now": true, "ClockJumps": true, "Plan": true, "Previous": true, "Day": true, "Booked": true, "Until": true, "RequiredFrom": true,
}

func (c clockCorrection) shiftFields(v reflect.Value) {
	for i := range v.NumField() {
		if f := v.Type().Field(i); f.IsExported() && !uncorrectedFields[f.Name] {
			c.shiftValue(v.Field(i))
		}
	}
}

// shiftValue corrects v recursively. Slices are copied because another part of the state may share
// them.
func (c clockCorrection) shiftValue(v reflect.Value) {
	switch v.Kind() {
	case reflect.Int64:
		c.shiftMoment(v)
	case reflect.Struct:
		if v.Type() == reflect.TypeFor[queue.Ticket]() {
			c.shiftTicket(v)
			return
		}
		c.shiftFields(v)
	case reflect.Pointer:
		if !v.IsNil() {
			c.shiftValue(v.Elem())
		}
	case reflect.Slice:
		if v.Len() == 0 || v.Type().Elem().Kind() == reflect.Uint8 {
			return
		}

		copied := reflect.MakeSlice(v.Type(), v.Len(), v.Len())
		reflect.Copy(copied, v)
		for i := range copied.Len() {
			c.shiftValue(copied.Index(i))
		}
		v.Set(copied)
	}
}

// shiftTicket corrects a ticket, but lets an early arrival go on waiting from the booked time.
func (c clockCorrection) shiftTicket(v reflect.Value) {
	t := v.Addr().Interface().(*queue.Ticket)
	waitsFromBooked := t.CameEarly && t.Reference == t.Booked
	due := t.Joined.Due

	c.shiftFields(v)
	if waitsFromBooked {
		t.Reference = t.Booked
	}
	t.Joined.Due = due // undo its shift: it follows from the booked time, not from the clock
}

// shiftMoment corrects one moment. A timer that expired during the clock jump was stamped with its due
// time, which is now in the future, so it is clamped to the corrected end of the jump.
// For example, after a wrong jump from 9:00 to 12:00, 12:10 becomes 9:10, 10:30 becomes 9:00, and 8:45 stays.
func (c clockCorrection) shiftMoment(v reflect.Value) {
	switch m, ok := v.Addr().Interface().(*queue.Moment); {
	case !ok: // some other int64
	case *m >= c.since:
		*m -= c.ahead
	default:
		*m = min(*m, c.since-c.ahead)
	}
}

// NextTimer returns when the next timer of any part of the office is due, if there is one.
func (s *State) NextTimer() (next queue.Moment, found bool) {
	consider := func(m queue.Moment, ok bool) {
		if ok && (!found || m < next) {
			next = m
			found = true
		}
	}

	consider(s.Queue.NextTimer())
	consider(s.Bookings.NextTimer(&s.Queue))
	consider(s.People.RequiredFrom, s.People.RequiredFrom != 0)
	consider(s.nextLastDayEnd())

	due, ok := s.Signage.NextTimer()
	if s.Queue.AtLevel(feature.ScreenErasingWaitsForClock) {
		due = s.Queue.WhenCertain(due) // erasing waits while the clock is in doubt
	}
	consider(due, ok)
	return next, found
}
