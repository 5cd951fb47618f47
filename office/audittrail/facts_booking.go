package audittrail

import (
	"strconv"

	"okienko/office/booking"
	"okienko/office/feature"
)

// This file has the facts for the commands of package booking; see [Fact].

// bookingFacts returns a booking's time and service, or nothing if the resident made the change
// online. The trail is kept for years, so it contains neither the booking's identifier nor its
// code.
func bookingFacts(o Office, id booking.ID, ch booking.Channel) []Fact {
	if ch == booking.Online {
		return nil
	}
	return []Fact{{"booking/" + shortHash([]byte(id)), formatAppointment(o, id)}}
}

// formatAppointment returns the local date, time and service of a booking, or "" if it is cancelled or unknown.
func formatAppointment(o Office, id booking.ID) string {
	b, known := o.Bookings.Booking(id)
	if !known || b.Phase == booking.Cancelled {
		return ""
	}
	return formatVisit(o, b)
}

func formatVisit(o Office, b booking.Booking) string {
	return o.Bookings.Zone.Date(b.At).String() + " " + o.Bookings.Zone.TimeOfDay(b.At).String() + " " + string(b.Service)
}

// mailFacts returns the settings of the mail server. The password appears only as the key that
// identifies it.
func mailFacts(o Office) []Fact {
	server := o.Bookings.Server
	return []Fact{
		{"mail/address", server.Address},
		{"mail/from", server.From},
		{"mail/user", server.User},
		{"mail/trust", server.Trust},
		{"mail/password", server.Password.Key},
		{"mail/tenant", server.OAuth.Tenant},
		{"mail/client", server.OAuth.Client},
	}
}

func smsFacts(o Office) []Fact {
	a := o.Bookings.SMS
	daily := ""
	if a.On() {
		daily = strconv.Itoa(a.Daily)
	}

	return []Fact{
		{"mail/sms_sender", a.Sender},
		{"mail/sms_country", a.Country},
		{"mail/sms_daily", daily},
		{"mail/sms_token", a.Token.Key},
	}
}

// AboutFlood is the subject of the entry that ends an alarm about a flood of on-line bookings.
const AboutFlood = "day/flood"

// floodFacts returns whether on-line booking is stopped, and a fact for each booking that the command cancels.
func floodFacts(o Office, c booking.EndFlood) (facts []Fact) {
	if o.Queue.AtLevel(feature.DetailedAudit) {
		flood := "flood_open"
		if o.Bookings.Flood != 0 {
			flood = "flood_stopped"
		}
		facts = []Fact{{AboutFlood, flood}}
	}

	for _, id := range c.Cancel {
		facts = append(facts, bookingFacts(o, id, booking.ByStaff)...)
	}
	return facts
}

// mailProblemFacts returns a fact for each booking whose holder may have missed a mail.
func mailProblemFacts(o Office, c booking.DismissTroubles) (facts []Fact) {
	for _, id := range c.Bookings {
		fact := Fact{About: "booking/" + shortHash([]byte(id))}
		if b, _ := o.Bookings.Booking(id); b.Trouble != "" {
			fact.Value = formatVisit(o, b)
		}
		facts = append(facts, fact)
	}
	return facts
}

// returnFacts returns a fact for each appointment that is brought back after a restore.
func returnFacts(o Office, c booking.ReturnBookings) (facts []Fact) {
	for _, r := range c.Bookings {
		facts = append(facts, bookingFacts(o, r.Booking, booking.ByStaff)...)
	}
	return facts
}

// amendFacts returns an appointment's time and service. The office's reason is free text, and stays
// out of the audit trail.
func amendFacts(o Office, c booking.Amend) []Fact { return bookingFacts(o, c.Booking, booking.ByStaff) }

// personalDataFacts returns the time and service of each appointment that has no personal data, and an
// empty value for each that still has some.
func personalDataFacts(o Office, c booking.ErasePersonalData) (facts []Fact) {
	for _, id := range c.Bookings {
		fact := Fact{About: "booking/" + shortHash([]byte(id))}
		if b, known := o.Bookings.Booking(id); known && !b.HasPersonalData() {
			fact.Value = formatVisit(o, b)
		}
		facts = append(facts, fact)
	}
	return facts
}

// phonedFacts returns an appointment's time and service if staff have marked its holder as
// telephoned, and otherwise an empty value.
func phonedFacts(o Office, c booking.MarkRung) []Fact {
	visit := ""
	if b, _ := o.Bookings.Booking(c.Booking); b.Rung {
		visit = formatVisit(o, b)
	}
	return []Fact{{"booking/" + shortHash([]byte(c.Booking)), visit}}
}
