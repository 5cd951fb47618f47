package e2e

import (
	"bytes"
	"context"
	"fmt"
	"image"
	"io/fs"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"okienko/cluster"
	"okienko/cluster/vault"
	"okienko/internal/mail/mailtest"
	"okienko/office"
	"okienko/office/account"
	"okienko/office/booking"
	"okienko/office/calendar"
	"okienko/office/queue"
	"okienko/office/stats"
	"okienko/test/kit/lab"
	"okienko/test/kit/label"
	"okienko/test/system/browser"
)

func TestMain(m *testing.M) { os.Exit(browser.Main(m)) }

const (
	residentsMail = "mieszkanka.z.sofy@example.org"
	postButton    = "main form[method=post] button:not([name=people])"
)

// visit is an office with web pages and mail, and a resident's phone.
type visit struct {
	*town
	manager *newcomer // nil until a test opens that window
	clock   *wallClock
	mail    *mailtest.Server
	phone   *browser.Tab
	page    string // of the appointment
	ticket  queue.Ticket
}

func TestAnAppointmentFromTheSofaUntilItIsForgotten(t *testing.T) {
	t.Parallel()
	withRaceDetector(t)
	v := openForVisits(t)
	v.books()
	v.moves()
	v.arrives()
	v.isCalled()
	v.isCounted()
	v.isForgotten()
}

// morning sets the members' clocks to 08:10 on a coming Tuesday before an ordinary day, so that each run has the same week.
func (o *town) morning() *wallClock {
	clock := &wallClock{t: o.t, file: filepath.Join(o.Dir, "clock"), day: calendar.DateOf(time.Now(), time.UTC).AddDays(2)}
	for clock.day.Weekday() != time.Tuesday || !ordinary(clock.day) || !ordinary(clock.day.AddDays(1)) {
		clock.day = clock.day.AddDays(1)
	}
	clock.set()
	o.MemberEnv = []string{clock.env()}
	return clock
}

// watchCalendar connects the observer, and waits until appointments can be booked.
func (o *town) watchCalendar() {
	o.check(o.Watch())
	o.t.Cleanup(o.Observer.Close)
	o.until("the day and the calendar", func(s *office.State) bool { return s.Queue.Day.Open && !s.Bookings.Empty() })
}

func openForVisits(t *testing.T) *visit {
	o := prepareWith(t, lab.Settings{OfficeFile: officeFile(t), Web: true})
	v := &visit{town: o, mail: mailtest.Start(t), clock: o.morning()}
	o.devices()
	o.windows(nil)
	o.watchCalendar()
	check, err := o.Observer.Client().CheckMailServer(o.ctx, cluster.MailSetup{Server: v.mail.Settings(), Password: mailtest.Password})
	o.check(err)
	o.check(o.Observer.Do(o.ctx, booking.SetMailServer{Server: check.Server}))
	_, err = o.StartWeb(o.ctx)
	o.check(err)
	v.phone = browser.Open(t)
	return v
}

// setClocks moves all clocks, and waits until the office believes them.
func (v *visit) setClocks(days, hour, minute int) {
	v.t.Helper()
	v.clock.day = v.clock.day.AddDays(days)
	then := v.clock.at(hour, minute)
	v.clock.setTo(then)
	v.eventually("the new time", func() bool { return v.Observer.Now() >= queue.At(then) })
}

func (v *visit) picks(hour, minute int) {
	v.t.Helper()
	v.phone.ClickAndLoad(fmt.Sprintf(`button[value="%d"]`, queue.At(v.clock.at(hour, minute))))
}

func (v *visit) books() {
	v.phone.Navigate(v.WebURL() + "book/identity-card/" + v.clock.day.String() + "?lang=pl")
	v.picks(11, 0)
	v.phone.Fill("#mail", residentsMail)
	v.phone.ClickAndLoad(postButton)
	v.phone.Navigate(v.mail.Await(1)[0].Links()[0])
	v.phone.ClickAndLoad(postButton)
	v.page = v.mail.Await(2)[1].Links()[0]
}

func (v *visit) moves() {
	v.phone.Navigate(v.page)
	v.phone.ClickAndLoad("#move")
	v.phone.ClickAndLoad(fmt.Sprintf(`a[href*="%d"]`, queue.At(v.clock.at(10, 0))))
	v.phone.ClickAndLoad(postButton)
	mails := v.mail.Await(3)
	booked, moved := mails[1].Event, mails[2].Event
	starts, err := moved.DateTimeStart(time.UTC)
	v.check(err)
	if !starts.Equal(v.clock.at(10, 0)) || moved.Props.Get("UID").Value != booked.Props.Get("UID").Value {
		v.t.Fatalf("the calendar entry %v was moved to %v, want 10:00 and the same UID", booked.Props, moved.Props)
	}
}

