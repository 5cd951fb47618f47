package buildings

import (
	"context"
	"net"
	"sync"
	"sync/atomic"
	"testing"

	"okienko/test/kit/lan"
)

// Line is the one forwarded port between two buildings: the near one with the office's members, and
// the far one with the screens. It counts the bytes that go to the far building.
type Line struct {
	address string
	carried atomic.Int64 // bytes sent to the far building
	cutAt   atomic.Int64 // the line is cut once carried reaches this; zero means never
}

// Address returns the forwarded port, as the far building dials it.
func (l *Line) Address() string { return l.address }

// CutAfter cuts the line once it has carried so many bytes since the last WantOneCrossing.
func (l *Line) CutAfter(bytes int64) { l.cutAt.Store(bytes) }

// Reconnect ends the cut.
func (l *Line) Reconnect() { l.cutAt.Store(0) }

// IsCut reports whether nothing passes.
func (l *Line) IsCut() bool {
	at := l.cutAt.Load()
	return at > 0 && l.carried.Load() >= at
}

// Forward listens on the router, and passes each connection on to an address in the near building.
func Forward(t *testing.T, router *lan.Host, to string) *Line {
	l := &Line{address: net.JoinHostPort(router.Address.String(), "17411")}
	listener, err := router.Listen("tcp", l.address)
	if err != nil {
		t.Fatal(err)
	}

	var goroutines sync.WaitGroup
	t.Cleanup(func() {
		listener.Close()
		goroutines.Wait()
	})

	goroutines.Go(func() {
		for screen, err := listener.Accept(); err == nil; screen, err = listener.Accept() {
			member, err := router.Dial(t.Context(), "tcp", to)
			if err != nil {
				screen.Close()
				continue
			}

			context.AfterFunc(t.Context(), func() {
				screen.Close()
				member.Close()
			})
			goroutines.Go(func() { l.copy(member, screen, &l.carried) })
			goroutines.Go(func() { l.copy(screen, member, new(atomic.Int64)) })
		}
	})
	return l
}

// copy forwards one direction of a connection and adds its bytes to count. It closes both ends on
// an error, or when the line is cut.
func (l *Line) copy(from, to net.Conn, count *atomic.Int64) {
	defer from.Close()
	defer to.Close()

	b := make([]byte, 32<<10)
	for {
		n, err := from.Read(b)
		if err != nil || l.IsCut() {
			return
		}
		count.Add(int64(n))
		if _, err := to.Write(b[:n]); err != nil {
			return
		}
	}
}
