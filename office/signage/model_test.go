package signage_test

import (
	"cmp"
	"fmt"
	"slices"
	"testing"
	"time"

	"pgregory.net/rapid"

	"okienko/office/calendar"
	"okienko/office/queue"
	"okienko/office/signage"
	"okienko/test/kit/property"
)

// These tests compare the rules with a naive reading of docs/reference/screens.md, which shares no code with them.

// holidays2027 are the days of the Act of 18 January 1951, as amended in 2024.
var holidays2027 = []string{"01-01", "01-06", "03-28", "03-29", "05-01", "05-03", "05-16", "05-27", "08-15", "11-01", "11-11", "12-24", "12-25", "12-26"}

func isWorkingDay(d time.Time) bool {
	return d.Weekday() != time.Saturday && d.Weekday() != time.Sunday && !slices.Contains(holidays2027, d.Format("01-02"))
}

// noon returns a moment's local date, in a zone whose days all have 24 hours.
func noon(m queue.Moment) time.Time {
	y, month, d := m.Time().In(warsaw).Date()
	return time.Date(y, month, d, 12, 0, 0, 0, time.UTC)
}

func naiveDay(s signage.Schedule, d time.Time) signage.Verdict {
	monday := func(d time.Time) time.Time { return d.AddDate(0, 0, -(int(d.Weekday())+6)%7) }
	weeks := int(monday(d).Sub(monday(noon(s.From))).Hours()) / (7 * 24)
	inMonth := func(weeksAway int) bool { return d.AddDate(0, 0, 7*weeksAway).Month() == d.Month() }
	switch n := s.WeekOfMonth; {
	case slices.Contains(s.Except, calendar.DateOf(d, time.UTC)):
		return signage.Excluded
	case len(s.Weekdays) > 0 && !slices.Contains(s.Weekdays, d.Weekday()), s.EveryWeeks > 1 && weeks%s.EveryWeeks != 0,
		n == signage.LastWeek && inMonth(1), n > 0 && (inMonth(-n) || !inMonth(1-n)):
		return signage.OtherDay
	case s.WorkingDays && !isWorkingDay(d):
		return signage.DayOff
	}
	return signage.Shown
}

func naiveVerdict(s signage.Schedule, m queue.Moment) signage.Verdict {
	local := m.Time().In(warsaw)
	minute := calendar.TimeOfDay(60*local.Hour() + local.Minute())
	today, yesterday := naiveDay(s, noon(m)), naiveDay(s, noon(m).AddDate(0, 0, -1))
	on := func(p signage.DayPart) bool {
		if p.From < p.To {
			return today == signage.Shown && p.From <= minute && minute < p.To
		}
		return today == signage.Shown && p.From <= minute || yesterday == signage.Shown && minute < p.To
	}
	switch {
	case m < s.From:
		return signage.NotYet
	case m >= s.Until:
		return signage.Expired
	case slices.ContainsFunc(s.Parts, on):
		return signage.Shown
	case today == signage.Shown && len(s.Parts) > 0:
		return signage.OtherHours
	}
	return today
}

// anySchedule returns one that is in force around a moment, or nearly.
func anySchedule(t *rapid.T, around queue.Moment) signage.Schedule {
	seconds := func(least, most int) queue.Moment {
		return around.Add(time.Duration(rapid.IntRange(least, most).Draw(t, "seconds")) * time.Second)
	}
	s := signage.Schedule{
		From: pick(t, seconds(-30*86400, 0), seconds(0, 86400)), Until: seconds(86401, 5*86400),
		EveryWeeks: pick(t, 0, 0, 2, 3), WeekOfMonth: pick(t, 0, 0, 0, 1, 4, signage.LastWeek), WorkingDays: pick(t, false, false, true),
		Weekdays: rapid.SliceOfN(rapid.Custom(func(t *rapid.T) time.Weekday { return pick[time.Weekday](t, 0, 1, 2, 3, 4, 5, 6) }), 0, 5).Draw(t, "weekdays"),
	}
	for range pick(t, 0, 1, 2) {
		s.Except = append(s.Except, calendar.DateOf(seconds(0, 3*86400).Time(), warsaw))
	}
	for range pick(t, 0, 1, 2) {
		hour := func() calendar.TimeOfDay {
			return pick[calendar.TimeOfDay](t, 0, 90, 120, 150, 180, 8*60, 22*60, 24*60-1)
		}
		s.Parts = append(s.Parts, signage.DayPart{From: hour(), To: hour()})
	}
	return s
}

