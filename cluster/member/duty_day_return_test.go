package member

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"pgregory.net/rapid"

	"okienko/office"
	"okienko/office/calendar"
	"okienko/office/feature"
	"okienko/office/history"
	"okienko/office/machines"
	"okienko/office/officetest"
	"okienko/office/plan"
	"okienko/office/queue"
	"okienko/test/kit/property"
)

// These tests run the rules together with the leader's duties for the day, without a cluster.

const fullDay = 24 * time.Hour

// ledOffice is an office whose leader believes whatever its clock shows. It is open from Monday to
// Friday, 8:00 to 16:00 UTC.
type ledOffice struct {
	t interface {
		Helper()
		Fatalf(string, ...any)
	}
	*office.State
	clock time.Time
	seq   uint64
	files []history.Day // of the sealed days
}

// november returns a time in November 2026, whose 23rd is a Monday.
func november(day, hour, minute int) time.Time {
	return time.Date(2026, time.November, day, hour, minute, 0, 0, time.UTC)
}

// start founds the office on the Friday before, so that a weekend lets its log go back by a day.
func (o *ledOffice) start(level int) *ledOffice {
	o.State = office.New()
	o.Machines = machines.State{Office: strings.Repeat("0", 32), Level: level}
	o.clock = november(20, 18, 0)
	o.must(queue.AdoptPlan{Plan: officetest.Plan(func(p *plan.Plan) {
		p.Zone = "UTC"
		for day := time.Monday; day <= time.Friday; day++ {
			p.Hours.Week[day] = calendar.Span{From: 8 * 60, To: 16 * 60}
		}
		p.Services[2].Overnight = true // taxes
	})})
	return o
}

func newLedOffice(t *testing.T) *ledOffice { return (&ledOffice{t: t}).start(office.Level) }

func (o *ledOffice) try(c office.Command) office.Answer {
	o.seq++
	step := o.Apply(office.Envelope{At: queue.At(o.clock), Client: "test", Seq: o.seq, Level: o.Machines.Level, Command: c})
	if step.Fault != "" {
		o.t.Fatalf("the rules failed: %s", step.Fault)
	}
	return step.Answer
}

func (o *ledOffice) must(c office.Command) {
	o.t.Helper()
	if r := o.try(c).Refusal; r != nil {
		o.t.Fatalf("%s at %v is refused: %+v", c.Kind(), o.clock, r)
	}
}

// setClock sets the clock, and does the duties until none is due.
func (o *ledOffice) setClock(to time.Time) {
	o.t.Helper()
	o.clock = to
	for range 10 {
		if seal := sealDuty(o.State, to, time.UTC); seal != nil {
			past, _ := o.Queue.Unsealed()
			o.files = append(o.files, history.Of(past))
			o.must(seal)
		} else if c := dayDuty(&o.Queue, to, time.UTC); c != nil {
			o.must(c)
		} else {
			o.must(queue.PassTime{})
			return
		}
	}
	o.t.Fatalf("the duties at %v do not end", to)
}

// runUntil lets the office run, with a command every 20 minutes.
func (o *ledOffice) runUntil(end time.Time) {
	o.t.Helper()
	for step := 20 * time.Minute; end.Sub(o.clock) > step; {
		o.setClock(o.clock.Add(step))
	}
	o.setClock(end)
}

// take asks for a ticket a second later, and returns its number, or "" if it is refused.
func (o *ledOffice) take(service plan.ServiceID, needs ...queue.Need) string {
	o.clock = o.clock.Add(time.Second)
	answer := o.try(queue.IssueTicket{
		Ticket: queue.TicketID(fmt.Sprintf("%032x", o.seq)), Service: service, Class: queue.Ordinary,
		Source: queue.FromKiosk, Needs: needs, Lang: "pl", Place: "k1",
	})
	if answer.Refusal != nil {
		return ""
	}
	return answer.Events[0].(queue.TicketIssued).Number
}

