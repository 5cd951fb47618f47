package cluster

import (
	"context"
	"crypto"
	"crypto/sha256"
	"crypto/tls"
	"crypto/x509"
	"encoding/hex"
	"errors"
	"fmt"
	"net"
	"net/netip"
	"path/filepath"
	"slices"
	"sync/atomic"
	"time"

	"okienko/cluster/joining"
	"okienko/internal/sys/durable"
	"okienko/office/machines"
)

// Every connection within an office is TLS in which both sides present a certificate signed by the
// office's own authority. A certificate names a machine and its role. This file builds the TLS
// configurations and decides which peers to accept.
//
// Each side also presents its incarnation: the number, signed by the authority, of the last rescue
// or restore that it knows of. A member in an older incarnation has outdated data. A "member" is a
// program that stores the office's log, a "window" is a program with a user interface, and the
// "register" is the office's list of machines.

// The protocols that share a member's port, selected by ALPN in the TLS handshake.
const (
	ProtocolWindow = "okienko/window/1" // clients, and members that forward commands
	ProtocolRaft   = "okienko/raft/1"   // members among themselves
	ProtocolBlob   = "okienko/blob/1"   // members that fetch sealed days from each other
	ProtocolFiles  = "okienko/files/1"  // machines that fetch pictures and films
	ProtocolUpload = "okienko/upload/1" // a manager's window that hands in a picture or film
	ProtocolRelay  = "okienko/relay/1"  // a member that relays a newcomer to the member that made its code
)

// Identity holds a machine's certificate and key, and the office's root certificates that it
// trusts. They may be replaced while the identity is in use, but the exported fields must be set
// before its first use. Get one from [LoadJoined], [LoadIdentity] or [NewIdentity].
type Identity struct {
	Machine string  // the name in the certificate
	Network Network // nil means the real network

	// Process identifies the running program. The zero value is never compared with others.
	Process Process

	// Trusts returns an error if a peer must be rejected, for example because it was revoked. If
	// nil, every certificate of the office is trusted.
	Trusts func(Peer) error

	// Knows reports whether the register lists the peer with its key. Such a peer is accepted even
	// with an expired certificate, so that an office that was off for a year can renew its
	// certificates. If nil, only this machine is known.
	Knows func(Peer) bool

	// Clock gives the time for checking certificates; nil means time.Now.
	Clock func() time.Time

	// Heard is called when a peer presents a newer incarnation than this machine's. If nil, the
	// identity adopts it.
	Heard func(joining.Incarnation)

	// Spares reports whether to hide this machine's incarnation from a dialled peer that has an older one. The
	// handshake then fails before the peer learns of it. If nil, nothing is hidden.
	Spares func(Peer) bool

	sealingKey  string // of a machine that joined; see SealingKey
	proof       atomic.Pointer[Proof]
	incarnation atomic.Pointer[joining.Incarnation] // nil means the first incarnation
	workRecord  atomic.Pointer[workRecord]          // nil until RememberIn
	ownMembers  atomic.Pointer[ownMembers]          // nil until Consult
}

// Proof holds the certificate that an identity presents and the roots that it trusts.
type Proof struct {
	Pair  tls.Certificate     // this machine's certificate with its key
	Roots []*x509.Certificate // of the office

	// crossSigned holds each of the office's authorities as signed by the authority that it replaced.
	// It is presented to peers, which may know only an older root.
	crossSigned [][]byte

	// pass is set if the key is only a window's. It is the machine's signed permission for that key.
	pass []byte

	// succession is set if the machine's key has replaced an earlier key. It is a certificate in
	// which the earlier key names the new one.
	succession []byte
}

// proofOf returns the proof for a machine's key and credentials.
func proofOf(key crypto.PrivateKey, creds joining.Credentials) (Proof, error) {
	p := Proof{Pair: tls.Certificate{Certificate: [][]byte{creds.Certificate}, PrivateKey: key}}

	certs, err := joining.Certificates(creds.Authorities)
	for _, c := range certs {
		isSelfSigned := c.CheckSignatureFrom(c) == nil
		if isSelfSigned {
			p.Roots = append(p.Roots, c)
		} else {
			p.crossSigned = append(p.crossSigned, c.Raw)
		}
	}
	return p, err
}

// pool returns the roots as a pool.
func (p *Proof) pool() *x509.CertPool {
	pool := x509.NewCertPool()
	for _, c := range p.Roots {
		pool.AddCert(c)
	}
	return pool
}

