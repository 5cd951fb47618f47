package member_test

import (
	"net"
	"sync/atomic"
	"testing"
	"time"

	"okienko/cluster"
	"okienko/cluster/clustertest"
	"okienko/cluster/member"
	"okienko/internal/status/feed"
	"okienko/test/kit/virtual"
)

// writeDelay is how long each write of a slowConn takes.
const writeDelay = 100 * time.Millisecond

// loadedNetwork is the network of a member on a loaded computer. The connections that it accepts
// while isLoaded is set are slow.
type loadedNetwork struct {
	cluster.Network
	isLoaded *atomic.Bool
}

func (n loadedNetwork) Listen(address string) (net.Listener, error) {
	l, err := n.Network.Listen(address)
	return loadedListener{l, n.isLoaded}, err
}

type loadedListener struct {
	net.Listener
	isLoaded *atomic.Bool
}

func (l loadedListener) Accept() (net.Conn, error) {
	conn, err := l.Listener.Accept()
	if err == nil && l.isLoaded.Load() {
		conn = slowConn{conn}
	}
	return conn, err
}

type slowConn struct{ net.Conn }

func (c slowConn) Write(b []byte) (int, error) {
	time.Sleep(writeDelay)
	return c.Conn.Write(b)
}

// A loaded leader sends a heartbeat long after it has made it, so it seems to be behind the window.
// The next member that the window knows still lacks the night's tickets.
func TestAWindowNeverGoesBackToAMemberThatIsCatchingUp(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		o, w := smallOffice(t, "m1")
		evening(o, w)
		w.Close()

		var isLoaded atomic.Bool
		o.Drop("m1")
		o.Tune("m1", combine(o.Tuned("m1"), func(c *member.Config) {
			c.Identity.Network = loadedNetwork{c.Identity.Network, &isLoaded}
		}))
		o.Start("m1")
		kiosk := o.Reaching("m1")
		kiosk.UntilContact("m1 leads", func(c feed.Contact) bool { return c.Current })
		kiosk.Must(clustertest.Issue())
		for _, id := range []string{"m2", "m3"} {
			o.Cut(id)
			o.Start(id)
		}

		isLoaded.Store(true)
		shown := 0
		desk := clustertest.Watch(t, cluster.ClientConfig{Identity: o.Identity("window"), Members: o.Members, News: func(u feed.Update) {
			if n := len(u.State.Queue.Tickets); n < shown {
				t.Errorf("the window went back from %d tickets to %d", shown, n)
			}
			shown = len(u.State.Queue.Tickets)
		}})

		// The tickets come faster than the leader writes, which holds its first heartbeat up.
		const issued = 50
		for range issued {
			kiosk.Must(clustertest.Issue())
			time.Sleep(writeDelay * 2 / 3)
		}
		desk.UntilContact("the desk is in contact", func(c feed.Contact) bool { return c.Current })
		isLoaded.Store(false)

		o.Join("m2")
		o.Join("m3")
		desk.Must(clustertest.Issue())
		desk.Until(ticketsAre(issued + 2))
	})
}
