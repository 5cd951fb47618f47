package guidance

import (
	"bytes"
	"fmt"
	"slices"
	"strings"
	"time"

	kioskflow "okienko/apps/kiosk/flow"
	"okienko/internal/mail"
	"okienko/office/booking"
	"okienko/office/calendar"
	"okienko/office/feature"
	"okienko/office/plan"
	"okienko/office/queue"
)

// booker is a resident with an appointment for the service "maps". A booker believes the last mail
// or SMS about the appointment, and becomes a [resident] by checking in at the kiosk.
type booker struct {
	token   booking.Token
	getsSMS bool          // instead of mail
	people  int           // zero means one
	early   time.Duration // how long before the appointment they come, once the door is open

	// What the booker believes.
	at          queue.Moment
	address     string
	plansToCome bool

	hasArrived bool
}

// mapsSite returns the building of the only service that can be booked.
func (w *week) mapsSite() plan.Site {
	department, _ := w.Queue.Plan.Department("land")
	site, _ := w.Queue.Plan.Site(department.Site)
	return site
}

// freeTime returns a random free appointment time in the rest of the week, or zero if there is
// none.
func (w *week) freeTime(people int) queue.Moment {
	var all []queue.Moment
	for _, day := range w.Bookings.FreeDays(&w.Queue, booking.Search{Service: "maps", People: people}, w.now) {
		if day.Date.Before(monday.AddDays(5)) {
			all = append(all, day.Free...)
		}
	}
	if len(all) == 0 {
		return 0
	}
	return all[w.random.IntN(len(all))]
}

// book lets staff make an appointment for a new booker, if any time is free.
func (w *week) book() {
	b := &booker{
		token:       booking.Token(fmt.Sprint("booker ", len(w.bookers))),
		getsSMS:     w.percent(40),
		address:     w.mapsSite().Address,
		plansToCome: true,
	}
	if w.level >= feature.FamilyBookings {
		b.people = w.random.IntN(3)
		b.early = time.Duration(w.random.IntN(3)) * 45 * time.Minute
	}
	b.at = w.freeTime(b.people)

	contact := sealed(string(b.token))
	contact.HasMail = !b.getsSMS
	contact.Mobile = b.getsSMS
	if b.at != 0 {
		w.mustDo(booking.BookByStaff{Booking: b.token.ID(), Service: "maps", At: b.at, People: b.people, Lang: "en", Contact: contact})
		w.bookers = append(w.bookers, b)
	}
}

// deliverMessages sends the mails and SMS that are due, as a member would, and lets the bookers
// read them.
func (w *week) deliverMessages() {
	for _, message := range slices.Concat(w.Bookings.DueMail(w.now), w.Bookings.DueSMS(w.now)) {
		draft := mail.DraftOf(message, &w.Bookings, &w.Queue, w.now)
		claim := w.do(booking.ClaimMail{Mail: message.No})
		if claim.Refusal != nil {
			continue // the booker's reaction to an earlier message has replaced this message
		}
		w.mustDo(booking.EndMail{Mail: message.No})

		if !draft.IsStale() {
			i := slices.IndexFunc(w.bookers, func(b *booker) bool { return b.token.ID() == message.Booking })
			w.readMessage(w.bookers[i], draft)
		}
	}
}

// readMessage updates what a booker believes from the text of a message, and checks that an
// attached calendar entry agrees with that text.
func (w *week) readMessage(b *booker, draft mail.Draft) {
	message := draft.Compose(booking.Contact{Mail: "resident@example.org", Token: b.token})
	text := message.Text
	if b.getsSMS {
		text = draft.SMS("48601234567").Text
	}

	b.plansToCome = !containsAny(text, "cannot see you", "cancelled")
	for _, site := range w.Queue.Plan.Sites {
		if strings.Contains(text, site.Address) {
			b.address = site.Address
		}
	}

	for _, file := range message.Attachments {
		cancels := bytes.Contains(file.Content, []byte("STATUS:CANCELLED"))
		if strings.HasSuffix(file.Name, ".ics") && cancels == b.plansToCome {
			w.failf(toldTwoThings, "the calendar entry contradicts %q", text)
		}
	}
	w.events[messageRead(draft.Kind)]++

	// Half of the bookers who were turned away choose another time, by the link or by telephone.
	// Either way they learn the current address.
	newTime := w.freeTime(b.people)
	if !b.plansToCome && newTime != 0 && w.percent(50) {
		w.mustDo(booking.Move{Booking: b.token.ID(), At: newTime})
		b.at = newTime
		b.address = w.mapsSite().Address
		b.plansToCome = true
	}
}

// arrive lets a booker come to the office once it is time, and checks that they get a ticket.
func (w *week) arrive(b *booker) {
	arrival := max(b.at.Add(-b.early), moment(w.today, opens))
	if b.hasArrived || !b.plansToCome || w.now < arrival {
		return
	}
	b.hasArrived = true

	_, isStopped := w.Queue.Stopped("maps", w.now)
	isClosed := !w.Queue.Day.Open || isStopped || w.Queue.Plan.Absent(mapsDesk, w.today)
	appointment, _ := w.Bookings.Booking(b.token.ID())
	if isClosed || b.address != w.mapsSite().Address {
		w.failf(closedDoor, "%s comes to %s, and cannot be served there: %+v", b.token, b.address, appointment)
		return
	}

	kiosk := w.useKiosk()
	kiosk.scan(kioskflow.Printout{Address: booking.ScanText(appointment.Code)})
	pressed := kiosk.press("take")
	if !pressed || len(kiosk.Prints) == 0 {
		w.failf(closedDoor, "the kiosk gives %s no ticket", b.token)
		return
	}

	r := &resident{id: kiosk.Prints[0].Ticket, paper: kiosk.Prints[0].Printout, service: "maps", channel: byPhone}
	if w.now < b.at && w.percent(50) { // they expect no call before the booked time
		r.awayUntil = b.at
	}
	w.residents = append(w.residents, r)
	w.events[checkedIn]++
}

// changePlan makes one random change that affects the appointments.
func (w *week) changePlan() {
	later := w.today.AddDays(1 + w.random.IntN(3))
	switch w.random.IntN(5) {
	case 0: // The office closes on a later day, instead of any other future day.
		w.replan(func(p *plan.Plan) {
			past := slices.DeleteFunc(p.Hours.Closures, func(c calendar.Closure) bool { return w.today.Before(c.Date) })
			p.Hours.Closures = append(past, calendar.Closure{Date: later})
		})
	case 1: // The clerk is absent on a later day, instead of any other future day.
		w.replan(func(p *plan.Plan) {
			past := slices.DeleteFunc(p.Absences, func(a plan.Absence) bool { return w.today.Before(a.From) })
			p.Absences = append(past, plan.Absence{Desk: mapsDesk, From: later, To: later})
		})
	case 2: // The office moves.
		w.replan(func(p *plan.Plan) { p.Sites[0].Address = fmt.Sprintf("%d Harbour Road", 100+p.Revision) })
	case 3:
		w.do(queue.StopService{Service: "maps"})
	case 4:
		w.do(queue.ResumeService{Service: "maps"})
	}
}
