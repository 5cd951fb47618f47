package member_test

import (
	"context"
	"errors"
	"net"
	"sync"
	"testing"

	"okienko/cluster"
	"okienko/cluster/clustertest"
	"okienko/cluster/joining"
	"okienko/internal/status/feed"
	"okienko/office/machines"
	"okienko/office/officetest"
	"okienko/test/kit/virtual"
)

// windowsPlug is the network of a window, which can be pulled out.
type windowsPlug struct {
	cluster.Network

	mu    sync.Mutex // guards what follows
	out   bool
	conns []net.Conn
}

func (p *windowsPlug) Dial(ctx context.Context, address string) (net.Conn, error) {
	conn, err := p.Network.Dial(ctx, address)
	if err != nil {
		return nil, err
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.out {
		conn.Close()
		return nil, errors.New("unplugged")
	}
	p.conns = append(p.conns, conn)
	return conn, nil
}

func (p *windowsPlug) pull(out bool) {
	p.mu.Lock()
	defer p.mu.Unlock()
	for _, conn := range p.conns {
		conn.Close()
	}
	p.out, p.conns = out, nil
}

func TestWaitingForANewcomerOutlastsALossOfContact(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		first, _ := clustertest.Found(t, officetest.Plan())
		identity, creds := first.Joined()
		plug := &windowsPlug{Network: identity.Network}
		identity.Network = plug
		w := clustertest.Watch(t, cluster.ClientConfig{Identity: identity, Members: cluster.MembersOf(creds)})
		invited := w.Invite("entrance", machines.Kiosk, false)
		code, err := joining.ParseShortCode(invited.Code)
		if err != nil {
			t.Fatal(err)
		}

		plug.pull(true)
		var there cluster.Newcomer
		awaited, joined := make(chan error, 1), make(chan error, 1)
		go func() {
			var err error
			there, err = w.AwaitNewcomer(t.Context(), invited.ID)
			awaited <- err
		}()
		w.UntilContact("no contact", func(c feed.Contact) bool { return !c.Current })
		if _, err := w.Client.Invite(t.Context(), cluster.Wanted{Name: "desk", Role: machines.Desk}); !errors.Is(err, cluster.ErrNoAnswer) {
			t.Fatalf("an ordinary question ends with %v, want %v", err, cluster.ErrNoAnswer)
		}
		n := clustertest.Machine(t).Newcomer()
		n.Digits = func(string) {}
		go func() {
			_, err := n.ByCode(t.Context(), code, invited.Addresses...)
			joined <- err
		}()
		plug.pull(false)
		if err := <-awaited; err != nil {
			t.Fatal(err)
		}

		// The reply may be lost too, so the member gives it again.
		ctx, cancel := context.WithTimeout(t.Context(), 6*cluster.AwaitFor)
		defer cancel()
		if again, err := w.AwaitNewcomer(ctx, invited.ID); err != nil || again != there {
			t.Fatalf("after %+v comes %+v, %v", there, again, err)
		}
		if err := errors.Join(w.Confirm(ctx, invited.ID, there.Machine, true), <-joined); err != nil {
			t.Fatal(err)
		}

		w.Close()
		if _, err := w.AwaitNewcomer(ctx, invited.ID); !errors.Is(err, cluster.ErrNoAnswer) {
			t.Errorf("a closed client waits until %v, want %v", err, cluster.ErrNoAnswer)
		}
	})
}
