package member

import (
	"bytes"
	"context"
	"crypto/ecdsa"
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"encoding/binary"
	"errors"
	"net"
	"slices"
	"time"

	"okienko/cluster"
	"okienko/cluster/joining"
	"okienko/office"
	"okienko/office/machines"
	"okienko/office/queue"
)

// Each machine proves who it is with a certificate from the office's authority. A member renews its
// own certificate as it ages, and whenever the authority is replaced. Its stored credentials
// (joining.Credentials) also list the authorities and the members' addresses, which it keeps up to date.

const (
	identityInterval = 3 * time.Second  // how often a member checks whether its certificate needs renewal
	renewTimeout     = 30 * time.Second // the timeout of one attempt

	// minAuthorityAge is how old an authority must be before machines renew with it. A certificate must
	// be newer than its authority, and its times are whole seconds.
	minAuthorityAge = 2 * time.Second
)

// serveNewcomer hands a newcomer's connection to the reception.
func (m *Member) serveNewcomer(c *tls.Conn) { m.reception.Serve(m.ctx, c) }

// certificateChain returns this member's certificate followed by the authorities, which a newcomer does not
// have yet.
func (m *Member) certificateChain() (tls.Certificate, error) {
	own := m.cfg.Identity.Proof().Pair
	authorities := m.fsm.authorities()
	if len(authorities) == 0 {
		return own, nil
	}
	chain, err := joining.Chain(own.Certificate[0], authorities)
	return tls.Certificate{Certificate: chain, PrivateKey: own.PrivateKey}, err
}

// maintainIdentity keeps the trusted roots in step with the register and renews this member's
// certificate before it expires.
func (m *Member) maintainIdentity(ctx context.Context) {
	if m.cfg.Keep == nil {
		return
	}

	leaf := m.cfg.Identity.Proof().Pair.Leaf
	if m.cfg.Identity.Ended() {
		m.cfg.Log.Warn("the certificate of this machine has ended; it is renewed as soon as most machines of the office are on",
			"machine", m.cfg.ID, "ended", leaf.NotAfter)
	}
	jitter := randomFraction()           // so that the machines do not all renew at once
	var savedAddresses []joining.Address // as stored in the credentials
	for {
		changed := m.directory.Changed()
		if m.registerHasIssuer() {
			m.trustRegister()
			savedAddresses = m.saveAddresses(savedAddresses)
		}

		if err := m.updateIncarnationProof(); err != nil {
			m.cfg.Log.Error("the proof of the office's present life cannot be used", "error", err)
		}

		if m.isCurrent() && m.fsm.officeCanSign() && m.mustRenew(jitter) {
			m.renew(ctx)
			jitter = randomFraction()
		}
		m.maintainKeys(ctx)

		select {
		case <-ctx.Done():
			return
		case <-changed:
		case <-time.After(identityInterval):
		}
	}
}

// randomFraction returns a random number in [0, 1).
func randomFraction() float64 {
	var b [8]byte
	_, _ = rand.Read(b[:])  // never fails since Go 1.24
	const mantissaBits = 53 // of a float64
	return float64(binary.BigEndian.Uint64(b[:])>>(64-mantissaBits)) / (1 << mantissaBits)
}

// registerHasIssuer reports whether the register lists the authority of this member's certificate.
// It may not while an old part of the log is replayed.
func (m *Member) registerHasIssuer() bool {
	return slices.ContainsFunc(m.fsm.authorities(), func(der []byte) bool {
		return m.signedBy(machines.Authority{Certificate: der})
	})
}

// trustRegister adopts the register's current authorities as trusted roots.
func (m *Member) trustRegister() {
	authorities := m.fsm.authorities()
	roots, err := joining.Roots(authorities)
	proof := m.cfg.Identity.Proof()
	if err != nil || len(roots) == 0 || slices.EqualFunc(roots, proof.Roots, (*x509.Certificate).Equal) {
		return
	}
	m.installCredentials(proof.Pair.Certificate[0], authorities)
}

// saveAddresses copies the members' addresses from the register into the credentials, which are all
// that a machine has if it loses its store. saved is the result of the previous call.
func (m *Member) saveAddresses(saved []joining.Address) []joining.Address {
	addresses := m.memberAddresses()
	if _, known := m.directory.Machine(m.cfg.ID); !known || slices.Equal(addresses, saved) {
		return saved
	}
	m.installCredentials(m.cfg.Identity.Proof().Pair.Certificate[0], m.fsm.authorities())
	return addresses
}