func TestAnyScheduleFollowsTheWallClockAndSaysWhy(t *testing.T) {
	property.Check(t, func(t *rapid.T) {
		s, start := newScene(t), at(pick(t, "2027-03-26", "2027-10-29", "2027-05-01", "2027-07-06", "2027-12-22")+" 00:00")
		schedule := anySchedule(t, start)
		s.publish("a", when(schedule))
		moments := []queue.Moment{schedule.From, schedule.Until}
		for m := start; m < start.Add(4*24*time.Hour); m = m.Add(30 * time.Minute) {
			moments = append(moments, m)
		}
		for _, edge := range moments {
			for _, m := range []queue.Moment{edge - 1, edge} {
				q, want := s.query("foyer", m), naiveVerdict(schedule, m)
				got := s.Signage.What(q)
				if why := s.verdict(q, "a"); why != want || (got.Slide != nil) != (want == signage.Shown) {
					t.Fatalf("at %v: %s and %+v, want %s", m.Time().In(warsaw), why, got, want)
				}
				if m < edge && got.Until > edge && (want == signage.Shown) != (naiveVerdict(schedule, edge) == signage.Shown) {
					t.Fatalf("the screen sleeps through %v", edge.Time().In(warsaw))
				}
			}
		}
	})
}

func TestEveryWorkingDayOfAYear(t *testing.T) {
	s := newScene(t)
	s.publish("a", when(signage.Schedule{WorkingDays: true}))
	for m := at("2027-01-01 12:00"); m < at("2028-01-01 00:00"); m = m.Add(24 * time.Hour) {
		want := map[bool]signage.Verdict{true: signage.Shown, false: signage.DayOff}[isWorkingDay(noon(m))]
		if got := s.verdict(s.query("foyer", m), "a"); got != want {
			t.Errorf("%s: %s, want %s", noon(m).Format(time.DateOnly), got, want)
		}
	}
}

func TestOnlyTheHighestRankThatIsOnIsShownAndTheRestSayWhy(t *testing.T) {
	standing := func(e signage.Edition) []int {
		if e.Class == signage.Fallback {
			return []int{-1}
		}
		return []int{e.Priority, map[signage.Class]int{signage.Campaign: 1}[e.Class]}
	}
	property.Check(t, func(t *rapid.T) {
		s, top := newScene(t), []int(nil)
		for i := range rapid.IntRange(1, 6).Draw(t, "items") {
			id := fmt.Sprint("item ", i)
			s.publish(id, priority(pick(t, 0, 0, 1, 2, 3)), class(pick(t, signage.Ordinary, signage.Campaign, signage.Fallback)),
				when(signage.Schedule{From: pick(t, 0, s.now+1)}))
			if e := *s.Signage.Items[i].Live; e.Schedule.From == 0 && slices.Compare(standing(e), top) > 0 {
				top = standing(e)
			}
		}
		q := s.query("foyer", s.now)
		for _, item := range s.Signage.Items {
			want := map[int]signage.Verdict{0: signage.Shown, -1: signage.Outranked}[slices.Compare(standing(*item.Live), top)]
			if item.Live.Schedule.From != 0 {
				want = signage.NotYet
			}
			slide := cmp.Or(s.Signage.What(q).Slide, &signage.Slide{})
			if got := s.verdict(q, string(item.ID)); got != want || slide.Edition.Item == item.ID && want != signage.Shown {
				t.Fatalf("%s is %s, want %s; the screen shows %q", item.ID, got, want, slide.Edition.Item)
			}
		}
	})
}