// serveNext lets desk 1 serve the next resident.
func (o *ledOffice) serveNext() {
	o.t.Helper()
	o.try(queue.TakeDesk{Desk: "d1", Clerk: "Anna"}) // she may sit there already
	o.must(queue.CallNext{Desk: "d1"})
	o.must(queue.StartServing{Desk: "d1"})
	o.must(queue.FinishServing{Desk: "d1"})
}

// wantQueue checks the open day's date, and its live tickets in the order of their waiting.
func (o *ledOffice) wantQueue(date string, want ...string) {
	o.t.Helper()
	var live []queue.Ticket
	o.Queue.Live(func(t queue.Ticket) { live = append(live, t) })
	slices.SortStableFunc(live, func(a, b queue.Ticket) int { return int(a.Reference - b.Reference) })

	var got []string
	for _, t := range live {
		got = append(got, t.Number())
	}
	if day := o.Queue.Day; day.Date != date || !day.Open || !slices.Equal(got, want) {
		o.t.Fatalf("%s (open: %t) has %v, want %s with %v", day.Date, day.Open, got, date, want)
	}
}

// sealedDays describes the sealed days that have tickets, such as "23:2" for the 23rd with two
// tickets. It fails if any date is sealed twice.
func (o *ledOffice) sealedDays() string {
	o.t.Helper()
	var days []string
	seen := make(map[string]bool)
	for _, seal := range o.History.Sealed {
		if seen[seal.Date] {
			o.t.Fatalf("%s is sealed twice", seal.Date)
		}
		seen[seal.Date] = true
		if seal.Count > 0 {
			days = append(days, fmt.Sprintf("%s:%d", seal.Date[8:], seal.Count))
		}
	}
	return strings.Join(days, " ")
}

func TestAWrongDateLosesNoTicket(t *testing.T) {
	offsets := []time.Duration{18 * time.Hour, fullDay, 3 * fullDay, 4 * fullDay, 14 * fullDay, -fullDay}
	property.Check(t, func(t *rapid.T) {
		o := (&ledOffice{t: t}).start(office.Level)

		// On Monday somebody is left over. The office may cut its power about closing time.
		o.setClock(november(23, 14, 30))
		o.take("id-card")
		o.take("id-card")
		o.serveNext()
		if rapid.Bool().Draw(t, "cuts the power") {
			o.runUntil(november(23, 15, rapid.IntRange(45, 69).Draw(t, "at minute")))
		} else {
			o.runUntil(november(24, 7, 0))
		}

		o.setClock(november(24, 7, rapid.IntRange(40, 70).Draw(t, "starts at minute")))
		o.runUntil(november(24, 8, rapid.IntRange(11, 400).Draw(t, "jumps at minute")))
		var given, waiting []string
		take := func(label string) {
			for range rapid.IntRange(0, 3).Draw(t, label) {
				if number := o.take("id-card"); number != "" {
					given = append(given, number)
					waiting = append(waiting, number)
				}
			}
			if o.Queue.CountWaiting() == len(waiting) && len(waiting) > 0 && rapid.Bool().Draw(t, "serves") {
				o.serveNext()
				waiting = waiting[1:]
			}
		}

		// With nobody waiting, a jump into the next morning's hours looks like a night.
		take("before")
		for range rapid.IntRange(1, 2).Draw(t, "jumps") {
			offset := rapid.SampledFrom(offsets).Draw(t, "offset")
			isLikeANight := offset == 18*time.Hour && len(waiting) == 0
			o.setClock(o.clock.Add(offset))
			if !isLikeANight {
				take("meanwhile")
			}

			o.runUntil(o.clock.Add(time.Minute))
			o.setClock(o.clock.Add(-offset))
			o.wantQueue("2026-11-24", waiting...)
			take("afterwards")
		}

		if distinct := slices.Compact(slices.Sorted(slices.Values(given))); len(distinct) != len(given) {
			t.Fatalf("the numbers were %v", given)
		}
		if len(given) > 0 && given[0] != "A001" {
			t.Fatalf("Tuesday began with %s", given[0])
		}

		o.runUntil(november(25, 9, 0))
		if number := o.take("id-card"); number != "A001" {
			t.Fatalf("Wednesday begins with %q", number)
		}
		want := strings.TrimSuffix(fmt.Sprintf("23:2 24:%d", len(given)), " 24:0")
		if got := o.sealedDays(); got != want || len(o.Queue.Past) > 0 {
			t.Fatalf("%q are sealed and %d days wait, want %q and none", got, len(o.Queue.Past), want)
		}
	})
}

