package signage_test

import (
	"fmt"
	"slices"
	"testing"

	"okienko/office/calendar"
	"okienko/office/signage"
)

func TestTheProofOfPlayOutlivesItsItem(t *testing.T) {
	s := newScene(t)
	s.publish("Koncert")
	edition := s.shows("23 07:00", "Koncert").Slide.Edition
	play := func(day, times int) signage.Play {
		return signage.Play{Edition: edition, Date: calendar.Date{Year: 2026, Month: 11, Day: day}, Tally: signage.Tally{Times: times, Seconds: 8 * times}}
	}
	counts := func(want string) {
		t.Helper()
		if got := fmt.Sprint(s.Signage.Plays[0].Edition.Label, s.Signage.Plays[0].Counts); got != want {
			t.Errorf("the record is %s, want %s", got, want)
		}
	}
	s.must(signage.DeleteItem{Ref: s.ref("Koncert")})
	s.wait("2026-12-02 09:00")
	late := signage.ReportPlays{Machine: "foyer", Batch: "1", Plays: []signage.Play{play(23, 10), play(23, -5), play(24, 3)}}
	s.must(late)
	s.must(late)
	s.must(signage.ReportPlays{Machine: "foyer", Batch: "2", Plays: []signage.Play{play(24, 1)}})
	counts("Koncert[{2026-11-23 foyer {10 80 0}} {2026-11-24 foyer {4 32 0}}]")
	s.wait("2027-01-31 09:00") // a day after such a jump, the clock is believed
	s.wait("2027-02-01 09:00")
	s.must(signage.ReportPlays{Machine: "foyer", Batch: "3"})
	counts("Koncert[{2026-11 foyer {14 112 0}}]")
	s.wait("2029-01-31 09:00")
	s.wait("2029-02-01 09:00")
	s.must(signage.ReportPlays{Machine: "foyer", Batch: "4"})
	if len(s.Signage.Plays) != 0 {
		t.Errorf("after 27 months there is still %v, want none", s.Signage.Plays)
	}
}

func TestAFullProofOfPlayLosesItsOldestMonthFirst(t *testing.T) {
	s := newScene(t)
	record := signage.Record{Edition: signage.EditionID{Item: "hangs for years"}}
	for _, month := range []string{"2026-07", "2026-08", "2026-09"} {
		record.Counts = append(record.Counts, slices.Repeat([]signage.Count{{Period: month}}, 40_000)...)
	}
	s.Signage.Plays = []signage.Record{record}
	s.must(signage.ReportPlays{Machine: "foyer", Batch: "1"})
	if left := s.Signage.Plays; len(left) != 1 || len(left[0].Counts) != 80_000 || left[0].Counts[0].Period != "2026-08" {
		t.Errorf("%d records are left", len(left))
	}
}
