package member

import (
	"context"
	"crypto/tls"
	"errors"
	"net"
	"net/netip"
	"slices"
	"sync"
	"time"

	"okienko/cluster"
	"okienko/cluster/joining"
	"okienko/cluster/member/internal/fault"
	"okienko/cluster/member/internal/peers"
	"okienko/internal/status/feed"
)

const (
	handshakeTimeout     = 5 * time.Second       // TLS handshake timeout
	addressCheckInterval = 2 * time.Second       // interval for checking the machine's address
	acceptRetryDelay     = 50 * time.Millisecond // pause after a failed Accept
)

// port is the member's only TCP port. It dispatches connections by their negotiated TLS protocol
// (ALPN). The functions are the member's, and are set before the port accepts anything. Each
// handler returns when it is done with the connection, which the port then closes.
type port struct {
	identity *cluster.Identity
	raft     chan net.Conn // accepted for raft's transport

	serveWindow   func(*tls.Conn) // clients, and members that forward or ask
	serveBlobs    func(*tls.Conn) // members that fetch sealed days
	serveFiles    func(*tls.Conn) // downloads of pictures and films
	serveUpload   func(*tls.Conn) // uploads of pictures and films
	serveNewcomer func(*tls.Conn) // machines that join or renew their certificates
	serveRelay    func(*tls.Conn) // members that relay such a machine; see membership_relay.go
	serveSighting func(*tls.Conn) // machines that ask whether the office still works, because of a restore
	serveRival    func(*tls.Conn) // members that may be on the other side of a split; see recovery_splitbrain.go

	certificateChain func() (tls.Certificate, error) // presented to peers that may lack the office's authorities
	isMember         func(machine string) bool
	removalReason    func(machine string) feed.Trouble // why a machine is rejected
	onMemberCall     func(machine string, from net.Addr)

	mu          sync.Mutex // guards what follows
	listener    net.Listener
	conns       map[net.Conn]cluster.Peer // zero until authenticated
	isClosed    bool
	hasRaftPeer bool // a Raft connection has been accepted
	handlers    sync.WaitGroup
}

// openPort binds the port. Nothing is accepted until serve is called.
func openPort(cfg Config) (*port, error) {
	via := cfg.Identity.Via()
	listener, err := listen(via, cfg.Listen)
	if cfg.Anywhere && cluster.AddressMissing(err) {
		listener, err = listenEverywhere(via, cfg.Listen)
	}

	if cluster.AddressMissing(err) {
		return nil, fault.New(feed.AddressMissing, cfg.Listen, err,
			"This machine does not currently have this address. Connect it to the network, or correct the address in the machine file.")
	}
	if err != nil {
		return nil, fault.New(feed.PortTaken, cfg.Listen, err,
			"Another program uses this port. Stop it, or set another address in the machine file.")
	}

	return &port{
		listener: listener,
		identity: cfg.Identity,
		raft:     make(chan net.Conn),
		conns:    make(map[net.Conn]cluster.Peer),
	}, nil
}

// listen listens on address. If the host name does not resolve, it listens on all interfaces
// rather than wait for a name server.
func listen(via cluster.Network, address string) (net.Listener, error) {
	listener, err := via.Listen(address)
	if _, ok := errors.AsType[*net.DNSError](err); ok {
		return listenEverywhere(via, address)
	}
	return listener, err
}

// listenEverywhere listens on the port of address on all interfaces.
func listenEverywhere(via cluster.Network, address string) (net.Listener, error) {
	_, port, err := net.SplitHostPort(address)
	if err != nil {
		return nil, err
	}
	return via.Listen(net.JoinHostPort("", port))
}

// currentListener returns the listener, which listenOnAllInterfaces may replace.
func (p *port) currentListener() net.Listener {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.listener
}

// listenOnAllInterfaces switches to listening on all interfaces.
func (p *port) listenOnAllInterfaces() error {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.isClosed {
		return nil
	}

	p.listener.Close() // free the port first
	next, err := listenEverywhere(p.identity.Via(), p.listener.Addr().String())
	if err == nil {
		p.listener = next
	}
	return err
}

