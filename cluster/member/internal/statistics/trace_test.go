package statistics

import (
	"slices"
	"testing"
	"time"

	"pgregory.net/rapid"

	"okienko/cluster"
	"okienko/office/audittrail"
	"okienko/office/calendar"
	"okienko/office/history"
	"okienko/office/queue"
	"okienko/test/kit/property"
)

// Paging to the end returns every entry once, newest first, even if many share a timestamp. No page
// exceeds the size limit.
func TestPagingReturnsEveryEntryOnce(t *testing.T) {
	property.Check(t, func(t *rapid.T) {
		days := someDays(t)
		limit := bounds{rapid.IntRange(20, 30).Draw(t, "days at once"), rapid.IntRange(1, 9).Draw(t, "entries at once")}
		f := audittrail.Filter{Machine: rapid.SampledFrom([]string{"", "m1"}).Draw(t, "machine")}
		if rapid.Bool().Draw(t, "between days") {
			f.From = at(rapid.IntRange(0, 80).Draw(t, "from"), 0)
			f.To = at(rapid.IntRange(0, 120).Draw(t, "to"), 0)
		}
		var want, got []queue.Traced
		for _, d := range slices.Backward(days) {
			want = append(want, audittrail.Search(f, d)...)
		}
		slices.SortStableFunc(want, audittrail.Newer)
		for q := (audittrail.Query{Filter: f}); ; {
			told := answer(t, limit, q, days)
			if len(told.Entries) > limit.entries || told.Found < len(told.Entries) {
				t.Fatalf("%d of %d entries are told at once", len(told.Entries), told.Found)
			}
			got = append(got, told.Entries...)
			if told.Older == nil {
				break
			}
			if len(got) > len(want)+1 || told.Older.To == q.To && told.Older.Skip <= q.Skip {
				t.Fatalf("it does not end: %+v after %+v", told.Older, q)
			}
			q = f.Older(*told.Older)
		}
		if !slices.Equal(got, want) {
			t.Fatalf("found\n%v\nand not\n%v", got, want)
		}
	})
}

func TestAFullPageReadsNoEarlierDays(t *testing.T) {
	var sealed []sealedDay
	days := make(map[string]history.Day)
	for day := range 20 {
		date := calendar.DateOf(at(day, 12).Time(), time.UTC).String()
		sealed = append(sealed, sealedDay{date: date})
		days[date] = history.Day{Traced: []queue.Traced{{At: at(day, 8)}, {At: at(day, 12)}}}
	}

	reads := 0
	got, err := bounds{days: 92, entries: 3}.search(audittrail.Query{}, sealed, nil, time.UTC, func(d sealedDay) (history.Day, error) {
		reads++
		return days[d.date], nil
	})
	if err != nil {
		t.Fatal(err)
	}

	// Two files fill the page, and the file before them may reach into its first day.
	if page := got.(cluster.Traces); reads != 3 || len(page.Entries) != 3 || page.Older == nil {
		t.Errorf("%d files are read for %+v, want 3 files, a full page and a cursor", reads, page)
	}
}

// at returns a day and hour in a fixed year.
func at(day, hour int) queue.Moment {
	return queue.At(time.Date(2026, 1, 1+day, hour, 0, 0, 0, time.UTC))
}

// someDays generates day files, with the office closed on some days. Events at night belong to the
// previous day's file.
func someDays(t *rapid.T) (days []history.Day) {
	no := 0
	for day := 0; day < 110; day += rapid.SampledFrom([]int{1, 1, 1, 3}).Draw(t, "next") {
		d := history.Day{Date: calendar.DateOf(at(day, 12).Time(), time.UTC).String()}
		hours := rapid.SliceOfN(rapid.SampledFrom([]int{8, 8, 12, 20, 26}), 0, 4).Draw(t, "hours")
		slices.Sort(hours)
		for _, hour := range hours {
			no++
			d.Traced = append(d.Traced, queue.Traced{At: at(day, hour), Machine: []string{"m1", "m2"}[no%2], What: "sign_in", Times: no})
		}
		days = append(days, d)
	}
	return days
}

// A restore is recorded in the day on which the backup was made, however long ago that was.
func TestASearchReadsTheLastDayBeforeItsRange(t *testing.T) {
	from := queue.At(time.Date(2026, 11, 20, 0, 0, 0, 0, time.UTC))
	seals := []history.Seal{{Date: "2026-11-09"}, {Date: "2026-11-10"}, {Date: "2026-11-20"}}
	within := datesOf(audittrail.Filter{From: from}, time.UTC, seals)
	for i, want := range []bool{false, true, true} {
		if got := within(seals[i].Date); got != want {
			t.Errorf("the file of %s is read: got %v, want %v", seals[i].Date, got, want)
		}
	}
}

// answer returns a member's answer to q when all the days are sealed.
func answer(t *rapid.T, limit bounds, q audittrail.Query, days []history.Day) cluster.Traces {
	var seals []history.Seal
	for _, d := range days {
		seals = append(seals, history.Seal{Date: d.Date})
	}

	within := datesOf(q.Filter, time.UTC, seals)
	named := map[string]history.Day{}
	var sealed []sealedDay
	for _, d := range days {
		named[d.Date] = d
		if within(d.Date) {
			sealed = append(sealed, sealedDay{date: d.Date})
		}
	}

	reads := 0
	told, err := limit.search(q, sealed, nil, time.UTC, func(d sealedDay) (history.Day, error) {
		reads++
		return named[d.date], nil
	})
	if err != nil || reads > limit.days {
		t.Fatalf("%d files are read for one answer: %v; want at most %d", reads, err, limit.days)
	}
	return told.(cluster.Traces)
}
