package view_test

import (
	"okienko/apps/admin/flow"
	"okienko/apps/admin/flow/online"
	"okienko/office/booking"
)

func mailing(outbox []booking.Mail, server booking.MailServer, msgs ...flow.Msg) flow.Model {
	s := town()
	s.Bookings.Server, s.Bookings.Outbox = server, outbox
	return window(s, health(), append([]flow.Msg{press("tab_online")}, msgs...)...)
}

func onlineScenes() map[string]flow.Model {
	server := booking.MailServer{Address: "smtp.lesznowola.example:587", From: "wizyty@lesznowola.example", User: "wizyty", Password: booking.Sealed{Key: "key"}}
	return map[string]flow.Model{
		"online-mail":       mailing(nil, booking.MailServer{}),
		"online-mail-stuck": mailing([]booking.Mail{{Tries: 4}}, server),
		"online-mail-trust": mailing(nil, server, press("next"), online.MailChecked{Tag: 1, Offered: booking.Digest("a") + booking.Digest("b")}),
	}
}