// Peer describes the other side of a connection, according to its certificate.
type Peer struct {
	Machine machines.ID
	Role    machines.Role
	Office  string // empty in a certificate from MakeKeys
	Serial  string // of the certificate, hexadecimal
	Key     string // SHA-256 of the public key, hexadecimal

	Expires     time.Time           // of the certificate
	Incarnation joining.Incarnation // as claimed by the peer

	Former string // like Key, but of the key that Key has replaced; empty if there is none
	Window bool   // it has shown a pass: it is a window of the machine, and never its member
}

// Has reports whether key, a fingerprint from the register, is the peer's key or the key that the
// peer's key has replaced.
func (p Peer) Has(key string) bool { return key == p.Key || (p.Former != "" && key == p.Former) }

// NewIdentity returns an identity that uses p.
func NewIdentity(p Proof) (*Identity, error) {
	leaf, err := x509.ParseCertificate(p.Pair.Certificate[0])
	if err != nil {
		return nil, fmt.Errorf("read the machine's certificate: %w", err)
	}

	p.Pair.Leaf = leaf
	i := &Identity{Machine: leaf.Subject.CommonName}
	i.proof.Store(&p)
	return i, nil
}

// LoadIdentity reads the identity of a machine from a keys folder; see [MakeKeys].
func LoadIdentity(dir, machine string) (*Identity, error) {
	path := filepath.Join(dir, officeCert)
	officePEM, err := durable.ReadFile(path)
	if err != nil {
		return nil, fmt.Errorf("read the office's certificate: %w", err)
	}
	roots, err := parseCertificates(officePEM)
	if err != nil {
		return nil, fmt.Errorf("read the office's certificate: %s: %w", path, err)
	}

	pair, err := tls.LoadX509KeyPair(filepath.Join(dir, machine+".pem"), filepath.Join(dir, machine+".key"))
	if err != nil {
		return nil, fmt.Errorf("read the certificate of %s: %w", machine, err)
	}
	return NewIdentity(Proof{Pair: pair, Roots: roots})
}

// Replace sets the certificate and roots for future connections. The certificate must name the same
// machine as before.
func (i *Identity) Replace(p Proof) error {
	next, err := NewIdentity(p)
	switch {
	case err != nil:
		return err
	case next.Machine != i.Machine:
		return fmt.Errorf("the certificate is of %s and not of %s", next.Machine, i.Machine)
	}
	i.proof.Store(next.proof.Load())
	return nil
}

// Install uses the certificate and authorities in credentials for future connections.
func (i *Identity) Install(creds joining.Credentials) error {
	current := i.Proof()
	p, err := proofOf(current.Pair.PrivateKey, creds)
	if err != nil {
		return err
	}

	p.pass = current.pass
	p.succession = current.succession
	return i.Replace(p)
}

// Proof returns the current certificate and roots.
func (i *Identity) Proof() Proof { return *i.proof.Load() }

// Succession returns the proof that the machine's key has replaced another, or nil.
func (i *Identity) Succession() []byte { return i.proof.Load().succession }

// Self returns this machine as its peers see it, or the zero Peer if it has no certificate.
func (i *Identity) Self() Peer {
	if proof := i.proof.Load(); proof != nil {
		return PeerWith(proof.Pair.Leaf)
	}
	return Peer{}
}

// Via returns the network that the machine uses: i.Network, or else the real network.
func (i *Identity) Via() Network {
	if i.Network == nil {
		return realNetwork{}
	}
	return i.Network
}

// Beside runs f synchronously inside the machine's network, so that the sockets that f opens can
// send and receive local broadcasts. On the real network it simply calls f; tests simulate a
// network for each machine. If the network has no broadcasts, f is not run.
func (i *Identity) Beside(f func()) {
	if n, ok := i.Via().(Broadcast); ok {
		// Inside fails only in tests, which then get no broadcasts.
		_ = n.Inside(func() error {
			f()
			return nil
		})
	}
}

// Signed reports whether the office signed c, even if c has expired.
func (i *Identity) Signed(c *x509.Certificate) bool {
	isSigner := func(root *x509.Certificate) bool { return c.CheckSignatureFrom(root) == nil }
	return slices.ContainsFunc(i.proof.Load().Roots, isSigner)
}

