package changes

import (
	"testing"
	"time"

	"okienko/apps/kiosk/kiosktest"
	"okienko/internal/mail"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/diary/session"
	"okienko/office"
	"okienko/office/booking"
	"okienko/office/queue"
	"okienko/office/signage"
)

// alertTown is an office that expects a resident at 10:30, and has had an alert for 20 minutes.
type alertTown struct {
	*town
	kiosk  *kiosktest.Kiosk
	ticket queue.TicketID // was waiting when the alert began
	alert  signage.RaiseAlert
}

func newAlertTown(t *testing.T, isDrill bool) *alertTown {
	k := kiosktest.NewKiosk(kiosktest.Machines()[0].Config, kiosktest.OfficeWithBookings())
	o := &alertTown{town: &town{t: t, office: k.Office}, kiosk: k, ticket: kiosktest.ID(9001), alert: kiosktest.Evacuation()}
	o.alert.Drill = isDrill
	o.alert.Minutes = 120

	contact := booking.Sealed{Key: booking.Digest("key"), Box: []byte{1}, HasMail: true}
	o.after(0, booking.SetMailServer{Server: booking.MailServer{Address: "mail.example:587", From: "urzad@example.pl"}})
	o.after(0, booking.BookByStaff{Booking: token.ID(), Service: "dowody", At: kiosktest.At(10, 30), Lang: "pl", Contact: contact})
	o.after(0, queue.IssueTicket{Ticket: o.ticket, Service: "dowody", Class: queue.Ordinary, Source: queue.FromKiosk, Lang: "pl"})
	o.sendMail("pl")

	k.RaiseAlert(o.alert)
	o.after(20*time.Minute, queue.PassTime{})
	return o
}

// after gives a command once some time has passed.
func (o *alertTown) after(d time.Duration, c office.Command) {
	kiosktest.Do(o.office, c, o.office.Queue.Now.Add(d))
}

// sendMail sends the mail that is due, and returns what the resident reads of it.
func (o *alertTown) sendMail(lang string) (read string) {
	at := o.office.Queue.Now
	for _, m := range o.office.Bookings.DueMail(at) {
		draft := mail.DraftOf(m, &o.office.Bookings, &o.office.Queue, at)
		draft.Booking.Lang = lang
		if m.Booking == token.ID() && !draft.IsStale() {
			message := draft.Compose(booking.Contact{Token: token})
			read += message.Subject + "\n" + message.Text
		}
		o.after(0, booking.ClaimMail{Mail: m.No})
		o.after(0, booking.EndMail{Mail: m.No})
	}
	return plain(read)
}

// offersToday reports whether the web offers 14:00 today.
func (o *alertTown) offersToday() bool { return o.canBook("dowody", kiosktest.Date(0), 14*60) }

// inDiary returns what staff read about the resident's appointment.
func (o *alertTown) inDiary(lang string) string {
	bookings := session.Bookings{}.Updated(o.office)
	s := session.Session{Office: &o.office.Queue, Bookings: &bookings, Now: o.office.Queue.Now, Lang: lang}
	b, _ := bookings.Booking(token.ID())
	return words(lang, s.State(s.WithPlannedDesk(b)).Text)
}

func TestAnAlertReadsAlikeOnEveryChannel(t *testing.T) {
	for _, lang := range i18n.Codes() {
		text := func(key string) string { return words(lang, phrase.T(key)) }
		o := newAlertTown(t, false)
		pages := map[string]string{
			"queues": "", "service": "book/dowody", "ticket": "t/" + queue.ShortCode(o.ticket), "appointment": token.Page(),
		}

		web := o.site(o.office)
		for name, path := range pages {
			wantWords(t, name, readPage(web, path, lang), text("standing.alert"))
		}
		wantNoWords(t, "appointment", readPage(web, token.Page(), lang), "10:25", "10:40")
		wantWords(t, "kiosk", o.kiosk.Screen().Name, "alert")
		wantWords(t, "mail", o.sendMail(lang), text("mail.news.alert"), text("mail.alert_stands"), "10:30")
		if o.offersToday() {
			t.Error("today's times are offered during the alert")
		}

		o.after(time.Hour, signage.EndAlert{Alert: o.alert.Alert})
		web = o.site(o.office)
		for name, path := range pages {
			wantNoWords(t, name, readPage(web, path, lang), text("standing.alert"), text("book.late"))
		}
		wantWords(t, "mail", o.sendMail(lang), text("mail.news.all_clear"), "12:01")
		wantWords(t, "appointment", readPage(web, token.Page(), lang), text("book.all_clear"), "12:01")
		if !o.offersToday() {
			t.Error("today's times are not offered after the alert")
		}

		o.after(2*time.Hour, queue.PassTime{})
		wantWords(t, "diary", o.inDiary(lang), text("agenda.state.excused"))
	}
}

func TestADrillKeepsNobodyAway(t *testing.T) {
	o := newAlertTown(t, true)
	page := readPage(o.site(o.office), token.Page(), "en")
	wantWords(t, "appointment", page, "safety drill", "Come at 10:25")
	wantNoWords(t, "appointment", page, "Do not set out")
	if read := o.sendMail("en"); read != "" || !o.offersToday() {
		t.Errorf("got the mail %q and times today %v, want no mail and times", read, o.offersToday())
	}

	o.after(40*time.Minute, queue.PassTime{})
	wantWords(t, "diary", o.inDiary("en"), "delayed by an alert")
}
