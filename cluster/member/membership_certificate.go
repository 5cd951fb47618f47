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

// How often a member checks whether its certificate needs renewal, and the timeout of one attempt.
const (
	identityEvery = 3 * time.Second
	renewFor      = 30 * time.Second
	// settleFor is how old an authority must be before machines renew with it. A certificate must
	// be newer than its authority, and its times are whole seconds.
	settleFor = 2 * time.Second
)

// serveNewcomer hands a newcomer's connection to the reception.
func (m *Member) serveNewcomer(c *tls.Conn) { m.reception.Serve(m.life, c) }

// chain returns this member's certificate followed by the authorities, which a newcomer does not
// have yet.
func (m *Member) chain() (tls.Certificate, error) {
	own := m.cfg.Identity.Proof().Pair
	authorities := m.authorities()
	if len(authorities) == 0 {
		return own, nil
	}
	chain, err := joining.Chain(own.Certificate[0], authorities)
	return tls.Certificate{Certificate: chain, PrivateKey: own.PrivateKey}, err
}

// keepIdentity keeps the trusted roots in step with the register and renews this member's
// certificate before it expires.
func (m *Member) keepIdentity(ctx context.Context) {
	if m.cfg.Keep == nil {
		return
	}
	if leaf := m.cfg.Identity.Proof().Pair.Leaf; m.cfg.Identity.Ended() {
		m.cfg.Log.Warn("the certificate of this machine has ended; it is renewed as soon as most machines of the office are on",
			"machine", m.cfg.ID, "ended", leaf.NotAfter)
	}
	chance := anyFraction()
	var called []joining.Address // as stored in the credentials
	for {
		changed := m.directory.changed()
		if m.registerHasIssuer() {
			m.trustRegister()
			called = m.keepAddresses(called)
		}
		if err := m.updateIncarnationProof(); err != nil {
			m.cfg.Log.Error("the proof of the office's present life cannot be used", "error", err)
		}
		if m.current() && m.officeCanSign() && m.mustRenew(chance) {
			m.renew(ctx)
			chance = anyFraction()
		}
		select {
		case <-ctx.Done():
			return
		case <-changed:
		case <-time.After(identityEvery):
		}
	}
}

// anyFraction returns a random number in [0, 1).
func anyFraction() float64 {
	var b [8]byte
	_, _ = rand.Read(b[:]) // never fails since Go 1.24
	return float64(binary.BigEndian.Uint64(b[:])>>11) / (1 << 53)
}

// registerHasIssuer reports whether the register lists the authority of this member's certificate.
// It may not while an old part of the log is replayed.
func (m *Member) registerHasIssuer() bool {
	return slices.ContainsFunc(m.authorities(), func(der []byte) bool { return m.signedBy(machines.Authority{Certificate: der}) })
}

// officeCanSign reports whether the office's key is in the log, and not only in office.key.
func (m *Member) officeCanSign() (can bool) {
	m.machine.withState(func(s *office.State) { can = len(s.Machines.SealedKey()) > 0 })
	return can
}

// trustRegister adopts the register's current authorities as trusted roots.
func (m *Member) trustRegister() {
	authorities := m.authorities()
	roots, err := joining.Roots(authorities)
	now := m.cfg.Identity.Proof()
	if err != nil || len(roots) == 0 || slices.EqualFunc(roots, now.Roots, (*x509.Certificate).Equal) {
		return
	}
	m.installCredentials(now.Pair.Certificate[0], authorities)
}

// keepAddresses copies the members' addresses from the register into the credentials, which are
// all that a machine has if it loses its store.
func (m *Member) keepAddresses(kept []joining.Address) []joining.Address {
	now := m.callable()
	if _, known := m.directory.machine(m.cfg.ID); !known || slices.Equal(now, kept) {
		return kept
	}
	m.installCredentials(m.cfg.Identity.Proof().Pair.Certificate[0], m.authorities())
	return now
}

// mustRenew reports whether the certificate is old enough to renew, or was signed by a superseded
// authority.
func (m *Member) mustRenew(chance float64) bool {
	p := m.cfg.Identity.Proof()
	if len(p.Roots) == 0 {
		return false
	}
	if p.Pair.Leaf.CheckSignatureFrom(p.Roots[len(p.Roots)-1]) != nil {
		return m.cfg.Clock().After(m.newestSince().Add(settleFor))
	}
	// Office time must agree: a clock that is years ahead would issue a certificate that is not valid yet.
	due := joining.RenewAt(p.Pair.Leaf, chance)
	return m.cfg.Clock().After(due) && m.stamp().Time().After(due)
}

