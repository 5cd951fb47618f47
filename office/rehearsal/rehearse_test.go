package rehearsal

import (
	"fmt"
	"math"
	"reflect"
	"slices"
	"testing"
	"time"

	"okienko/office/calendar"
	"okienko/office/forecast"
	"okienko/office/history"
	"okienko/office/plan"
	"okienko/office/queue"
	"okienko/office/stats"
)

// town is open from eight to twelve. Two desks serve the busy department, one the calm one, and one
// a department to which hardly anybody comes.
func town() *plan.Plan {
	name := plan.Names{PL: "nazwa"}
	p := &plan.Plan{
		Revision: 1, Name: name, Zone: "UTC", StatusAddress: "https://queue.example.pl/t/",
		Sites: []plan.Site{{ID: "site", Name: name}}, Halls: []plan.Hall{{ID: "hall", Site: "site", Name: name}},
		Series: []plan.Series{{Letters: "A", First: 1, Last: 999}}, Menu: []plan.MenuItem{{Service: "busy"}},
	}
	setHours(p, "08:00-12:00")
	for _, id := range []string{"busy", "calm", "rare"} {
		p.Departments = append(p.Departments, plan.Department{ID: plan.DepartmentID(id), Site: "site", Name: name})
		p.Services = append(p.Services, plan.Service{ID: plan.ServiceID(id), Department: plan.DepartmentID(id), Name: name, Series: "A", Minutes: 10})
		addDesk(p, id)
	}
	addDesk(p, "busy")
	return p
}

func setHours(p *plan.Plan, hours string) {
	for i := range p.Hours.Week {
		p.Hours.Week[i], _ = calendar.ParseSpan(hours)
	}
}

func addDesk(p *plan.Plan, id string) {
	n := len(p.Desks) + 1
	p.Desks = append(p.Desks, plan.Desk{
		ID: plan.DeskID(fmt.Sprint("desk", n)), Number: n, Department: plan.DepartmentID(id), Room: "1",
		Halls: []plan.HallID{"hall"}, Services: []plan.ServiceID{plan.ServiceID(id)},
	})
}

// simulateDays returns number days, played minute by minute under the real rules. first is the
// offset of the first day from 1 February 2027. Every tenth ticket is sent on to the calm
// department, every eleventh is parked, and every thirteenth never answers.
func simulateDays(t *testing.T, p *plan.Plan, first, number int) (days []history.Day) {
	t.Helper()
	s := &queue.State{}
	for n := first; n < first+number; n++ {
		day, _ := queue.PlannedDay(p, calendar.Date{Year: 2027, Month: time.February, Day: 1}.AddDays(n), time.UTC)
		at := day.Opens
		must := func(c queue.Command) {
			if _, _, r := s.Apply(c, at); r != nil {
				t.Fatalf("%s: %s %v", c.Kind(), r.Code, r.Facts)
			}
		}

		if n == first {
			must(queue.AdoptPlan{Plan: *p})
		}
		must(day)
		for _, d := range p.Desks {
			must(queue.TakeDesk{Desk: d.ID, Clerk: string(d.ID)})
		}

		ends := make(map[plan.DeskID]queue.Moment)
		for live := true; at < day.Closes || live; at = at.Add(time.Minute) {
			c := forecast.Chance(0).With(int(at))

			// People come to each of the three services at its own rate.
			for i, perMille := range []int{200, 30, 4} {
				if at < day.Closes.Add(-20*time.Minute) && c.With(i).Below(1000) < perMille {
					id := queue.TicketID(fmt.Sprintf("%031x%d", at, i))
					must(queue.IssueTicket{Ticket: id, Service: p.Services[i].ID, Class: queue.Ordinary, Source: queue.FromKiosk})
				}
			}

			// Each desk deals with its ticket when the time is up, and calls the next.
			for _, d := range p.Desks {
				switch ticket, held := s.InHand(d.ID); {
				case !held || at < ends[d.ID]:
				case ticket.Phase == queue.Called:
					must(queue.ReportAbsent{Desk: d.ID})
				case ticket.No%10 == 0 && ticket.Service == "busy":
					must(queue.TransferTicket{Desk: d.ID, Ticket: ticket.ID, Service: "calm"})
				case ticket.No%11 == 0 && ticket.ParkedMillis == 0:
					must(queue.ParkTicket{Desk: d.ID, Until: at.Add(10 * time.Minute)})
				default:
					must(queue.FinishServing{Desk: d.ID})
				}
				if _, _, r := s.Apply(queue.CallNext{Desk: d.ID}, at); r == nil {
					ends[d.ID] = at.Add(time.Minute)
					if ticket, _ := s.InHand(d.ID); ticket.No%13 != 0 {
						must(queue.StartServing{Desk: d.ID})
						ends[d.ID] = at.Add(time.Duration(4+c.With(10+d.Number).Below(13)) * time.Minute)
					}
				}
			}

			live = false
			s.Live(func(queue.Ticket) { live = true })
		}

		for _, d := range p.Desks {
			must(queue.LeaveDesk{Desk: d.ID})
		}
		must(queue.CloseDay{})
		days = append(days, history.Of(s.Today()).Nameless())
	}
	return days
}

