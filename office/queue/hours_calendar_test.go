package queue_test

import (
	"cmp"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"okienko/office"
	"okienko/office/calendar"
	"okienko/office/feature"
	"okienko/office/forecast"
	"okienko/office/history"
	"okienko/office/officetest"
	"okienko/office/plan"
	"okienko/office/queue"
	"okienko/office/stats"
)

var (
	workday = calendar.Date{Year: 2026, Month: 11, Day: 23}
	winter  = time.FixedZone("CET", 3600)
	taxes   = plan.Subjects{Services: []plan.ServiceID{"tax"}}
	all     = plan.Subjects{Office: true}
)

func spanOf(text string) (s calendar.Span) {
	if err := s.UnmarshalText([]byte(text)); err != nil {
		panic(err)
	}
	return s
}

func clockAt(hour, minute int) queue.Moment {
	return queue.At(time.Date(2026, 11, 23, hour, minute, 0, 0, winter))
}

// ledOffice is an office on a Monday from 8 to 16, whose leader follows the calendar after each command.
type ledOffice struct {
	queue.State
	t testing.TB
}

func newLedOffice(t testing.TB, changes ...func(*plan.Plan)) *ledOffice {
	o := &ledOffice{t: t}
	p := officetest.Plan(changes...)
	p.Hours.Week[time.Monday] = cmp.Or(p.Hours.Week[time.Monday], spanOf("8:00-16:00"))
	o.Index()
	o.at(7, 0).do(queue.AdoptPlan{Plan: p})
	day, _ := queue.PlannedDay(&o.Plan, workday, winter)
	o.do(day)
	return o
}

// at advances the office to a time of the workday.
func (o *ledOffice) at(hour, minute int) *ledOffice {
	o.Apply(queue.PassTime{}, clockAt(hour, minute))
	return o
}

// try applies a command, and returns its refusal code, or "" if it was accepted.
func (o *ledOffice) try(c queue.Command) queue.Code {
	if _, _, r := o.Apply(c, o.Now); r != nil {
		return r.Code
	}
	return ""
}

func (o *ledOffice) want(c queue.Command, want queue.Code) {
	o.t.Helper()
	if got := o.try(c); got != want {
		o.t.Fatalf("%s at %s: got refusal %q, want %q", c.Kind(), o.Now.Time().In(winter).Format("15:04"), got, want)
	}
}

// do applies a command that must be accepted, and then the command with which the leader follows
// the calendar, if any. It checks that the leader needs no second command.
func (o *ledOffice) do(c queue.Command) {
	o.t.Helper()
	o.want(c, "")
	if follow := o.FollowCalendar(o.Now, winter); follow != nil {
		o.want(follow, "")
	}
	if again := o.FollowCalendar(o.Now+1, winter); again != nil {
		o.t.Fatalf("the leader would go on with %+v, want it to rest", again)
	}
}

// saving returns the command that saves an entry. By default the entry has the ID "entry", and is
// for the workday.
func saving(e plan.CalendarEntry) queue.SaveEntry {
	e.ID = cmp.Or(e.ID, "entry")
	if e.When.Days == nil {
		e.When = calendar.Between(workday, workday)
	}
	return queue.SaveEntry{Entry: e}
}

func (o *ledOffice) removeEntry() {
	e, _ := o.Plan.Entry("entry")
	o.do(queue.RemoveEntry{Entry: e.ID, Version: e.Version})
}

func (o *ledOffice) setHours(text string) {
	o.do(queue.Rescheduled(&o.Plan, o.Day, spanOf(text), winter))
}

func (o *ledOffice) issuing(id plan.ServiceID) queue.IssueTicket {
	return queue.IssueTicket{Ticket: queue.TicketID(fmt.Sprintf("%032x", len(o.Tickets)+1)), Service: id, Class: queue.Ordinary, Source: queue.FromKiosk}
}

