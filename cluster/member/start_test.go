package member_test

import (
	"fmt"
	"testing"
	"time"

	"okienko/cluster/clustertest"
	"okienko/cluster/member"
	"okienko/office"
	"okienko/office/history"
	"okienko/office/officetest"
	"okienko/office/queue"
)

// BenchmarkStart measures a member's start until it is current, including the store check: after
// one day, and after ten years of 500 visits a day. The main result is the ratio of the two.
func BenchmarkStart(b *testing.B) {
	for _, years := range []int{0, 10} {
		b.Run(fmt.Sprintf("%d years", years), func(b *testing.B) {
			o := clustertest.Prepare(b, 1, officetest.Plan())
			o.Tune("m1", func(c *member.Config) { c.Rehearsal.Idle = true })
			cfg := o.Config("m1")
			before, today := busyDay(b, 0), visits(500)
			kept := len(today)
			if years > 0 {
				for day := range 250 * years {
					date := time.Date(2016, 1, 1+day, 0, 0, 0, 0, time.UTC).Format(time.DateOnly)
					before.History.Sealed = append(before.History.Sealed, history.Seal{Date: date, Count: 500, Sum: fmt.Sprintf("%064x", day)})
				}
				kept = int(member.Defaults.TrailingLogs)
			}
			if err := member.Age(cfg, before, kept, today); err != nil {
				b.Fatal(err)
			}
			for b.Loop() {
				if err := member.CheckStore(cfg.Dir); err != nil {
					b.Fatal(err)
				}
				o.Start("m1")
				o.Leader()
				b.StopTimer()
				o.Drop("m1")
				b.StartTimer()
			}
		})
	}
}

// visits returns the commands of a day with n visits.
func visits(n int) []office.Envelope {
	var day []office.Envelope
	at := queue.At(time.Date(2026, time.November, 23, 9, 0, 0, 0, time.UTC))
	for range n {
		for _, c := range []queue.Command{
			clustertest.Issue(), queue.CallNext{Desk: "d1"}, queue.StartServing{Desk: "d1"}, queue.FinishServing{Desk: "d1"},
		} {
			at = at.Add(time.Second / 2)
			day = append(day, office.Envelope{At: at, Origin: "pc", Client: "desk", Seq: uint64(len(day) + 1), Level: office.Level, Command: c})
		}
	}
	return day
}
