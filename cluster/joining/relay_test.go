package joining

import (
	"context"
	"crypto/tls"
	"maps"
	"slices"
	"testing"
	"time"

	"okienko/test/kit/virtual"
)

// fakeRelays maps the other members to their offices. A member without one never answers.
type fakeRelays map[string]*fakeOffice

func (fakeRelays) Number() int { return 0 }

func (r fakeRelays) Makers() []string { return slices.Collect(maps.Keys(r)) }

func (r fakeRelays) DialMaker(ctx context.Context, member string) (*tls.Conn, error) {
	o := r[member]
	if o == nil {
		<-ctx.Done()
		return nil, ctx.Err()
	}

	l := virtual.Listen(o.t)
	go func() {
		defer l.Close()
		if raw, err := l.Accept(); err == nil {
			o.reception.ServeRelayed(o.t.Context(), tls.Server(raw, Accepting(o.own)))
		}
	}()
	return newcomer(o.t).dialTLS(ctx, l.Addr().String(), func(tls.ConnectionState) error { return nil })
}

// relayingTo returns the address of a member that relays to maker, and to a member that is silent.
func relayingTo(t *testing.T, maker *fakeOffice) string {
	reached := newOffice(t)
	reached.reception.Relays = fakeRelays{"maker": maker, "silent": nil}
	return reached.address
}

func TestARelayedCodeExpires(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		maker := closedOffice(t)
		code := maker.show(func(Waiting) bool { return true })
		time.Sleep(ShortCodeFor + time.Second)
		_, err := newcomer(t).ByCode(t.Context(), code, relayingTo(t, maker))
		expect(t, "after ten minutes", err, CodeExpired)
	})
}

func TestTheManagerIsNoLongerAskedOnceARelayedNewcomerHasGone(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		maker := closedOffice(t)
		withdrawn := make(chan struct{})
		offer := must(maker.reception.Show("i", func(ctx context.Context, _ Waiting) bool {
			<-ctx.Done()
			close(withdrawn)
			return false
		}))

		ctx, leave := context.WithCancel(t.Context())
		defer leave()
		n := newcomer(t)
		n.Digits = func(string) { leave() }
		if _, err := n.ByCode(ctx, offer.Code, relayingTo(t, maker)); ctx.Err() == nil {
			t.Fatalf("got %v, want the digits", err)
		}

		select {
		case <-withdrawn:
		case <-time.After(time.Minute):
			t.Error("the question is still open after a minute")
		}
	})
}
