package plan_test

import (
	"reflect"
	"testing"

	"pgregory.net/rapid"

	"okienko/office/calendar"
	"okienko/office/plan"
	"okienko/test/kit/plantest"
	"okienko/test/kit/property"
)

// anyDays draws a plan with calendar entries, and a date near them on which some desks are
// unexpectedly staffed or vacant.
func anyDays(t *rapid.T) plan.Days {
	date := calendar.Date{Year: 2026, Month: 11, Day: 25}
	p := plantest.Any(t)
	p.Calendar = append(p.Calendar, plantest.AnyEntries(t, &p, date)...)

	someDesks := func(label string) (ids []plan.DeskID) {
		for _, desk := range p.Desks {
			if rapid.IntRange(0, 3).Draw(t, label) == 3 {
				ids = append(ids, desk.ID)
			}
		}
		return ids
	}

	today := plan.Today{Date: date, Present: someDesks("present")}
	for _, s := range p.Services {
		today.Services = append(today.Services, plan.ServiceToday{Service: s.ID, Vacant: someDesks("vacant"), Helpers: someDesks("helper")})
	}
	return plan.Days{Plan: &p, Today: today}
}

func TestAnIndexChangesNoResult(t *testing.T) {
	property.Check(t, func(t *rapid.T) {
		plain := anyDays(t)
		indexed := plain.Indexed()
		if rapid.Bool().Draw(t, "replaces the plan") {
			plain.Plan = new(plantest.Any(t))
			indexed.Plan = plain.Plan
		}

		answers := func(d plan.Day, id plan.ServiceID) []any {
			return []any{d.Service(id), d.PlannedHours(id), d.Place(id), d.Desks(id), d.AllAbsent(id), d.Rests(id), d.OffersWith(id)}
		}
		for n := range 4 {
			date := plain.Today.Date.AddDays(n)
			for _, s := range append([]plan.Service{{ID: "unknown"}}, plain.Plan.Services...) {
				got, want := answers(indexed.On(date), s.ID), answers(plain.On(date), s.ID)
				if !reflect.DeepEqual(got, want) {
					t.Fatalf("%s on %s: got %+v, want %+v", s.ID, date, got, want)
				}
			}
		}
	})
}

func TestAServiceThatMayNotMoveIsInItsUsualPlace(t *testing.T) {
	property.Check(t, func(t *rapid.T) {
		days := anyDays(t)
		for n := range 4 {
			day := days.On(days.Today.Date.AddDays(n))
			for _, s := range days.Plan.Services {
				if got, want := day.Place(s.ID), day.Usual().Place(s.ID); !day.MayMove(s.ID) && got != want {
					t.Fatalf("%s on %s: got %+v, want %+v", s.ID, day.Date, got, want)
				}
			}
		}
	})
}
