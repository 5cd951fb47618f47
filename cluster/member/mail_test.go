package member_test

import (
	"bytes"
	"fmt"
	"io/fs"
	"log/slog"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/emersion/go-ical"

	"okienko/cluster"
	"okienko/cluster/clustertest"
	"okienko/cluster/member"
	"okienko/internal/mail"
	"okienko/internal/mail/mailtest"
	"okienko/office"
	"okienko/office/booking"
	"okienko/office/machines"
	"okienko/office/queue"
	"okienko/test/kit/suite"
	"okienko/test/kit/virtual"
)

// mailing is an office with a mail server. Its members share one log file.
type mailing struct {
	*booked
	server *mailtest.Server
	log    string
}

func startMailing(t *testing.T, roles ...machines.Role) *mailing {
	t.Helper()
	m := startLogged(t, roles...)
	m.setServer()
	return m
}

// startLogged starts an office whose members share one log file. Its mail server is not set up yet.
func startLogged(t *testing.T, roles ...machines.Role) *mailing {
	t.Helper()
	m := &mailing{log: filepath.Join(t.TempDir(), "log")}
	file, err := os.Create(m.log)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { file.Close() })
	m.booked = startBooked(t, slog.New(slog.NewTextHandler(file, &slog.HandlerOptions{Level: slog.LevelDebug})), roles...)
	m.server = m.outside.Mail
	return m
}

func (m *mailing) setServer() {
	m.t.Helper()
	m.admin.Must(booking.SetMailServer{Server: m.check(cluster.MailSetup{Server: m.server.Settings(), Password: mailtest.Password}, "").Server})
}

func (m *mailing) check(setup cluster.MailSetup, problem string) cluster.MailCheck {
	m.t.Helper()
	check, err := m.admin.CheckMailServer(m.t.Context(), setup)
	if err != nil || check.Problem != problem {
		m.t.Fatalf("%v, and the problem %q (%s), not %q", err, check.Problem, check.Detail, problem)
	}
	return check
}

// untilIdle waits until the outbox has had n mails, and only reminders are left.
func (m *mailing) untilIdle(n uint64) {
	m.t.Helper()
	m.admin.Until("the outbox is worked", func(s *office.State) bool {
		return s.Bookings.LastMail >= n && !slices.ContainsFunc(s.Bookings.Outbox, func(o booking.Mail) bool { return o.Kind != booking.ReminderMail })
	})
}

// wantMailed checks the sorted recipients of all mails so far.
func (m *mailing) wantMailed(want ...string) {
	m.t.Helper()
	var got []string
	for _, one := range m.server.Received() {
		got = append(got, one.To)
	}
	slices.Sort(got)
	if !slices.Equal(got, want) {
		m.t.Errorf("mailed were %v, not %v", got, want)
	}
}

// down makes the server turn everybody away, and returns a count of the attempts.
func (m *mailing) down() *atomic.Int32 {
	var attempts atomic.Int32
	m.server.SetHook(func(mailtest.Step, string) error {
		attempts.Add(1)
		return mailtest.ErrHangUp
	})
	return &attempts
}

// holdTaken keeps the server from confirming the next mail, until the result is called.
func (m *mailing) holdTaken() (release func()) {
	released := make(chan struct{})
	var held atomic.Bool
	m.server.SetHook(func(step mailtest.Step, _ string) error {
		if step == mailtest.Taken && held.CompareAndSwap(false, true) {
			<-released
		}
		return nil
	})
	release = sync.OnceFunc(func() { close(released) })
	m.t.Cleanup(release)
	return release
}

// sender waits until a member has claimed a mail, and returns its ID.
func (m *mailing) sender() (id string) {
	m.t.Helper()
	m.admin.Until("a mail is claimed", func(s *office.State) bool {
		for _, o := range s.Bookings.Outbox {
			id = max(id, o.By)
		}
		return id != ""
	})
	return id
}

// wantNowhere searches the log, and every file of every member.
func (m *mailing) wantNowhere(texts ...string) {
	m.t.Helper()
	for _, root := range []string{m.log, filepath.Dir(m.Dir("m1"))} {
		err := filepath.WalkDir(root, func(file string, _ fs.DirEntry, err error) error {
			content, _ := os.ReadFile(file) // a folder has none
			if slices.ContainsFunc(texts, func(text string) bool { return bytes.Contains(content, []byte(text)) }) {
				m.t.Errorf("%s has one of %q", file, texts)
			}
			return err
		})
		if err != nil {
			m.t.Error(err)
		}
	}
}