// Accepting returns the TLS configuration for a member's port. Both sides must present a
// certificate of the office.
func (i *Identity) Accepting() *tls.Config {
	return i.AcceptingOnly(ProtocolWindow, ProtocolRaft, ProtocolBlob, ProtocolFiles, ProtocolUpload, ProtocolRelay)
}

// AcceptingOnly is like Accepting, for a port with other protocols.
func (i *Identity) AcceptingOnly(protocols ...string) *tls.Config {
	return &tls.Config{
		GetConfigForClient: func(*tls.ClientHelloInfo) (*tls.Config, error) {
			p := i.proof.Load()
			return &tls.Config{
				MinVersion:   tls.VersionTLS13,
				Certificates: []tls.Certificate{i.presentedChain()},
				ClientAuth:   tls.RequireAnyClientCert, // checked by verify
				ClientCAs:    p.pool(),
				NextProtos:   protocols,
				VerifyConnection: func(c tls.ConnectionState) error {
					return i.verify(c, "" /* member: any peer may connect */, x509.ExtKeyUsageClientAuth)
				},
				// A resumed session would not present its certificate again.
				SessionTicketsDisabled: true,
			}, nil
		},
	}
}

// Dialling returns the TLS configuration for a connection to one member. The certificate must name
// that member, whatever its address.
func (i *Identity) Dialling(member, protocol string) *tls.Config {
	return &tls.Config{
		MinVersion:         tls.VersionTLS13,
		Certificates:       []tls.Certificate{i.presentedChain()},
		ServerName:         member,
		NextProtos:         []string{protocol},
		InsecureSkipVerify: true, // checked by verify
		VerifyConnection: func(c tls.ConnectionState) error {
			return i.verify(c, member, x509.ExtKeyUsageServerAuth)
		},
	}
}

// DialTLS connects to an address and verifies that the peer is the given member. If the member is
// in an older incarnation than this machine, the error wraps [ErrOlderLife].
func (i *Identity) DialTLS(ctx context.Context, address, member, protocol string) (*tls.Conn, error) {
	raw, err := i.dialTCP(ctx, address, member)
	if err != nil {
		return nil, err
	}

	conn := tls.Client(raw, i.Dialling(member, protocol))
	if err := conn.HandshakeContext(ctx); err != nil {
		return nil, errors.Join(err, raw.Close())
	}

	// Check only after the handshake, so that the peer learns of our incarnation.
	if i.isOutdated(PeerOf(conn)) {
		return nil, errors.Join(fmt.Errorf("%s: %w", member, ErrOlderLife), conn.Close())
	}
	return conn, nil
}

// resolveTimeout is the timeout for resolving this machine's own name.
const resolveTimeout = 300 * time.Millisecond

// dialTCP dials a member's address. If the member is on this machine, but the address does not
// resolve or no longer belongs to this machine, it tries loopback first: the member then listens on
// all interfaces.
func (i *Identity) dialTCP(ctx context.Context, address, member string) (net.Conn, error) {
	host, port, err := net.SplitHostPort(address)
	if err == nil && member == i.Machine && !i.isLocalHost(ctx, host) {
		if conn, err := i.Via().Dial(ctx, net.JoinHostPort("127.0.0.1", port)); err == nil {
			return conn, nil
		}
	}
	return i.Via().Dial(ctx, address)
}

// isLocalHost reports whether a host name or address refers to this machine.
func (i *Identity) isLocalHost(ctx context.Context, host string) bool {
	if at, err := netip.ParseAddr(host); err == nil {
		return i.HasAddress(at)
	}

	ctx, cancel := context.WithTimeout(ctx, resolveTimeout)
	defer cancel()
	all, err := net.DefaultResolver.LookupNetIP(ctx, "ip", host)
	return err == nil && slices.ContainsFunc(all, i.HasAddress)
}

// HasAddress reports whether an address belongs to this machine. It returns true if that cannot be
// determined.
func (i *Identity) HasAddress(at netip.Addr) bool {
	if at.IsLoopback() || at.IsUnspecified() {
		return true
	}

	has := true
	i.Beside(func() {
		own, err := net.InterfaceAddrs()
		if err != nil {
			return
		}
		has = slices.ContainsFunc(own, func(a net.Addr) bool {
			prefix, err := netip.ParsePrefix(a.String())
			return err == nil && prefix.Addr() == at.Unmap().WithZone("")
		})
	})
	return has
}