// wantHours checks a service's hours. It also checks that screens, the rules and an offline kiosk
// agree on tickets for the rest of the day.
func (o *ledOffice) wantHours(id plan.ServiceID, want string) {
	o.t.Helper()
	day := o.Days(o.Now, winter).On(workday).Service(id)
	if day.Hours != spanOf(want) {
		o.t.Errorf("%s has the hours %v, want %s", id, day.Hours, want)
	}

	for minute := calendar.TimeOfDay(0); minute < 24*60; minute += 5 {
		at := clockAt(0, int(minute))
		shown := day.Tickets.Union(day.Early).Holds(minute, minute+1)
		if r, offline := o.Refuses(id, at), o.Day.GivesTickets(id, at); at >= o.Now && (shown != (r == nil) || shown != offline) {
			o.t.Fatalf("%s at %v: refusal %v and offline %v, while screens say %v", id, minute, r, offline, shown)
		}
	}
}

func TestADayWithoutNewFactsNeedsNoNewLevel(t *testing.T) {
	o := newLedOffice(t)
	o.Plan.Hours.Special = []calendar.Special{{Date: workday, Hours: spanOf("8:00-11:00, 12:00-16:00")}}
	o.Plan.Services[2].Hours[time.Monday] = spanOf("8:00-12:00, 13:00-16:00")
	for _, c := range []office.Command{o.FollowCalendar(o.Now, winter), queue.OpenedByHand(&o.Plan, o.Now, winter)} {
		if got := office.Needs(c); got != feature.MiddayBreaks {
			t.Errorf("%+v needs level %d, want that of one break", c, got)
		}
	}
}

func TestAMeetingAndLunchStayTwoGaps(t *testing.T) {
	o := newLedOffice(t, func(p *plan.Plan) { p.Hours.Week[time.Monday] = spanOf("8:00-12:00, 13:00-16:00") })
	o.do(saving(plan.CalendarEntry{What: plan.Closed, Who: all, During: spanOf("9:00-10:00")}))
	o.wantHours("tax", "8:00-9:00, 10:00-12:00, 13:00-16:00")
	o.do(queue.TakeDesk{Desk: "d3", Clerk: "Jan"})
	o.at(11, 0).do(o.issuing("tax"))
	o.at(12, 10).want(queue.CallNext{Desk: "d3"}, queue.MiddayBreak)
	o.at(13, 0).do(queue.CallNext{Desk: "d3"})
	o.setHours("8:00-17:00")
	o.wantHours("tax", "8:00-9:00, 10:00-17:00")
}

func TestWindowsAreWokenAtEachEdge(t *testing.T) {
	o := newLedOffice(t, func(p *plan.Plan) { p.Rules.TicketsBefore = 15 })
	o.do(saving(plan.CalendarEntry{ID: "a", What: plan.Closed, Who: all, During: spanOf("9:00-10:00, 12:00-13:00")}))
	o.do(saving(plan.CalendarEntry{ID: "b", What: plan.OtherAccess, Who: taxes, Access: plan.BothWays, TicketHours: spanOf("8:30-11:30")}))
	o.do(saving(absence("14:00-15:00", "d1")))
	var got []string
	for next, due := o.NextTimer(); due; next, due = o.NextTimer() {
		o.Apply(queue.PassTime{}, next)
		got = append(got, next.Time().In(winter).Format("15:04"))
	}
	if want := "07:45 08:00 08:30 09:00 10:00 11:30 12:00 13:00 14:00 15:00 16:00"; strings.Join(got, " ") != want {
		t.Errorf("woken at %v, want %s", got, want)
	}
}

func TestTicketHoursBindOnlyThePublic(t *testing.T) {
	for _, hours := range []string{"8:00-16:00", "8:00-18:00"} {
		o := newLedOffice(t)
		if hours != "8:00-16:00" {
			o.setHours(hours)
		}
		o.do(saving(plan.CalendarEntry{What: plan.OtherAccess, Who: taxes, Access: plan.BothWays, TicketHours: spanOf("8:00-11:30")}))
		o.wantHours("tax", hours)
		o.at(13, 0).want(o.issuing("tax"), queue.ByAppointment)
		late := o.issuing("tax")
		late.Source, late.Class, late.Booked = queue.FromBooking, queue.Booked, clockAt(12, 0)
		o.do(late)
		byClerk := o.issuing("tax")
		byClerk.Source = queue.FromClerk
		o.do(byClerk)
	}
}