func TestAnOfficeThatCutsItsPowerBeginsEachMorningAtOne(t *testing.T) {
	for name, c := range map[string]struct {
		offHour, offMinute int
		isLeftOver         bool
	}{
		"after closing":                     {16, 5, true},
		"just before, with a ticket left":   {15, 50, true},
		"in a quiet afternoon, with no one": {13, 0, false},
	} {
		t.Run(name, func(t *testing.T) {
			o := newLedOffice(t)
			for day := 23; day <= 26; day++ {
				o.setClock(november(day, 8, 5))
				if number := o.take("id-card"); number != "A001" {
					t.Fatalf("the %dth begins with %q", day, number)
				}
				o.serveNext()
				if c.isLeftOver {
					o.take("id-card")
				}
				o.runUntil(november(day, c.offHour, c.offMinute))
			}
			if sealed := o.History.Sealed; len(sealed) != 2 {
				t.Errorf("%v are sealed on Thursday, want Monday and Tuesday", sealed)
			}
		})
	}
}

func TestAfterARealPowerCutOnlyTheNumbersGoOn(t *testing.T) {
	o := newLedOffice(t)
	o.setClock(november(23, 11, 0))
	o.take("id-card")

	o.setClock(november(24, 8, 0))
	o.take("id-card")
	o.wantQueue("2026-11-24", "A002")

	// Not even a clock that is set back to the lost afternoon brings Monday's resident back.
	o.runUntil(november(24, 12, 0))
	o.setClock(november(23, 12, 0))
	o.wantQueue("2026-11-23", "A002")
	o.setClock(november(24, 12, 1))
	o.wantQueue("2026-11-24", "A002")

	o.runUntil(november(25, 9, 0))
	if number, sealed := o.take("id-card"), o.sealedDays(); number != "A001" || sealed != "23:1 24:1" {
		t.Errorf("Wednesday begins with %q, and %q are sealed", number, sealed)
	}
}

func TestADayReturnsWithItsStopsAndMessages(t *testing.T) {
	o := newLedOffice(t)
	o.setClock(november(23, 11, 0))
	hall := o.Queue.Plan.Halls[0].ID
	interrupted := o.Queue.Plan.Services[0].ID
	stoppedAgain := o.Queue.Plan.Services[1].ID
	o.take(interrupted)
	o.must(queue.StopService{Service: interrupted, Pause: true, NoEnd: true})
	o.must(queue.StopService{Service: stoppedAgain, Pause: true, NoEnd: true})
	o.must(queue.ShowMessage{Hall: hall, Text: plan.Names{PL: "Awaria rejestru"}})

	o.setClock(november(24, 11, 0))
	o.must(queue.StopService{Service: stoppedAgain})
	o.setClock(november(23, 11, 1))

	if !o.Queue.IsInterrupted(interrupted) {
		t.Error("the interruption has ended, although nobody resumed the service")
	}
	if stop, _ := o.Queue.Stopped(stoppedAgain, o.Queue.Now); stop.NoEnd || len(o.Queue.Stops) != 2 {
		t.Errorf("the stops are %+v, want the newer stop of %s to stay", o.Queue.Stops, stoppedAgain)
	}
	if message, _ := o.Queue.Message(hall, o.Queue.Now); message.Text.PL != "Awaria rejestru" {
		t.Errorf("the hall shows %q", message.Text.PL)
	}

	o.runUntil(november(24, 9, 0))
	if len(o.Queue.Stops)+len(o.Queue.Messages) > 0 {
		t.Errorf("the real next day has %+v and %+v", o.Queue.Stops, o.Queue.Messages)
	}
}

