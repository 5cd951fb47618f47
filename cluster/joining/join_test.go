package joining

import (
	"context"
	"crypto/tls"
	"net"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"okienko/test/kit/virtual"
)

func TestJoiningWithAnInvitation(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		o := newOffice(t)
		i := o.invite()
		n := newcomer(t)
		creds, err := n.ByInvitation(t.Context(), i)
		if err != nil {
			t.Fatal(err)
		}
		if c := trusted(creds); c.Subject.CommonName != must(MachineID(&n.Key.PublicKey)) || c.Subject.OrganizationalUnit[0] != "hall" {
			t.Errorf("the certificate is for %v", c.Subject)
		}
		if creds.Office != officeID || len(creds.Members) != 1 {
			t.Errorf("papers of %s with members %v", creds.Office, creds.Members)
		}
		again, err := n.ByInvitation(t.Context(), i)
		if err != nil || again.Machine != creds.Machine {
			t.Errorf("who lost the line cannot ask again: %v", err)
		}
		_, err = newcomer(t).ByInvitation(t.Context(), i)
		expect(t, "used twice", err, CodeUsed)
	})
}

func TestANewcomerLearnsThatItReplacesAnother(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		for _, want := range []bool{true, false} {
			o, n, got := newOffice(t), newcomer(t), false
			shown := must(o.reception.ShowOffer(Offer{Invitation: "i", Replaces: want, Confirm: func(context.Context, Waiting) bool { return true }}))
			n.Replaces = func() { got = true }
			if _, err := n.ByCode(t.Context(), shown.Code, o.address); err != nil || got != want {
				t.Errorf("got %v and the error %v, want %v", got, err, want)
			}
		}
	})
}

func TestJoiningWithAShortCode(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		o := newOffice(t)
		var here, there string
		code := o.show(func(w Waiting) bool { here = w.Digits; return true })
		n := newcomer(t)
		n.Digits = func(d string) { there = d }
		creds, err := n.ByCode(t.Context(), code, o.address)
		if err != nil {
			t.Fatal(err)
		}
		if len(here) != 7 || here != there {
			t.Errorf("the screens show %q and %q", here, there)
		}
		if creds.Machine != must(MachineID(&n.Key.PublicKey)) {
			t.Errorf("papers for %s", creds.Machine)
		}
		_, err = newcomer(t).ByCode(t.Context(), code, o.address)
		expect(t, "used twice", err, WrongCode)
	})
}

func TestACodeStillWorksAfterATypoAndATryAtAnotherOffice(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		own, other := newOffice(t), newOffice(t)
		admit := func(Waiting) bool { return true }
		code, othersCode := own.show(admit), other.show(admit)
		n := newcomer(t)

		_, err := n.ByCode(t.Context(), wrong(code), own.address)
		expect(t, "a wrong code", err, WrongCode)
		_, err = n.ByCode(t.Context(), code, other.address)
		expect(t, "the other office", err, WrongCode)

		if _, err := n.ByCode(t.Context(), code, own.address); err != nil {
			t.Errorf("at its own office: %v", err)
		}
		if _, err := newcomer(t).ByCode(t.Context(), othersCode, other.address); err != nil {
			t.Errorf("the other office's own code: %v", err)
		}
	})
}

func TestAWrongClockSpendsNoCodeAndAdmitsNobody(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		for _, c := range []struct {
			days  int
			typed bool
		}{{-3, true}, {-1000, true}, {1000, true}, {-3, false}} {
			// The office is older than the error, so its own certificates look valid.
			began := time.Now().AddDate(0, -1, 0)
			a := must(NewAuthority(officeID, began))
			o, n := closedOffice(t), newcomer(t)
			o.authority, o.known = a, [][]byte{a.Certificate.Raw}
			key := newKey()
			leaf := must(a.Issue(&key.PublicKey, Subject{Machine: "m-0", Role: "desk", Office: officeID}, began))
			own := Accepting(tls.Certificate{Certificate: must(Chain(leaf.Raw, o.known)), PrivateKey: key})
			n.Dial = func(context.Context, string) (net.Conn, error) {
				left, right := net.Pipe()
				go o.serve(t.Context(), tls.Server(right, own))
				return left, nil
			}
			code, invitation := o.show(func(Waiting) bool { return true }), o.invite()
			join := func() (Credentials, error) { return n.ByInvitation(t.Context(), invitation) }
			if c.typed {
				join = func() (Credentials, error) { return n.ByCode(t.Context(), code, o.address) }
			}
			n.Clock = func() time.Time { return time.Now().AddDate(0, 0, c.days) }
			_, err := join()
			expect(t, "a clock that is days off", err, ClockIsWrong)
			if o.usedBy != "" {
				t.Errorf("%+v: the office has admitted it", c)
			}
			n.Clock = nil
			if _, err := join(); err != nil {
				t.Errorf("%+v: with the clock set right: %v", c, err)
			}
		}
	})
}

// A person may need longer than any network.
func TestAPersonMayTakeItsTime(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		o := closedOffice(t)
		left, right := net.Pipe()
		ctx, cancel := context.WithCancel(t.Context())
		defer cancel()
		go o.serve(ctx, tls.Server(right, Accepting(o.own)))
		code := o.show(func(Waiting) bool { time.Sleep(4 * time.Minute); return true })
		n := newcomer(t)
		n.Dial = func(context.Context, string) (net.Conn, error) { return left, nil }
		if _, err := n.ByCode(ctx, code, o.address); err != nil {
			t.Error(err)
		}
	})
}