// verify checks the peer of a handshake. It rejects a peer that does not, or no longer, belong to
// the office, and takes note of a newer incarnation. The dialling side passes the member that it
// expects, and the accepting side passes "".
func (i *Identity) verify(c tls.ConnectionState, member string, usage x509.ExtKeyUsage) error {
	peer, presented, err := peerIn(c)
	if err != nil {
		return err
	}

	isDialling := member != ""
	if isDialling && peer.Role.Confined() {
		return fmt.Errorf("%s runs the web program or only edits, and cannot be a member", peer.Machine)
	}
	// A window may be dialled only for files, because displays pass films on to each other.
	if isDialling && peer.Window && c.NegotiatedProtocol != ProtocolFiles {
		return fmt.Errorf("a window of %s answers in place of its member", peer.Machine)
	}

	if err := i.verifyChain(presented, peer, member, usage); err != nil {
		return err
	}
	if i.Trusts != nil {
		if err := i.Trusts(peer); err != nil {
			return err
		}
	}

	// Spares may ask to keep an outdated peer from learning of this machine's incarnation. The
	// dialling side has not sent its certificates yet, so failing the handshake here achieves that.
	if isDialling && i.Spares != nil && i.isOutdated(peer) && i.Spares(peer) {
		return ErrOlderLife
	}
	return i.checkIncarnation(peer, presented)
}

// verifyChain checks that the office signed a peer's certificate. Expiry is ignored if the peer has
// this machine's key, or if i.Knows it.
func (i *Identity) verifyChain(presented []*x509.Certificate, p Peer, member string, usage x509.ExtKeyUsage) error {
	if len(presented) == 0 {
		return errors.New("the other side shows no certificate")
	}

	leaf := presented[0]
	options := x509.VerifyOptions{
		Roots:         i.proof.Load().pool(),
		Intermediates: x509.NewCertPool(),
		DNSName:       member,
		CurrentTime:   i.now(),
		KeyUsages:     []x509.ExtKeyUsage{usage},
	}
	for _, c := range presented[1:] {
		options.Intermediates.AddCert(c)
	}

	_, err := leaf.Verify(options)
	invalid, ok := errors.AsType[x509.CertificateInvalidError](err)
	isExpired := ok && invalid.Reason == x509.Expired
	if !isExpired {
		return err
	}

	isKnown := p.Key == i.Self().Key || (i.Knows != nil && i.Knows(p))
	if !isKnown {
		return err
	}
	return verifyAtAnyDate(presented, i.proof.Load().Roots, options)
}

func (i *Identity) now() time.Time {
	if i.Clock != nil {
		return i.Clock()
	}
	return time.Now()
}

// Ended reports whether the machine's own certificate has expired.
func (i *Identity) Ended() bool { return i.now().After(i.proof.Load().Pair.Leaf.NotAfter) }

// PeerOf returns the peer of a connection whose handshake is complete.
func PeerOf(c *tls.Conn) Peer {
	p, _, _ := peerIn(c.ConnectionState()) // already checked by verify
	return p
}

// peerIn returns the peer of a handshake, and the certificates that it has presented, without a window's pass.
func peerIn(c tls.ConnectionState) (p Peer, presented []*x509.Certificate, err error) {
	presented, window, err := joining.WithoutPass(c.PeerCertificates)
	if len(presented) == 0 {
		return p, nil, err
	}

	p = PeerWith(presented[0])
	p.Window = window
	p.Former = joining.FormerKey(presented[0].PublicKey, presented[1:]...)
	p.Incarnation, err = joining.IncarnationAmong(presented[1:])
	return p, presented, err
}

// PeerWith returns the peer that a certificate describes.
func PeerWith(c *x509.Certificate) Peer {
	p := Peer{
		Machine: machines.ID(c.Subject.CommonName),
		Serial:  c.SerialNumber.Text(16),
		Key:     KeyOf(c),
		Expires: c.NotAfter,
	}
	if len(c.Subject.OrganizationalUnit) == 1 {
		p.Role = machines.Role(c.Subject.OrganizationalUnit[0])
	}
	if len(c.Subject.Organization) == 1 {
		p.Office = c.Subject.Organization[0]
	}
	return p
}

// KeyOf returns the fingerprint of a certificate's public key: the hexadecimal SHA-256 of its
// SubjectPublicKeyInfo (RFC 5280).
func KeyOf(c *x509.Certificate) string {
	sum := sha256.Sum256(c.RawSubjectPublicKeyInfo)
	return hex.EncodeToString(sum[:])
}
