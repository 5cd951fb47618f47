package contacts_test

import (
	"context"
	"errors"
	"log/slog"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"okienko/cluster"
	"okienko/cluster/member/internal/contacts"
	"okienko/cluster/member/internal/service"
	"okienko/cluster/member/internal/service/servicetest"
	"okienko/cluster/vault"
	"okienko/office"
	"okienko/office/audittrail"
	"okienko/office/booking"
	"okienko/office/feature"
	"okienko/office/machines"
	"okienko/office/officetest"
	"okienko/office/queue"
)

const resident booking.Token = "ola"

var (
	desk    = service.Asker{Machine: "pc1", Role: machines.Desk, Client: "pc1"}
	contact = booking.Contact{Mail: "ola@home.example", Token: resident}
)

// withBooking returns an office with one booking, whose key nobody has.
func withBooking(t *testing.T, more string) *servicetest.Office {
	t.Helper()
	script := officetest.NewScript()
	if _, err := script.Run("people work here\nidentity cards can be booked\nat 9:00\nola books 9:00 tomorrow by telephone\n" + more); err != nil {
		t.Fatal(err)
	}
	script.State.Machines.Level = office.Level
	return servicetest.NewOffice(script.State)
}

// holder is a fake member with a key manager.
type holder struct {
	*servicetest.Host
	keys    *contacts.KeyManager
	failing error // if set, SubmitAs fails with it
}

type conn struct {
	from *servicetest.Host
	to   string
}

func (c conn) Ask(ctx context.Context, about string, asked, told any) error {
	return c.from.Ask(ctx, c.to, about, asked, told)
}

func (conn) Close() {}

// start adds a member to the office, and runs its key manager.
func start(t *testing.T, o *servicetest.Office, id string) *holder {
	t.Helper()
	h := &holder{Host: o.Member(id)}
	var err error
	h.keys, err = contacts.Open(h, contacts.Config{
		Dir: t.TempDir(), Interval: time.Second, Log: slog.New(slog.DiscardHandler),
		Dial:     func(_ context.Context, to string) (contacts.Conn, error) { return conn{h.Host, to}, nil },
		IsMember: func(machine string) bool { return machine != string(desk.Machine) },
		Trusts:   func(cluster.Peer) bool { return true },
		SubmitAs: func(ctx context.Context, _ machines.ID, c office.Command) (office.Answer, error) {
			if h.failing != nil {
				return office.Answer{}, h.failing
			}
			return h.Submit(ctx, c)
		},
		Returnable: func(*booking.State, queue.Moment) []booking.Returned { return nil },
	})
	if err != nil {
		t.Fatal(err)
	}

	t.Cleanup(h.keys.Close)
	h.Run(t, h.keys.Service())
	synctest.Wait()
	return h
}

func (h *holder) seal(t *testing.T) (sealed booking.Sealed) {
	t.Helper()
	if err := h.Answer(t.Context(), desk, cluster.AboutSealContact, contact, &sealed); err != nil {
		t.Fatal(err)
	}
	return sealed
}

// sealBooked gives the booking a contact that opens.
func (h *holder) sealBooked(t *testing.T) string {
	t.Helper()
	sealed := h.seal(t)
	h.Read(func(s *office.State) { s.Bookings.Bookings[0].Contact = sealed })
	return sealed.Key
}

func (h *holder) open(t *testing.T) (shown map[booking.ID]booking.Contact, err error) {
	err = h.Answer(t.Context(), desk, cluster.AboutOpenContact, []booking.ID{resident.ID()}, &shown)
	return shown, err
}

// pass lets simulated time go by.
func pass(d time.Duration) {
	synctest.Sleep(d)
}

func sent[C office.Command](o *servicetest.Office) int {
	return len(slices.DeleteFunc(o.Sent(), func(c office.Command) bool { _, is := c.(C); return !is }))
}

func TestAContactIsShownOnlyOnceItsViewIsRecorded(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		h := start(t, withBooking(t, ""), "m1")
		h.sealBooked(t)
		if shown, err := h.open(t); err != nil || shown[resident.ID()].Mail != contact.Mail || sent[audittrail.RecordContactView](h.Office) != 1 {
			t.Errorf("shown is %v (%v), and sent %v", shown, err, h.Sent())
		}
		h.failing = context.DeadlineExceeded
		if shown, err := h.open(t); err == nil {
			t.Errorf("without a record %v is shown", shown)
		}
	})
}

