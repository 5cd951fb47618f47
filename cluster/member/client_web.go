package member

import (
	"bytes"
	"slices"
	"sync"
	"time"

	"golang.org/x/time/rate"

	"okienko/cluster"
	"okienko/cluster/member/internal/peers"
	"okienko/office"
	"okienko/office/machines"
)

// What one web machine may ask of one member. The program faces the internet, so these hold even
// if somebody has taken it over. An honest one stays far below them.
const (
	maxWebConnections = 16
	webByteRate       = 4 << 20 // received per second; beyond that the member reads more slowly
	webFrameCost      = 1 << 10 // bytes that the smallest frame counts for
	maxWebCommandSize = 4 << 10
	webCommandRate    = 50 // per second; beyond that they are to be retried
	webCommandBurst   = 500
	maxWebClientName  = 32 // bytes
	maxWebClients     = 64 // names in use; the state keeps each one's answers for a day
	webClientInterval = time.Minute
)

// webQuota is what a web machine has left of its limits. Its connections share it, and it outlives them.
type webQuota struct {
	received, commands, newClients *rate.Limiter

	mu          sync.Mutex // guards what follows
	connections int
	clients     []string // newest last
}

// webQuotas holds the quota of each web machine that has connected.
type webQuotas struct {
	mu        sync.Mutex // guards byMachine
	byMachine map[machines.ID]*webQuota
}

func (all *webQuotas) of(machine machines.ID) *webQuota {
	all.mu.Lock()
	defer all.mu.Unlock()
	if all.byMachine == nil {
		all.byMachine = make(map[machines.ID]*webQuota)
	}
	if all.byMachine[machine] == nil {
		all.byMachine[machine] = &webQuota{
			received: rate.NewLimiter(webByteRate, 2*webByteRate), commands: rate.NewLimiter(webCommandRate, webCommandBurst),
			newClients: rate.NewLimiter(rate.Every(webClientInterval), maxWebClients),
		}
	}
	return all.byMachine[machine]
}

// connect counts a connection, unless there are too many.
func (a *webQuota) connect() bool {
	a.mu.Lock()
	defer a.mu.Unlock()
	if a.connections == maxWebConnections {
		return false
	}
	a.connections++
	return true
}

func (a *webQuota) disconnect() {
	a.mu.Lock()
	defer a.mu.Unlock()
	a.connections--
}

// admitClient reports whether a client name is in use already, or else takes it into use if the quota allows.
func (a *webQuota) admitClient(client string) bool {
	a.mu.Lock()
	defer a.mu.Unlock()
	if slices.Contains(a.clients, client) {
		return true
	}
	if !a.newClients.Allow() {
		return false
	}
	a.clients = append(a.clients[max(0, len(a.clients)-maxWebClients+1):], client)
	return true
}

// serveWeb serves the web program, which gets answers, heartbeats and the outline of the register,
// whatever it asked to follow.
func (client *clientConn) serveWeb() {
	client.web = client.m.webQuotas.of(client.peer.Machine)
	if !client.web.connect() {
		return
	}
	defer client.web.disconnect()
	client.serve(peers.FollowNothing)
}

// throttle delays the web program's next frame while it sends too much. It reports whether to go on.
func (client *clientConn) throttle(f cluster.Frame) bool {
	return client.web == nil || client.web.received.WaitN(client.m.ctx, max(len(f.Body), webFrameCost)) == nil
}

// restrictWeb enforces the web program's limits on an envelope, and overrides the fields that it may not choose.
// It reports whether the envelope may go on; if not, answer has been called.
func (client *clientConn) restrictWeb(e *office.Envelope, size int, answer reply) bool {
	if size > maxWebCommandSize || len(e.Client) > maxWebClientName {
		answer.reject("the command is larger than the web program may send")
		return false
	}
	isWithinQuota := client.web.admitClient(e.Client)
	if isWithinQuota {
		isWithinQuota = client.web.commands.Allow()
	}
	if !isWithinQuota {
		answer.retry()
		return false
	}
	e.Client = string(client.peer.Machine) + "/" + e.Client // so that it cannot read or displace another client's answers
	e.Level, e.MaySkip = max(e.Level, office.Needs(e.Command)), false
	return true
}

// outlineFrames returns the outline of the register for the web program, if it has changed.
func (client *clientConn) outlineFrames() []cluster.Frame {
	if client.web == nil {
		return nil
	}
	changed := client.m.directory.Changed()
	if changed == client.sentOutline.changed {
		return nil
	}
	var f cluster.Frame
	client.m.fsm.withState(func(s *office.State) { f = cluster.OutlineFrame(&s.Machines, client.peer.Machine) })
	same := bytes.Equal(f.Body, client.sentOutline.body)
	client.sentOutline = sentOutline{changed, f.Body}
	if same {
		return nil
	}
	return []cluster.Frame{f}
}

// sentOutline is the outline that a connection has last sent.
type sentOutline struct {
	changed <-chan struct{} // the directory's changed() at that time
	body    []byte
}
