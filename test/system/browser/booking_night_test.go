package browser_test

import (
	"context"
	"net/http/httptest"
	"testing"
	"time"

	"okienko/apps/web/site"
	"okienko/cluster"
	"okienko/internal/mail/mailtest"
	"okienko/internal/text/i18n"
	"okienko/office/booking"
	"okienko/test/kit/onlineoffice"
	"okienko/test/system/browser"
)

// bookByMail books tomorrow's first free time with an address, by keyboard. A visit today might need
// no confirmation.
func (b *booker) bookByMail() (page string) {
	b.open(cardsTomorrow)
	b.TabTo(submit)
	b.Submit()
	b.TabTo("#mail")
	b.Press("resident@example.org")
	b.Submit()
	return b.ownPage("")
}

func TestTheNightPages(t *testing.T) {
	b := newBooker(t, "pl")
	b.office.Advance(10*time.Hour, b.web)
	booked := "/" + b.office.Book(onlineoffice.At("25 09:00")).Page()
	b.open(booked)
	waiting := b.bookByMail()
	b.open("/")
	b.Until(`document.querySelector("#book") !== null`)
	b.office.Stop("m1")
	b.Until(`document.querySelector("#book") === null`) // the open page withdraws its offer
	for _, b.lang = range i18n.Codes() {
		for name, page := range map[string][2]string{
			"front": {"/", "night.no_booking"}, "book": {"/book", "night.come_back"},
			"booked": {booked, "night.no_change"}, "kept": {waiting, "night.kept"},
		} {
			b.open(page[0])
			b.audit("night-"+name, page[1])
		}
	}
	b.Tab = browser.Open(t).WithoutScript()
	b.open(booked)
	b.expect("night.last_known")
	b.TabTo(`a[href*="visit.ics"]`)
}

// changedViews is a line to the office on which bookings are shown changed.
type changedViews struct {
	*cluster.Client
	change func(*booking.View)
}

func (l changedViews) Booking(ctx context.Context, id booking.ID) (booking.View, error) {
	view, err := l.Client.Booking(ctx, id)
	l.change(&view)
	return view, err
}

// seeing turns the tab to a site that gets changed bookings.
func (b *booker) seeing(change func(*booking.View)) {
	pages := site.New(site.Config{Client: changedViews{b.web.Client, change}})
	go pages.Run(b.t.Context())
	b.office.Until("the site is ready", pages.Ready)
	server := httptest.NewServer(pages)
	b.t.Cleanup(server.Close)
	b.url = server.URL
}

// Only the audit of a page counts here; other packages test when each is shown.
func TestThePagesAboutMailAndContactsThatFail(t *testing.T) {
	b := newBooker(t, "pl")
	b.office.Mail.SetHook(func(mailtest.Step, string) error { return mailtest.ErrHangUp })
	waiting, booked := b.bookByMail(), "/"+b.office.Book(onlineoffice.At("25 09:00")).Page()
	b.open(cards)
	b.ClickAndLoad(submit)
	held := "/" + b.token().Page() + "/contact"
	audit := func(name, path, key string) {
		for _, b.lang = range i18n.Codes() {
			b.open(path)
			b.audit(name, key)
		}
	}
	b.seeing(func(v *booking.View) { v.Mails, v.MailLate = true, true })
	audit("stuck-waiting", waiting, "unsent.kept")
	audit("stuck-booked", booked, "unsent.late")
	b.seeing(func(v *booking.View) { v.Lost, v.Unsealed = true, v.Phase == booking.Held })
	audit("lost", booked, "unsent.lost")
	audit("no-contact", held, "unsent.no_contact")

	b.Tab = browser.Open(t).WithoutScript()
	b.open(held)
	b.TabTo(submit)
	b.Submit()
	b.expect("book.booked_heading")
}
