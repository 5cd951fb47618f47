package site

import (
	"crypto/rand"
	"net/http"
	"net/url"
	"strconv"
	"strings"
	"testing"
	"time"

	"okienko/office"
	"okienko/office/booking"
	"okienko/office/plan"
	"okienko/office/public"
	"okienko/office/queue"
	"okienko/test/kit/onlineoffice"
	"okienko/test/kit/virtual"
)

// bookWithMail has staff book for a mistyped address.
func (w *town) bookWithMail(when string) booking.Token {
	token := booking.Token(rand.Text())
	box, err := w.Staff.SealContact(w.t.Context(), booking.Contact{Mail: "stranger@example.org", Token: token})
	if err != nil {
		w.t.Fatal(err)
	}
	w.Staff.Must(booking.BookByStaff{Booking: token.ID(), Service: onlineoffice.Service, At: novemberAt(when), Lang: "en", Contact: box})
	return token
}

// correctAddress returns the token that the new address is sent, if there is one.
func (w *town) correctAddress(first booking.Token, mail string) (next booking.Token) {
	amend := booking.AmendOf(w.bookingOf(first))
	box, err := w.Staff.ResealContact(w.t.Context(), first.ID(), booking.Contact{Mail: mail})
	if err != nil {
		w.t.Fatal(err)
	}
	amend.Contact, amend.NewMail = &box, mail != ""
	w.Staff.Must(amend)
	w.Staff.Until("it is amended", func(s *office.State) bool { b, _ := s.Bookings.Booking(first.ID()); return b.Version() > amend.Version })
	w.Until("the new link is mailed", func() bool {
		for _, m := range w.Mail.Received() {
			for _, link := range m.Links() {
				u, _ := url.Parse(link)
				if _, token, _ := strings.Cut(u.Path, "/b/"); booking.Token(token).ID() == box.Link {
					next = booking.Token(token)
				}
			}
		}
		return next != "" || mail == ""
	})
	return next
}

func TestACorrectedAddressEndsTheOldLink(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		const dead = "This link no longer works"
		w := newCombiningTown(t)
		w.SendMail()
		open := func(token booking.Token, below string) seen { return w.resident().open("/" + token.Page() + below) }
		first := w.bookWithMail("24 09:00")
		code := w.bookingOf(first).Code
		form := open(first, "/cancel").says(200)
		byCode := w.resident().open("/b/").send("code", code, "day", "24.11", "contact", "stranger@example.org").below("/cancel").says(200)
		second := w.correctAddress(first, "ala@example.org")
		byCode.send().says(410, dead)
		form.send().says(410, dead)
		for _, below := range []string{"", "/move", "/time", "/contact", "/cancel", "/visit.ics", "/confirm/x"} {
			open(first, below).says(410, dead).lacks("24 November")
		}
		w.calendarIs("24 09:00 booked")
		w.resident().open("/b/").send("code", code, "day", "24.11", "contact", "ala@example.org").says(200, `id="cancel"`)
		open(second, "").says(200, isBooked).moveTo(novemberAt("25 12:15")).says(200, "We moved")

		third := w.correctAddress(first, "ola@example.org")
		open(second, "").says(404, "use the newest message")
		open(third, "/cancel").send().says(200, "is cancelled")
		open(first, "").says(410, dead)

		emptied := w.bookWithMail("26 09:00")
		w.correctAddress(emptied, "")
		open(emptied, "").says(410, dead)
	})
}

func TestAMisdirectedMessageOpensNothingAfterTheCorrection(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct{ wrong, right booking.Contact }{
		"mail": {booking.Contact{Mail: "stranger@example.org"}, booking.Contact{Mail: "ala@example.org"}},
		"SMS":  {booking.Contact{Phone: "+48601234567"}, booking.Contact{Phone: "+48601234568"}},
	} {
		t.Run(name, func(t *testing.T) {
			virtual.Test(t, func(t *testing.T) { playMisdirected(t, c.wrong, c.right) })
		})
	}
}

func playMisdirected(t *testing.T, wrong, right booking.Contact) {
	w := newCombiningTown(t)
	w.SendSMS(10)
	book := func(at queue.Moment) booking.Token {
		return w.bookDespiteWarning(booking.BookByStaff{Service: onlineoffice.Service, At: at}).token()
	}
	enter := func(token booking.Token, c booking.Contact) {
		amend := booking.AmendOf(w.bookingOf(token))
		box, err := w.Staff.ResealContact(t.Context(), token.ID(), c)
		if err != nil {
			t.Fatal(err)
		}
		amend.Contact, amend.NewMail, amend.NewPhone = &box, c.Mail != "", c.Phone != ""
		w.Staff.Must(amend)
		w.Until("it is amended", func() bool { return w.bookingOf(token).Version() > amend.Version })
	}
	token := book(novemberAt("24 09:00"))
	find := func(c booking.Contact) seen {
		return w.resident().open("/b/").send("code", w.bookingOf(token).Code, "day", "24.11", "contact", c.Mail+c.Phone)
	}
	enter(token, wrong)
	viewing, changing := find(booking.Contact{}).says(200, isBooked), find(wrong).says(200, `id="cancel"`)
	enter(token, right)

	at := strconv.FormatInt(int64(novemberAt("25 12:15")), 10)
	for _, old := range []seen{changing, viewing} {
		for _, below := range []string{"/cancel", "/move", "/time", "/contact", ""} {
			old.by.request(http.MethodPost, "/"+old.token().Page()+below, url.Values{"do": {"accept"}, "at": {at}}).says(410)
			old.below(below).says(410)
		}
		old.below("/visit.ics").says(410)
	}
	find(booking.Contact{}).says(403, "Enter the current")
	find(wrong).says(403, "Enter the current").lacks("(optional)")
	w.calendarIs("24 09:00 booked")
	find(right).says(200, isBooked).moveTo(novemberAt("24 09:30")).says(200, "We moved")

	w.Staff.Must(booking.Cancel{Booking: token.ID(), ByStaff: true, ByOffice: true, Reason: "Szkolenie"})
	w.calendarIs("24 09:30 cancelled")
	find(wrong).says(404, "ask the office").lacks("Szkolenie")

	soon := book(queue.At(w.Staff.Now().Time().Add(20 * time.Minute).Truncate(5 * time.Minute)))
	code := w.bookingOf(soon).Code
	enter(soon, wrong)
	enter(soon, right)
	w.Staff.Must(booking.Arrive{Code: code, Ticket: queue.TicketID(soon.ID()), Lang: "pl", Place: string(w.Plan.Kiosks[0].ID)})
}

func TestATicketsPageNamesThePlaceOfItsAppointment(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		w := newCombiningTown(t, func(p *plan.Plan) {
			for i := range p.Desks {
				p.Desks[i].Room = "77" + string(rune('a'+i))
			}
		})
		soon := queue.At(w.Staff.Now().Time().Add(20 * time.Minute).Truncate(5 * time.Minute))
		desk := w.Staff.State().Queue.Planned().Desks(onlineoffice.Service)[1]
		booked := w.bookDespiteWarning(booking.BookByStaff{Service: onlineoffice.Service, At: soon, Desk: desk.ID}).says(200, desk.Room)
		id := w.Arrive(booked.token())
		w.Until("the site knows the ticket", func() bool { return w.site.latest.Load().tickets[public.KeyOf(id)] != nil })
		w.resident().open("/"+bookedTicketPath(booked.token(), id)).says(200, desk.Room)
	})
}
