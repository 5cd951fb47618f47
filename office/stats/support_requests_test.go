package stats_test

import (
	"fmt"
	"testing"
	"time"

	"okienko/office/calendar"
	"okienko/office/history"
	"okienko/office/queue"
	"okienko/office/stats"
)

func TestRequestsForSupportPointToNobody(t *testing.T) {
	days := []history.Day{
		{Date: "2025-06-02"},
		{Date: "2026-03-02", Needs: []history.Needed{{Need: queue.SignLanguage, Count: 4}, {Need: queue.TimeToWalk, Count: 3}}},
		{Date: "2026-10-30", Needs: []history.Needed{{Need: queue.TimeToWalk, Count: 2}, {Need: queue.FetchMe, Count: 1}}},
		{Date: "2026-11-02", Needs: []history.Needed{{Need: queue.SignLanguage, Count: 2}}},
	}
	const nothing = "{ []}"
	year := stats.Query{From: "2026-01-01", To: "2026-12-31"}
	for name, c := range map[string]struct {
		query       stats.Query
		today, want string
	}{
		"a past year":         {year, "2027-02-01", "{2026-12-31 [{sign_language 6} {time_to_walk 5} {fetch_me 0}]}"},
		"this year":           {year, "2026-11-30", "{2026-10-31 [{time_to_walk 5} {fetch_me 0} {sign_language 0}]}"},
		"days without counts": {stats.Query{From: "2025-01-01", To: "2025-12-31"}, "2027-02-01", nothing},
		"a day less":          {stats.Query{From: year.From, To: "2026-12-30"}, "2027-02-01", nothing},
		"a later start":       {stats.Query{From: "2026-03-03", To: year.To}, "2027-02-01", nothing},
		"a department":        {stats.Query{From: year.From, To: year.To, Department: "tax"}, "2027-02-01", nothing},
	} {
		fold := stats.NewFold(c.query)
		var stored stats.Summary
		for _, d := range days {
			if err := stored.Decode(stats.Summarize(d, time.UTC, 0).Encode()); err != nil {
				t.Fatal(err)
			}
			fold.Add(&stored)
		}
		today, _ := calendar.ParseDate(c.today)
		if got := fmt.Sprint(fold.Support(today)); got != c.want {
			t.Errorf("%s: got %s, want %s", name, got, c.want)
		}
	}
}
