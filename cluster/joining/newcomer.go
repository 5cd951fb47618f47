package joining

import (
	"context"
	"crypto/ecdsa"
	"crypto/hmac"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"net"
	"slices"
	"time"
)

// Newcomer is a machine that joins an office or renews its certificate. It is the client side of
// the protocol in message.go, and [Reception] is the member's side. The newcomer's private key
// never leaves the machine.
//
// A method that fails for a reason that the user can act on returns a [*Refusal].
type Newcomer struct {
	Key       *ecdsa.PrivateKey
	Recipient string   // its public sealing key
	Addresses []string // where its member will listen; none for a machine that keeps no log
	Level     int      // the feature level of its program
	Version   string   // program version, for display
	Name      string   // what it wants to be called, in a roll-out

	Succession []byte // set if Key replaces the key that the office knows; see pass.go

	Replaces func()           // is called before Digits if the machine will take the place of another
	Digits   func(string)     // receives the six digits to compare
	Clock    func() time.Time // nil means time.Now

	// Dial connects to an address. If it is nil, TCP is used.
	Dial func(ctx context.Context, address string) (net.Conn, error)
}

// dialTimeout is how long one address may take to answer.
const dialTimeout = 5 * time.Second

// ByInvitation joins with a text or QR code. It tries the invitation's addresses, then others,
// until it reaches the office.
func (n Newcomer) ByInvitation(ctx context.Context, i Invitation, others ...string) (Credentials, error) {
	// The office decides whether an invitation has expired. This check only saves a hopeless
	// attempt, so it allows for a clock that is a day ahead.
	const maxClockSkew = 24 * time.Hour
	if i.Expired(n.now().Add(-maxClockSkew)) {
		return Credentials{}, Refuse(CodeExpired, "", nil)
	}

	trust := func(state tls.ConnectionState) error { return n.verifyPinned(state, i.Authority) }
	return n.tryAddresses(ctx, slices.Concat(i.Addresses, others), trust, func(c *tls.Conn) (Credentials, error) {
		req, err := n.newJoinRequest()
		if err != nil {
			return Credentials{}, err
		}
		req.Secret = i.Secret[:]
		req.Office = i.Office
		if _, err := send(c, kindInvitation, req); err != nil {
			return Credentials{}, err
		}

		creds, err := n.receiveCredentials(c)
		if err == nil && creds.Office != i.Office {
			err = Refuse(OtherOffice, creds.Office, nil)
		}
		return creds, err
	})
}

// ByCode joins with a short code, at the member that has made it or at a member that relays to it.
func (n Newcomer) ByCode(ctx context.Context, code ShortCode, addresses ...string) (Credentials, error) {
	// The office is not known yet. CPace proves that the peer of this connection knows the code.
	trust := func(tls.ConnectionState) error { return nil }
	return n.tryAddresses(ctx, addresses, trust, func(c *tls.Conn) (Credentials, error) { return n.joinByCode(c, code) })
}

func (n Newcomer) joinByCode(c *tls.Conn, code ShortCode) (Credentials, error) {
	bound, err := channelBinding(c)
	if err != nil {
		return Credentials{}, err
	}
	return n.prove(c, bound, code)
}

// errGuessCounted is the cause of a WrongCode that has cost one of the code's tries. No other address
// is tried then, since it would lead to the same code and cost another try.
var errGuessCounted = errors.New("the office has counted a wrong try")

// prove runs the newcomer's side of the short-code exchange, and returns the credentials. The
// exchange is CPace, in which each side sends a public value (its share), and both derive a key
// from the shares and the code. bound is the channel binding of c, a value known only to the two
// ends of this TLS connection, which keeps a stranger from relaying the exchange.
func (n Newcomer) prove(c net.Conn, bound []byte, code ShortCode) (Credentials, error) {
	req, err := n.newJoinRequest()
	if err != nil {
		return Credentials{}, err
	}

	// Exchange shares, and derive a key that is the same on both sides only if their codes are. The
	// request also has the hash of a nonce that is revealed later. The digits depend on that nonce,
	// so neither side can choose them.
	nonce := newNonce()
	req.Slot = code.Slot()
	req.Commit = commitment(nonce)
	exchange, err := newPake(code.secret(), channelID(bound), req.Commit)
	if err != nil {
		return Credentials{}, err
	}
	req.Share = exchange.Share
	sentBody, err := send(c, kindShortCode, req)
	if err != nil {
		return Credentials{}, err
	}
	var peerShare shareMessage
	receivedBody, err := receive(c, kindShare, &peerShare)
	if err != nil {
		return Credentials{}, err
	}
	key, err := exchange.finish(peerShare.Share,
		transcriptPart(exchange.Share, sentBody), transcriptPart(peerShare.Share, receivedBody))
	if err != nil {
		return Credentials{}, Refuse(Misunderstood, "", err)
	}

	// Each side proves that it has that key, the newcomer first.
	if _, err := send(c, kindProof, proofMessage{Tag: proofTag(key, newcomerSide), Nonce: nonce}); err != nil {
		return Credentials{}, err
	}
	var proof proofMessage
	_, err = receive(c, kindChecked, &proof)
	if err != nil && CodeOf(err) == WrongCode {
		return Credentials{}, Refuse(WrongCode, "", errGuessCounted)
	}
	if err != nil {
		return Credentials{}, err
	}
	if !hmac.Equal(proof.Tag, proofTag(key, memberSide)) {
		return Credentials{}, Refuse(OtherOffice, "", errors.New("it does not know the code"))
	}

	// A person at the member now compares the digits, and the member answers after that.
	if proof.Replaces && n.Replaces != nil {
		n.Replaces()
	}
	if n.Digits != nil {
		n.Digits(confirmationDigits(key, nonce, peerShare.Nonce))
	}
	return n.receiveCredentials(c)
}

