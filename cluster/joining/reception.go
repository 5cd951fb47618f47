package joining

import (
	"context"
	"crypto/ecdsa"
	"crypto/hmac"
	"crypto/rand"
	"crypto/sha256"
	"crypto/tls"
	"crypto/x509"
	"encoding/json"
	"errors"
	"fmt"
	"net"
	"strings"
	"sync"
	"time"
)

// Applicant describes a newcomer that asks for credentials. The fields from Name on are its own
// claims; see [Newcomer].
type Applicant struct {
	Machine   string // derived from the key
	Key       *ecdsa.PublicKey
	Former    string // the fingerprint of a key that has named Key its successor
	Name      string
	Recipient string
	Addresses []string
	Level     int
	Version   string
}

// Host makes a Reception's decisions, based on the office's log. An error that is not a [*Refusal]
// reaches the newcomer as [OfficeBusy].
type Host interface {
	// Admit consumes an invitation and returns credentials. secretHash is the hash of its secret,
	// or empty if its short code was verified and confirmed. The machine that used the invitation
	// may repeat the request.
	Admit(ctx context.Context, a Applicant, invitation, secretHash string) (Credentials, error)

	// Renew returns new credentials for a machine registered with this key.
	Renew(ctx context.Context, a Applicant) (Credentials, error)

	// CountTry records an attempt with a wrong code.
	CountTry(ctx context.Context, invitation string) error
}

// Waiting is a newcomer that awaits a person's confirmation.
type Waiting struct {
	Machine string
	Address string // its remote address
	Digits  string // the other screen must show the same
}

// Offer is a short code that a member is showing for an invitation.
type Offer struct {
	Invitation string // the ID of the invitation
	Code       ShortCode
	Expires    time.Time
	Replaces   bool // the newcomer takes the place of another machine

	// Confirm asks a person whether the digits are the same. It may take minutes.
	Confirm func(ctx context.Context, w Waiting) (yes bool)
}

// Reception serves newcomers on a member's port. It is the member's side of the protocol in
// message.go, and [Newcomer] is the other side. Only Host must be set.
//
// Short codes exist only in the Reception's memory: in the log, anybody with a copy could find a
// code by trying.
type Reception struct {
	Host   Host
	Relays Relays           // nil means that only this member's own codes are accepted
	Clock  func() time.Time // nil means time.Now

	mu          sync.Mutex        // guards what follows
	offers      map[string]*offer // by the slot of the code
	connections int               // the newcomers being served
}

// offer is an Offer with the record of the attempts to use it.
type offer struct {
	Offer

	mu        sync.Mutex // guards what follows
	triesLeft int
	taken     bool // a newcomer has proved that it knows the code
}

// newcomerConn is the connection on which a newcomer's messages arrive, directly or through another member.
type newcomerConn struct {
	net.Conn
	binding []byte // the channel binding of the newcomer's own connection
	address string // the newcomer's address
}

// Limits of a Reception. Genuine newcomers are few.
const (
	maxConnections = 16
	maxOffers      = 8
	confirmTimeout = 10 * time.Minute // long enough to choose a printer at the new machine and walk back
	decideTimeout  = 20 * time.Second // for one decision of the Host
)

// Accepting returns the TLS configuration for newcomers, which have no certificate. The member
// presents its own, followed by the authorities.
func Accepting(own tls.Certificate) *tls.Config {
	return &tls.Config{
		MinVersion: tls.VersionTLS13, Certificates: []tls.Certificate{own}, NextProtos: []string{Protocol},
		SessionTicketsDisabled: true,
	}
}

// Show creates a short code for an invitation, with confirm as its [Offer.Confirm]. The code is
// valid until it expires, is used or is withdrawn.
func (r *Reception) Show(invitation string, confirm func(context.Context, Waiting) bool) (Offer, error) {
	return r.ShowOffer(Offer{Invitation: invitation, Confirm: confirm})
}

