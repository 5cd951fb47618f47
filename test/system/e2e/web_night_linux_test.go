package e2e

import (
	"fmt"
	"net/http"
	"path/filepath"
	"strings"
	"testing"

	"okienko/cluster"
	"okienko/internal/mail/mailtest"
	"okienko/office"
	"okienko/office/booking"
	"okienko/office/machines"
	"okienko/test/kit/lab"
	"okienko/test/kit/label"
	"okienko/test/system/browser"
)

// The handbook's "Nights": with one computer left on, residents book. With too few, the pages say
// when to come back, and the manager hears of it in the morning. Then comes "When something fails".
func TestTwoNightsOfTheWebPages(t *testing.T) {
	t.Parallel()
	o := prepareWith(t, lab.Settings{OfficeFile: officeFile(t), Web: true})
	o.SpeedUpVoterChanges()
	v := &visit{town: o, mail: mailtest.Start(t), clock: o.morning()}
	v.switchesOn(o.Machines()...)
	o.watchCalendar()
	check, err := o.Observer.Client().CheckMailServer(o.ctx, cluster.MailSetup{Server: v.mail.Settings(), Password: mailtest.Password})
	o.check(err)
	o.check(o.Observer.Do(o.ctx, booking.SetMailServer{Server: check.Server}))
	_, err = o.StartWeb(o.ctx)
	o.check(err)
	o.until("the level", func(s *office.State) bool { return s.Machines.Level == office.Level })
	v.phone = browser.Open(t).WithoutScript()
	v.settles()

	o.run("two are shut down, and the third books", v.booksAtNight)
	o.run("two lose their power, and the pages say when to come back", v.isToldToComeBack)
	o.run("in the morning nothing is lost", v.findsAllInTheMorning)
	o.run("the mail is stuck, and then refused", v.mendsTheMail)
	o.run("a robot closes booking", v.endsAFlood)
	o.check(o.OpenDay(o.ctx))
	o.front().servesATicket(o.Clerk.File, 3)
	o.run("the manager sees the day, and answers a call for help", v.answersACall)
	o.run("the manager follows advice, and a desk opens", v.followsAdvice)
}

func (v *visit) settles() {
	v.t.Helper()
	v.check(lab.UntilSettled(v.ctx, filepath.Join(v.Programs, "okienko-member"), v.Clerk.File, 3))
}

// opens loads a page until it has a text.
func (v *visit) opens(address, text string) (status int) {
	v.t.Helper()
	v.eventually(fmt.Sprintf("a page to say %q", text), func() bool {
		status = v.phone.Navigate(address)
		return strings.Contains(strings.ReplaceAll(v.phone.Text("main"), "\u00a0", " "), text)
	})
	return status
}

// booksByMail books the first free time by keyboard, and returns the link in the nth mail.
func (v *visit) booksByMail(nth int) string {
	v.t.Helper()
	v.sendsBooking()
	return v.mail.Await(nth)[nth-1].Links()[0]
}

func (v *visit) sendsBooking() {
	v.t.Helper()
	v.opens(v.WebURL()+"book/identity-card?lang=pl", label.Of("book.time_heading"))
	v.phone.TabTo(postButton)
	v.phone.Submit()
	v.phone.TabTo("#mail")
	v.phone.Press(residentsMail)
	v.phone.Submit()
}

func (v *visit) booksAtNight() {
	v.check(v.Observer.Do(v.ctx, machines.SetNight{Machine: machines.ID(v.Clerk.ID)}))
	v.setClocks(0, 19, 0)
	v.members[v.FrontDoor.ID].Stop()
	v.members[v.Hall.ID].Stop()
	v.phone.Navigate(v.booksByMail(1))
	v.phone.ClickAndLoad(postButton)
	v.page = v.mail.Await(2)[1].Links()[0]
	v.opens(v.page, label.Of("book.booked_heading"))
	v.switchesOn(v.FrontDoor, v.Hall)
	v.settles()
}

func (v *visit) isToldToComeBack() {
	link := v.booksByMail(3)
	ownPage := v.phone.Address()
	v.until("the link to be sent", func(s *office.State) bool { return s.Bookings.Lapsed(s.Queue.Now.Add(booking.ConfirmFor)) })
	v.members[v.Clerk.ID].Kill()
	v.members[v.Hall.ID].Kill()
	v.opens(v.WebURL()+"?lang=pl", label.Of("night.no_booking"))
	if v.phone.Has("#book") {
		v.t.Error("the front page offers booking")
	}
	if status := v.opens(v.WebURL()+"book?lang=pl", label.Of("night.come_back")); status != http.StatusServiceUnavailable {
		v.t.Errorf("booking answers with status %d, want 503", status)
	}
	v.opens(v.page, label.Of("book.code"))
	v.opens(link, label.Of("book.confirm_later"))
	v.opens(ownPage, label.Of("night.kept_heading"))
	v.page = ownPage
}

func (v *visit) findsAllInTheMorning() {
	v.members[v.FrontDoor.ID].Stop()
	v.clock.nextMorning()
	v.switchesOn(v.Machines()...)
	v.opens(v.page, label.Of("book.booked_heading"))

	screen, err := v.Display("admin", 1100, 720)
	v.check(err)
	_, err = v.Window("admin", v.Manager, screen.Env())
	v.check(err)
	v.manager = &newcomer{Display: screen, t: v.t, ctx: v.ctx, name: "admin"}
	v.manager.isTold(label.Start(5, "outage.note"))
	v.manager.presses("F3")
}
