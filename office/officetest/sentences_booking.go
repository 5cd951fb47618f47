package officetest

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"okienko/office"
	"okienko/office/booking"
	"okienko/office/calendar"
	"okienko/office/plan"
	"okienko/office/queue"
)

// holders are the residents who book in scenarios.
var holders = []string{"ola", "piotr", "robot"}

const (
	aHolder     = `(ola|piotr|robot)`
	someHolders = `((?:ola|piotr|robot)(?: and \w+)*)`
)

// bookingSentences lists the sentences about appointments.
// In each, w holds the groups that its pattern has captured.
var bookingSentences = []sentence{
	newSentence(`identity cards can be booked`, (*Script).offerAppointments),
	newSentence(aHolder+` books `+aTime+` tomorrow( by mail| by telephone| at the kiosk)?`, (*Script).book),
	newSentence(aHolder+` books `+aTime+` today for (\d+)`, (*Script).bookForToday),
	officeSentence(aHolder+` checks in`, func(s *Script, w []string) office.Command {
		b, _ := s.State.Bookings.Booking(bookingsOf(w[0])[0])
		s.ticketCount++
		return booking.Arrive{Code: b.Code, Ticket: ID(s.ticketCount), Lang: "pl", Place: "kiosk"}
	}),
	officeSentence(aHolder+` takes it back at the kiosk`, func(_ *Script, w []string) office.Command {
		return booking.UndoAtKiosk{Booking: bookingsOf(w[0])[0]}
	}),
	officeSentence(`an interpreter is arranged for `+aHolder, func(_ *Script, w []string) office.Command {
		return booking.ArrangeInterpreter{Booking: bookingsOf(w[0])[0]}
	}),
	officeSentence(`a slip is printed for `+aHolder, func(_ *Script, w []string) office.Command {
		return booking.PrintSlip{Booking: bookingsOf(w[0])[0], Place: "kiosk"}
	}),
	officeSentence(`the office moves `+aHolder+` to `+aTime+` tomorrow`, func(s *Script, w []string) office.Command {
		b, _ := s.State.Bookings.Booking(bookingsOf(w[0])[0])
		c := booking.AmendOf(b)
		c.At = onDay("2", parseClock(w[1]))
		c.ByOffice = true
		c.Accepted = booking.OutsideOffer
		return c
	}),
	officeSentence(aHolder+` is rung`, func(s *Script, w []string) office.Command {
		b, _ := s.State.Bookings.Booking(bookingsOf(w[0])[0])
		return booking.MarkRung{Booking: b.ID, Changes: b.Changes, Rung: true}
	}),
	officeSentence(aHolder+` types another address`, func(s *Script, w []string) office.Command {
		b, _ := s.State.Bookings.Booking(bookingsOf(w[0])[0])
		contact := b.Contact
		contact.Link = booking.Token("second " + w[0]).ID()
		return booking.ChangeAddress{Booking: b.ID, Version: b.Version(), Contact: contact}
	}),
	officeSentence(aHolder+` comes with a group of (\d+)`, func(_ *Script, w []string) office.Command {
		people, _ := strconv.Atoi(w[1])
		return booking.ReducePeople{Booking: bookingsOf(w[0])[0], People: people}
	}),
	officeSentence(`the personal data of `+someHolders+` are erased`, func(_ *Script, w []string) office.Command {
		return booking.ErasePersonalData{Bookings: bookingsOf(w[0])}
	}),
	newSentence(`the mail goes out`, (*Script).sendMail),
	officeSentence(`the pages work since (?:`+aTime+`|never)(?: after a break from `+aTime+`)?`, func(_ *Script, w []string) office.Command {
		return booking.ReportPages{Since: optionalTime(w[0]), Down: optionalTime(w[1])}
	}),
	officeSentence(`the pages turn residents away(?: and suspect `+someHolders+`)?`, func(_ *Script, w []string) office.Command {
		return booking.ReportFlood{Suspects: bookingsOf(w[0])}
	}),
	officeSentence(`booking is reopened(?: without `+someHolders+`)?`, func(_ *Script, w []string) office.Command {
		return booking.EndFlood{Cancel: bookingsOf(w[0])}
	}),
	automaticSentence(`wrong codes close the search`, func(*Script, []string) office.Command { return booking.ReportGuesses{} }),
	officeSentence(`the search is reopened`, func(*Script, []string) office.Command { return booking.ReopenSearch{} }),
	automaticSentence(`the contacts? of `+someHolders+` (?:is|are) (lost|found)`, func(_ *Script, w []string) office.Command {
		if w[1] == "lost" {
			return booking.ReportContacts{Lost: bookingsOf(w[0])}
		}
		return booking.ReportContacts{Found: bookingsOf(w[0])}
	}),
	officeSentence(someHolders+` is taken off the list`, func(_ *Script, w []string) office.Command {
		return booking.DismissTroubles{Bookings: bookingsOf(w[0])}
	}),
	officeSentence(aHolder+`'s lost booking of `+aTime+` tomorrow returns with the code (\d+)`, func(_ *Script, w []string) office.Command {
		return booking.ReturnBookings{Bookings: []booking.Returned{
			{Booking: bookingsOf(w[0])[0], Service: "id-card", At: onDay("2", parseClock(w[1])), Minutes: 30, Code: w[2]},
		}}
	}),
	automaticSentence(`the lost calendar waits until `+aTime, func(_ *Script, w []string) office.Command {
		return booking.AwaitCalendar{Until: optionalTime(w[0])}
	}),
	officeSentence(`the office sends up to (\d+) SMS a day`, func(_ *Script, w []string) office.Command {
		daily, _ := strconv.Atoi(w[0])
		token := booking.Sealed{Key: booking.Digest("token"), Box: []byte("sealed")}
		return booking.SetSMSAccount{Account: booking.SMSAccount{Token: token, Country: "48", Daily: daily}}
	}),
	newSentence(`bookings`, (*Script).formatBookings),
}

