package public_test

import (
	"encoding/json"
	"reflect"
	"strings"
	"testing"
	"time"

	"pgregory.net/rapid"

	"okienko/office"
	"okienko/office/calendar"
	"okienko/office/forecast"
	"okienko/office/officetest"
	"okienko/office/plan"
	"okienko/office/public"
	"okienko/office/queue"
	"okienko/office/stats"
	"okienko/test/kit/property"
)

// day is an office on 23 November, open from 8:00 to 16:00.
type day struct {
	t      rapid.TB
	state  *office.State
	now    queue.Moment
	issued int
	seq    uint64
}

func at(hour, minute int) queue.Moment {
	return queue.At(time.Date(2026, time.November, 23, hour, minute, 0, 0, time.UTC))
}

func open(t rapid.TB, hours []queue.Opening, changes ...func(*plan.Plan)) *day {
	d := &day{t: t, state: office.New(), now: at(8, 0)}
	d.must(queue.AdoptPlan{Plan: officetest.Plan(changes...)}, queue.OpenDay{Date: "2026-11-23", Opens: at(8, 0), Closes: at(16, 0), Hours: hours})
	return d
}

func (d *day) must(commands ...office.Command) {
	d.t.Helper()
	for _, c := range commands {
		d.seq++
		step := d.state.Apply(office.Envelope{At: d.now, Origin: "test", Client: "test", Seq: d.seq, Level: office.Level, Command: c})
		if step.Answer.Refusal != nil {
			d.t.Fatalf("%s: got %v, want none", c.Kind(), step.Answer.Refusal)
		}
	}
}

func (d *day) issue(service plan.ServiceID, class queue.Class, needs ...queue.Need) queue.TicketID {
	d.t.Helper()
	d.issued++
	id := officetest.ID(d.issued)
	d.must(queue.IssueTicket{Ticket: id, Service: service, Class: class, Source: queue.FromClerk, Needs: needs, Lang: "uk", Place: "d1"})
	return id
}

func (d *day) live() public.Live {
	f := forecast.Of(&d.state.Queue, d.now)
	return public.Read(d.state, d.now).With(&f)
}

func TestTheViewHoldsNothingPrivate(t *testing.T) {
	d := open(t, nil)
	called := d.issue("id-card", queue.Preferential, queue.SignLanguage, queue.FetchMe)
	waiting := d.issue("id-card", queue.Ordinary, queue.HearingLoop, queue.FetchMe)
	d.must(queue.TakeDesk{Desk: "d1", Clerk: "Anna"}, queue.CallNext{Desk: "d1"})
	live := d.live()
	text, _ := json.Marshal([]any{live, public.OfficeOf(d.state)})
	for _, private := range []string{
		string(called), string(waiting), queue.StatusCode(waiting), queue.ShortCode(waiting),
		"Anna", string(queue.SignLanguage), string(queue.HearingLoop), string(queue.Preferential),
	} {
		if strings.Contains(string(text), private) {
			t.Errorf("the view has %q", private)
		}
	}
	first, second := live.Tickets[0], live.Tickets[1]
	if first.Key != public.KeyOf(called) || first.Call.Desk != 1 || !first.Call.Stay || first.MayGiveUp {
		t.Errorf("the called ticket is %+v", first)
	}
	if second.ShortKey != public.KeyOfShortCode(queue.ShortCode(waiting)) || second.Call != (public.Call{}) || !second.Wait.Known {
		t.Errorf("the waiting ticket is %+v", second)
	}
}

func TestPlacesAreThoseOfTheKiosk(t *testing.T) {
	property.Check(t, func(t *rapid.T) {
		d := open(t, nil, func(p *plan.Plan) { p.Series[1].Last = 99 })
		for range rapid.IntRange(1, 30).Draw(t, "tickets") {
			d.now = d.now.Add(time.Duration(rapid.IntRange(0, 9).Draw(t, "minutes")) * time.Minute)
			d.issue(rapid.SampledFrom([]plan.ServiceID{"id-card", "passport", "tax", "pay"}).Draw(t, "service"),
				rapid.SampledFrom([]queue.Class{queue.Ordinary, queue.Preferential}).Draw(t, "class"))
		}
		for i, ticket := range public.Read(d.state, d.now).With(&forecast.Forecast{}).Tickets {
			if want := d.state.Queue.Ahead(officetest.ID(i+1), d.now); ticket.Ahead != want {
				t.Fatalf("%s has %d ahead, not %d", ticket.Number, ticket.Ahead, want)
			}
		}
	})
}