// ShowOffer is like Show, for an offer that lacks only its Code and Expires.
func (r *Reception) ShowOffer(shown Offer) (Offer, error) {
	ownPrefix := ""
	if r.Relays != nil {
		ownPrefix = string(symbols[r.Relays.Number()%len(symbols)])
	}

	r.mu.Lock()
	defer r.mu.Unlock()

	r.dropExpired()
	if len(r.offers) >= maxOffers {
		r.withdrawOldest()
	}

	// A code's slot is its first two symbols, which the newcomer sends openly to say which code it
	// means. Draw codes until one has a free slot that belongs to this member.
	for {
		code, err := NewShortCode(rand.Reader)
		if err != nil {
			return Offer{}, err
		}
		if r.offers[code.Slot()] != nil || !strings.HasPrefix(code.Slot(), ownPrefix) {
			continue
		}

		shown.Code = code
		shown.Expires = r.now().Add(ShortCodeFor)
		o := &offer{triesLeft: ShortCodeTries, Offer: shown}
		if r.offers == nil {
			r.offers = make(map[string]*offer)
		}
		r.offers[code.Slot()] = o
		return o.Offer, nil
	}
}

// Withdraw invalidates a short code.
func (r *Reception) Withdraw(c ShortCode) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if o := r.offers[c.Slot()]; o != nil && o.Code == c {
		delete(r.offers, c.Slot())
	}
}

// withdrawOldest makes room for a new code. The oldest code has most likely been used, or left on a
// closed page. The caller holds mu.
func (r *Reception) withdrawOldest() {
	var oldest *offer
	for _, o := range r.offers {
		if oldest == nil || o.Expires.Before(oldest.Expires) {
			oldest = o
		}
	}
	delete(r.offers, oldest.Code.Slot())
}

// dropExpired drops codes that expired long ago. Recently expired codes stay, to be reported as
// expired. The caller holds mu.
func (r *Reception) dropExpired() {
	for slot, o := range r.offers {
		if r.now().After(o.Expires.Add(ShortCodeFor)) {
			delete(r.offers, slot)
		}
	}
}

// findOffer returns the offer whose code has the given slot, or nil.
func (r *Reception) findOffer(slot string) *offer {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.offers[slot]
}

// hasValidOffer reports whether this member has a code with the given slot that has not expired.
func (r *Reception) hasValidOffer(slot string) bool {
	o := r.findOffer(slot)
	return o != nil && !r.now().After(o.Expires)
}

// Serve handles one newcomer and closes the connection.
func (r *Reception) Serve(ctx context.Context, c *tls.Conn) { r.serve(ctx, c, r.handleRequest) }

// serve runs an exchange with handle, sends its last message or its refusal, and closes the connection.
func (r *Reception) serve(ctx context.Context, c *tls.Conn, handle func(context.Context, *tls.Conn) (kind, any, error)) {
	defer c.NetConn().Close()
	defer context.AfterFunc(ctx, func() { c.NetConn().Close() })()

	if !r.enter() {
		r.refuse(c, Refuse(OfficeBusy, "", nil))
		return
	}
	defer r.leave()

	k, answer, err := handle(ctx, c)
	if err != nil {
		r.refuse(c, err)
		return
	}
	_, _ = send(c, k, answer) // if lost, the newcomer asks again
	_ = c.CloseWrite()
}

// enter counts a new connection, unless there are too many. leave undoes it.
func (r *Reception) enter() bool {
	r.mu.Lock()
	defer r.mu.Unlock()

	if r.connections >= maxConnections {
		return false
	}
	r.connections++
	return true
}

func (r *Reception) leave() {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.connections--
}

// refuse sends a refusal. The underlying error is withheld from the untrusted peer.
func (r *Reception) refuse(c *tls.Conn, err error) {
	why, ok := errors.AsType[*Refusal](err)
	if !ok {
		why = Refuse(OfficeBusy, "", err)
	}
	_, _ = send(c, kindRefused, refusalMessage{Code: why.Code, What: why.What})
	_ = c.CloseWrite()
}

// handleRequest reads a newcomer's request and runs the exchange for it. It returns the kind and
// the body of the last message, which the caller sends.
func (r *Reception) handleRequest(ctx context.Context, c *tls.Conn) (_ kind, answer any, _ error) {
	k, body, err := read(c)
	if err != nil {
		return 0, nil, err
	}

	var req joinRequest
	if err := json.Unmarshal(body, &req); err != nil {
		return 0, nil, Refuse(Misunderstood, "", err)
	}

	if k == kindRecoveryKey {
		answer, err = r.serveByKey(req)
		return kindRegister, answer, err
	}

	binding, err := channelBinding(c)
	if err != nil {
		return 0, nil, err
	}
	from := newcomerConn{Conn: c, binding: binding, address: c.RemoteAddr().String()}

	if k == kindShortCode && r.Relays != nil && !r.hasValidOffer(req.Slot) {
		maker := r.findMaker(ctx, relayedRequest{Request: body, Binding: from.binding, Address: from.address})
		if maker.err == nil {
			return relayExchange(ctx, c, maker)
		}
		if CodeOf(maker.err) != WrongCode { // otherwise it may be an expired code of this member
			return 0, nil, maker.err
		}
	}

	answer, err = r.certify(ctx, from, k, req, body)
	return kindCredentials, answer, err
}

