package changes

import (
	"regexp"
	"testing"

	"okienko/apps/kiosk/kiosktest"
	"okienko/office"
	"okienko/office/booking"
	"okienko/office/plan"
	"okienko/office/queue"
)

// besideAnInterruption returns a day on which five people wait for another service of the watched
// service's desks. That service is interrupted, and one of the five has been called by hand.
func besideAnInterruption(t *testing.T) (o *mixedDay, waiting queue.TicketID) {
	o = &mixedDay{town: &town{t: t, office: office.New()}}
	p := kiosktest.OfficeWithBookings().Queue.Plan
	p.Revision = 1
	neighbour, _ := p.Service(watchedService)
	neighbour.ID = "paszporty"
	neighbour.Name = plan.Names{PL: "Paszporty", EN: "Passports", UK: "Паспорти"}
	p.Services = append(p.Services, neighbour)
	for i := range p.Desks {
		if desk := &p.Desks[i]; desk.Offers(watchedService) {
			desk.Services = append(desk.Services, neighbour.ID)
		}
	}
	p.Appointments = []plan.Offer{{ID: "passports", Minutes: 15, Services: []plan.ServiceID{neighbour.ID}, WhenOpen: true}}
	o.adopt(p)
	o.passUntil(o.moment(thursday, 9*60))

	do := func(c office.Command) { kiosktest.Do(o.office, c, o.now()) }
	do(queue.TakeDesk{Desk: ownDesks[0], Clerk: "Anna"})
	do(booking.BookByStaff{Booking: token.ID(), Service: neighbour.ID, At: o.moment(thursday, 12*60), Lang: "en"})
	for range 5 {
		do(o.newTicket(neighbour.ID, queue.FromKiosk))
	}
	do(queue.StopService{Service: neighbour.ID, Pause: true, NoEnd: true, Reason: plan.Names{PL: reason}})

	o.passUntil(o.moment(thursday, 9*60+20))
	tickets := o.office.Queue.Tickets
	do(queue.CallTicket{Desk: ownDesks[0], Ticket: tickets[0].ID})
	do(queue.StartServing{Desk: ownDesks[0]})
	do(queue.FinishServing{Desk: ownDesks[0]})
	return o, tickets[1].ID
}

var countsPeople = regexp.MustCompile(`[1-9]\d* (person|people)`)

func TestNoChannelCountsInterruptedTicketsForANeighbour(t *testing.T) {
	o, _ := besideAnInterruption(t)
	k := o.kiosk()
	told := map[string]string{"tile": o.touchTile(k), "kiosk": kioskWords(k, "en"), "web": o.webRow(o.site(o.office))}
	k.Touch("take")
	k.Settle()
	printed := k.Prints[0]
	told["paper"] = words("en", append(printed.Printout.Wait, printed.Printout.Subtitle)...)
	told["phone"] = phoneWords(o.site(k.Office), printed.Ticket)

	for channel, text := range told {
		if countsPeople.MatchString(text) {
			t.Errorf("%s: got %q, want nobody ahead", channel, text)
		}
		wantNoWords(t, channel, text, "delay", "suspended", reason, "minutes")
	}
	if next, _ := k.Office.Queue.Next(ownDesks[0], k.Now); next.ID != printed.Ticket {
		t.Errorf("the desk would call %q, want the newcomer", next.Number())
	}
}

func TestNoChannelPromisesACallDuringAnInterruption(t *testing.T) {
	o, first := besideAnInterruption(t)
	o.try(queue.CallNext{Desk: ownDesks[0]}) // must not count as a sign that work goes on
	web := o.site(o.office)
	for channel, text := range map[string]string{
		"phone":       phoneWords(web, first),
		"scanner":     o.scan(first),
		"hall":        o.hallRow(),
		"appointment": readPage(web, token.Page(), "en"),
	} {
		wantWords(t, channel, text, reason)
		if channel == "appointment" { // the interruption may be over by its time
			wantWords(t, channel, text, "delay")
		} else {
			wantWords(t, channel, text, "suspended")
			wantNoWords(t, channel, text, "delay")
		}
		if promisesCall.MatchString(text) {
			t.Errorf("%s: got %q, want no promise of a call", channel, text)
		}
	}
}
