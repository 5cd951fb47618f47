package view_test

import (
	"okienko/apps/desk/desktest"
	"okienko/apps/desk/flow"
	"okienko/apps/desk/flow/action"
	"okienko/internal/ui/signin"
	"okienko/office/booking"
	"okienko/office/queue"
)

// withUnconfirmed opens the card of a booking from the web whose mail address is mistyped.
func withUnconfirmed() *desktest.Desk {
	d := desktest.New().OfferAppointments()
	d.BookFor(booking.Contact{Mail: "mieszkanka@exmaple.org"}, "id", desktest.At(0, 15, 0))
	b := &d.Office.Bookings.Bookings[0]
	b.Phase, b.Code, b.Until = booking.Unconfirmed, "", desktest.At(0, 11, 25)
	d.Do(booking.SetMailServer{Server: booking.MailServer{Address: "mail.example:587", From: "urzad@example.pl"}})
	d.SignIn("d1")
	return pressed(d, action.OpenDiary, action.Accept)
}

func init() {
	withoutPIN := func(keys ...action.Action) func() *desktest.Desk {
		return func() *desktest.Desk { return pressed(withFullWeek().Protect(), keys...) }
	}
	addScenes(map[string]func() *desktest.Desk{
		"open-queue-names": func() *desktest.Desk {
			d := desktest.NewWithStaff().Protect()
			d.Send(flow.NameTyped{Name: "Anna"})
			return d
		},
		"open-queue-week":    withoutPIN(action.OpenDiary),
		"open-queue-card":    withoutPIN(action.OpenDiary, action.Accept),
		"open-queue-sign-in": withoutPIN(action.Lock),
		"open-queue-pin": func() *desktest.Desk {
			d := withoutPIN(action.Lock)()
			d.Send(signin.Chose{Person: "zofia"})
			return d
		},
		"open-queue-leave": func() *desktest.Desk {
			d := desktest.New().OfferAppointments()
			d.BookFor(booking.Contact{Phone: "601 234 567"}, "id", desktest.At(0, 12, 0))
			d.Protect().SignIn("d1")
			return pressed(d, action.Leave, action.StopTicketsAndLeave)
		},
		"open-queue-start": func() *desktest.Desk {
			d := desktest.NewWithStaff().Protect("anna")
			d.Issue("id", 5, queue.Ordinary)
			return d
		},
		"open-queue-find": func() *desktest.Desk { return wrote(withoutPIN(action.Search)(), "Zawadzka") },
		"unconfirmed":     withUnconfirmed,
		"call-off-mail": func() *desktest.Desk {
			d := withAppointments()
			d.Do(booking.SetMailServer{Server: booking.MailServer{Address: "mail.example:587", From: "urzad@example.pl"}})
			return pressed(d, action.OpenDiary, action.Accept, action.CancelBooking)
		},
	},
		shot{"open-queue-names-pl", "open-queue-names", "pl", 1100, 720},
		shot{"open-queue-week-pl", "open-queue-week", "pl", 1100, 720},
		shot{"open-queue-week-uk-small", "open-queue-week", "uk", 880, 480},
		shot{"open-queue-card-en", "open-queue-card", "en", 1100, 720},
		shot{"open-queue-sign-in-uk", "open-queue-sign-in", "uk", 1100, 720},
		shot{"open-queue-pin-pl", "open-queue-pin", "pl", 1100, 720},
		shot{"open-queue-pin-uk-small", "open-queue-pin", "uk", 880, 480},
		shot{"open-queue-leave-pl", "open-queue-leave", "pl", 1100, 720},
		shot{"open-queue-find-en", "open-queue-find", "en", 1100, 720},
		shot{"unconfirmed-pl", "unconfirmed", "pl", 1100, 720},
		shot{"call-off-mail-uk", "call-off-mail", "uk", 1100, 720},
	)
}
