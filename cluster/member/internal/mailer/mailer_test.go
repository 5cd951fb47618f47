package mailer_test

import (
	"context"
	"errors"
	"log/slog"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"okienko/cluster"
	"okienko/cluster/member/internal/mailer"
	"okienko/cluster/member/internal/service"
	"okienko/cluster/member/internal/service/servicetest"
	"okienko/internal/mail"
	"okienko/internal/mail/mailtest"
	"okienko/office"
	"okienko/office/booking"
	"okienko/office/machines"
	"okienko/office/officetest"
	"okienko/test/kit/virtual"
)

const address = "ola@home.example"

// keys opens every contact, unless its keys are away, and has only the password that it is given.
type keys struct {
	password  string
	away      bool
	holderOff atomic.Bool
}

func (*keys) CheckReady() error                      { return nil }
func (k *keys) Lacks(string) bool                    { return k.away }
func (k *keys) Fetch(context.Context, []string) bool { return !k.holderOff.Load() }

func (k *keys) Contact(booking.Booking) (booking.Contact, bool) {
	return booking.Contact{Mail: address, Token: "ola"}, !k.away
}

func (*keys) Seal(context.Context, []byte, string) (booking.Sealed, error) {
	return booking.Sealed{}, nil
}

func (k *keys) Unseal(booking.Sealed, string) ([]byte, bool) {
	return []byte(k.password), k.password != ""
}

// sender is a member of an office in which one mail is due.
type sender struct {
	*servicetest.Host
	*mailer.Mailer
	log strings.Builder
}

func newSender(t *testing.T, k *keys, server booking.MailServer, more string) *sender {
	t.Helper()
	script := officetest.NewScript()
	if _, err := script.Run("people work here\nidentity cards can be booked\nat 9:00\nola books 9:00 tomorrow by telephone\n" + more); err != nil {
		t.Fatal(err)
	}
	script.State.Machines.Level, script.State.Bookings.Server = office.Level, server
	s := &sender{Host: servicetest.NewOffice(script.State).Member("m1")}
	s.Mailer = mailer.New(s.Host, mailer.Config{
		Keys: k, Interval: time.Second, Log: slog.New(slog.NewTextHandler(&s.log, nil)), Client: mail.Client{Dial: virtual.NetworkOf(t).Dial},
	})
	return s
}

// locked is a server that is never dialled, for want of its password.
var locked = booking.MailServer{Address: "mail.example:587", From: mailtest.From, User: mailtest.User}

func (s *sender) waiting() (n int) {
	s.Read(func(state *office.State) { n = len(state.Bookings.Outbox) })
	return n
}

// pass lets simulated time go by.
func pass(d time.Duration) {
	synctest.Sleep(d)
}

func TestAMailIsClaimedBeforeTheServerTakesIt(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		server := mailtest.Start(t)
		s := newSender(t, &keys{password: mailtest.Password}, server.Settings(), "")
		var before atomic.Int32
		server.SetHook(func(step mailtest.Step, _ string) error {
			if step == mailtest.Taken {
				before.Store(int32(len(s.Sent())))
			}
			return nil
		})
		s.Run(t, s.Service())
		caught := server.Await(1)
		s.Finish(time.Minute)
		if caught[0].To != address || before.Load() != 1 || len(s.Sent()) != 2 || s.waiting() != 0 {
			t.Errorf("%s is mailed after %d of the commands %v", caught[0].To, before.Load(), s.Sent())
		}
	})
}

func TestNothingIsTriedWhileTheMemberIsNotCurrentAndThenEverMoreSeldom(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := newSender(t, &keys{}, locked, "")
		s.CutOff.Store(true)
		s.Run(t, s.Service())
		pass(time.Minute)
		if s.log.Len() > 0 {
			t.Errorf("while it is cut off:\n%s", &s.log)
		}
		s.CutOff.Store(false)
		pass(time.Minute) // after 0, 5, 15 and 35 seconds
		if strings.Count(s.log.String(), "mail waits") != 4 || s.waiting() != 1 {
			t.Errorf("%d mails wait:\n%s", s.waiting(), &s.log)
		}
		if got := s.Problem().Code; got != mail.PasswordNeeded {
			t.Errorf("got the problem %q, want %q", got, mail.PasswordNeeded)
		}
	})
}

func TestAMailWithoutItsKeyIsDroppedOnceAllHoldersHaveAnswered(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		k := &keys{away: true}
		k.holderOff.Store(true)
		s := newSender(t, k, locked, "")
		s.Run(t, s.Service())
		pass(10 * time.Minute)
		if s.waiting() != 1 {
			t.Error("it is dropped while a holder is off")
		}
		if got := s.Problem().Code; got != mail.KeyUnavailable {
			t.Errorf("got the problem %q, want %q", got, mail.KeyUnavailable)
		}
		k.holderOff.Store(false)
		pass(10 * time.Minute)
		if s.waiting() != 0 || strings.Count(s.log.String(), "is not sent") != 1 {
			t.Errorf("%d mails wait:\n%s", s.waiting(), &s.log)
		}
	})
}

func TestAMemberThatFinishesClaimsNoMail(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := newSender(t, &keys{away: true}, locked, "")
		s.Finish(time.Second)
		s.Run(t, s.Service())
		pass(time.Minute)
		if len(s.Sent()) > 0 {
			t.Errorf("sent: got %v, want none", s.Sent())
		}
	})
}

func TestTryingAServerNeedsTheRight(t *testing.T) {
	s := newSender(t, &keys{}, locked, "a secret a is shared for pins\nboss: zofia gets the PIN 735281")
	s.Run(t, s.Service())
	err := s.Answer(t.Context(), service.Asker{Machine: "boss", Role: machines.Admin}, cluster.AboutMailServer, cluster.MailSetup{Server: locked}, nil)
	if refused, ok := errors.AsType[*cluster.RefusedError](err); !ok || refused.Code != string(office.NotSignedIn) {
		t.Errorf("nobody is signed in: %v", err)
	}
}

func TestTheProblemIsKnownUntilAMailGoesOut(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		server := mailtest.Start(t)
		s := newSender(t, &keys{password: mailtest.Password}, server.Settings(), "")
		server.SetHook(func(step mailtest.Step, _ string) error {
			if step == mailtest.Recipient {
				return mailtest.Reply(450, "try later")
			}
			return nil
		})
		s.Run(t, s.Service())
		pass(10 * time.Second)
		if s.Problem().Code != mail.Recipient {
			t.Errorf("got %+v, want the refused recipient", s.Problem())
		}

		server.SetHook(nil)
		pass(5 * time.Minute)
		if s.Problem() != (cluster.MailProblem{}) {
			t.Errorf("after the mail has gone out: got %+v, want none", s.Problem())
		}
	})
}