// certify handles the requests that end with credentials. k is the kind of the request, and body is
// req exactly as it was received, which the short-code exchange includes in its key.
func (r *Reception) certify(ctx context.Context, c newcomerConn, k kind, req joinRequest, body []byte) (Credentials, error) {
	a, err := req.applicant()
	if err != nil {
		return Credentials{}, Refuse(Misunderstood, "", err)
	}

	switch k {
	case kindInvitation:
		return r.serveInvited(ctx, req, a)
	case kindShortCode:
		return r.serveShortCode(ctx, c, req, a, body)
	case kindRenew:
		return r.serveRenewal(ctx, c, req, a)
	}
	return Credentials{}, Refuse(Misunderstood, "", fmt.Errorf("message %d", k))
}

// applicant verifies the signing request, and returns the newcomer that req describes.
func (req joinRequest) applicant() (Applicant, error) {
	key, err := readSigningRequest(req.Request)
	if err != nil {
		return Applicant{}, err
	}

	id, err := MachineID(key)
	succession, _ := x509.ParseCertificates(req.Succession) // an unreadable one proves nothing
	return Applicant{
		Former:    FormerKey(key, succession...),
		Machine:   id,
		Name:      req.Name,
		Key:       key,
		Recipient: req.Recipient,
		Addresses: req.Addresses,
		Level:     req.Level,
		Version:   req.Version,
	}, err
}

// checkClock refuses a newcomer whose clock is so wrong that a new certificate would look invalid to it. Admitting
// it would use up the code, and register a machine that never starts.
func (r *Reception) checkClock(req joinRequest) error {
	// A new certificate is valid from backdateBy before now until MachineFor after now.
	ahead := req.Now.Sub(r.now())
	if ahead < -backdateBy || ahead > MachineFor {
		return Refuse(ClockIsWrong, "", nil)
	}
	return nil
}

// serveInvited admits a newcomer that has sent the secret of an invitation.
func (r *Reception) serveInvited(ctx context.Context, req joinRequest, a Applicant) (Credentials, error) {
	var i Invitation
	if len(req.Secret) != len(i.Secret) {
		return Credentials{}, Refuse(Misunderstood, "", errors.New("the secret has another length"))
	}
	copy(i.Secret[:], req.Secret)

	if err := r.checkClock(req); err != nil {
		return Credentials{}, err
	}

	ctx, cancel := context.WithTimeout(ctx, decideTimeout)
	defer cancel()
	return r.Host.Admit(ctx, a, i.ID(), i.Hash())
}

// serveRenewal renews the certificate of a machine that proves, for this connection, that it has
// its key.
func (r *Reception) serveRenewal(ctx context.Context, c newcomerConn, req joinRequest, a Applicant) (Credentials, error) {
	if !verifyPossession(a.Key, c.binding, req.Request, req.Bound) {
		return Credentials{}, Refuse(UnknownHere, "", errors.New("the key is not in its hands"))
	}

	ctx, cancel := context.WithTimeout(ctx, decideTimeout)
	defer cancel()
	return r.Host.Renew(ctx, a)
}