// bookingsOf returns the IDs for names such as "ola and piotr". Each holder has one booking, whose token is the name.
func bookingsOf(names string) (ids []booking.ID) {
	for name := range strings.FieldsSeq(strings.ReplaceAll(names, " and ", " ")) {
		ids = append(ids, booking.Token(name).ID())
	}
	return ids
}

// offerAppointments lets residents book identity cards in half-hour slots on Mondays and Tuesdays,
// and sets a mail server.
func (s *Script) offerAppointments([]string) (string, error) {
	week, err := calendar.ParseWeek(map[time.Weekday]string{time.Monday: "08:00-16:00", time.Tuesday: "08:00-16:00"})
	if err != nil {
		return "", err
	}

	p := s.State.Queue.Plan
	p.Revision++
	p.Zone = "UTC"
	p.Hours.Week = week
	p.Appointments = []plan.Offer{{ID: "cards", Services: []plan.ServiceID{"id-card"}, Hours: week, Minutes: 30}}

	return "", s.mustApply(
		queue.AdoptPlan{Plan: p}, booking.SetZone{Zone: booking.ZoneOf(time.UTC, s.now)},
		booking.SetMailServer{Server: booking.MailServer{Address: "mail.example:587", From: "urzad@example.pl"}},
	)
}

// book books an appointment for the second day. Without a channel it is booked online with no
// contact; "by mail" adds a contact, and "by telephone" has staff book it with one.
func (s *Script) book(groups []string) (string, error) {
	holder, clock, channel := groups[0], groups[1], groups[2]
	id := bookingsOf(holder)[0]
	at := onDay("2", parseClock(clock))
	if channel == " at the kiosk" {
		return "", s.mustApply(booking.BookAtKiosk{Booking: id, Service: "id-card", At: at, Lang: "pl"})
	}

	var contact booking.Sealed
	if channel != "" {
		contact = booking.Sealed{Key: booking.Digest("key " + holder), Box: []byte("sealed"), HasMail: true, Proof: booking.Digest(holder)}
		contact.Mobile = s.State.Bookings.SMS.On()
	}

	if channel == " by telephone" {
		return "", s.mustApply(booking.BookByStaff{Booking: id, Service: "id-card", At: at, Lang: "pl", Contact: contact})
	}
	return "", s.mustApply(booking.Hold{Booking: id, Service: "id-card", At: at}, booking.Book{Booking: id, Lang: "pl", Contact: contact})
}

func (s *Script) bookForToday(groups []string) (string, error) {
	c := booking.BookByStaff{Booking: bookingsOf(groups[0])[0], Service: "id-card", At: parseClock(groups[1]), Lang: "pl"}
	c.People, _ = strconv.Atoi(groups[2])
	if r := s.Do(c).Answer.Refusal; r != nil {
		return formatRefusal(r), nil
	}
	b, _ := s.State.Bookings.Booking(c.Booking)
	return "booked until " + formatClock(b.Ends()), nil
}

func (s *Script) sendMail([]string) (string, error) {
	for _, m := range slices.Clone(s.State.Bookings.Outbox) {
		if err := s.mustApply(booking.ClaimMail{Mail: m.No}, booking.EndMail{Mail: m.No}); err != nil {
			return "", err
		}
	}
	return "", nil
}

// formatBookings lists the holders' bookings, and the warnings about bookings that a manager would
// see.
func (s *Script) formatBookings([]string) (string, error) {
	all := &s.State.Bookings
	parts := []string{}
	for _, name := range holders {
		if b, known := all.Booking(bookingsOf(name)[0]); known {
			parts = append(parts, fmt.Sprintf("%s %s", name, b.Phase)+
				textIf(b.Suspect, ", suspect")+textIf(b.Lost, ", no contact")+
				textIf(b.Trouble != "", ", on the list"))
		}
	}

	if all.SMS.On() {
		parts = append(parts, fmt.Sprintf("%d SMS sent, %d skipped", all.Texts.Sent.Count, all.Texts.Skipped.Count))
	}
	if all.Flood != 0 {
		parts = append(parts, "closed since "+formatClock(all.Flood))
	}
	if all.CodeSearch.IsClosed(s.now) {
		parts = append(parts, "no search by code")
	}
	if all.Outage.To != 0 {
		parts = append(parts, fmt.Sprintf("no pages from %s to %s", formatClock(all.Outage.From), formatClock(all.Outage.To)))
	}
	return firstNonEmpty(strings.Join(parts, "; "), "none"), nil
}