func TestATicketNewerThanTheForecastKeepsThePapersWait(t *testing.T) {
	d := open(t, nil)
	d.must(queue.TakeDesk{Desk: "d1", Clerk: "Anna"})
	older := forecast.Of(&d.state.Queue, d.now)
	d.now = at(8, 1)
	told := queue.Range{From: 5, To: 15}
	d.must(queue.IssueTicket{Ticket: officetest.ID(1), Service: "id-card", Class: queue.Ordinary, Source: queue.FromKiosk, Lang: "pl", Place: "kiosk", Told: &told})
	if got := public.Read(d.state, d.now).With(&older).Tickets[0].Wait; got != (public.Wait{Known: true, Range: told}) {
		t.Errorf("the wait is %+v", got)
	}
}

func TestPostponementRunsOutAndIsNotOfferedAgain(t *testing.T) {
	d := open(t, nil)
	d.must(queue.Postpone{Ticket: d.issue("pay", queue.Ordinary)})
	if got := d.live().Tickets[0]; got.Postponed != at(8, 10) || got.MayPutOff {
		t.Errorf("at first: %+v", got)
	}
	d.now = at(8, 10)
	if got := d.live().Tickets[0]; got.Postponed != 0 || got.MayPutOff || !got.MayGiveUp {
		t.Errorf("after ten minutes: got %+v; want Postponed 0, MayPutOff false and MayGiveUp true", got)
	}
}

func TestThoseWhoWaitAtTheCloseLearnWhatToDo(t *testing.T) {
	d := open(t, nil, func(p *plan.Plan) { p.Services[2].Overnight = true })
	d.issue("id-card", queue.Ordinary)
	d.issue("tax", queue.Ordinary)
	d.must(queue.CloseDay{})
	live := d.live()
	if len(live.Tickets) != 2 || live.Tickets[0].Step() != public.StepNotToday || live.Tickets[1].Step() != public.StepNextDay || live.Queues[0].Status != public.Closed {
		t.Errorf("after the close: %+v", live)
	}
}

func TestOffersSayWhyAndWhen(t *testing.T) {
	d := open(t, []queue.Opening{{Service: "tax", Opens: at(10, 0), Closes: at(12, 0)}}, func(p *plan.Plan) { p.Services[1].Quota = 1 })
	d.issue("passport", queue.Ordinary)
	d.must(queue.StopService{Service: "pay", Until: at(9, 0)})
	q := d.live().Queues
	for what, c := range map[string][2]public.Offer{
		"the best of a department": {q[0].Offer, {Status: public.Open, Until: at(16, 0)}},
		"a quota":                  {q[0].Services[1].Offer, {Status: public.SoldOut}},
		"shorter hours":            {q[1].Offer, {Status: public.NotYet, From: at(10, 0)}},
		"a stop":                   {q[2].Offer, {Status: public.Paused, From: at(9, 0), Stop: public.Stop{On: true, Until: at(9, 0)}}},
	} {
		c[0].Advice = (public.Advice{})
		if c[0] != c[1] {
			t.Errorf("%s: %+v, not %+v", what, c[0], c[1])
		}
	}
	d.now = at(12, 0)
	d.must(queue.StopService{Service: "pay"})
	if q := d.live().Queues; q[0].Waiting != 1 || q[1].Status != public.Closed || q[2].Status != public.Closed {
		t.Errorf("at noon: %+v", q)
	}
}

func TestALongQueueEndsIssuingSooner(t *testing.T) {
	for hour, want := range map[int]bool{9: false, 14: true} {
		d := open(t, nil)
		d.now = at(hour, 0)
		d.must(queue.TakeDesk{Desk: "d4", Clerk: "Piotr"})
		for range 12 {
			d.issue("pay", queue.Ordinary)
		}
		o := d.live().Queues[2].Offer
		if o.Status != public.Open || o.Wait.To < 45 || (o.Sooner > d.now && o.Sooner < at(15, 30)) != want {
			t.Errorf("at %d: %+v", hour, o)
		}
		d.now = at(15, 45)
		d.must(queue.PassTime{})
		if o := d.live().Queues[2].Offer; o.Status != public.TooLate {
			t.Errorf("before closing: got %+v, want Status %v", o, public.TooLate)
		}
	}
}

