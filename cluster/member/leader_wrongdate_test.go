package member_test

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"okienko/cluster/clustertest"
	"okienko/cluster/member"
	"okienko/office"
	"okienko/office/calendar"
	"okienko/office/history"
	"okienko/office/officetest"
	"okienko/office/plan"
	"okienko/office/queue"
	"okienko/test/kit/suite"
	"okienko/test/kit/virtual"
)

// sharedTimeOffice is an office whose members all take their time from one source.
type sharedTimeOffice struct {
	*clustertest.Office
	clock clock
	w     *clustertest.Window
}

func openOnWeekdays(p *plan.Plan) {
	for day := time.Monday; day <= time.Friday; day++ {
		p.Hours.Week[day] = calendar.Span{From: 9 * 60, To: 17 * 60}
	}
}

// switchOnAt cuts the power, and switches the members on again at the given time.
func (o *sharedTimeOffice) switchOnAt(when string) {
	for _, id := range o.Up() {
		o.Drop(id)
	}
	o.clock.set(when)
	for _, m := range o.Members {
		o.Tune(m.ID, func(cfg *member.Config) { cfg.Clock = o.clock.now })
		o.Start(m.ID)
	}
	if o.w != nil {
		o.w.Close()
	}
	o.w = o.Window()
}

// untilSureOfTime lets virtual time pass until even a lone clock is believed.
func untilSureOfTime() { time.Sleep(30 * time.Second) }

// take returns the number of a new ticket.
func (o *sharedTimeOffice) take() string {
	return o.w.Must(clustertest.Issue())[0].(queue.TicketIssued).Number
}

// waiting returns the numbers of the waiting tickets, in their order.
func (o *sharedTimeOffice) waiting() (numbers []string) {
	var tickets []queue.Ticket
	o.w.State().Queue.Live(func(t queue.Ticket) { tickets = append(tickets, t) })
	slices.SortStableFunc(tickets, func(a, b queue.Ticket) int { return int(a.Reference - b.Reference) })
	for _, t := range tickets {
		numbers = append(numbers, t.Number())
	}
	return numbers
}

// All clocks are wrong for a minute on Tuesday at noon, while two people wait.
func TestADayThatAClockHasEndedComesBack(t *testing.T) {
	t.Parallel()
	const day = 24 * time.Hour
	for _, members := range []int{1, 3} {
		for _, offset := range []time.Duration{18 * time.Hour, day, 3 * day, 14 * day, -day} {
			for _, cutsPower := range []bool{false, true} {
				t.Run(fmt.Sprintf("%d members, %v, power cut %t", members, offset, cutsPower), func(t *testing.T) {
					if isQuick := cutsPower && offset.Abs() == day; !isQuick {
						suite.Long(t)
					}
					t.Parallel()
					virtual.Test(t, func(t *testing.T) { playWrongDate(t, members, offset, cutsPower) })
				})
			}
		}
	}
}

func playWrongDate(t *testing.T, members int, offset time.Duration, cutsPower bool) {
	o := &sharedTimeOffice{Office: clustertest.Prepare(t, members, officetest.Plan(openOnWeekdays))}
	o.switchOnAt("2026-11-20 20:00") // the weekend lets the log go back by a day
	o.w.Until("the office has its level", hasNewestLevel)

	// On Monday, A002 is left over.
	o.switchOnAt("2026-11-23 16:00")
	o.w.Until(dayIs("2026-11-23", true))
	o.take()
	o.take()
	for _, c := range []queue.Command{
		queue.TakeDesk{Desk: "d1", Clerk: "Anna"}, queue.CallNext{Desk: "d1"}, queue.StartServing{Desk: "d1"}, queue.FinishServing{Desk: "d1"},
	} {
		o.w.Must(c)
	}
	if cutsPower {
		o.clock.set("2026-11-23 16:58")
		untilSureOfTime()
		o.w.Must(queue.PassTime{})
	} else {
		o.clock.set("2026-11-23 19:30")
		untilSureOfTime()
		o.w.Until(dayIs("2026-11-23", false))
	}

	o.switchOnAt("2026-11-24 09:00")
	o.w.Until(dayIs("2026-11-24", true))
	want := []string{o.take()}
	if want[0] != "A001" {
		t.Errorf("an ordinary morning begins with %s", want[0])
	}
	o.clock.set("2026-11-24 12:00")
	untilSureOfTime()
	want = append(want, o.take())

	o.clock.off.Add(int64(offset))
	time.Sleep(time.Minute)
	if falseDate := o.clock.now().Format(time.DateOnly); offset == 18*time.Hour {
		o.w.Until(dayIs("2026-11-24", false))
	} else {
		o.w.Until(dayIs(falseDate, true))
		want = append(want, o.take())
	}

	o.clock.off.Add(-int64(offset))
	untilSureOfTime()
	o.w.Until(dayIs("2026-11-24", true))
	want = append(want, o.take())
	o.w.Until(tickets(len(want)))
	if got := o.waiting(); !slices.Equal(got, want) || len(slices.Compact(slices.Sorted(slices.Values(got)))) != len(got) {
		t.Errorf("%v wait, want %v, each once", got, want)
	}

	o.w.Must(queue.CloseDay{})
	o.switchOnAt("2026-11-25 10:00")
	untilSureOfTime()
	o.w.Until(dayIs("2026-11-25", true))
	o.w.Until("no day waits", func(s *office.State) bool { return len(s.Queue.Past) == 0 })
	if number := o.take(); number != "A001" {
		t.Errorf("Wednesday begins with %s", number)
	}

	wantSealed := []history.Seal{{Date: "2026-11-23", Count: 2}, {Date: "2026-11-24", Count: len(want)}}
	isSame := func(a, b history.Seal) bool { return a.Date == b.Date && a.Count == b.Count }
	if got := o.w.State().History.Sealed; !slices.EqualFunc(got, wantSealed, isSame) {
		t.Errorf("%v are sealed, want %v", got, wantSealed)
	}
}