// Renew obtains a new certificate for a registered machine, even if the current one has expired.
// authorities are the authority certificates that the machine trusts.
func (n Newcomer) Renew(ctx context.Context, authorities [][]byte, addresses ...string) (Credentials, error) {
	roots, _, err := pools(authorities)
	if err != nil {
		return Credentials{}, err
	}

	trust := func(state tls.ConnectionState) error {
		_, err := n.verify(state.PeerCertificates, roots)
		return err
	}
	return n.tryAddresses(ctx, addresses, trust, func(c *tls.Conn) (Credentials, error) {
		bound, err := channelBinding(c)
		if err != nil {
			return Credentials{}, err
		}

		req, err := n.newJoinRequest()
		if err != nil {
			return Credentials{}, err
		}
		req.Bound, err = signPossession(n.Key, bound, req.Request)
		if err != nil {
			return Credentials{}, err
		}

		if _, err := send(c, kindRenew, req); err != nil {
			return Credentials{}, err
		}
		return n.receiveCredentials(c)
	})
}

func (n Newcomer) newJoinRequest() (joinRequest, error) {
	request, err := newSigningRequest(n.Key)
	return joinRequest{
		Request:    request,
		Recipient:  n.Recipient,
		Addresses:  n.Addresses,
		Level:      n.Level,
		Version:    n.Version,
		Name:       n.Name,
		Now:        n.now().UTC(),
		Succession: n.Succession,
	}, err
}

// receiveCredentials waits for the credentials, and checks that they are valid for n.Key.
func (n Newcomer) receiveCredentials(c net.Conn) (Credentials, error) {
	var creds Credentials
	if _, err := receive(c, kindCredentials, &creds); err != nil {
		return Credentials{}, err
	}

	err := creds.check(&n.Key.PublicKey, n.now())
	switch {
	case isExpiredError(err):
		return Credentials{}, Refuse(ClockIsWrong, "", err)
	case err != nil:
		return Credentials{}, Refuse(Misunderstood, "", err)
	}
	return creds, nil
}

// isExpiredError reports whether err says that a certificate has expired or is not yet valid.
func isExpiredError(err error) bool {
	invalid, ok := errors.AsType[x509.CertificateInvalidError](err)
	return ok && invalid.Reason == x509.Expired
}

// tryAddresses connects to the first address that answers and passes trust, and runs the exchange
// talk there. If that fails, it goes on with the remaining addresses. A definite refusal by an
// office is final. If all addresses fail, the error is the first refusal other than NobodyThere, if
// there is one.
func (n Newcomer) tryAddresses(
	ctx context.Context, addresses []string, trust func(tls.ConnectionState) error, talk func(*tls.Conn) (Credentials, error),
) (Credentials, error) {
	dial := func(ctx context.Context, address string) (*tls.Conn, error) {
		return n.dialTLS(ctx, address, trust)
	}

	bestError := Refuse(NobodyThere, "", errors.New("no address is known"))

	// Each round removes the address that answered, or all addresses if none did, so the loop ends.
	for untried := slices.Clone(addresses); len(untried) > 0; {
		conn, at, failed := CallAny(ctx, func() []string { return untried }, dial)
		if conn == nil {
			untried = nil
		} else {
			creds, err := n.runExchange(ctx, conn, talk)
			if err == nil {
				return creds.reachedAt(at), nil
			}
			failed = []error{err}
			untried = slices.DeleteFunc(untried, func(a string) bool { return a == at })
		}

		// An error that is no refusal, such as a cancelled context, ends the attempt at once. So does a
		// wrong guess.
		for _, err := range failed {
			refusal, ok := errors.AsType[*Refusal](err)
			if !ok || errors.Is(err, errGuessCounted) {
				return Credentials{}, err
			}
			if bestError.Code == NobodyThere {
				bestError = refusal
			}
			switch refusal.Code {
			case NobodyThere, OtherOffice, Disconnected, OfficeBusy, Misunderstood, WrongCode, WrongKey, NoRecoveryKey:
				// Another address may lead to the right office or member.
			default:
				return Credentials{}, refusal
			}
		}
	}
	return Credentials{}, bestError
}