func TestAVisitIsMailedAndThenForgotten(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		m := startMailing(t, threeAdmins...)
		id, err := m.bookOnline(booking.Contact{Mail: residentMail, Phone: residentPhone})
		if err != nil {
			t.Fatal(err)
		}

		secret, _, _ := strings.Cut(path.Base(m.server.Await(1)[0].Links()[0]), "?")
		m.web.Must(booking.Confirm{Booking: id, Secret: secret})
		token, _, _ := strings.Cut(path.Base(m.server.Await(2)[1].Links()[0]), "?")
		m.web.Must(booking.Move{Booking: booking.Token(token).ID(), At: m.slot()})
		m.server.Await(3)

		m.clock.set("2026-11-24 10:00")
		if reminder := m.server.Await(4)[3]; !strings.HasPrefix(reminder.Subject, "Reminder") {
			t.Errorf("a day before came %q", reminder.Subject)
		}

		m.web.Must(booking.Cancel{Booking: id})
		caught := m.server.Await(5)
		for i, want := range map[int]string{1: "REQUEST 0 20261125T081500Z", 2: "REQUEST 1 20261125T083000Z", 4: "CANCEL 2 20261125T083000Z"} {
			value := func(of int, name string) string { return caught[of].Event.Props.Get(name).Value }
			got := fmt.Sprint(caught[i].Method, " ", value(i, ical.PropSequence), " ", value(i, ical.PropDateTimeStart))
			if got != want || value(i, ical.PropUID) != value(1, ical.PropUID) {
				t.Errorf("mail %d has %s of %s, not %s", i, got, value(i, ical.PropUID), want)
			}
		}
		m.untilKeys(1, m.Up()...) // the password's

		m.bookAtDesk(m.admin, residentMail)
		m.server.Await(6)
		m.untilKeys(2, m.Up()...)

		for _, now := range []string{"2026-11-24 20:00", "2026-11-25 12:00", "2026-11-26 07:00"} { // a jump over its day would only hide it
			m.clock.set(now)
			m.admin.Must(queue.PassTime{})
		}

		m.Stop("m3")
		m.clock.set("2026-12-02 10:00")
		m.Start("m3")
		m.untilKeys(1, m.Up()...)

		for _, id := range m.Up() {
			m.Stop(id)
		}
		m.wantMailed(slices.Repeat([]string{residentMail}, 6)...)
		m.wantNowhere(residentMail, residentPhone, token, mailtest.Password, booking.Digest(residentMail))
	})
}

func TestMailSurvivesACrashBeforeItIsSent(t *testing.T) {
	suite.Long(t)
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		m := startMailing(t, threeAdmins...)
		m.Lead("m1")
		attempts := m.down()
		m.bookAtDesk(m.Window("m1"), residentMail)
		m.await("the server is tried", func() bool { return attempts.Load() > 0 })
		m.untilKeys(2, "m2", "m3")
		m.Drop("m1")
		m.server.SetHook(nil)
		m.untilIdle(2)
		m.Start("m1")
		m.Lead("m1")
		m.bookAtDesk(m.admin, "second@home.example")
		m.untilIdle(4)
		m.wantMailed(residentMail, "second@home.example")
	})
}

func TestNobodyIsMailedTwiceWhenTheSenderDies(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		m := startMailing(t, threeAdmins...)
		release := m.holdTaken()
		m.bookAtDesk(m.admin, "a@home.example")
		m.server.Await(1)
		m.bookAtDesk(m.admin, "b@home.example")
		m.bookAtDesk(m.admin, "c@home.example")
		m.untilKeys(4, m.Up()...)
		m.Drop(m.sender())
		release()
		m.clock.set("2026-11-23 12:05")
		m.untilIdle(6)
		m.wantMailed("a@home.example", "b@home.example", "c@home.example")
	})
}

func TestShuttingDownFinishesTheMailInHand(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		m := startMailing(t, threeAdmins...)
		release := m.holdTaken()
		m.bookAtDesk(m.admin, residentMail)
		m.server.Await(1)
		sender := m.sender()
		running := m.Running(sender)
		var stopping sync.WaitGroup
		stopping.Go(func() { m.Stop(sender) })
		m.await("it shuts down", running.ClaimsClosed)
		release()
		stopping.Wait()
		m.untilIdle(2)
		m.wantMailed(residentMail)
	})
}

func TestARefusedAddressBlocksNobodyAndKeepsItsBooking(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		m := startMailing(t, machines.Admin)
		var full atomic.Bool
		full.Store(true)
		m.server.SetHook(func(step mailtest.Step, to string) error {
			switch {
			case step == mailtest.Recipient && to == "unknown@home.example":
				return mailtest.Reply(550, "5.1.1 <"+to+"> is unknown")
			case step == mailtest.Recipient && to == "full@home.example" && full.Swap(false):
				return mailtest.Reply(452, "4.2.2 <"+to+"> is full")
			}
			return nil
		})
		refused := m.bookAtDesk(m.admin, "unknown@home.example")
		m.bookAtDesk(m.admin, "full@home.example")
		m.bookAtDesk(m.admin, residentMail)
		m.server.Await(1)
		m.wantMailed(residentMail)
		m.clock.set("2026-11-23 12:05")
		m.untilIdle(6)
		m.wantMailed("full@home.example", residentMail)
		if b, _ := m.admin.State().Bookings.Booking(refused); b.Phase != booking.Booked {
			t.Errorf("the booking is %+v, want Phase %v", b, booking.Booked)
		}
		m.Stop("m1")
		m.wantNowhere("@home.example")
	})
}