func TestWaitsCountFromOpening(t *testing.T) {
	o := newLedOffice(t, func(p *plan.Plan) { p.Rules.TicketsBefore = 45 })
	o.wantHours("tax", "8:00-16:00")
	o.do(queue.TakeDesk{Desk: "d3", Clerk: "Jan"})
	o.at(7, 15).do(o.issuing("pay"))
	o.at(7, 16).do(o.issuing("tax"))
	f := forecast.OfService(&o.State, "tax", o.Now)
	if v, _ := f.Service("tax"); v.Ordinary.Range.From < 40 {
		t.Errorf("the forecast is %v, want it to reach the opening", v.Ordinary.Range)
	}
	for _, minute := range []int{59, 62} {
		if o.at(7, minute).WaitsTooLong(o.Tickets[1], o.Now) {
			t.Errorf("the wait is too long %d minutes after 7, want it counted from 8", minute)
		}
	}
	o.do(queue.CallNext{Desk: "d3"})
	o.at(8, 5).do(queue.CloseDay{})
	past, _ := o.Unsealed()
	if v := stats.Summarize(history.Of(past), winter, o.Now).Visits[0]; !v.Called || v.Wait != 120 {
		t.Errorf("the first to come has the visit %+v, want a call after 120 s", v)
	}
}

func TestDamagedHoursAreRefused(t *testing.T) {
	lunch := queue.Interval{From: clockAt(12, 0), To: clockAt(13, 0)}
	for _, h := range []queue.Opening{
		{Later: queue.IntervalsOf(lunch)}, {Break: lunch, Later: queue.IntervalsOf(lunch)}, {NoTickets: "noon"}, {NoTickets: "5-6 1-2"}, {Early: clockAt(9, 0)},
	} {
		o := newLedOffice(t)
		c := o.Day.Again()
		h.Service, h.Opens, h.Closes = "tax", c.Opens, c.Closes
		c.Hours = []queue.Opening{h}
		o.want(queue.ChangeHours(c), queue.WrongHours)
	}
}

// reload replaces the state as a restart from a snapshot does.
func (o *ledOffice) reload() {
	data, err := json.Marshal(o.State)
	o.State = queue.State{}
	err = cmp.Or(err, json.Unmarshal(data, &o.State))
	if err != nil {
		o.t.Fatal(err)
	}
	o.Index()
}

// BenchmarkTicketWithEntries issues tickets in turn in an office with 500 entries, ten of which hold today, and in one with
// none. The main result is their ratio, times-none.
func BenchmarkTicketWithEntries(b *testing.B) {
	kinds := []plan.CalendarEntry{
		absence("", "d1"), absence("14:00-15:00", "d2"), {What: plan.Closed, Who: taxes}, {What: plan.OtherRoom, Who: taxes, Room: "7"},
		{What: plan.OtherHours, Who: all, Closes: 15 * 60},
	}
	var offices [2]*ledOffice
	for n, count := range [...]int{0, 500} {
		o := newLedOffice(b, func(p *plan.Plan) {
			for i := range count {
				e := kinds[i%len(kinds)]
				e.ID, e.When = plan.EntryID(fmt.Sprint("e", i)), calendar.Between(workday.AddDays(i/10), workday.AddDays(i/10))
				p.Calendar = append(p.Calendar, e)
			}
		})
		o.do(queue.TakeDesk{Desk: "d1", Clerk: "Anna"})
		o.do(queue.TakeDesk{Desk: "d2", Clerk: "Ewa"})
		offices[n] = o
	}
	var took [2][]time.Duration
	for b.Loop() {
		for n, o := range offices {
			s := &office.State{Queue: o.State}
			s.Index()
			began := time.Now()
			for i := range 12 {
				c := o.issuing("id-card")
				c.Ticket = queue.TicketID(fmt.Sprintf("%032x", i))
				if r := s.Apply(office.Envelope{At: clockAt(8, i), Level: office.Level, Client: "kiosk", Seq: uint64(i + 1), Command: c}).Answer.Refusal; r != nil {
					b.Fatal(r)
				}
			}
			took[n] = append(took[n], time.Since(began))
		}
	}
	median := func(all []time.Duration) float64 { slices.Sort(all); return float64(all[len(all)/2]) }
	b.ReportMetric(median(took[1])/12, "ns/op")
	b.ReportMetric(median(took[1])/median(took[0]), "times-none")
}
