package changes

import (
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"
	"time"

	"pgregory.net/rapid"

	"okienko/apps/kiosk/kiosktest"
	"okienko/internal/text/calendartext"
	"okienko/internal/text/hourstext"
	"okienko/office"
	"okienko/office/booking"
	"okienko/office/calendar"
	"okienko/office/officetest"
	"okienko/office/plan"
	"okienko/office/queue"
	"okienko/test/kit/plantest"
)

// This file plays a random Thursday on which many features meet: walk-ins and bookings with needs,
// transfers, stops, help, breaks and calendar entries. opening_hours_test.go reads the channels meanwhile.

// The watched service has two desks. The civil registry's desk helps it once somebody has waited long.
const (
	watchedService plan.ServiceID = "dowody"
	otherService   plan.ServiceID = "podatki"
	helpingDesk    plan.DeskID    = "d1"
	helpAfter                     = 10 // minutes
)

var ownDesks = []plan.DeskID{"d2", "d3"}

// mixedDay is an office in the course of that Thursday.
type mixedDay struct {
	*town
	holders []booking.Token // of the watched service's appointments
	issued  int
	seen    *situations
}

func newMixedDay(t *testing.T, seed uint64, seen *situations) *mixedDay {
	o := &mixedDay{town: &town{t: t, random: rand.New(rand.NewPCG(seed, 107)), office: office.New()}, seen: seen}
	o.adopt(o.anyPlan())

	for range 1 + o.random.IntN(4) {
		o.bookAnyTime()
	}
	for range o.random.IntN(3) {
		o.saveAnyEntry()
	}
	if o.oneIn(3) {
		o.endNewBookings()
	}

	o.beginThursday()
	return o
}

func (o *mixedDay) adopt(p plan.Plan) {
	o.service, _ = p.Service(watchedService)
	o.office.Machines.Level = office.Level
	kiosktest.Do(o.office, queue.AdoptPlan{Plan: p}, now)

	zone := booking.ZoneOf(kiosktest.Zone, now)
	zone.Name = p.Zone
	kiosktest.Do(o.office, booking.SetZone{Zone: zone}, now)
}

func (o *mixedDay) beginThursday() {
	o.office = o.officeOn(thursday, o.moment(thursday, 7*60))
	o.passUntil(o.moment(thursday, 7*60))
}

func (o *mixedDay) oneIn(n int) bool { return o.random.IntN(n) == 0 }

func anyOf[T any](o *mixedDay, all ...T) T { return all[o.random.IntN(len(all))] }

func (o *mixedDay) now() queue.Moment { return o.office.Queue.Now }

func (o *mixedDay) anyPlan() plan.Plan {
	p := kiosktest.Plan()
	p.StatusAddress = "https://kolejka.example/t/" // needs no privacy notice
	p.Rules.TicketsBefore = anyOf(o, 0, 0, 30)
	p.Rules.TicketsEndBefore = anyOf(o, 0, 30, 90)
	p.Departments[0].Helps = []plan.Help{{Department: plan.DepartmentID(watchedService), After: helpAfter}}
	p.Appointments = []plan.Offer{{ID: "offer", Services: []plan.ServiceID{watchedService}, WhenOpen: true, Minutes: 15}}
	if o.oneIn(2) {
		p.Services[1].Hours = p.Hours.Week
		p.Services[1].Hours[time.Thursday], _ = calendartext.ParseHours(anyOf(o, "8-12, 13-16", "9-14", "8-11, 12-15"))
	}
	return p
}

// try gives a command and logs it, unless the rules would refuse it. An office that has stored a
// refusal cannot be copied, so the command is tried on a copy first.
func (o *mixedDay) try(c office.Command) {
	if o.refusalOf(c) != nil {
		return
	}
	kiosktest.Do(o.office, c, o.now())
	fields, _ := json.Marshal(c)
	o.t.Logf("%s %s %s", clockOf(o.now()), c.Kind(), fields)
}

// refusalOf returns why the rules would refuse a command now, or nil. It leaves the office as it is.
func (o *mixedDay) refusalOf(c office.Command) *queue.Refusal {
	return kiosktest.Try(officetest.Copy(o.office), c, o.now()).Refusal
}

func clockOf(at queue.Moment) string { return at.Time().In(kiosktest.Zone).Format("15:04") }

// passUntil lets time pass. As a member does, it then opens the day or adjusts it to the calendar.
func (o *mixedDay) passUntil(at queue.Moment) {
	q := &o.office.Queue
	kiosktest.Do(o.office, queue.PassTime{}, at)
	if c := q.FollowCalendar(at, kiosktest.Zone); c != nil {
		kiosktest.Do(o.office, c, at)
	}

	isThursday := o.office.Bookings.Zone.Date(at) == thursday
	if day, opens := queue.PlannedDay(&q.Plan, thursday, kiosktest.Zone); opens && isThursday && q.Day.Date != day.Date && at < day.Closes {
		kiosktest.Do(o.office, day, at)
	}
}

func (o *mixedDay) anyNeeds() []queue.Need {
	return anyOf(o, nil, nil, []queue.Need{queue.FetchMe}, []queue.Need{queue.HearingLoop})
}

func (o *mixedDay) bookAnyTime() {
	free := o.office.Bookings.Free(&o.office.Queue, booking.Search{Service: watchedService}, thursday, o.now())
	if len(free) == 0 {
		return
	}
	holder := token[:len(token)-1] + booking.Token(rune('B'+len(o.holders)))
	o.holders = append(o.holders, holder)
	o.try(booking.BookByStaff{Booking: holder.ID(), Service: watchedService, At: anyOf(o, free...), Lang: "en", Needs: o.anyNeeds()})
}

