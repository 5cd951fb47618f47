package town_test

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"okienko/examples/morning/town"
	"okienko/office/calendar"
	"okienko/office/plan"
	"okienko/office/staffing"
	"okienko/office/stats"
	"okienko/test/kit/quirksim"
	"okienko/test/kit/suite"
)

// exampleMonth returns a request for the week after the example's morning.
func exampleMonth(t *testing.T) staffing.Request {
	s, past := examplePast(t)
	return staffing.Request{Plan: &s.Plan, Zone: s.Zone, First: staffing.NextMonday(calendar.DateOf(s.Handover.Time(), s.Zone)), Past: daysOf(t, past)}
}

func TestTheExamplesNextWeekAgreesWithItsStatistics(t *testing.T) {
	suite.Long(t)
	t.Parallel()
	q := exampleMonth(t)
	w := checkWeek(t, q)
	if w.Open.Desk != town.SpareDesk || w.Spare.Department == "" {
		t.Errorf("got %+v to open and %+v to spare, want %s and some desk", w.Open, w.Spare, town.SpareDesk)
	}
	q.First = calendar.Date{Year: 2026, Month: time.November, Day: 9} // a week with a holiday
	checkWeek(t, q)
}

func TestNextWeekAgreesWithTheStatisticsOfSimulatedOffices(t *testing.T) {
	for i, load := range []float64{0.6, 0.75, 0.9}[:suite.Count(1, 3)] {
		t.Run(fmt.Sprint("load ", load), func(t *testing.T) {
			t.Parallel()
			o := quirksim.New(uint64(1+i), quirksim.Setting{Departments: 2, Load: load, SpareDesks: 2, Booking: i == 1})
			p := o.Plan()
			q := staffing.Request{Plan: &p, Zone: time.UTC}
			for range staffing.FewestDays {
				q.Past = append(q.Past, o.Day(quirksim.Hooks{}).File)
			}
			q.First = staffing.NextMonday(o.Date())
			checkWeek(t, q)
		})
	}
}

// checkWeek plans a week's staffing, and compares the result with the statistics of the same past.
func checkWeek(t *testing.T, q staffing.Request) staffing.Week {
	w, _ := staffing.Plan(q)

	var summaries []stats.Summary
	for _, day := range q.Past {
		summaries = append(summaries, stats.Summarize(day, q.Zone, 0))
	}
	statistics := func(department plan.DepartmentID, weekday time.Weekday) stats.Spread {
		fold := stats.NewFold(stats.Query{From: q.Past[0].Date, To: q.First.String(), Department: department})
		for i := range summaries {
			if date, _ := calendar.ParseDate(summaries[i].Date); date.Weekday() == weekday {
				fold.Add(&summaries[i])
			}
		}
		return fold.Report().All.Wait
	}

	target := 60 * q.Plan.Rules.Filled().LongestWait
	for _, d := range w.Departments {
		if d.TooLittle || d.Unexplained {
			t.Errorf("%s: got TooLittle %v and Unexplained %v, want an estimate", d.ID, d.TooLittle, d.Unexplained)
			continue
		}

		var people, expected, real float64
		for i, o := range d.Days {
			date := w.Days[i].Date
			wait := statistics(d.ID, date.Weekday())
			if got := int(o.Real.Round(time.Second).Seconds()); got != wait.Mean {
				t.Errorf("%s, %v: got a real wait of %d s, want the statistics' %d s", d.ID, date, got, wait.Mean)
			}
			if w.Days[i].AfterClosure { // the page says that more people are expected
				continue
			}

			n := float64(wait.Count)
			people += n
			expected += n * o.Expected.Minutes()
			real += n * o.Real.Minutes()

			lacks := slices.ContainsFunc(d.Hours[i], func(h staffing.Hour) bool { return h.Missing() > 0 })
			spares := slices.ContainsFunc(d.Hours[i], func(h staffing.Hour) bool { return h.Missing() < 0 })
			isKept := wait.Ninetieth <= target
			tooGloomy := isKept && (lacks || o.Miss != staffing.NoMiss)
			tooHopeful := !isKept && spares && o.Miss == staffing.NoMiss
			if tooGloomy || tooHopeful {
				t.Errorf("%s, %v: nine in ten waited up to %d min; got %+v and the hours %v, want the same verdict", d.ID, date, wait.Ninetieth/60, o, d.Hours[i])
			}
		}

		// A few days of one weekday are mostly chance, so only a whole ordinary week is compared.
		expected /= people
		real /= people
		isOrdinary := !slices.ContainsFunc(w.Days, func(d staffing.Day) bool { return d.AfterClosure })
		if isOrdinary && max(expected-real, real-expected) > max(2, real/5) {
			t.Errorf("%s: got an expected wait of %.1f min, want about the real %.1f", d.ID, expected, real)
		}
	}
	return w
}
