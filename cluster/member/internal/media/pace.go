package media

import (
	"context"
	"net"
	"sync"
	"time"

	"okienko/internal/sys/sleep"
)

// pace is how many bytes a second a member sends to all others together, and takes from one. It
// leaves a third of a 100 Mbit network to the log.
const pace = 8 << 20

// pacer shares pace among connections.
type pacer struct {
	mu   sync.Mutex // guards free
	free time.Time
}

// turn books the time for some bytes, and returns how long they have to wait.
func (p *pacer) turn(bytes int, now time.Time) time.Duration {
	p.mu.Lock()
	defer p.mu.Unlock()
	delay := max(p.free.Sub(now), 0)
	p.free = now.Add(delay + time.Duration(bytes)*time.Second/pace)
	return delay
}

type pacedConn struct {
	net.Conn
	life  context.Context
	pacer *pacer
}

// Write waits for its turn.
func (c pacedConn) Write(b []byte) (int, error) {
	sleep.For(c.life, c.pacer.turn(len(b), time.Now()))
	return c.Conn.Write(b)
}