// newestSince returns when the newest authority was introduced.
func (m *Member) newestSince() (at time.Time) {
	m.machine.withState(func(s *office.State) {
		if n := len(s.Machines.Authorities); n > 0 {
			at = s.Machines.Authorities[n-1].Since.Time()
		}
	})
	return at
}

// renew obtains a new certificate from a member that holds the office's key, possibly this one.
func (m *Member) renew(ctx context.Context) {
	ctx, cancel := context.WithTimeout(ctx, renewFor)
	defer cancel()
	key, ok := m.cfg.Identity.Proof().Pair.PrivateKey.(*ecdsa.PrivateKey)
	if !ok {
		return
	}
	p, err := m.askRenewal(ctx, key)
	if err != nil {
		m.cfg.Log.Warn("the certificate was not renewed, and is asked for again", "error", err)
		return
	}
	m.installCredentials(p.Certificate, p.Authorities)
	m.cfg.Log.Info("the certificate was renewed", "machine", m.cfg.ID)
}

// askRenewal requests a certificate over the network, like a machine that was off for a long time.
// If all the office's certificates have expired, no answer could be verified, so a holder of the
// office's key first renews its own locally.
func (m *Member) askRenewal(ctx context.Context, key *ecdsa.PrivateKey) (joining.Papers, error) {
	if m.cfg.Identity.Ended() {
		p, err := host{m}.Renew(ctx, joining.Applicant{Machine: m.cfg.ID, Key: &key.PublicKey})
		if !errors.Is(err, errNoKey) {
			return p, err
		}
	}
	n := joining.Newcomer{Key: key, Level: office.Level, Clock: m.cfg.Clock, Dial: m.dialAny}
	var addresses []string
	for _, a := range m.callable() {
		addresses = append(addresses, a.Address)
	}
	return n.Renew(ctx, m.authorities(), addresses...)
}

func (m *Member) dialAny(ctx context.Context, address string) (net.Conn, error) {
	return m.cfg.Identity.Via().Dial(ctx, address)
}

// installCredentials stores a certificate and authorities and starts to use them.
func (m *Member) installCredentials(certificate []byte, authorities [][]byte) {
	entry, known := m.directory.machine(m.cfg.ID)
	p := joining.Papers{
		Office: m.office(), Machine: m.cfg.ID, Role: string(entry.Role), Name: entry.Name, Keeps: entry.Keeps,
		Certificate: certificate, Authorities: authorities, Members: m.callable(),
	}
	_, err := joining.Certificates(authorities)
	if err == nil && !known {
		err = errors.New("the register does not know this machine")
	}
	if err == nil {
		err = m.cfg.Keep(p)
	}
	if err == nil {
		err = m.cfg.Identity.Install(p)
	}
	if err != nil {
		m.cfg.Log.Error("the new papers of this machine cannot be used", "error", err)
	}
}

// authorityDuties returns the commands that re-encrypt the office's key to the entitled machines
// and drop an old authority once it is unused.
func (m *Member) authorityDuties(s *machines.State) []office.Command {
	if len(s.Authorities) == 0 {
		return nil
	}
	newest := s.Authorities[len(s.Authorities)-1]
	if made := m.madeAuthority.Load(); made != nil && m.keyOverwritten(*made, s) {
		return []office.Command{machines.SealAuthority{Sealed: made.Sealed}}
	}
	var due []office.Command
	if to := entitled(s); !slices.Equal(joining.SealedTo(newest.Sealed), to) {
		if sealed, err := m.reseal(s, to); err == nil {
			due = append(due, machines.SealAuthority{Sealed: sealed})
		}
	}
	if oldest := s.Authorities[0]; len(s.Authorities) > 1 && renewedSince(s, newest.Since) && !m.signedBy(oldest) {
		due = append(due, machines.DropAuthority{Certificate: oldest.Certificate})
	}
	return due
}