// rehearse rehearses a change to the town on the given days.
func rehearse(days []history.Day, change func(*plan.Plan)) Report {
	changed := town()
	change(changed)
	r, _ := Run(Request{Days: days, Present: town(), Changed: changed, Zone: time.UTC})
	return r
}

func noChange(*plan.Plan) {}

func kinds(r Report) (list []Assumed) {
	for _, a := range r.Assumptions {
		list = append(list, a.Kind)
	}
	return list
}

// checkNear checks that the unchanged rehearsal is within a share of the real figure.
func checkNear(t *testing.T, what string, f Figure, share float64) {
	t.Helper()
	if math.Abs(f.Unchanged.Middle-f.Real) > share*f.Real {
		t.Errorf("%s is rehearsed as %.1f, and was %.1f", what, f.Unchanged.Middle, f.Real)
	}
}

func TestTheUnchangedPlanGivesWhatHappened(t *testing.T) {
	days := simulateDays(t, town(), 0, 10)
	r := rehearse(days, noChange)
	checkNear(t, "the mean wait", r.Office.MeanWait, 0.1)
	checkNear(t, "the long wait", r.Office.LongWait, 0.1)
	checkNear(t, "overtime", r.Office.Overtime, 0.25)

	var waited, called float64
	for _, d := range days {
		for _, v := range stats.Summarize(d, time.UTC, 0).Visits {
			waited, called = waited+float64(v.Wait)/60, called+1
		}
	}
	if got := r.Office.MeanWait.Real; math.Abs(got-waited/called) > 0.01 {
		t.Errorf("the real mean wait is %.2f, and %.2f in the statistics", got, waited/called)
	}
	if o := r.Office; o.MeanWait.Verdict != Unclear || o.TurnedAway.Changed.Middle > 1 {
		t.Errorf("no change makes a difference: got %+v; want MeanWait.Verdict %v and TurnedAway.Changed.Middle at most 1", o, Unclear)
	}
	if rare := r.Departments[2]; !rare.TooLittle || rare.MeanWait != (Figure{}) {
		t.Errorf("a department with %d visits has figures", rare.Visits)
	}
	slices.Reverse(days)
	if !reflect.DeepEqual(r, rehearse(days, noChange)) {
		t.Error("the same days gave another report")
	}
}

func TestEachKindOfChange(t *testing.T) {
	days := simulateDays(t, town(), 0, 10)
	wait := func(r Report) Figure { return r.Departments[0].MeanWait }
	away := func(r Report) Figure { return r.Departments[0].TurnedAway }
	for _, c := range []struct {
		name    string
		change  func(*plan.Plan)
		kind    Kind
		figure  func(Report) Figure
		verdict Verdict
		assumed []Assumed
	}{
		{"a desk more", func(p *plan.Plan) { addDesk(p, "busy") }, Desks, wait, Better, []Assumed{NewDeskStaffed}},
		{"a desk fewer", func(p *plan.Plan) { p.Desks = p.Desks[:3] }, Desks, wait, Worse, []Assumed{RemovedDeskGone}},
		{"a desk elsewhere", func(p *plan.Plan) { addDesk(p, "rare") }, Desks, wait, Unclear, []Assumed{NewDeskStaffed}},
		{"a further service", func(p *plan.Plan) { p.Desks[2].Services = []plan.ServiceID{"rare", "busy"} }, Desks, wait, Better, []Assumed{EquallyQuick}},
		{"help", func(p *plan.Plan) { p.Departments[2].Helps = []plan.Help{{Department: "busy", After: 5}} }, Help, wait, Better, []Assumed{EquallyQuick}},
		{"longer", func(p *plan.Plan) { setHours(p, "07:00-15:00") }, Hours, wait, Better, []Assumed{StaffFollow, LongerHours}},
		{"shorter", func(p *plan.Plan) { setHours(p, "09:00-12:00") }, Hours, away, Worse, []Assumed{StaffFollow, OutsideHours}},
		{"a break", func(p *plan.Plan) { setHours(p, "08:00-10:00, 10:45-12:00") }, Hours, wait, Worse, []Assumed{StaffFollow, OutsideHours}},
		{"a day closed", func(p *plan.Plan) { p.Hours.Week[time.Monday] = calendar.Span{} }, Hours, away, Worse, []Assumed{ClosedDay}},
		{"a quota", func(p *plan.Plan) { p.Services[0].Quota = 30 }, Limits, away, Worse, nil},
		{"strict order", func(p *plan.Plan) { p.Rules.Order = plan.Strict }, Priorities, wait, Unclear, nil},
		{"appointments", func(p *plan.Plan) {
			p.Appointments = []plan.Offer{{ID: "offer", Services: []plan.ServiceID{"busy"}, Hours: p.Hours.Week, Minutes: 10}}
		}, Appointments, wait, Better, []Assumed{MoreBook}},
	} {
		r := rehearse(days, c.change)
		if f := c.figure(r); f.Verdict != c.verdict || !f.Changed.Holds(f.Changed.Middle) {
			t.Errorf("%s: %+v, want the verdict %d", c.name, f, c.verdict)
		}
		if !reflect.DeepEqual(r.Changes, Changes{Rehearsed: []Kind{c.kind}}) || !slices.Equal(kinds(r), append(c.assumed, SamePeople)) {
			t.Errorf("%s: %+v, assuming %v", c.name, r.Changes, kinds(r))
		}
	}
}

