package public_test

import (
	"slices"
	"testing"
	"time"

	"okienko/office"
	"okienko/office/calendar"
	"okienko/office/forecast"
	"okienko/office/plan"
	"okienko/office/public"
	"okienko/office/queue"
)

var (
	seat      = queue.TakeDesk{Desk: "d1", Clerk: "Anna"}
	seatOther = queue.TakeDesk{Desk: "d2", Clerk: "Ewa"}
	seatTaxes = queue.TakeDesk{Desk: "d3", Clerk: "Jan"}
	away      = queue.TakeDesk{Desk: "d1", Clerk: "Anna", Still: true, Presence: queue.Away}
	here      = queue.TakeDesk{Desk: "d1", Clerk: "Anna", Still: true, Presence: queue.Here}
	watch     = queue.WatchDesk{Desk: "d1"}
	leave     = queue.LeaveDesk{Desk: "d1"}
	goHome    = queue.StopService{Service: "id-card", Desk: "d1", Pause: true, Leaves: true}
	callNext  = queue.CallNext{Desk: "d1"}
)

func november(day int) calendar.Date {
	return calendar.Date{Year: 2026, Month: time.November, Day: day}
}

func onLeave(desk plan.DeskID, from, to int) func(*plan.Plan) {
	return func(p *plan.Plan) {
		p.Hours.Week, _ = calendar.ParseWeek(map[time.Weekday]string{time.Monday: "8:00-16:00", time.Thursday: "8:00-16:00"})
		p.Absences = append(p.Absences, plan.Absence{Desk: desk, From: november(from), To: november(to)})
	}
}

func TestAdviceComesWithTimeAloneAndNoSooner(t *testing.T) {
	type steps = []office.Command
	hours := func(opens queue.Moment, midday queue.Interval) office.Command {
		return queue.ChangeHours{Date: "2026-11-23", Opens: opens, Closes: at(16, 0), Break: midday}
	}

	for name, c := range map[string]struct {
		steps     steps
		helpAfter int
		cause     public.Cause
		from      queue.Moment
	}{
		"never opened":       {nil, 60, public.NobodyAttends, 0},
		"a window rings":     {steps{watch}, 60, public.NobodyAttends, at(8, 10)},
		"away and restarted": {steps{seat, away, watch}, 60, public.NobodyAttends, 0},
		"a change of shift":  {steps{seat, here, leave}, 60, public.NobodyAttends, at(8, 10)},
		"away":               {steps{seat, away}, 60, public.NobodyAttends, 0},
		"back again":         {steps{seat, away, here}, 60, "", 0},
		"before opening":     {steps{hours(at(9, 0), queue.Interval{})}, 60, public.NobodyAttends, at(9, 0)},
		"midday break":       {steps{hours(at(7, 0), queue.Interval{From: at(8, 0), To: at(9, 0)})}, 60, public.NobodyAttends, at(9, 0)},
		"help is near":       {steps{seatTaxes}, 5, "", 0},
		"help is far":        {steps{seatTaxes}, 180, public.NobodyAttends, 0},
		"a long visit":       {steps{seat, callNext}, 60, "", 0},
		"another is free":    {steps{seat, callNext, seatOther}, 60, "", 0},
		"another rests":      {steps{seat, callNext, seatOther, queue.BeginBreak{Desk: "d2", What: queue.Rest}}, 60, "", 0},
		"a named break":      {steps{seat, queue.BeginBreak{Desk: "d1", What: queue.Rest, Until: at(9, 0)}}, 60, "", 0},
	} {
		t.Run(name, func(t *testing.T) {
			d := open(t, nil, func(p *plan.Plan) { p.Departments[1].Helps = []plan.Help{{Department: "civil", After: c.helpAfter}} })
			d.issue("id-card", queue.Ordinary)
			q := &d.state.Queue
			ticket, _ := q.Ticket(d.issue("id-card", queue.Ordinary))
			d.must(c.steps...)

			f := forecast.Of(q, d.now)
			answers := public.Ask(q, &f, d.now)
			standing, department := answers.Standing(ticket), answers.Department("civil")

			for now := d.now; now < at(10, 0); now = now.Add(time.Minute) {
				want := c.cause
				if now < c.from {
					want = ""
				}
				got, rows := standing.With(&f, now), department.Rows(&f, now)
				if got.Advice.Cause != want || rows[0].Advice.Cause != want {
					t.Fatalf("after %v the ticket has %q and the hall %+v, want %q", now.Since(d.now), got.Advice.Cause, rows, want)
				}
				if isTold := slices.ContainsFunc(q.Unnoticed(now), func(u queue.Unnoticed) bool { return u.Due <= now }); isTold != (want != "") {
					t.Fatalf("after %v the front office is told: %t, but the advice is %q", now.Since(d.now), isTold, want)
				}
				if want != "" && (got.Wait.Known || got.Near() || rows[0].Wait.Known) {
					t.Fatalf("a promise stands beside the advice: %+v, %+v", got, rows)
				}
			}
		})
	}
}