func TestAContactIsNotShownWithoutTheRight(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		h := start(t, withBooking(t, "a secret a is shared for pins\nboss: zofia gets the PIN 735281"), "m1")
		h.sealBooked(t)
		var refused *cluster.RefusedError
		if _, err := h.open(t); !errors.As(err, &refused) || refused.Code != string(office.NotSignedIn) || sent[audittrail.RecordContactView](h.Office) > 0 {
			t.Errorf("nobody is signed in: %v, and sent %v", err, h.Sent())
		}
	})
}

func TestASpentKeyIsDestroyedOnlyWhileTheMemberIsCurrent(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		h := start(t, withBooking(t, ""), "m1")
		used, unused := h.sealBooked(t), h.seal(t).Key
		h.CutOff.Store(true)
		pass(vault.Grace + time.Minute)
		if h.keys.Lacks(unused) {
			t.Error("a key is destroyed on the word of an old state")
		}
		if _, err := h.open(t); !errors.Is(err, service.ErrRetry) {
			t.Errorf("it answers while it is cut off: got %v, want %v", err, service.ErrRetry)
		}
		h.CutOff.Store(false)
		pass(time.Minute)
		if !h.keys.Lacks(unused) || h.keys.Lacks(used) {
			t.Errorf("the unused key is gone: %t; the used one: %t", h.keys.Lacks(unused), h.keys.Lacks(used))
		}
	})
}

func TestAContactIsReportedLostOnceAndOnlyAfterAllHaveAnswered(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		o := withBooking(t, "")
		o.Read(func(s *office.State) { s.Machines.Level = feature.BookingTroubles - 1 }) // nobody searches yet
		start(t, o, "m1")
		off := start(t, o, "m2")
		off.CutOff.Store(true)
		o.Read(func(s *office.State) { s.Machines.Level = office.Level })
		pass(5 * time.Minute)
		if sent[booking.ReportContacts](o) > 0 {
			t.Error("it is lost while a holder is off")
		}
		off.Public.Store(true)
		off.CutOff.Store(false)
		pass(5 * time.Minute)
		if sent[booking.ReportContacts](o) > 0 {
			t.Error("it is lost although a holder has refused to answer")
		}
		off.Public.Store(false)
		pass(5 * time.Minute)
		reports := sent[booking.ReportContacts](o)
		pass(5 * time.Minute)
		if reports == 0 || sent[booking.ReportContacts](o) != reports {
			t.Errorf("sent: got %v", o.Sent())
		}
	})
}

func TestCarriedKeysAreTakenOnlyFromTheMembersOwnComputer(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		h := start(t, withBooking(t, ""), "m1")
		for machine, want := range map[machines.ID]error{"m1": nil, "m2": service.ErrNotAllowed} {
			key := vault.NewKey("a booking", time.Now())
			from := service.Asker{Machine: machine, Role: machines.Admin, Window: true}
			err := h.Answer(t.Context(), from, cluster.AboutCarriedKeys, []vault.Key{key}, nil)
			if lacks := h.keys.Lacks(key.Name()); !errors.Is(err, want) || lacks != (want != nil) {
				t.Errorf("from %s: got %v and a missing key %t, want %v", machine, err, lacks, want)
			}
		}
	})
}

func TestKeysAreGivenUpOnlyToAMemberThatTakesThem(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		o := withBooking(t, "")
		h, other := start(t, o, "m1"), start(t, o, "m2")
		other.CutOff.Store(true)
		key := h.sealBooked(t)
		h.Public.Store(true)
		if h.keys.HandOverKeys(t.Context()) || h.keys.Lacks(key) {
			t.Error("the only copy is destroyed")
		}
		other.CutOff.Store(false)
		if !h.keys.HandOverKeys(t.Context()) || !h.keys.Lacks(key) || other.keys.Lacks(key) {
			t.Error("the key has not moved")
		}
	})
}