func TestACorrectedClockBringsBackWhatItHadEnded(t *testing.T) {
	for name, wrong := range map[string]time.Time{
		"three hours": november(23, 14, 0),
		"the night":   november(24, 3, 0),
		"a day":       november(24, 11, 0),
	} {
		t.Run(name, func(t *testing.T) {
			o := newLedOffice(t)
			o.setClock(november(23, 11, 0))
			hall := o.Queue.Plan.Halls[0].ID
			long, short := o.Queue.Plan.Services[0].ID, o.Queue.Plan.Services[1].ID
			noon := o.Queue.Now.Add(time.Hour)
			o.take(long)
			o.must(queue.StopService{Service: long, Pause: true, Until: noon})
			o.must(queue.StopService{Service: short, Pause: true, Until: o.Queue.Now.Add(2 * time.Minute)})
			o.must(queue.ShowMessage{Hall: hall, Text: plan.Names{PL: "Awaria rejestru"}, Until: noon})

			o.setClock(wrong)
			o.setClock(november(23, 11, 5))

			if len(o.Queue.Stops) != 1 || o.Queue.Stops[0].Service != long || o.Queue.Stops[0].Until != noon {
				t.Errorf("the stops are %+v, want only that of %s, until noon", o.Queue.Stops, long)
			}
			if message, _ := o.Queue.Message(hall, o.Queue.Now); message.Until != noon {
				t.Errorf("the hall shows %+v, want the message until noon", message)
			}
		})
	}
}

func TestADayDoesNotReturnAfterItsOvertime(t *testing.T) {
	o := newLedOffice(t)
	o.setClock(november(23, 15, 0))
	o.take("id-card")
	o.setClock(o.clock.Add(14 * fullDay))
	o.runUntil(o.clock.Add(4 * time.Hour))
	o.setClock(o.clock.Add(-14 * fullDay))
	if day := o.Queue.Day; day.Date == "2026-11-23" {
		t.Errorf("Monday has returned at 19:00: %+v", day)
	}

	o.runUntil(november(24, 9, 0))
	o.wantQueue("2026-11-24")
	if sealed := o.sealedDays(); sealed != "23:1" {
		t.Errorf("%q are sealed, want Monday", sealed)
	}
}

func TestADayThatStaffHaveClosedDoesNotReturn(t *testing.T) {
	o := newLedOffice(t)
	o.setClock(november(23, 12, 0))
	o.take("id-card")
	o.must(queue.CloseDay{})

	o.setClock(november(24, 12, 5))
	o.setClock(november(23, 12, 6))
	if number := o.take("id-card"); number != "" {
		t.Errorf("the closed office gives %s", number)
	}

	o.runUntil(november(25, 9, 0))
	if sealed := o.sealedDays(); sealed != "23:1" {
		t.Errorf("%q are sealed, want Monday", sealed)
	}
}

// The false date is a Saturday, so staff open it by hand.
func TestADayReturnsFromADayThatStaffHaveOpened(t *testing.T) {
	o := newLedOffice(t)
	o.setClock(november(23, 12, 0))
	o.take("id-card")
	o.setClock(november(28, 12, 1))
	o.must(queue.OpenDay{Date: "2026-11-28", Opens: queue.At(o.clock), Closes: queue.At(november(28, 16, 0))})
	o.take("id-card")

	o.setClock(november(23, 12, 2))
	o.wantQueue("2026-11-23", "A001", "A002")
}