// saveAnyEntry saves a calendar entry that has Thursday, and concerns the watched service.
func (o *mixedDay) saveAnyEntry() {
	p := &o.office.Queue.Plan
	entries := rapid.Custom(func(t *rapid.T) plan.CalendarEntry { return plantest.AnyEntry(t, p, thursday) })
	for {
		e := entries.Example(o.random.IntN(1 << 30))
		if e.When.Has(thursday) && slices.Contains(p.ServicesOf(e), watchedService) {
			o.t.Log(clockOf(o.now()), " entry: ", hourstext.Effect(p, e, "en", hourstext.NamesIn("en")))
			kiosktest.Do(o.office, queue.SaveEntry{Entry: e, KeepBookings: len(o.holders)%2 == 0}, o.now())
			o.passUntil(o.now())
			return
		}
	}
}

// endNewBookings closes Thursday, or its afternoon, to new bookings. That must withdraw no appointment.
func (o *mixedDay) endNewBookings() {
	countWithdrawn := func() (count int) {
		for _, b := range o.office.Bookings.Bookings {
			if b.Withdrawn {
				count++
			}
		}
		return count
	}

	before := countWithdrawn()
	o.try(queue.SaveEntry{Entry: plan.CalendarEntry{
		ID: "no-new-bookings", What: plan.NoNewBookings, Who: plan.Subjects{Services: []plan.ServiceID{watchedService}},
		When:   calendar.Period{Days: []calendar.Range{{From: thursday, To: thursday}}},
		During: anyOf(o, calendar.Span{}, calendar.Span{From: 12 * 60, To: 16 * 60}),
	}})
	if after := countWithdrawn(); after != before {
		o.t.Errorf("taking no new bookings has withdrawn %d appointments", after-before)
	}
}

// play lets a few random things happen, and then some time pass.
func (o *mixedDay) play() {
	events := []func(){
		o.walkIn, o.walkIn, o.walkIn, o.checkInWhoeverIsDue, o.transferIn, o.serve, o.serve, o.changeDesk, o.changeDesk,
		o.stopOrResume, o.stopOrResume, o.orderHelp,
	}
	for range 2 + o.random.IntN(5) {
		anyOf(o, events...)()
	}
	if o.oneIn(10) {
		o.saveAnyEntry()
	}
	o.passUntil(o.now().Add(time.Duration(1+o.random.IntN(25)) * time.Minute))
}

func (o *mixedDay) newTicket(service plan.ServiceID, source queue.Source) queue.IssueTicket {
	o.issued++
	return queue.IssueTicket{
		Ticket: kiosktest.ID(7000 + o.issued), Service: service, Class: queue.Ordinary, Source: source, Lang: "en", Place: "k1", NoPaper: true,
	}
}

func (o *mixedDay) walkIn() {
	c := o.newTicket(watchedService, queue.FromKiosk)
	c.Needs = o.anyNeeds()
	o.try(c)
}

func (o *mixedDay) transferIn() {
	c := o.newTicket(otherService, queue.FromKiosk)
	o.try(c)
	o.try(queue.TransferTicket{Ticket: c.Ticket, Service: watchedService})
}

func (o *mixedDay) checkInWhoeverIsDue() {
	for _, holder := range o.holders {
		if b, _ := o.office.Bookings.Booking(holder.ID()); b.At.Since(o.now()) < time.Hour {
			o.try(booking.Arrive{Code: b.Code, Ticket: o.newTicket(watchedService, queue.FromKiosk).Ticket, Lang: "en", Place: "k1", NoPaper: true})
		}
	}
}

// serve ends a desk's visit, and may call the next person.
func (o *mixedDay) serve() {
	desk := anyOf(o, ownDesks[0], ownDesks[1], helpingDesk)
	o.try(queue.StartServing{Desk: desk})
	o.try(queue.FinishServing{Desk: desk})
	if !o.oneIn(3) {
		o.try(queue.CallNext{Desk: desk})
	}
}

// changeDesk sends one or both of the service's clerks on a break or home, or brings them back.
func (o *mixedDay) changeDesk() {
	change, until := o.random.IntN(5), o.now().Add(time.Duration(10+o.random.IntN(50))*time.Minute)
	for _, desk := range anyOf(o, ownDesks, ownDesks, ownDesks[:1], ownDesks[1:]) {
		o.try(queue.StartServing{Desk: desk})
		o.try(queue.FinishServing{Desk: desk})
		switch change {
		case 0:
			o.try(queue.BeginBreak{Desk: desk, What: queue.Rest, Until: anyOf(o, until, until, 0)})
		case 1:
			o.try(queue.LeaveDesk{Desk: desk})
		default:
			o.try(queue.TakeDesk{Desk: desk, Clerk: fmt.Sprint("clerk ", desk)})
			o.try(queue.EndBreak{Desk: desk})
		}
	}
}

func (o *mixedDay) stopOrResume() {
	if _, isStopped := o.office.Queue.Stopped(watchedService, o.now()); isStopped {
		o.try(queue.ResumeService{Service: watchedService})
		return
	}
	why := plan.Names{PL: reason}
	until := o.now().Add(time.Duration(20+o.random.IntN(120)) * time.Minute)
	o.try(anyOf(o,
		queue.StopService{Service: watchedService, Pause: true, Reason: why, Until: until},
		queue.StopService{Service: watchedService, Pause: true, Reason: why, NoEnd: true},
		queue.StopService{Service: watchedService, Pause: true}, // only ends new tickets
		queue.StopService{Service: watchedService, Reason: why, Until: until},
	))
}

func (o *mixedDay) orderHelp() {
	o.try(queue.OpenOverflow{Department: "usc", Helps: o.service.Department, On: o.oneIn(3)})
}
