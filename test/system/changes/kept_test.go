package changes

import (
	"slices"
	"strings"
	"testing"
	"time"

	"okienko/apps/kiosk/kiosktest"
	"okienko/office"
	"okienko/office/booking"
	"okienko/office/calendar"
	"okienko/office/plan"
	"okienko/office/queue"
)

const secondToken booking.Token = "AAAAAAAAAAAAAAAAAAAAAAAAAB"

// expectingTwo returns an office in which both desks of the watched service have an appointment on Thursday at ten.
func expectingTwo(t *testing.T) *mixedDay {
	o := &mixedDay{town: &town{t: t, office: office.New()}, holders: []booking.Token{token, secondToken}}
	p := kiosktest.Plan()
	p.StatusAddress = "https://kolejka.example/t/"
	p.Appointments = []plan.Offer{{ID: "offer", Minutes: 15, Places: 2, Services: []plan.ServiceID{watchedService}, WhenOpen: true}}
	o.adopt(p)
	for _, holder := range o.holders {
		kiosktest.Do(o.office, booking.BookByStaff{Booking: holder.ID(), Service: watchedService, At: o.moment(thursday, 10*60), Lang: "en"}, now)
	}
	return o
}

func onThursday(what plan.Effect, who plan.Subjects, during calendar.Span) plan.CalendarEntry {
	return plan.CalendarEntry{ID: "change", What: what, Who: who, When: calendar.Between(thursday, thursday), During: during}
}

func TestAKeptAppointmentWorksOnEveryChannel(t *testing.T) {
	service := plan.Subjects{Services: []plan.ServiceID{watchedService}}
	withHours := func(hours calendar.Span) plan.CalendarEntry {
		e := onThursday(plan.OtherHours, service, calendar.Span{})
		e.Hours = hours
		return e
	}

	for name, entry := range map[string]plan.CalendarEntry{
		"closed all day":        onThursday(plan.Closed, service, calendar.Span{}),
		"closed for some hours": onThursday(plan.Closed, service, calendar.Span{From: 9 * 60, To: 12 * 60}),
		"closes earlier":        withHours(calendar.Span{From: 8 * 60, To: 9 * 60}),
		"opens later":           withHours(calendar.Span{From: 12 * 60, To: 15 * 60}),
		"one desk is away":      onThursday(plan.Away, plan.Subjects{Desks: ownDesks[1:]}, calendar.Span{}),
	} {
		for _, when := range []string{"ahead", "on the day"} {
			t.Run(name+", entered "+when, func(t *testing.T) {
				o := expectingTwo(t)
				if when == "on the day" {
					o.passUntil(o.moment(thursday, 8*60+30))
				}
				kiosktest.Do(o.office, queue.SaveEntry{Entry: entry, KeepBookings: true}, o.now())
				o.passUntil(o.moment(thursday, 9*60+45))
				kiosktest.Do(o.office, queue.TakeDesk{Desk: ownDesks[0], Clerk: "Anna"}, o.now())

				o.wantKeptBeforeArrival()
				o.wantKeptAtTheOffice()
			})
		}
	}
}

// wantKeptBeforeArrival reads the appointments' pages and a reminder.
func (o *mixedDay) wantKeptBeforeArrival() {
	web := o.site(o.office)
	for _, holder := range o.holders {
		if b, _ := o.office.Bookings.Booking(holder.ID()); b.Withdrawn || b.Changes != 0 {
			o.t.Fatalf("got %+v, want an appointment that has not changed for its holder", b)
		}
		page := readPage(web, holder.Page(), "en")
		wantWords(o.t, "page", page, "is booked", "10:00")
		wantNoWords(o.t, "page", strings.ToLower(page), "closed", "unable")
	}

	reminder := o.letter(booking.ReminderMail, "en").Compose(booking.Contact{Token: token}).Text
	wantWords(o.t, "reminder", reminder, "10:00")
	wantNoWords(o.t, "reminder", strings.ToLower(reminder), "closed", "unable")
}

// wantKeptAtTheOffice checks both holders in, reads what they are told, and lets one desk call them.
func (o *mixedDay) wantKeptAtTheOffice() {
	discouraging := []string{"closed", "not call you", "no more calls", "no one", "may not reach", "run out of time", "reopens", "ask "}
	o.passUntil(o.moment(thursday, 9*60+55))

	var tickets []queue.TicketID
	for _, holder := range o.holders {
		k := o.kiosk()
		k.ScanCode(holder)
		told := map[string]string{"kiosk": kioskWords(k, "en")}
		k.Touch("take")
		k.Settle()
		if len(k.Prints) != 1 {
			o.t.Fatalf("the kiosk says %q, want a ticket", told["kiosk"])
		}
		told["paper"] = words("en", k.Prints[0].Printout.Wait...)

		b, _ := o.office.Bookings.Booking(holder.ID())
		id := o.newTicket(watchedService, queue.FromKiosk).Ticket
		kiosktest.Do(o.office, booking.Arrive{Code: b.Code, Ticket: id, Lang: "en", Place: "k1", NoPaper: true}, o.now())
		tickets = append(tickets, id)
		told["phone"] = phoneWords(o.site(o.office), id)
		told["scanner"] = o.scan(id)
		for channel, text := range told {
			wantNoWords(o.t, channel, strings.ToLower(text), discouraging...)
		}
		wantNoWords(o.t, "hall", strings.ToLower(o.hallRow()), discouraging[1:]...)
	}

	o.passUntil(o.now().Add(5 * time.Minute))
	if signal := o.office.Queue.SignalFor(ownDesks[0], o.now()); signal.Waiting != 2 {
		o.t.Errorf("got the signal %+v, want the desk told of both", signal)
	}
	isPassedOver := func(id queue.TicketID) bool { return !o.isCalledBy(id, o.now(), ownDesks[0]) }
	if slices.ContainsFunc(tickets, isPassedOver) {
		o.t.Error("the desk does not call both")
	}
}