// A jump from the end of one day to the beginning of the next cannot be told from a night.
func TestAWaitingNumberIsNotGivenOnTheFalseMorning(t *testing.T) {
	o := newLedOffice(t)
	o.setClock(november(23, 15, 0))
	o.take("id-card")
	o.runUntil(november(23, 15, 20))
	o.setClock(november(24, 8, 10))
	o.take("id-card")

	o.setClock(november(23, 15, 22))
	o.wantQueue("2026-11-23", "A001", "A002")
}

// The false morning begins at 1 like any other, so it may repeat the number of a finished visit.
func TestANumberThatTheFalseMorningRepeatsCallsOnlyItsNewHolder(t *testing.T) {
	o := newLedOffice(t)
	o.setClock(november(23, 15, 0))
	o.take("id-card")
	o.serveNext()
	o.take("id-card")
	o.runUntil(november(23, 15, 20))
	o.setClock(november(24, 8, 10))
	o.take("id-card")

	o.setClock(november(23, 15, 22))
	o.wantQueue("2026-11-23", "A002", "A001")
	o.serveNext()
	o.wantQueue("2026-11-23", "A001")
	o.serveNext()
	o.wantQueue("2026-11-23")

	o.runUntil(november(24, 9, 0))
	if sealed := o.sealedDays(); sealed != "23:3" {
		t.Errorf("%q are sealed, want Monday with all three tickets", sealed)
	}
}

func TestEveryKindOfTicketReturns(t *testing.T) {
	o := newLedOffice(t)
	o.setClock(november(23, 12, 0))
	o.take("id-card", queue.HearingLoop)
	o.serveNext()
	overnight := o.take("tax")
	o.take("id-card")
	o.take("id-card")
	o.take("id-card", queue.FetchMe)
	for _, c := range []queue.Command{
		queue.CallNext{Desk: "d1"}, queue.StartServing{Desk: "d1"}, queue.ParkTicket{Desk: "d1"},
		queue.CallNext{Desk: "d1"}, queue.StartServing{Desk: "d1"},
	} {
		o.must(c)
	}

	// While the day is set aside, only those who may come back have needs.
	o.setClock(o.clock.Add(fullDay))
	for _, ticket := range o.Queue.Past[0].Tickets {
		if ticket.Needing(queue.HearingLoop) {
			t.Errorf("the finished %s still has its needs", ticket.Number())
		}
	}

	o.setClock(o.clock.Add(time.Minute - fullDay))
	var got []string
	for _, ticket := range o.Queue.Tickets {
		got = append(got, fmt.Sprint(ticket.Number(), " ", ticket.Phase, " ", ticket.Needs, ticket.Nights))
	}
	want := []string{"A001 finished [] 0", overnight + " waiting [] 0", "A002 parked [] 0", "A003 waiting [] 0", "A004 waiting [fetch_me] 0"}
	if !slices.Equal(got, want) {
		t.Errorf("the tickets are %q, want %q", got, want)
	}

	o.runUntil(november(24, 1, 0))
	if needs := o.files[0].Needs; len(needs) != 2 {
		t.Errorf("the day's file counts %v, want both needs", needs)
	}
}

func TestNoDayIsSetAsideDuringTheTrial(t *testing.T) {
	o := (&ledOffice{t: t}).start(feature.ReturningDays - 1)
	o.setClock(november(23, 12, 0))
	o.take("id-card")
	if c := dayDuty(&o.Queue, o.clock.Add(fullDay), time.UTC); office.Needs(c) >= feature.ReturningDays {
		t.Errorf("the leader sends %+v, which the previous release does not know", c)
	}

	o.setClock(o.clock.Add(fullDay))
	if number := o.take("id-card"); number != "A001" || o.Queue.Past[0].Day.BrokeOff != 0 {
		t.Errorf("the next day begins with %q, after %+v", number, o.Queue.Past[0].Day)
	}
}
