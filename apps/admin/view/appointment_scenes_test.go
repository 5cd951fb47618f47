package view_test

import (
	"strconv"
	"time"

	"okienko/apps/admin/flow"
	"okienko/apps/admin/flow/computers"
	"okienko/apps/admin/flow/online"
	"okienko/internal/status/remote"
	"okienko/office/booking"
	"okienko/office/calendar"
	"okienko/office/machines"
	"okienko/office/plan"
	"okienko/office/queue"
)

// tomorrow returns a time on the day after that of the scenes.
func tomorrow(hour, minute int) queue.Moment { return today(hour, minute).Add(24 * time.Hour) }

// bookedMorning is aMorning with appointments for this afternoon and for tomorrow.
func bookedMorning() day {
	d := aMorning()
	d.Bookings.Zone = booking.ZoneOf(warsaw, morning)
	for i, b := range []booking.Booking{
		{Service: "marriage", At: today(15, 0)}, {Service: "property-tax", At: today(16, 15)},
		{Service: "identity-card", At: tomorrow(9, 0), People: 4}, {Service: "property-tax", At: tomorrow(11, 30)}, {Service: "pesel", At: tomorrow(14, 15)},
	} {
		b.ID, b.Code, b.Minutes, b.Phase = booking.ID(strconv.Itoa(i)), strconv.Itoa(184_263+i*130_711), 15*b.Places(), booking.Booked
		if i != 3 {
			b.Contact = booking.Sealed{Key: "key"}
		}
		d.Bookings.Bookings = append(d.Bookings.Bookings, b)
	}
	return d
}

// closingTomorrow is a draft that closes the office on Tuesdays, and so tomorrow.
func closingTomorrow(more ...flow.Msg) flow.Model {
	return watching(bookedMorning(), append([]flow.Msg{
		press("tab_hours"), press("part week"), write("office.hours.tue", ""), press("changes"),
	}, more...)...)
}

// closedTomorrow is the overview once that is in force.
func closedTomorrow(msgs ...flow.Msg) flow.Model {
	d := bookedMorning()
	d.Queue.Plan.Hours.Closures = []calendar.Closure{{Date: d.Bookings.Zone.Date(tomorrow(9, 0))}}
	d.Queue.Level = d.Machines.Level
	d.Bookings.Review(&d.Queue)
	return watching(d, msgs...)
}

// befallen is the overview after something has happened to the appointments.
func befallen(happen func(*booking.State), msgs ...flow.Msg) flow.Model {
	d := bookedMorning()
	happen(&d.Bookings)
	return watching(d, msgs...)
}

// listOfLostContacts follows the notice of lost contacts to their appointments.
func listOfLostContacts() flow.Model {
	m := befallen(lostContactsAndStuckMail, press("tab_attention"))
	notice, _ := m.Page().Block("contacts_lost")
	m, _ = flow.Update(m, press(notice.Items[0].ID))
	return m
}

// flood records a flood of bookings in the night, and marks all but the first two as suspect.
func flood(s *booking.State) {
	s.Flood = today(3, 12)
	for i := range s.Bookings {
		s.Bookings[i].Made, s.Bookings[i].Suspect = today(3, 11), i > 1
	}
}

// missedMail gives three bookings a different problem with their mail each.
func missedMail(s *booking.State) {
	s.Bookings[0].Trouble, s.Bookings[0].Lost = booking.ContactLost, true
	s.Bookings[2].Trouble = booking.MailDoubtful
	s.Bookings[4].Trouble, s.Bookings[4].Phase = booking.MailRefused, booking.Cancelled
}

func lostContactsAndStuckMail(s *booking.State) {
	for i := range s.Bookings {
		s.Bookings[i].Lost, s.Bookings[i].MadeByStaffAt = true, today(-6, 10*i)
	}
	s.Outbox = []booking.Mail{{Due: today(7, 5)}, {Due: today(7, 40)}}
}

func withWeb(msgs ...flow.Msg) flow.Model {
	s := town()
	s.Machines.Machines[3] = machine("m-4", "Serwer WWW", machines.Web, false)
	return window(s, health(), append([]flow.Msg{computers.Programs{Running: []remote.Status{{Machine: "m-4", Program: "web"}}}, pick("m-4")}, msgs...)...)
}

// appointmentScenes returns the pages about offers, displaced people and the web program.
func appointmentScenes() map[string]flow.Model {
	offering := town()
	offering.Queue.Plan.Appointments = []plan.Offer{{ID: "all"}}
	inviteWeb := []flow.Msg{press("add"), write("name", "Serwer WWW"), choose("role", 4)}

	return map[string]flow.Model{
		"setup-displaces": closingTomorrow(),
		"setup-displaced": closingTomorrow(press("apply")),
		"now-stranded":    closedTomorrow(),
		"now-displaces":   watching(bookedMorning(), press("hours"), write("span", "8-14")),
		"now-outage":      befallen(func(s *booking.State) { s.Outage = booking.Outage{From: today(-8, 5), To: today(7, 40)} }),
		"now-troubles": befallen(func(s *booking.State) {
			missedMail(s)
			s.Bookings[3].At, s.Outage = tomorrow(20, 0), booking.Outage{From: today(-8, 5), To: today(7, 40)}
		}),
		"contacts-lost-list": listOfLostContacts(),
		"contacts-lost":      befallen(lostContactsAndStuckMail, online.MailProblem{Code: "login", At: today(9, 0)}, press("tab_attention")),
		"now-flood":          befallen(flood),
		"flood":              befallen(flood, press("tab_attention"), press("flooded:0")),
		"web":                withWeb(),
		"web-invite":         window(town(), health(), inviteWeb...),
		"web-code":           window(town(), health(), append(inviteWeb, press("next"), code)...),
		"figures-booked":     countedIn(offering, press("appointments")),
	}
}