// serveShortCode runs the member's side of the short-code exchange. Both sides prove that they know
// the code without sending it. Both then show the same six digits, and the newcomer is admitted if
// a person at this member confirms that.
func (r *Reception) serveShortCode(ctx context.Context, c newcomerConn, req joinRequest, a Applicant, requestBody []byte) (Credentials, error) {
	o := r.findOffer(req.Slot)
	switch {
	case o == nil:
		return Credentials{}, Refuse(WrongCode, "", nil)
	case r.now().After(o.Expires):
		return Credentials{}, Refuse(CodeExpired, "", nil)
	case len(req.Commit) != sha256.Size:
		return Credentials{}, Refuse(Misunderstood, "", errors.New("the commitment has another length"))
	}

	if err := r.checkClock(req); err != nil {
		return Credentials{}, err
	}

	// Derive a key that is the same on both sides only if their codes are.
	key, nonce, err := r.agreeOnKey(c, o, req, requestBody)
	if err != nil {
		return Credentials{}, err
	}

	// The newcomer proves first that it has that key, and reveals its nonce. So it learns nothing
	// about a guess until the attempt has been counted.
	var proof proofMessage
	if _, err := receive(c, kindProof, &proof); err != nil {
		return Credentials{}, err
	}
	isCorrect := hmac.Equal(proof.Tag, proofTag(key, newcomerSide)) && hmac.Equal(commitment(proof.Nonce), req.Commit)
	if err := r.countAttempt(ctx, o, isCorrect); err != nil {
		return Credentials{}, err
	}

	defer r.Withdraw(o.Code) // the code is spent: if the person says no, a stranger may know it
	if _, err := send(c, kindChecked, proofMessage{Tag: proofTag(key, memberSide), Replaces: o.Replaces}); err != nil {
		return Credentials{}, err
	}
	return r.awaitConfirmation(ctx, c, o, a, confirmationDigits(key, proof.Nonce, nonce))
}

// agreeOnKey runs the member's side of CPace, the key exchange in cpace.go. It returns the key, and
// the member's random contribution (nonce) to the six digits.
func (r *Reception) agreeOnKey(c newcomerConn, o *offer, req joinRequest, requestBody []byte) (key, nonce []byte, err error) {
	exchange, err := newPake(o.Code.secret(), channelID(c.binding), req.Commit)
	if err != nil {
		return nil, nil, err
	}

	nonce = newNonce()
	replyBody, err := send(c, kindShare, shareMessage{Share: exchange.Share, Nonce: nonce})
	if err != nil {
		return nil, nil, err
	}

	key, err = exchange.finish(req.Share, transcriptPart(req.Share, requestBody), transcriptPart(exchange.Share, replyBody))
	if err != nil {
		return nil, nil, Refuse(Misunderstood, "", err)
	}
	return key, nonce, nil
}

// countAttempt returns nil for the first correct attempt at a code, and a refusal for any other
// attempt. It counts the wrong attempts. It is serialised, so parallel connections gain no extra
// attempts.
func (r *Reception) countAttempt(ctx context.Context, o *offer, isCorrect bool) error {
	o.mu.Lock()
	defer o.mu.Unlock()
	switch {
	case o.taken:
		return Refuse(CodeUsed, "", nil)
	case o.triesLeft <= 0:
		return Refuse(CodeLocked, "", nil)
	case isCorrect:
		o.taken = true
		return nil
	}
	o.triesLeft--

	ctx, cancel := context.WithTimeout(ctx, decideTimeout)
	defer cancel()
	// The error is ignored, because triesLeft already limits the guesses at the short code. The
	// count in the log protects the other form of the same invitation, its text.
	_ = r.Host.CountTry(ctx, o.Invitation)

	if o.triesLeft == 0 {
		return Refuse(CodeLocked, "", nil)
	}
	return Refuse(WrongCode, "", nil)
}

// awaitConfirmation asks the local person to confirm, sends keep-alives meanwhile, and admits the newcomer
// on a yes.
func (r *Reception) awaitConfirmation(ctx context.Context, c newcomerConn, o *offer, a Applicant, digits string) (Credentials, error) {
	confirmCtx, cancel := context.WithTimeout(ctx, confirmTimeout)
	defer cancel()

	answer := make(chan bool, 1)
	go func() {
		answer <- o.Confirm(confirmCtx, Waiting{Machine: a.Machine, Address: c.address, Digits: digits})
	}()

	keepAlive := time.NewTicker(keepAliveInterval)
	defer keepAlive.Stop()
	for {
		select {
		case yes := <-answer:
			if !yes {
				return Credentials{}, Refuse(SaidNo, "", nil)
			}
			decide, cancel := context.WithTimeout(ctx, decideTimeout)
			defer cancel()
			return r.Host.Admit(decide, a, o.Invitation, "" /* secretHash: none with a short code */)
		case <-keepAlive.C:
			if _, err := send(c, kindWait, struct{}{}); err != nil {
				// The newcomer has gone. Withdraw the question, and wait for Confirm to return.
				cancel()
				<-answer
				return Credentials{}, err
			}
		}
	}
}

func (r *Reception) now() time.Time {
	if r.Clock != nil {
		return r.Clock()
	}
	return time.Now()
}