func TestOfficeSaysWhatCanBeBooked(t *testing.T) {
	week := calendar.Week{time.Monday: {From: 9 * 60, To: 12 * 60}}
	d := open(t, nil, func(p *plan.Plan) {
		p.Appointments = []plan.Offer{
			{ID: "papers", Services: []plan.ServiceID{"id-card"}, Hours: week, Minutes: 15, Horizon: 14},
			{ID: "tax", Services: []plan.ServiceID{"tax"}, Hours: week, Minutes: 15, Online: plan.None},
		}
	})
	o := public.OfficeOf(d.state)
	card, _ := o.Service("id-card")
	tax, _ := o.Service("tax")
	if !card.Bookable || card.Horizon != 14 || tax.Bookable || !tax.ByStaff || o.EarlyMinutes != 30 || o.WebAddress != "https://queue.example.pl/" {
		t.Errorf("the office is %+v", o)
	}
}

func TestADepartmentIsWhereItsDesksAgree(t *testing.T) {
	d := open(t, nil, func(p *plan.Plan) { p.Desks[1].Room, p.Departments[2].Room = "13", "hall" })
	for i, department := range public.OfficeOf(d.state).Departments {
		if want := []string{"", "12", "hall"}[i]; department.Room != want {
			t.Errorf("%s is in %q, not %q", department.ID, department.Room, want)
		}
	}
}

func TestACallNamesTheDepartmentsRoomIfTheDeskHasNone(t *testing.T) {
	for own, want := range map[string]string{"": "4", "7": "7"} {
		d := open(t, nil, func(p *plan.Plan) { p.Departments[0].Room, p.Desks[0].Room = "4", own })
		d.issue("id-card", queue.Ordinary)
		d.must(queue.TakeDesk{Desk: "d1", Clerk: "Anna"}, queue.CallNext{Desk: "d1"})
		if got := d.live().Tickets[0].Call.Room; got != want {
			t.Errorf("a desk in %q calls to %q, want %q", own, got, want)
		}
	}
}

func TestUsualWaitsRestOnSeveralDaysOfOrdinaryTickets(t *testing.T) {
	visit := func(hour, minutes, class int) stats.Visit {
		return stats.Visit{Began: hour*3600 + 5, Wait: 60 * minutes, Class: class, First: true, Called: true}
	}
	var week public.Week
	for date, visits := range map[string][]stats.Visit{
		"2026-11-09": {visit(8, 2, 0), visit(8, 4, 0), visit(8, 90, 1), visit(9, 1, 0), visit(-15, 999, 0)},
		"2026-11-16": {visit(8, 6, 0), visit(8, 8, 0), visit(9, 1, 0), {Began: 8 * 3600, Wait: 9999, First: true}},
		"2026-11-17": {visit(8, 1, 0), visit(8, 1, 0), visit(8, 1, 0), visit(8, 1, 0)},
	} {
		week.Add(&stats.Summary{Date: date, Words: []string{"ordinary", "booked"}, Visits: visits})
	}
	if got, want := week.Hours(), []public.Hour{{Weekday: time.Monday, Hour: 8, Minutes: 5}}; !reflect.DeepEqual(got, want) {
		t.Errorf("got %+v, not %+v", got, want)
	}
}

func TestACallIsOverOnceArrivalIsAssumed(t *testing.T) {
	for _, assumed := range []bool{false, true} {
		d := open(t, nil, func(p *plan.Plan) { p.Rules.AssumeArrival = assumed })
		d.issue("id-card", queue.Ordinary)
		d.must(queue.TakeDesk{Desk: "d1", Clerk: "Anna"}, queue.CallNext{Desk: "d1"})
		fresh := d.live().Tickets[0]
		d.now = d.now.Add(3 * time.Minute)
		if old := d.live().Tickets[0]; fresh.Answered || old.Answered != assumed {
			t.Errorf("assumed %v: answered at once %v, after three minutes %v", assumed, fresh.Answered, old.Answered)
		}
	}
}

func TestAWindowWhoseClockIsBehindCountsTheNewestTicket(t *testing.T) {
	d := open(t, nil)
	d.now = at(9, 0)
	d.issue("id-card", queue.Ordinary)
	if a := public.Ask(&d.state.Queue, &forecast.Forecast{}, d.now-5).Service("id-card", queue.Ordinary); a.People != 1 {
		t.Errorf("%d are ahead, want 1", a.People)
	}
}

func TestAHelpersQueueIsNotThatOfAnEmptyDepartment(t *testing.T) {
	d := open(t, nil, func(p *plan.Plan) { p.Departments[0].Helps = []plan.Help{{Department: p.Departments[1].ID, After: 20}} })
	d.must(queue.TakeDesk{Desk: "d1", Clerk: "Anna"})
	for range 9 {
		d.issue("id-card", queue.Ordinary)
	}
	if queues := d.live().Queues; queues[0].Ahead != 9 || queues[1].Ahead != 0 {
		t.Errorf("%+v", queues)
	}
}
