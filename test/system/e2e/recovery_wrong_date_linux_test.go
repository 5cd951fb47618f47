package e2e

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"sync"
	"testing"
	"time"

	"okienko/cluster/clustertest"
	"okienko/office"
	"okienko/office/queue"
	"okienko/test/kit/lab"
)

const weekdayOffice = `revision: 1
name: Urząd
zone: UTC
hours: {mon: 08:00-16:00, tue: 08:00-16:00, wed: 08:00-16:00, thu: 08:00-16:00, fri: 08:00-16:00}
departments: {help: {name: Pomoc}}
series: [A]
services: {ask: {department: help, name: Zapytać, series: A, minutes: 5}}
halls: {main: {name: Hol}}
desks: {1: {department: help}}
kiosks: {door: }
menu: [ask]
`

// Real members, without windows, follow a wrong time server and its correction. A lone member takes
// 20 seconds to believe its clock, so each of its cases has an office, and all run at once.
func TestADayComesBackAfterAWrongDate(t *testing.T) {
	t.Parallel()
	dir := programs(t)
	const day = 24 * time.Hour
	offsets := []time.Duration{18 * time.Hour, day, 3 * day, 14 * day, -day}

	var offices sync.WaitGroup
	offices.Go(func() {
		t.Run("three members", func(t *testing.T) { playWrongDates(t, dir, []string{"m1", "m2", "m3"}, offsets...) })
	})
	for _, offset := range offsets {
		offices.Go(func() {
			t.Run(fmt.Sprint("one member, ", offset), func(t *testing.T) { playWrongDates(t, dir, []string{"m1"}, offset) })
		})
	}
	offices.Wait()
}

// playWrongDates moves the members' clock by each offset and back, on a Tuesday at noon.
func playWrongDates(t *testing.T, programs string, members []string, offsets ...time.Duration) {
	l := newLab(t)
	defer l.Close()
	file := filepath.Join(l.Dir, "office.yaml")
	must(t, os.WriteFile(file, []byte(weekdayOffice), 0o600))
	o, err := l.Office(lab.Settings{Programs: programs, OfficeFile: file, Members: members})
	must(t, err)

	// The office is founded on the Friday before. The weekend lets its log go back by a day.
	tuesday := time.Date(2026, time.November, 24, 12, 0, 0, 0, time.UTC)
	clock := &wallClock{t: t, file: filepath.Join(l.Dir, "clock")}
	clock.setTo(tuesday.Add(-88 * time.Hour))
	o.MemberEnv = []string{clock.env()}
	for _, m := range o.Machines() {
		_, err := o.Member(m)
		must(t, err)
	}
	must(t, o.Watch())
	defer o.Observer.Close()

	until := func(what string, ok func(*office.State) bool) {
		t.Helper()
		ctx, cancel := context.WithTimeout(t.Context(), timeout)
		defer cancel()
		must(t, o.Observer.Until(ctx, what, ok))
	}
	untilDay := func(date time.Time, isOpen bool) {
		t.Helper()
		want := date.Format(time.DateOnly)
		until("the day "+want, func(s *office.State) bool { return s.Queue.Day.Date == want && s.Queue.Day.Open == isOpen })
	}

	var want []string
	take := func() {
		t.Helper()
		issue := clustertest.Issue()
		issue.Service = "ask"
		issue.Place = "door"
		must(t, o.Observer.Do(t.Context(), issue))
		want = append(want, fmt.Sprintf("A%03d", len(want)+1))
	}

	until("the plan and the level", func(s *office.State) bool { return s.Queue.Plan.Revision > 0 && s.Machines.Level == office.Level })
	clock.setTo(tuesday)
	gain := time.Until(tuesday) // of the right clock over the machine's
	untilDay(tuesday, true)
	take()
	take()

	for _, offset := range offsets {
		clock.setTo(time.Now().Add(gain + offset))
		if offset == 18*time.Hour { // before the next day's opening
			untilDay(tuesday, false)
		} else {
			untilDay(tuesday.Add(offset), true)
			take()
		}

		clock.setTo(time.Now().Add(gain))
		untilDay(tuesday, true)
		take()
		until("the last ticket", func(s *office.State) bool { return len(s.Queue.Tickets) >= len(want) })

		s, err := o.Observer.State(t.Context())
		must(t, err)
		var got []string
		s.Queue.Live(func(ticket queue.Ticket) { got = append(got, ticket.Number()) })
		if !slices.Equal(got, want) || len(s.Queue.Past)+len(s.History.Sealed) > 0 {
			t.Fatalf("after %v, %v wait and %d days are past, want %v and none", offset, got, len(s.Queue.Past)+len(s.History.Sealed), want)
		}
	}
}