func TestThePersonSaysNo(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		o := newOffice(t)
		code := o.show(func(Waiting) bool { return false })
		_, err := newcomer(t).ByCode(t.Context(), code, o.address)
		expect(t, "no", err, SaidNo)
		_, err = newcomer(t).ByCode(t.Context(), code, o.address)
		expect(t, "again after no", err, WrongCode)
		if o.usedBy != "" {
			t.Error("it was admitted")
		}
	})
}

func TestOfSeveralAddressesTheOfficesOwnIsFound(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		o := newOffice(t)
		other := newOffice(t)
		i := o.invite()
		i.Addresses = []string{"127.0.0.1:1", other.address, o.address}
		if _, err := newcomer(t).ByInvitation(t.Context(), i); err != nil {
			t.Error(err)
		}
		i.Addresses = nil
		if _, err := newcomer(t).ByInvitation(t.Context(), i, o.address); err != nil && CodeOf(err) != CodeUsed {
			t.Error("a typed address is not asked:", err)
		}
	})
}

// A router has given other addresses: nobody answers at most of those that are known.
func TestSilentAddressesHoldUpNoRenewal(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		o := newOffice(t)
		n := newcomer(t)
		creds, err := n.ByInvitation(t.Context(), o.invite())
		if err != nil {
			t.Fatal(err)
		}
		var givenUp atomic.Bool
		n.Dial = func(ctx context.Context, address string) (net.Conn, error) {
			if address != o.address {
				<-ctx.Done()
				givenUp.Store(true)
				return nil, ctx.Err()
			}
			if givenUp.Load() {
				t.Error("the office is called only after others have kept silent for long")
			}
			return virtual.NetworkOf(t).Dial(ctx, address)
		}
		if _, err := n.Renew(t.Context(), creds.Authorities, "old", "older", o.address); err != nil {
			t.Error(err)
		}
	})
}

func TestRenewingAfterALongTime(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		o := newOffice(t)
		n := newcomer(t)
		creds, err := n.ByInvitation(t.Context(), o.invite())
		if err != nil {
			t.Fatal(err)
		}
		// Its own certificate is not asked for, so it may have ended long ago.
		again, err := n.Renew(t.Context(), creds.Authorities, o.address)
		if err != nil {
			t.Fatal(err)
		}
		if trusted(again).SerialNumber.Cmp(trusted(creds).SerialNumber) == 0 {
			t.Error("the certificate is the old one")
		}
		_, err = newcomer(t).Renew(t.Context(), creds.Authorities, o.address)
		expect(t, "a key that is not registered", err, UnknownHere)
		_, err = n.Renew(t.Context(), creds.Authorities, newOffice(t).address)
		expect(t, "at another office", err, OtherOffice)
		o.mu.Lock()
		o.revoked = true
		o.mu.Unlock()
		_, err = n.Renew(t.Context(), creds.Authorities, o.address)
		expect(t, "revoked", err, MachineGone)
	})
}

// A machine was off while the office changed its authority.
func TestRenewingAcrossTheChangeOfTheAuthority(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		old := must(NewAuthority(officeID, time.Now()))
		next, cross, err := old.Succeed(time.Now())
		if err != nil {
			t.Fatal(err)
		}
		o := openOffice(t, next, next, old.Certificate.Raw, append(append([]byte(nil), next.Certificate.Raw...), cross.Raw...))
		n := newcomer(t)
		o.usedBy = must(MachineID(&n.Key.PublicKey))
		creds, err := n.Renew(t.Context(), [][]byte{old.Certificate.Raw}, o.address)
		if err != nil {
			t.Fatal(err)
		}
		if len(creds.Authorities) != 2 {
			t.Errorf("it knows %d authorities, want 2", len(creds.Authorities))
		}
	})
}

func TestAnOfficeWithoutAMajority(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		o := newOffice(t)
		i := o.invite()
		o.offline = true
		_, err := newcomer(t).ByInvitation(t.Context(), i)
		expect(t, "no majority", err, OfficeBusy)
		if strings.Contains(err.Error(), "majority") {
			t.Errorf("a stranger is told the cause: %v", err)
		}
	})
}

func TestWhoIsNotThere(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		o := newOffice(t)
		i := o.invite()
		i.Addresses = []string{"127.0.0.1:1"}
		_, err := newcomer(t).ByInvitation(t.Context(), i)
		expect(t, "nobody listens", err, NobodyThere)
		i.Addresses = []string{newOffice(t).address}
		_, err = newcomer(t).ByInvitation(t.Context(), i)
		expect(t, "another office", err, OtherOffice)
		i.Addresses = []string{o.address}
		late := newcomer(t)
		late.Clock = func() time.Time { return time.Now().AddDate(3, 0, 0) }
		i.Expires = late.now()
		_, err = late.ByInvitation(t.Context(), i)
		expect(t, "a clock three years ahead", err, ClockIsWrong)
		i.Expires = time.Now().Add(-48 * time.Hour)
		_, err = newcomer(t).ByInvitation(t.Context(), i)
		expect(t, "an invitation of the day before yesterday", err, CodeExpired)
		gone, cancel := context.WithCancel(t.Context())
		cancel()
		if _, err := newcomer(t).ByInvitation(gone, o.invite()); err == nil {
			t.Error("it joined though it was to stop")
		}
	})
}