// keyOverwritten reports whether the newest authority is the given one but holds the previous key.
// SealAuthority names no authority, so one that was in flight during a change has that effect.
func (m *Member) keyOverwritten(made machines.Authority, s *machines.State) bool {
	last := len(s.Authorities) - 1
	if last < 1 || !bytes.Equal(s.Authorities[last].Certificate, made.Certificate) {
		return false
	}
	previous, err := x509.ParseCertificates(s.Authorities[last-1].Certificate)
	if err == nil {
		_, err = joining.OpenAuthority(s.SealedKey(), m.cfg.Sealing, previous)
	}
	return err == nil
}

// entitled returns the recipients of the office's key: trusted machines that store the log, and
// the recovery key.
func entitled(s *machines.State) []string {
	var to []string
	for _, m := range s.Present() {
		if m.SharesSecrets() {
			to = append(to, m.Recipient)
		}
	}
	if s.Recovery != "" {
		to = append(to, s.Recovery)
	}
	return to
}

// reseal encrypts the office's key to new recipients. A key that is not in the log yet is taken
// from office.key.
func (m *Member) reseal(s *machines.State, to []string) ([]byte, error) {
	if len(s.SealedKey()) == 0 {
		a := m.cfg.Authority
		if a == nil || !m.cfg.Identity.Self().Role.Trusted() || !bytes.Equal(a.Certificate.Raw, s.Authorities[0].Certificate) {
			return nil, errNoKey
		}
		return a.SealKey(to...)
	}
	var all [][]byte
	for _, a := range s.Authorities {
		all = append(all, a.Certificate)
	}
	certs, err := joining.Certificates(all)
	if err != nil {
		return nil, err
	}
	a, err := joining.OpenAuthority(s.SealedKey(), m.cfg.Sealing, certs)
	if err != nil {
		return nil, err
	}
	return a.SealKey(to...)
}

// renewedSince reports whether every machine's certificate was issued at or after the given time.
func renewedSince(s *machines.State, at queue.Moment) bool {
	for _, m := range s.Present() {
		if m.Expires.Time().Add(-joining.MachineFor).Before(at.Time()) {
			return false
		}
	}
	return true
}

func (m *Member) signedBy(a machines.Authority) bool {
	certs, err := x509.ParseCertificates(a.Certificate)
	leaf := m.cfg.Identity.Proof().Pair.Leaf
	return err == nil && len(certs) > 0 && leaf.CheckSignatureFrom(certs[0]) == nil
}

// checkAuthorityChange refuses a change that would leave the office unrecoverable or could cut a
// machine off. version is that of this program.
func checkAuthorityChange(s *machines.State, version string) error {
	manual := func(m machines.Machine) bool { return m.Expires == 0 }
	otherVersion := func(m machines.Machine) bool { return m.Keeps && m.Version != version }
	switch all := s.Present(); {
	case s.Recovery == "":
		return &cluster.RefusedError{Code: cluster.NoRecoveryKey}
	case slices.ContainsFunc(all, manual) && slices.ContainsFunc(all, otherVersion):
		return &cluster.RefusedError{Code: cluster.ManualCertificates}
	}
	return nil
}

// ChangeAuthority makes a new authority for the office, signed by the present
// one. The machines then renew one after another, and the old one is dropped
// when all have.
func (m *Member) ChangeAuthority(ctx context.Context) error {
	var refusal error
	m.machine.withState(func(s *office.State) { refusal = checkAuthorityChange(&s.Machines, m.cfg.Version) })
	if refusal != nil {
		return refusal
	}
	old, err := m.authority()
	if err != nil {
		return err
	}
	next, cross, err := old.Succeed(m.cfg.Clock())
	if err != nil {
		return err
	}
	life, err := next.Confirm(m.cfg.Identity.Incarnation())
	if err != nil {
		return err
	}
	var to []string
	m.machine.withState(func(s *office.State) { to = entitled(&s.Machines) })
	sealed, err := next.SealKey(to...)
	if err != nil {
		return err
	}
	made := machines.Authority{Certificate: slices.Concat(next.Certificate.Raw, cross.Raw), Sealed: sealed}
	m.madeAuthority.Store(&made)
	answer, err := m.submitWithRetry(ctx, machines.ChangeAuthority{Authority: made, Proof: life.Proof()})
	if err == nil && answer.Refusal != nil {
		return answer.Refusal
	}
	return err
}