// certificateEnd returns when a machine's certificate stops working: at its own end, or at that of its authority.
func certificateEnd(p cluster.Proof) queue.Moment {
	end := queue.At(p.Pair.Leaf.NotAfter)
	for _, root := range p.Roots {
		if bytes.Equal(root.RawSubject, p.Pair.Leaf.RawIssuer) {
			end = min(end, queue.At(root.NotAfter))
		}
	}
	return end
}

// mustRenew reports whether the certificate is old enough to renew, or was signed by a superseded
// authority.
func (m *Member) mustRenew(jitter float64) bool {
	proof := m.cfg.Identity.Proof()
	if len(proof.Roots) == 0 {
		return false
	}

	newestRoot := proof.Roots[len(proof.Roots)-1]
	if proof.Pair.Leaf.CheckSignatureFrom(newestRoot) != nil {
		return m.cfg.Clock().After(m.fsm.newestAuthoritySince().Add(minAuthorityAge))
	}

	// Office time must agree: a clock that is years ahead would issue a certificate that is not valid yet.
	due := joining.RenewAt(proof.Pair.Leaf, jitter)
	return m.cfg.Clock().After(due) && m.nextTimestamp().Time().After(due)
}

// renew obtains a new certificate from a member that holds the office's key, possibly this one.
func (m *Member) renew(ctx context.Context) {
	ctx, cancel := context.WithTimeout(ctx, renewTimeout)
	defer cancel()

	key, ok := m.cfg.Identity.Proof().Pair.PrivateKey.(*ecdsa.PrivateKey)
	if !ok {
		return
	}

	creds, err := m.askRenewal(ctx, key)
	if err != nil {
		m.cfg.Log.Warn("the certificate was not renewed, and is asked for again", "error", err)
		return
	}
	m.installCredentials(creds.Certificate, creds.Authorities)
	m.cfg.Log.Info("the certificate was renewed", "machine", m.cfg.ID)
}

// askRenewal requests a certificate over the network, like a machine that was off for a long time.
// If all the office's certificates have expired, no answer could be verified, so a holder of the
// office's key first renews its own locally.
func (m *Member) askRenewal(ctx context.Context, key *ecdsa.PrivateKey) (joining.Credentials, error) {
	if m.cfg.Identity.Ended() {
		creds, err := joiningHost{m}.Renew(ctx, joining.Applicant{Machine: m.cfg.ID, Key: &key.PublicKey})
		if !errors.Is(err, errNoKey) {
			return creds, err
		}
	}
	return m.askRenewalAs(ctx, joining.Newcomer{Key: key, Succession: m.cfg.Identity.Succession()})
}

// askRenewalAs asks the members for a certificate for the newcomer's key, over the joining
// protocol.
func (m *Member) askRenewalAs(ctx context.Context, newcomer joining.Newcomer) (joining.Credentials, error) {
	newcomer.Level = office.Level
	newcomer.Clock = m.cfg.Clock
	newcomer.Dial = m.dialAny

	var addresses []string
	for _, a := range m.memberAddresses() {
		addresses = append(addresses, a.Address)
	}
	return newcomer.Renew(ctx, m.fsm.authorities(), addresses...)
}

func (m *Member) dialAny(ctx context.Context, address string) (net.Conn, error) {
	return m.cfg.Identity.Via().Dial(ctx, address)
}

// installCredentials stores a certificate and authorities and starts to use them. It only logs a
// failure.
func (m *Member) installCredentials(certificate []byte, authorities [][]byte) {
	entry, known := m.directory.Machine(m.cfg.ID)
	creds := joining.Credentials{
		Office:      m.fsm.officeID(),
		Machine:     m.cfg.ID,
		Role:        string(entry.Role),
		Name:        entry.Name,
		Keeps:       entry.Keeps,
		Certificate: certificate,
		Authorities: authorities,
		Members:     m.memberAddresses(),
	}

	_, err := joining.Certificates(authorities)
	if err == nil && !known {
		err = errors.New("the register does not know this machine")
	}
	if err == nil {
		err = m.cfg.Keep(creds)
	}
	if err == nil {
		err = m.cfg.Identity.Install(creds)
	}
	if err != nil {
		m.cfg.Log.Error("the new papers of this machine cannot be used", "error", err)
	}
}