// dialTLS dials an address and authenticates the peer with trust.
func (n Newcomer) dialTLS(ctx context.Context, address string, trust func(tls.ConnectionState) error) (*tls.Conn, error) {
	ctx, cancel := context.WithTimeout(ctx, dialTimeout)
	defer cancel()
	raw, err := n.dial(ctx, address)
	if err != nil {
		return nil, Refuse(NobodyThere, address, err)
	}

	c := tls.Client(raw, &tls.Config{
		MinVersion: tls.VersionTLS13,
		NextProtos: []string{Protocol},
		// There is no server name to check; trust verifies the peer.
		InsecureSkipVerify: true,
		VerifyConnection:   trust,
	})
	err = c.HandshakeContext(ctx)
	if got := c.ConnectionState().NegotiatedProtocol; err == nil && got != Protocol {
		err = fmt.Errorf("it speaks %q", got)
	}
	if err == nil {
		return c, nil
	}

	raw.Close()
	if r, ok := errors.AsType[*Refusal](err); ok {
		return nil, r
	}
	return nil, Refuse(NobodyThere, address, err)
}

// runExchange runs talk on a connection, and closes the connection.
func (n Newcomer) runExchange(ctx context.Context, c *tls.Conn, talk func(*tls.Conn) (Credentials, error)) (Credentials, error) {
	hangUp := func() { c.NetConn().Close() }
	defer hangUp()
	defer context.AfterFunc(ctx, hangUp)()

	creds, err := talk(c)
	if cause := context.Cause(ctx); cause != nil && err != nil {
		return Credentials{}, cause
	}
	return creds, err
}

func (n Newcomer) dial(ctx context.Context, address string) (net.Conn, error) {
	if n.Dial != nil {
		return n.Dial(ctx, address)
	}
	return (&net.Dialer{}).DialContext(ctx, "tcp", address)
}

// verifyPinned checks that the peer was certified by the authority whose key hash is in the invitation.
func (n Newcomer) verifyPinned(state tls.ConnectionState, authority [32]byte) error {
	roots := x509.NewCertPool()
	found := false
	for _, c := range state.PeerCertificates {
		if KeyHash(c) == authority && c.IsCA {
			roots.AddCert(c)
			found = true
		}
	}

	if !found {
		return Refuse(OtherOffice, "", errors.New("its authority has another key"))
	}
	_, err := n.verify(state.PeerCertificates, roots)
	return err
}

// The roles of machines that must not learn an invitation by posing as a member.
const (
	webRole    = "web"    // faces the internet
	editorRole = "editor" // only edits content
)

// verify checks that a peer's chain leads to one of roots, and that its role may be a member's. It
// returns the peer's certificate.
func (n Newcomer) verify(chain []*x509.Certificate, roots *x509.CertPool) (*x509.Certificate, error) {
	if len(chain) == 0 {
		return nil, Refuse(OtherOffice, "", errors.New("it shows no certificate"))
	}
	if slices.Contains(chain[0].Subject.OrganizationalUnit, webRole) {
		return nil, Refuse(OtherOffice, "", errors.New("it is the web program, which admits nobody"))
	}
	if slices.Contains(chain[0].Subject.OrganizationalUnit, editorRole) {
		return nil, Refuse(OtherOffice, "", errors.New("it is an editor's computer, which admits nobody"))
	}

	others := x509.NewCertPool()
	for _, c := range chain[1:] {
		others.AddCert(c)
	}

	_, err := chain[0].Verify(x509.VerifyOptions{Roots: roots, Intermediates: others, CurrentTime: n.now()})
	if isExpiredError(err) {
		return nil, Refuse(ClockIsWrong, "", err)
	}
	if err != nil {
		return nil, Refuse(OtherOffice, "", err)
	}
	return chain[0], nil
}

func (n Newcomer) now() time.Time {
	if n.Clock != nil {
		return n.Clock()
	}
	return time.Now()
}
