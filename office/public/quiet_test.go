package public_test

import (
	"fmt"
	"math/rand/v2"
	"testing"

	"okienko/office/calendar"
	"okienko/office/plan"
	"okienko/office/public"
	"okienko/office/stats"
)

// quietOver returns the quiet hours after some Mondays. In each hour from 8 to 15, three people come for
// the service "a", which shares its desk with "b".
func quietOver(mondays int, visit func(day, hour int) stats.Visit) []public.Quiet {
	q := public.NewQuietHours(&plan.Plan{
		Services: []plan.Service{{ID: "a"}, {ID: "c"}, {ID: "b"}},
		Desks:    []plan.Desk{{Services: []plan.ServiceID{"a", "b"}}, {Services: []plan.ServiceID{"c"}}},
	})
	for day := range mondays {
		s := stats.Summary{Date: calendar.Date{Year: 2026, Month: 9, Day: 7}.AddDays(7 * day).String(), Words: []string{"a", "ordinary"}}
		for i := range 8 * 3 {
			v := visit(day, 8+i/3)
			v.Began, v.Class, v.First = (8+i/3)*3600, 1, true
			s.Visits = append(s.Visits, v)
		}
		q.Add(&s)
	}
	return q.Found()
}

func waited(minutes int) stats.Visit { return stats.Visit{Wait: 60 * minutes, Called: true} }

func TestQuietHoursAreOnlyThoseThatReallyAre(t *testing.T) {
	at14 := func(v func(day int) stats.Visit) func(day, hour int) stats.Visit {
		return func(day, hour int) stats.Visit {
			if hour == 14 {
				return v(day)
			}
			return waited(20)
		}
	}
	always := func(v stats.Visit) func(day, hour int) stats.Visit {
		return at14(func(int) stats.Visit { return v })
	}
	found := quietOver(3, always(waited(4)))
	if len(found) != 1 || fmt.Sprint(found[0].Services, found[0].Days[0].Weekday, found[0].Days[0].Hours[5:]) != "[a b] Monday [{13 20 false} {14 4 true} {15 20 false}]" {
		t.Errorf("found %+v", found)
	}
	for name, found := range map[string][]public.Quiet{
		"two days":        quietOver(2, always(waited(4))),
		"a small gain":    quietOver(8, always(waited(16))),
		"people who left": quietOver(8, always(stats.Visit{Wait: 60, End: stats.Left})),
		"luck":            quietOver(4, at14(func(day int) stats.Visit { return waited([]int{1, 1, 30, 2}[day]) })),
		"tickets run out": quietOver(8, at14(func(day int) stats.Visit { return stats.Visit{Called: day < 4, End: stats.Cancelled} })),
	} {
		if found != nil {
			t.Errorf("%s: found %+v, want none", name, found)
		}
	}
}

func TestChanceSeldomMakesAQuietHour(t *testing.T) {
	r, told := rand.New(rand.NewPCG(1, 2)), 0
	for range 200 {
		told += len(quietOver(8, func(int, int) stats.Visit { return waited(int(15 * r.ExpFloat64())) }))
	}
	if told > 200/10 {
		t.Errorf("%d of 200 offices whose hours are all alike have a quiet one, want at most %d", told, 200/10)
	}
}
