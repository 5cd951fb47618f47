package stats_test

import (
	"reflect"
	"testing"
	"time"

	"okienko/office/stats"
)

func fourVisits(date string) *stats.Summary {
	at := func(minute int) stats.Visit {
		return stats.Visit{Began: 60 * minute, Wait: 600, Serving: 600, Stay: 1200, First: true, Called: true, End: stats.Served}
	}
	return &stats.Summary{
		Date: date, Words: []string{""}, Visits: []stats.Visit{at(660), at(540), at(585), at(595)},
		Done:         []stats.Done{{Visit: 0, Count: 1}, {Visit: 1, Count: 2}, {Visit: 2, Count: 4}},
		Overs:        []stats.Over{{Visit: 0, Seconds: 60}, {Visit: 3, Seconds: 60}},
		Presence:     []stats.Presence{{Hour: 9, Busy: 100}, {Hour: 10, Busy: 50}},
		Appointments: []stats.Appointment{{Hour: 9}, {Hour: 9, Turnout: stats.NoShow}, {Hour: 11}},
	}
}

func TestOnlyTheLastDayIsCutShort(t *testing.T) {
	fold, last := stats.NewFold(stats.Query{From: "2026-11-02", To: "2026-11-03", Until: 600}), fourVisits("2026-11-03")
	fold.Add(last)
	want := stats.Counts{Issued: 3, Visits: 3, People: 1, Served: 1, Open: 2, Services: 2, Overtaken: 1, OnTime: 1}
	if all := fold.Report().All; all.Counts != want || all.Wait.Count != 2 || all.Stay.Count != 1 || all.Desks.Busy != 100 {
		t.Errorf("at ten: %+v", all)
	}
	if !reflect.DeepEqual(last, fourVisits("2026-11-03")) {
		t.Error("the summary was changed")
	}
	fold.Add(fourVisits("2026-11-02"))
	if got := fold.Report().All.Served; got != 5 {
		t.Errorf("with the day before, %d are served; want 5", got)
	}
}

func TestVisitsAreCountedByWeekdayAndHour(t *testing.T) {
	fold := stats.NewFold(stats.Query{From: "2026-11-01", To: "2026-11-30"})
	for _, date := range []string{"2026-11-01", "2026-11-02", "2026-11-09"} {
		day := fourVisits(date)
		day.Visits = append(day.Visits, stats.Visit{Began: -30_000})
		neverCalled := stats.Visit{Began: 12 * 3600, Wait: 600}
		calledOffline := stats.Visit{Began: 12 * 3600, Wait: 600, Called: true, Flag: true}
		day.Visits = append(day.Visits, neverCalled, calledOffline)
		fold.Add(day)
	}
	want := []stats.Weekday{
		{Day: time.Monday, Days: 2, Visits: [24]int{9: 6, 11: 2, 12: 4}, Calls: [24]int{9: 6, 11: 2}, Waited: [24]int{9: 3600, 11: 1200}},
		{Day: time.Sunday, Days: 1, Visits: [24]int{9: 3, 11: 1, 12: 2}, Calls: [24]int{9: 3, 11: 1}, Waited: [24]int{9: 1800, 11: 600}},
	}
	if got := fold.Report().Week; !reflect.DeepEqual(got, want) {
		t.Errorf("the week is %v, want %v", got, want)
	}
}
