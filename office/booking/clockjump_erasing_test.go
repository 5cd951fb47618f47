package booking_test

import (
	"testing"
	"time"

	"pgregory.net/rapid"

	"okienko/office/feature"
	"okienko/office/queue"
	"okienko/test/kit/property"
)

// TestOneClockErasesNothing lets the only clock jump a week or more ahead, and run for less than a day.
func TestOneClockErasesNothing(t *testing.T) {
	property.Check(t, func(t *rapid.T) {
		s := newScene(t)
		s.level = rapid.IntRange(feature.ErasingAfterDaysOff, feature.ClockJumpsHideBookings).Draw(t, "level")
		s.must(byStaff("a", "id-card", "24 09:00"))
		s.must(byStaff("b", "id-card", "2026-12-15 10:00"))

		right := s.now
		s.now = s.now.Add(time.Duration(rapid.IntRange(24*7, 24*800).Draw(t, "hours ahead")) * time.Hour)
		for range rapid.IntRange(1, 47).Draw(t, "half hours that it runs") {
			s.must(queue.PassTime{})
			s.now = s.now.Add(queue.DoubtStep)
			right = right.Add(queue.DoubtStep)
			if rapid.IntRange(0, 9).Draw(t, "jumps again") == 0 {
				s.now = s.now.Add(time.Duration(rapid.IntRange(1, 24*30).Draw(t, "more hours")) * time.Hour)
			}
		}
		s.want("keys", len(s.Bookings.Keys()), 2)

		s.now = right // or the office would stand still until the wrong time has come
		s.must(queue.PassTime{})
		if s.Queue.Now != right {
			t.Fatalf("the log's time is %v after the clock was put right to %v", s.Queue.Now.Time(), right.Time())
		}
		s.want("appointments", len(s.Bookings.Bookings), 2)
	})
}

func TestAtLevel15ErasingGoesOnAfterADayOrWithASecondClock(t *testing.T) {
	for name, goOn := range map[string]func(*scene){
		"a day": func(s *scene) {
			for range 48 {
				s.now = s.now.Add(queue.DoubtStep)
				s.must(queue.PassTime{})
			}
		},
		"a second clock": func(s *scene) {
			s.must(queue.ConfirmTime{})
			s.must(queue.PassTime{})
		},
	} {
		s := newScene(t)
		s.level = feature.ErasingAfterDaysOff
		s.must(byStaff("a", "id-card", "24 09:00"))
		s.now = at("2026-12-07 07:00")
		s.must(queue.PassTime{})
		s.want("before "+name, len(s.Bookings.Bookings), 1)
		goOn(s)
		s.want("after "+name, len(s.Bookings.Bookings), 0)
	}
}