func TestATicketIsInvitedWhileItWouldRingAClerk(t *testing.T) {
	type steps = []office.Command
	for name, c := range map[string]struct {
		steps  steps
		absent plan.DeskID
		now    queue.Moment
		want   bool
	}{
		"her window runs":     {steps{watch}, "d3", at(8, 4), true},
		"it never started":    {nil, "d3", at(8, 4), false},
		"it was switched off": {steps{watch}, "d3", at(8, 5), false},
		"she is on leave":     {steps{watch}, "d1", at(8, 4), false},
		"she has signed out":  {steps{seat, leave, watch}, "d3", at(8, 4), false},
		"she is away":         {steps{seat, away, watch}, "d3", at(8, 4), false},
	} {
		d := open(t, nil, onLeave(c.absent, 23, 23))
		d.must(c.steps...)
		d.now = c.now
		d.must(queue.PassTime{})
		if o := d.live().Queues[0].Services[0]; o.Staffed != c.want || o.Wait.Known || c.want && o.Advice.Given() {
			t.Errorf("%s: got %+v, want no promised wait, and an invitation: %t", name, o, c.want)
		}
	}
}

func TestAdviceNamesOnlyAFrontOfficeThatCanHelp(t *testing.T) {
	for name, c := range map[string]struct {
		change func(*plan.Plan)
		want   string
	}{
		"next door":           {func(*plan.Plan) {}, "12"},
		"no room":             {func(p *plan.Plan) { p.Desks[3].Room = "" }, "Kasa"},
		"none":                {func(p *plan.Plan) { p.FrontOffice = "" }, ""},
		"its computer is off": {func(p *plan.Plan) { p.FrontOffice = p.Desks[2].Department }, ""},
		"itself":              {func(p *plan.Plan) { p.FrontOffice = "civil" }, ""},
		"on leave":            {onLeave("d4", 23, 23), ""},
		"elsewhere":           {func(p *plan.Plan) { p.Departments[2].Site = "annexe" }, ""},
	} {
		d := open(t, nil, func(p *plan.Plan) { p.FrontOffice = "cash" })
		d.issue("id-card", queue.Ordinary)
		d.must(queue.WatchDesk{Desk: "d4"})
		c.change(&d.state.Queue.Plan)
		if a := d.live().Tickets[0].Advice; !a.Given() || a.Room+a.Name.PL != c.want {
			t.Errorf("%s: got %+v, want %q", name, a, c.want)
		}
	}
}