func TestStaleMailIsDroppedWhileTheServerIsDown(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		m := startMailing(t, machines.Admin)
		m.down()
		m.bookAtDesk(m.admin, residentMail)
		m.clock.set("2026-11-25 10:00")
		m.admin.Until("it is dropped", func(s *office.State) bool { return s.Bookings.LastMail == 2 && len(s.Bookings.Outbox) == 0 })
		m.wantMailed()
	})
}

// This is what a restore from a backup leaves.
func TestLostKeysLoseTheContactAndNothingElse(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		m := startMailing(t, machines.Admin)
		m.down()
		lost := m.bookAtDesk(m.admin, "lost@home.example")
		m.loseKeys("m1")
		m.server.SetHook(nil)
		kept := m.bookAtDesk(m.admin, residentMail)
		wantContacts(t, m.admin, []booking.ID{lost, kept}, kept)
		m.check(cluster.MailSetup{Server: m.admin.State().Bookings.Server}, mail.PasswordNeeded)
		m.setServer()
		m.untilIdle(4)
		m.wantMailed(residentMail)
		m.admin.Must(booking.Move{Booking: lost, At: m.slot(), ByStaff: true})
	})
}

func TestCheckingAMailServer(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		m := startMailing(t, machines.Admin)
		m.admin.Until("the server is set", func(s *office.State) bool { return s.Bookings.Server.Address != "" })
		stored := m.admin.State().Bookings.Server
		again := m.check(cluster.MailSetup{Server: stored, TestTo: "manager@office.example", Lang: "en"}, "")
		if test := m.server.Await(1)[0]; test.Subject != "Test message from Okienko" || again.Server.Password.Key != stored.Password.Key {
			t.Errorf("%q was sent, and the server is %+v", test.Subject, again.Server)
		}
		m.check(cluster.MailSetup{Server: stored, Password: "wrong"}, mail.Login)
		m.check(cluster.MailSetup{Server: stored, TestTo: "manager"}, mail.WrongRecipient)

		other := mailtest.Start(t).Settings()
		for _, change := range []func(*booking.MailServer){
			func(s *booking.MailServer) { s.Address = other.Address },
			func(s *booking.MailServer) { s.Trust = other.Trust },
			func(s *booking.MailServer) { s.User = "another" },
		} {
			changed := stored
			change(&changed)
			m.check(cluster.MailSetup{Server: changed}, mail.PasswordNeeded)
		}
		stored.Address = other.Address
		if unknown := m.check(cluster.MailSetup{Server: stored, Password: mailtest.Password}, mail.Certificate); unknown.Offered != other.Trust {
			t.Errorf("offered: got %q, want %q", unknown.Offered, other.Trust)
		}
		clerk := clustertest.Watch(t, cluster.ClientConfig{Identity: m.Identity("clerk"), Members: m.Members})
		if _, err := clerk.CheckMailServer(t.Context(), cluster.MailSetup{Server: other}); !refusedWith(err, "not_allowed") {
			t.Errorf("a desk checks: %v", err)
		}
	})
}

func TestAnEarlierTimeIsMailed(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		m := startMailing(t, machines.Admin)
		tuesday := newToken().ID()
		m.admin.Must(booking.BookByStaff{Booking: tuesday, Service: "id-card", At: m.slot().Add(-24 * time.Hour)})
		m.web.Must(booking.WaitForEarlier{Booking: m.bookAtDesk(m.admin, residentMail), Wanted: true})
		m.server.Await(1)
		m.admin.Must(booking.Cancel{Booking: tuesday, ByStaff: true})
		m.clock.set("2026-11-23 12:45")
		if got := m.server.Await(2)[1].Subject; got != "An earlier time is free: Tuesday, 24 November, at 9:15" {
			t.Error(got)
		}
	})
}

func TestOneWrongClockDropsNoReminder(t *testing.T) {
	suite.Long(t)
	remindsAfterAWrongDate(t, machines.Admin)
}

func TestAWrongDateOnAllClocksDropsNoReminder(t *testing.T) {
	suite.Long(t)
	remindsAfterAWrongDate(t, threeAdmins...)
}

// remindsAfterAWrongDate sets the clocks two weeks ahead, and back. The reminder needs the appointment and its key.
func remindsAfterAWrongDate(t *testing.T, roles ...machines.Role) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		m := startMailing(t, roles...)
		m.bookAtDesk(m.admin, residentMail)
		m.untilIdle(2)
		for _, id := range m.Up() {
			m.Stop(id)
			m.Tune(id, func(c *member.Config) { m.tune(c); c.Rehearsal.OwnTime = false })
			m.Start(id)
		}
		for _, now := range []string{"2026-12-07 12:00", "2026-11-24 10:00"} {
			m.clock.set(now)
			until(t, "the log is at "+now, func() bool {
				m.admin.Must(queue.PassTime{})
				time.Sleep(time.Second)
				return m.admin.State().Queue.Now.Since(queue.At(m.clock.now())).Abs() < time.Minute
			})
			time.Sleep(10 * time.Second) // many checks of the outbox
		}
		if caught := m.server.Received(); len(caught) != 2 || !strings.HasPrefix(caught[1].Subject, "Reminder") {
			t.Errorf("%d mails were sent, want the confirmation and the reminder", len(caught))
		}
	})
}