func TestARemovedBreakIsStaffed(t *testing.T) {
	was := queue.Opening{Opens: 100, Closes: 900, Break: queue.Interval{From: 400, To: 500}}
	got := adaptShifts([]forecast.Shift{{From: 100, To: 410}, {From: 500, To: 900, Stays: true}}, was, queue.Opening{Opens: 100, Closes: 900})
	if want := []forecast.Shift{{From: 100, To: 410}, {From: 410, To: 500}, {From: 500, To: 900, Stays: true}}; !reflect.DeepEqual(got, want) {
		t.Errorf("got %+v, want %+v", got, want)
	}
}

func TestWhatCannotBeRehearsedChangesNoFigure(t *testing.T) {
	days := simulateDays(t, town(), 0, 5)
	r := rehearse(days, func(p *plan.Plan) {
		p.Hours.Closures = []calendar.Closure{{Date: calendar.Date{Year: 2027, Month: time.February, Day: 2}}}
		p.Services, p.Desks[1].Services = slices.Delete(p.Services, 1, 2), nil
		p.Name.PL = "inna"
	})
	if want := (Changes{NotRehearsed: []Kind{Services, Dates}}); !reflect.DeepEqual(r.Changes, want) {
		t.Errorf("got %+v, want %+v", r.Changes, want)
	}
	if same := rehearse(days, noChange); r.Office != same.Office {
		t.Errorf("got %+v, want %+v", r.Office, same.Office)
	}
}

func TestTooLittleHistoryGivesNoFigure(t *testing.T) {
	days := simulateDays(t, town(), 0, FewestDays)
	days[0].Opens, days[0].Closes = 1, 2 // its clock was wrong
	for _, days := range [][]history.Day{nil, append(days, history.Day{Date: "2027-03-01"})} {
		if r := rehearse(days, noChange); !r.TooLittle || r.Office != (Result{}) || r.Departments != nil {
			t.Errorf("%d days give %+v", len(days), r)
		}
	}
}

func TestDaysOfAnotherPlan(t *testing.T) {
	older := town()
	addDesk(older, "busy")
	before := simulateDays(t, older, 0, 3)
	for since, want := range map[int]Assumption{5: {Kind: PlanChanged, Count: 3}, 10: {Kind: DaysLeftOut, Count: 3}} {
		if r := rehearse(append(simulateDays(t, town(), 3, since), before...), noChange); r.Assumptions[0] != want {
			t.Errorf("%d days later: %+v, want %+v", since, r.Assumptions, want)
		}
	}
}

func TestErasedDays(t *testing.T) {
	days := simulateDays(t, town(), 0, 10)
	for i, d := range days {
		days[i].DeskHours = stats.DeskHours(d, time.UTC)
		days[i].Attended = nil
	}
	r := rehearse(days, noChange)
	checkNear(t, "the mean wait", r.Office.MeanWait, 0.15)
	if r.Assumptions[0] != (Assumption{Kind: HoursEstimated, Count: 10}) {
		t.Errorf("it assumes %+v", r.Assumptions)
	}
}

func TestProgressAndCancelling(t *testing.T) {
	var done, all int
	q := Request{Days: simulateDays(t, town(), 0, 5), Present: town(), Changed: town(), Progress: func(d, a int) { done, all = d, a }}
	if _, finished := Run(q); !finished || done != all || all == 0 {
		t.Errorf("it ended at %d of %d", done, all)
	}
	q.Cancelled = func() bool { return done == 9 }
	if r, finished := Run(q); finished || done != 9 || r.Days != 0 {
		t.Errorf("it went on to %d, and gave %+v", done, r)
	}
}