// followAddress keeps this member reachable if a router changes the machine's address while it
// runs.
func (m *Member) followAddress(ctx context.Context) {
	if !m.cfg.Anywhere {
		return
	}

	ticker := time.NewTicker(addressCheckInterval)
	defer ticker.Stop()
	at, err := netip.ParseAddrPort(m.Address())
	for err == nil && m.cfg.Identity.HasAddress(at.Addr()) {
		select {
		case <-ctx.Done():
			return
		case <-ticker.C:
		}
	}
	if err != nil {
		return // a test's network
	}

	m.cfg.Log.Info("this machine has another address now; its member listens on every network", "was", m.Address())
	if err := m.port.listenOnAllInterfaces(); err != nil {
		m.fail(fault.New(feed.PortTaken, m.cfg.Listen, err,
			"Another program uses this port. Stop it, or set another address in the machine file."))
	}
}

// serve begins to accept connections.
func (p *port) serve(serveWindow func(*tls.Conn), isMember func(machine string) bool) {
	p.serveWindow = serveWindow
	p.isMember = isMember
	p.handlers.Go(p.accept)
}

// accept accepts connections until the port is closed, and serves each in its own goroutine.
func (p *port) accept() {
	for {
		listener := p.currentListener()
		conn, err := listener.Accept()
		if errors.Is(err, net.ErrClosed) {
			if p.currentListener() == listener {
				return
			}
			continue // listenOnAllInterfaces replaced the listener
		}
		if err != nil {
			time.Sleep(acceptRetryDelay) // out of descriptors: others will close some
			continue
		}

		if isOpen := p.track(conn); !isOpen {
			conn.Close()
			return
		}
		go func() {
			defer p.handlers.Done()
			p.dispatch(conn)
		}()
	}
}

// dispatch completes the handshake and dispatches the connection by protocol. Only members may use
// Raft: a clerk's machine also has a certificate and could otherwise rewrite the log.
func (p *port) dispatch(raw net.Conn) {
	conn := tls.Server(cluster.Coalesce(raw), p.tlsConfig())
	ctx, cancel := context.WithTimeout(context.Background(), handshakeTimeout)
	err := conn.HandshakeContext(ctx)
	cancel()
	protocol := conn.ConnectionState().NegotiatedProtocol
	peer := cluster.PeerOf(conn)

	// A peer is never a member, even if a file lists it, if its role gets no log (Confined), as
	// with the web program, or if it has shown a window's key. ProtocolSides only compares the two
	// sides of a split office, and gives a peer no rights.
	mayBeMember := err == nil && protocol != cluster.ProtocolSides && !peer.Role.Confined() && !peer.Window
	isMember := mayBeMember && p.isMember(string(peer.Machine))
	if isMember {
		p.onMemberCall(string(peer.Machine), raw.RemoteAddr())
	}

	isRival := err == nil && protocol == cluster.ProtocolSides
	isOpen := false
	if err == nil && !isRival {
		isOpen = p.setPeer(raw, peer)
	}

	switch {
	case isRival: // also for a machine that was removed
		p.serveRival(conn)
	case !isOpen: // the handshake has failed
	case protocol == cluster.ProtocolWindow && p.removalReason(string(peer.Machine)) != feed.NoTrouble:
		cluster.NewConnection(conn).SendRemoved(p.removalReason(string(peer.Machine)))
	case protocol == cluster.ProtocolRaft && isMember:
		if isAccepted := p.acceptRaft(peer.Incarnation); isAccepted {
			p.raft <- trackedConn{conn, func() { p.untrack(raw) }}
			return // raft's transport closes the connection
		}
	case protocol == cluster.ProtocolBlob && isMember && p.sameIncarnation(peer.Incarnation):
		p.serveBlobs(conn)
	case protocol == cluster.ProtocolRelay && isMember && p.sameIncarnation(peer.Incarnation):
		p.serveRelay(conn)
	case protocol == cluster.ProtocolFiles:
		p.serveFiles(conn)
	case protocol == cluster.ProtocolUpload:
		p.serveUpload(conn)
	case protocol == cluster.ProtocolWindow:
		p.serveWindow(conn)
	case protocol == joining.Protocol:
		p.serveNewcomer(conn)
	case protocol == cluster.ProtocolSighting:
		p.serveSighting(conn)
	}

	raw.Close()
	p.untrack(raw)
}

