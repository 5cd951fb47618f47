package booking_test

import (
	"testing"

	"okienko/office/booking"
	"okienko/office/calendar"
	"okienko/office/plan"
	"okienko/office/plan/edit"
	"okienko/office/queue"
)

func (s *scene) replan(change func(*plan.Plan)) {
	p := edit.Clone(s.Queue.Plan)
	p.Revision++
	change(&p)
	s.must(queue.AdoptPlan{Plan: p})
}

func TestAWithdrawnTimeIsToldAndGetsNoReminder(t *testing.T) {
	thursday := date(at("26 09:00"))
	for name, withdraw := range map[string]func(*plan.Plan){
		"a closed day":     func(p *plan.Plan) { p.Hours.Closures = []calendar.Closure{{Date: thursday}} },
		"a closed service": func(p *plan.Plan) { p.Services[0].Exceptions = []plan.Exception{{From: thursday, To: thursday}} },
		"absent desks": func(p *plan.Plan) {
			p.Absences = []plan.Absence{{Desk: "d1", From: thursday, To: thursday}, {Desk: "d2", From: thursday, To: thursday}}
		},
	} {
		s := newScene(t).withMail()
		s.must(byStaff("a", "id-card", "26 09:00"))
		s.send()
		s.replan(withdraw)
		s.want(name, []any{s.send(), s.get("a").Changes, len(s.Bookings.Outbox)}, "[withdrawn 1 0]")
		s.replan(func(p *plan.Plan) { p.Hours.Closures, p.Absences, p.Services[0].Exceptions = nil, nil, nil })
		s.want(name+", undone", []any{s.send(), s.get("a").Changes}, "[restored 2]")
		s.until("25 09:00")
		s.want(name+", the day before", s.send(), "reminder")
	}
}

func TestWhatTheOfficeCallsOffIsNoNoShow(t *testing.T) {
	for _, callOff := range []queue.Command{queue.CloseDay{}, queue.StopService{Service: "id-card"}} {
		s := newScene(t).withMail()
		s.must(byStaff("stays away", "id-card", "23 09:00"))
		s.must(byStaff("a", "id-card", "23 10:00"))
		s.open()
		s.send()
		s.until("23 09:40")
		s.must(callOff)
		s.want(callOff.Kind(), []any{s.send(), len(s.Queue.Expected)}, "[withdrawn 1]")
		s.until("24 07:00")
		s.want("the next day", []bool{s.Bookings.Missed(s.get("stays away"), s.now), s.Bookings.Missed(s.get("a"), s.now)}, "[true false]")
	}
}

func TestAnotherAddressIsToldOrLeftToStaff(t *testing.T) {
	s := newScene(t, func(p *plan.Plan) { p.Sites[0].Address = "Rynek 1" }).withMail()
	byPhone := byStaff("by phone", "id-card", "26 09:30")
	byPhone.Contact.HasMail = false
	s.must(byStaff("a", "id-card", "26 09:00"))
	s.must(byPhone)
	s.send()
	s.replan(func(p *plan.Plan) { p.Sites[0].Address = "rynek, 1" })
	s.want("another spelling", s.send(), "")
	s.replan(func(p *plan.Plan) { p.Sites[0].Address = "Polna 9" })
	s.want("another address", []any{s.send(), s.get("a").Trouble, s.get("by phone").Trouble}, "[relocated  place]")
}

func TestATimeThatComesBackAtAnotherAddressIsSaidToStand(t *testing.T) {
	s := newScene(t, func(p *plan.Plan) { p.Sites[0].Address = "Rynek 1" }).withMail()
	s.must(byStaff("a", "id-card", "26 09:00"))
	s.replan(func(p *plan.Plan) { p.Hours.Closures = []calendar.Closure{{Date: date(at("26 09:00"))}} })
	s.send()
	s.replan(func(p *plan.Plan) { p.Hours.Closures, p.Sites[0].Address = nil, "Polna 9" })
	s.want("the news", []any{s.send(), s.get("a").Relocated}, "[restored true]")
}

func TestNewPlacesReachTheWaitingListOnce(t *testing.T) {
	from, to := date(at("23 09:00")), date(at("26 09:00"))
	s := newScene(t, func(p *plan.Plan) {
		p.Absences = []plan.Absence{{Desk: "d1", From: from, To: to}, {Desk: "d2", From: from, To: to}}
	}).withMail()
	s.must(byStaff("a", "id-card", "27 09:00"))
	s.must(booking.WaitForEarlier{Booking: id("a"), Wanted: true})
	s.send()
	s.replan(func(p *plan.Plan) { p.Absences = nil })
	s.want("the absence ends", []any{s.proposed(), s.send()}, "[[a] earlier]")
	s.must(booking.DeclineEarlier{Booking: id("a")})
	s.replan(func(p *plan.Plan) { p.Name.PL = "Urząd" })
	s.want("a change that adds nothing", s.proposed(), "[]")
}

func TestAWithdrawalIsNotToldWhileMailIsStuck(t *testing.T) {
	s := newScene(t).withMail()
	s.must(byStaff("a", "id-card", "26 09:00"))
	s.send()
	s.until("23 07:10")
	s.replan(func(p *plan.Plan) { p.Hours.Closures = []calendar.Closure{{Date: date(at("26 09:00"))}} })
	isTold := func() bool { return s.Bookings.ToldOfWithdrawal(s.now)[id("a")] }
	s.want("told while the mail is about to go", isTold(), true)
	s.until("23 07:50")
	s.want("told although no computer sends it", isTold(), false)
	s.want("the late mail", s.send(), "withdrawn")
	s.want("told once it has gone", isTold(), true)
}