func TestAfterClosingAwayMeansGone(t *testing.T) {
	d := open(t, nil)
	d.issue("id-card", queue.Ordinary)
	d.issue("id-card", queue.Ordinary)
	d.now = at(15, 58)
	d.must(seat, callNext)
	d.now = at(16, 0)
	if got := d.live().Tickets[1].Step(); got != public.StepWait {
		t.Errorf("during the last visit: got %s, want wait", got)
	}
	d.must(away)
	if live := d.live(); live.Tickets[1].Step() != public.StepNotToday || live.Tickets[1].Advice.Given() || len(live.Board.Calls) > 0 {
		t.Errorf("got %+v, want not_today, no advice and no call", live)
	}
}

func TestAnAbsenceClosesOnlyItsServiceAndItsDays(t *testing.T) {
	d := open(t, nil, onLeave("d1", 20, 27), onLeave("d3", 25, 26), func(p *plan.Plan) { p.Desks[1].Services = []plan.ServiceID{"id-card"} })
	d.must(seatOther)
	rows := d.live().Queues[0].Rows()
	if len(rows) != 2 || rows[0].Service != "passport" || rows[0].Advice.Returns != november(30) || rows[1].Advice.Given() {
		t.Errorf("got %+v, want passports apart, until the 30th", rows)
	}
	days := d.daysOnTheWeb(time.UTC)
	for day, want := range map[int]bool{23: false, 26: true, 30: false} {
		if got := !days.On(november(day)).Service("tax").Hours.Valid(); got != want {
			t.Errorf("taxes are closed on day %d: got %v, want %v", day, got, want)
		}
	}
}

func TestAParkedTicketFollowsItsClerk(t *testing.T) {
	for name, c := range map[string]struct {
		needs []queue.Need
		then  office.Command
		want  int
	}{
		"she stays":      {nil, here, 1},
		"she moves":      {nil, queue.TakeDesk{Desk: "d2", Clerk: "Anna"}, 2},
		"she leaves":     {nil, queue.LeaveDesk{Desk: "d1"}, 0},
		"she is away":    {nil, away, 0},
		"she would come": {[]queue.Need{queue.FetchMe}, here, 0},
	} {
		d := open(t, nil)
		d.issue("id-card", queue.Ordinary, c.needs...)
		d.must(seat, callNext, queue.StartServing{Desk: "d1"}, queue.ParkTicket{Desk: "d1", Mine: true}, c.then)
		live := d.live()
		if got, shown := live.Tickets[0], live.Board.Parked[0]; got.ReturnTo != c.want || !got.MayReportBack || (shown.Stage == public.ComeBack) != (c.want != 0) {
			t.Errorf("%s: got %+v and %+v, want desk %d", name, got, shown, c.want)
		}
	}
}

func TestOnlyGoingHomeSkipsAskingTheClerk(t *testing.T) {
	type steps = []office.Command
	midday := queue.ChangeHours{Date: "2026-11-23", Opens: at(7, 0), Closes: at(16, 0), Break: queue.Interval{From: at(8, 0), To: at(9, 0)}}
	for name, c := range map[string]struct {
		steps steps
		want  public.Cause
	}{
		"she goes home":         {steps{goHome, leave}, public.ClerkLeft},
		"in the midday break":   {steps{midday, goHome, leave}, public.ClerkLeft},
		"lunch during a pause":  {steps{queue.StopService{Service: "id-card", Desk: "d1", Pause: true}, leave}, ""},
		"she is back after all": {steps{goHome, leave, seat}, ""},
		"a stand-in":            {steps{goHome, leave, seatOther}, ""},
		"the stand-in rests":    {steps{goHome, leave, seatOther, queue.BeginBreak{Desk: "d2", What: queue.Rest}}, ""},
		"the stand-in is away":  {steps{goHome, leave, seat, away}, public.NobodyAttends},
	} {
		d := open(t, nil)
		d.issue("id-card", queue.Ordinary)
		d.must(seat, here)
		d.must(c.steps...)
		if got := d.live().Tickets[0]; got.Advice.Cause != c.want || c.want != "" && got.Break {
			t.Errorf("%s: got %+v, want the advice %q", name, got, c.want)
		}
	}
}