// arrives holds the mail's QR code under the scanner, and follows the code on the paper.
func (v *visit) arrives() {
	picture, _, err := image.Decode(bytes.NewReader(v.mail.Received()[2].Picture))
	v.check(err)
	v.signIn("Anna Nowak")
	v.setClocks(0, 9, 55)

	// The kiosk may return to its start in between, as when the new time reaches it late. The code is then scanned again.
	v.eventually("the ticket for the appointment", func() bool {
		v.check(v.kiosk.Scan(v.ctx, decode(v.t, picture)))
		soon, cancel := context.WithTimeout(v.ctx, timeout/3)
		defer cancel()
		if v.kiosk.WaitForText(soon, "kiosk", label.End(2, "arrival.today_at", "Time", "10:00")) == nil {
			_ = v.kiosk.TouchText(soon, "kiosk", label.Of("kiosk.take"))
		}
		return v.within(3*time.Second, func(s *office.State) bool {
			s.Queue.Live(func(t queue.Ticket) { v.ticket = t })
			return v.ticket.ID != ""
		})
	})
	if v.ticket.Class != queue.Booked || v.ticket.Reference != queue.At(v.clock.at(10, 0)) {
		v.t.Fatalf("the ticket is %+v, want one booked for 10:00", v.ticket)
	}

	papers, err := v.paper.Wait(v.ctx, 1)
	v.check(err)
	v.phone.Navigate(decode(v.t, papers[0].Image()))
	v.phone.UntilText(v.ticket.Number())
}

func (v *visit) isCalled() {
	v.setClocks(0, 10, 0)
	v.calls(v.ticket, 1)
	v.phone.UntilText(label.Of("answer.desk", "Number", "3"))
	v.comesAndGoes(v.ticket)
}

func (v *visit) isCounted() {
	date := v.clock.day.String()
	v.setClocks(0, 22, 0) // a day that is closed only on a later date would stay unsealed
	v.until("the day to be closed", func(s *office.State) bool { return !s.Queue.Day.Open })
	v.setClocks(1, 8, 10)
	v.until("the day to be sealed", func(s *office.State) bool { return len(s.History.Sealed) > 0 })
	v.eventually("the visit in the figures", func() bool {
		r, err := v.Observer.Client().Figures(v.ctx, stats.Query{From: date, To: date})
		return err == nil && r.All.OnTime == 1 && r.All.Served == 1
	})
	var told account.Answer
	v.check(v.Observer.Client().Ask(v.ctx, cluster.AboutTicket, account.Query{Date: date, Number: v.ticket.Number()}, &told))
	if told.Account == nil || len(told.Account.Calls()[0].Shown) != 1 {
		v.t.Errorf("the hall's report is not sealed with the day: %+v", told.Account)
	}
	if status := v.phone.Navigate(v.page); status != http.StatusNotFound && status != http.StatusGone {
		v.t.Errorf("the mail's link gives %d on the next day, want 404 or 410", status)
	}
}

func (v *visit) isForgotten() {
	state, err := v.Observer.State(v.ctx)
	v.check(err)
	key := state.Bookings.Bookings[0].Contact.Key
	holders := func() []string {
		files, _ := filepath.Glob(filepath.Join(v.Dir, "data", "*", vault.Folder, key))
		return files
	}
	if len(holders()) != 2 {
		v.t.Fatalf("the key is in %v, and belongs to the two members that are no kiosk", holders())
	}
	v.setClocks(13, 8, 10)
	v.eventually("the key to be destroyed", func() bool { return len(holders()) == 0 })
	name, _, _ := strings.Cut(residentsMail, "@")
	v.noFileHolds(name)
	if n := len(v.mail.Received()); n != 3 {
		v.t.Errorf("%d mails, want three: confirm, booked, moved", n)
	}
}

func (o *town) noFileHolds(text string) {
	o.check(filepath.WalkDir(o.Dir, func(path string, entry fs.DirEntry, _ error) error {
		if entry != nil && entry.Type().IsRegular() {
			content, _ := os.ReadFile(path) // the programs go on replacing their files
			if bytes.Contains(content, []byte(text)) {
				o.t.Errorf("%s holds %q", path, text)
			}
		}
		return nil
	}))
}