// tlsConfig returns the port's TLS configuration. It requires a client certificate except from
// newcomers, which reach only the reception or get a sighting.
func (p *port) tlsConfig() *tls.Config {
	config := p.identity.Accepting()
	forMachines := config.GetConfigForClient
	config.GetConfigForClient = func(hello *tls.ClientHelloInfo) (*tls.Config, error) {
		protocols := hello.SupportedProtos
		if slices.Equal(protocols, []string{cluster.ProtocolSides}) {
			own, err := p.certificateChain()
			return p.identity.SidesConfig(own), err
		}

		isAnonymous := slices.Equal(protocols, []string{joining.Protocol}) ||
			slices.Equal(protocols, []string{cluster.ProtocolSighting})
		if !isAnonymous {
			config, err := forMachines(hello)
			config.VerifyConnection = allowRemovalNotice(config.VerifyConnection)
			return config, err
		}

		own, err := p.certificateChain()
		config := joining.Accepting(own)
		config.NextProtos = protocols
		return config, err
	}
	return config
}

// allowRemovalNotice wraps verify so that a removed machine can complete the handshake, solely to be told
// why it is rejected.
func allowRemovalNotice(verify func(tls.ConnectionState) error) func(tls.ConnectionState) error {
	return func(c tls.ConnectionState) error {
		err := verify(c)
		if errors.Is(err, peers.ErrRemoved) && c.NegotiatedProtocol == cluster.ProtocolWindow {
			return nil
		}
		return err
	}
}

// track registers a connection so that it is closed with the port, and counts its handler in
// p.handlers. It returns false if the port is already closed.
func (p *port) track(c net.Conn) bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.isClosed {
		return false
	}
	p.conns[c] = cluster.Peer{}
	p.handlers.Add(1)
	return true
}

// setPeer records a connection's peer and reports whether the connection is still open.
func (p *port) setPeer(c net.Conn, peer cluster.Peer) bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	_, open := p.conns[c]
	if open {
		p.conns[c] = peer
	}
	return open
}

// disconnect closes the connections of unwanted machines.
func (p *port) disconnect(unwanted func(cluster.Peer) bool) {
	p.mu.Lock()
	defer p.mu.Unlock()
	for c, peer := range p.conns {
		if peer.Machine != "" && unwanted(peer) {
			c.Close()
		}
	}
}

// hasOtherPeers reports whether any other computer is connected.
func (p *port) hasOtherPeers() bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	for _, peer := range p.conns {
		if peer.Machine != "" && string(peer.Machine) != p.identity.Machine {
			return true
		}
	}
	return false
}

func (p *port) untrack(c net.Conn) {
	p.mu.Lock()
	defer p.mu.Unlock()
	delete(p.conns, c)
}

// close closes the port and all connections, and waits for their handlers.
func (p *port) close() {
	p.closeNow()

	// Drain p.raft, so that no handler blocks on it for ever.
	done := make(chan struct{})
	go func() {
		p.handlers.Wait()
		close(done)
	}()
	for {
		select {
		case c := <-p.raft:
			c.Close()
		case <-done:
			return
		}
	}
}

// closeNow closes the listener and all connections without waiting.
func (p *port) closeNow() {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.listener.Close()
	p.isClosed = true
	for c := range p.conns {
		c.Close()
	}
}

// trackedConn is a connection that unregisters itself when closed.
type trackedConn struct {
	*tls.Conn
	untrack func()
}

// Close closes the underlying connection at once. Raft has its own timeouts, and a TLS shutdown
// takes seconds on a dead network.
func (t trackedConn) Close() error {
	t.untrack()
	return t.NetConn().Close()
}
