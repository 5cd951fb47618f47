package joining

import (
	"bytes"
	"context"
	"crypto/rand"
	"crypto/tls"
	"encoding/binary"
	"encoding/json"
	"errors"
	"io"
	"net"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"okienko/test/kit/virtual"
)

func TestFiveWrongCodesLockIt(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		o := newOffice(t)
		code := o.show(func(Waiting) bool { t.Error("a person was asked"); return true })
		for try := 1; try <= ShortCodeTries; try++ {
			_, err := newcomer(t).ByCode(t.Context(), wrong(code), o.address)
			want := WrongCode
			if try == ShortCodeTries {
				want = CodeLocked
			}
			expect(t, "a wrong code", err, want)
		}
		_, err := newcomer(t).ByCode(t.Context(), code, o.address)
		expect(t, "the right code afterwards", err, CodeLocked)
		if o.tries != ShortCodeTries {
			t.Errorf("the log counts %d tries, want %d", o.tries, ShortCodeTries)
		}
	})
}

// Concurrent connections share the limit of five attempts.
func TestConcurrentGuessesShareTheLimit(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		o := newOffice(t)
		code := o.show(func(Waiting) bool { return true })
		var all sync.WaitGroup
		for range 12 {
			all.Go(func() {
				if _, err := newcomer(t).ByCode(t.Context(), wrong(code), o.address); err == nil {
					t.Error("a wrong code joined")
				}
			})
		}
		all.Wait()
		if o.tries != ShortCodeTries {
			t.Errorf("%d guesses were judged, want %d", o.tries, ShortCodeTries)
		}
	})
}

func TestACodeExpires(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		o := newOffice(t)
		now := time.Now()
		o.reception.Clock = func() time.Time { return now }
		code := o.show(func(Waiting) bool { return true })
		now = now.Add(ShortCodeFor + time.Second)
		_, err := newcomer(t).ByCode(t.Context(), code, o.address)
		expect(t, "too late", err, CodeExpired)
		next := o.show(func(Waiting) bool { return true })
		o.reception.Withdraw(next)
		_, err = newcomer(t).ByCode(t.Context(), next, o.address)
		expect(t, "withdrawn", err, WrongCode)
	})
}

// relay is a man in the middle: it terminates TLS on both sides and chooses what to pass on.
type relay struct {
	address string
	mu      sync.Mutex // guards seen
	seen    [][]byte   // what newcomers sent
}

// newRelay starts a relay to the member at an address. It passes each of a newcomer's messages
// through change.
func newRelay(t *testing.T, to string, change func(k kind, body []byte) []byte) *relay {
	t.Helper()
	other := must(NewAuthority(officeID, time.Now()))
	key := newKey()
	leaf := must(other.Issue(&key.PublicKey, Subject{Machine: "m-0", Office: officeID}, time.Now()))
	own := tls.Certificate{Certificate: [][]byte{leaf.Raw, other.Certificate.Raw}, PrivateKey: key}

	l := tls.NewListener(virtual.Listen(t), Accepting(own))
	b := &relay{address: l.Addr().String()}
	var open sync.WaitGroup
	open.Go(func() {
		for {
			left, err := l.Accept()
			if err != nil {
				return
			}
			open.Go(func() { b.pass(t, left, to, change) })
		}
	})
	t.Cleanup(func() { l.Close(); open.Wait() })
	return b
}

func (b *relay) pass(t *testing.T, left net.Conn, to string, change func(kind, []byte) []byte) {
	defer left.Close()
	right, err := dialAsStranger(t, to)
	if err != nil {
		return
	}
	defer right.Close()

	var both sync.WaitGroup
	both.Go(func() {
		defer right.Close()
		for {
			k, body, err := readMessage(left)
			if err != nil {
				return
			}
			b.mu.Lock()
			b.seen = append(b.seen, body)
			b.mu.Unlock()
			if write(right, k, change(k, body)) != nil {
				return
			}
		}
	})
	_, _ = io.Copy(left, right)
	left.Close()
	both.Wait()
}

func write(w io.Writer, k kind, body []byte) error {
	_, err := w.Write(append(binary.BigEndian.AppendUint32([]byte{byte(k)}, uint32(len(body))), body...))
	return err
}

func unchanged(_ kind, body []byte) []byte { return body }

// A relay that does not know the code gets nothing and uses up an attempt.
func TestARelayThatDoesNotKnowTheCode(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		o := newOffice(t)
		code := o.show(func(Waiting) bool { t.Error("a person was asked"); return true })
		b := newRelay(t, o.address, unchanged)
		_, err := newcomer(t).ByCode(t.Context(), code, b.address)
		expect(t, "through a relay", err, WrongCode)
		if o.tries != 1 {
			t.Errorf("%d tries were counted, want 1", o.tries)
		}
		_, err = newcomer(t).ByInvitation(t.Context(), o.invite(), b.address)
		if err != nil {
			t.Fatal("the office itself:", err)
		}
		b.mu.Lock()
		defer b.mu.Unlock()
		for _, body := range b.seen {
			if bytes.Contains(body, []byte(`"secret"`)) {
				t.Error("the relay was told the secret of an invitation")
			}
		}
	})
}

// A relay that overheard the code can talk to both sides, but their screens show different digits.
func TestARelayThatKnowsTheCodeShowsOtherDigits(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		o := newOffice(t)
		var here, there string
		code := o.show(func(w Waiting) bool { here = w.Digits; return w.Digits == there })
		evil := newOffice(t)
		met := make(chan struct{})
		evil.reception.offers = map[string]*offer{code.Slot(): {
			triesLeft: ShortCodeTries, Offer: Offer{Invitation: "i", Code: code, Expires: time.Now().Add(time.Hour),
				Confirm: func(context.Context, Waiting) bool { <-met; return true }},
		}}
		var both sync.WaitGroup
		both.Go(func() {
			n := newcomer(t)
			n.Digits = func(d string) { there = d; close(met) }
			_, _ = n.ByCode(t.Context(), code, evil.address)
		})
		both.Go(func() {
			<-met
			_, err := newcomer(t).ByCode(t.Context(), code, o.address)
			expect(t, "the one between", err, SaidNo)
		})
		both.Wait()
		if here == "" || here == there {
			t.Errorf("the screens show %q and %q", here, there)
		}
	})
}

// A party that could choose its share of the digits last could make them match.
func TestANewcomerIsBoundToItsPartOfTheDigits(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		o := newOffice(t)
		code := o.show(func(Waiting) bool { t.Error("a person was asked"); return true })
		c := o.call(t)
		ask := must(newcomer(t).newJoinRequest())
		ask.Slot, ask.Commit = code.Slot(), commitment(newNonce())
		p := must(newPake(code.secret(), channelID(must(channelBinding(c))), ask.Commit))
		ask.Share = p.Share
		mine := must(send(c, kindShortCode, ask))
		var their shareMessage
		theirs := must(receive(c, kindShare, &their))
		key := must(p.finish(their.Share, transcriptPart(p.Share, mine), transcriptPart(their.Share, theirs)))
		must(send(c, kindProof, proofMessage{Tag: proofTag(key, newcomerSide), Nonce: newNonce()}))
		_, err := receive(c, kindChecked, &proofMessage{})
		expect(t, "another number than the one it was bound to", err, WrongCode)
	})
}

// A message recorded on one connection is invalid on another.
func TestAReplayedRenewalIsRefused(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		o := newOffice(t)
		n := newcomer(t)
		o.usedBy = must(MachineID(&n.Key.PublicKey))
		ask := must(n.newJoinRequest())
		c := o.call(t)
		for what, bound := range map[string][]byte{"another line": bytes.Repeat([]byte{7}, 32), "this line": must(channelBinding(c))} {
			ask.Bound = must(signPossession(n.Key, bound, ask.Request))
			line := c
			if what == "another line" {
				line = o.call(t)
			}
			must(send(line, kindRenew, ask))
			_, err := receive(line, kindCredentials, &Credentials{})
			if what == "this line" && err != nil {
				t.Error(err)
			} else if what == "another line" {
				expect(t, what, err, UnknownHere)
			}
		}
	})
}

// dialAsStranger connects without a certificate, and checks none.
func dialAsStranger(t *testing.T, address string) (*tls.Conn, error) {
	raw, err := virtual.NetworkOf(t).Dial(t.Context(), address)
	if err != nil {
		return nil, err
	}
	c := tls.Client(raw, &tls.Config{InsecureSkipVerify: true, NextProtos: []string{Protocol}})
	return c, c.Handshake()
}

// call opens an unauthenticated connection to the office.
func (o *fakeOffice) call(t *testing.T) *tls.Conn {
	t.Helper()
	c, err := dialAsStranger(t, o.address)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { c.NetConn().Close() })
	return c
}

func TestGarbledNewcomersHarmNobody(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		o := newOffice(t)
		code := o.show(func(Waiting) bool { return true })
		good := must(newcomer(t).newJoinRequest())
		ask := func(change func(*joinRequest)) []byte {
			bad := good
			bad.Request = bytes.Clone(good.Request)
			change(&bad)
			return must(json.Marshal(bad))
		}

		for what, m := range map[string]struct {
			kind kind
			body []byte
			want Code
		}{
			"no text":            {kindInvitation, []byte("{"), Misunderstood},
			"null":               {kindShortCode, []byte("null"), Misunderstood},
			"an unknown message": {77, ask(func(*joinRequest) {}), Misunderstood},
			"a member's message": {kindCredentials, ask(func(*joinRequest) {}), Misunderstood},
			"no request":         {kindInvitation, ask(func(a *joinRequest) { a.Request = nil }), Misunderstood},
			"a changed request":  {kindInvitation, ask(func(a *joinRequest) { a.Request[len(a.Request)-1] ^= 1 }), Misunderstood},
			"a short secret":     {kindInvitation, ask(func(a *joinRequest) { a.Secret = []byte{1} }), Misunderstood},
			"a wrong secret":     {kindInvitation, ask(func(a *joinRequest) { a.Secret = make([]byte, 16) }), WrongCode},
			"no commitment":      {kindShortCode, ask(func(a *joinRequest) { a.Slot = code.Slot() }), Misunderstood},
			"a share that is none": {kindShortCode, ask(func(a *joinRequest) {
				a.Slot, a.Commit, a.Share = code.Slot(), make([]byte, 32), []byte{4}
			}), Misunderstood},
		} {
			c := o.call(t)
			if err := write(c, m.kind, m.body); err != nil {
				t.Fatal(err)
			}
			_, err := receive(c, kindCredentials, &Credentials{})
			if m.kind == kindShortCode && CodeOf(err) == Misunderstood {
				// The member's share may have come first.
				if _, ok := errors.AsType[*Refusal](err); !ok {
					t.Error(err)
				}
				continue
			}
			expect(t, what, err, m.want)
		}

		if _, err := newcomer(t).ByCode(t.Context(), code, o.address); err != nil {
			t.Error("afterwards nobody can join:", err)
		}
	})
}

func TestAMessageThatIsTooLong(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		o := newOffice(t)
		c := o.call(t)
		if _, err := c.Write([]byte{byte(kindInvitation), 0x7f, 0xff, 0xff, 0xff}); err != nil {
			t.Fatal(err)
		}
		_, err := receive(c, kindCredentials, &Credentials{})
		expect(t, "two gigabytes", err, Misunderstood)
	})
}

// Many idle connections neither block others for long nor hold memory.
func TestACrowdIsTurnedAway(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		o := newOffice(t)
		i := o.invite()
		for range maxConnections {
			o.call(t)
		}
		for o.guests() < maxConnections {
			time.Sleep(time.Millisecond)
		}
		_, err := newcomer(t).ByInvitation(t.Context(), i)
		expect(t, "while the crowd stands there", err, OfficeBusy)
	})
}

func (o *fakeOffice) guests() int {
	o.reception.mu.Lock()
	defer o.reception.mu.Unlock()
	return o.reception.connections
}

// Both sides time out a silent peer.
func TestASilentPeerTimesOut(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		left, right := net.Pipe()
		defer left.Close()
		defer right.Close()
		began := time.Now()
		_, err := receive(left, kindCredentials, &Credentials{})
		expect(t, "silence", err, Disconnected)
		_, err = send(left, kindCredentials, Credentials{})
		expect(t, "nobody reads", err, Disconnected)
		if took := time.Since(began); took != 2*stepTimeout {
			t.Errorf("it took %v, want %v", took, 2*stepTimeout)
		}
	})
}

// A member must prove with its tag that it knows the code, or the newcomer rejects its credentials.
func TestAMemberThatDoesNotKnowTheCode(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		evil := newOffice(t)
		code := must(NewShortCode(rand.Reader))
		evil.reception.offers = map[string]*offer{code.Slot(): {
			triesLeft: 1000, Offer: Offer{Code: wrong(code), Expires: time.Now().Add(time.Hour), Confirm: func(context.Context, Waiting) bool { return true }},
		}}
		n := newcomer(t)
		n.Digits = func(string) { t.Error("digits are shown") }
		if _, err := n.ByCode(t.Context(), code, evil.address); err == nil {
			t.Error("it joined")
		}
		left, right := net.Pipe()
		defer left.Close()
		var open sync.WaitGroup
		open.Go(func() { defer right.Close(); liar(right) })
		defer open.Wait()
		_, err := n.prove(left, nil, code)
		expect(t, "a wrong tag", err, OtherOffice)
	})
}

// liar is a member that accepts any proof.
func liar(c net.Conn) {
	k, body, err := read(c)
	if err != nil || k != kindShortCode {
		return
	}
	var ask joinRequest
	_ = json.Unmarshal(body, &ask)
	p, _ := newPake([]byte("WRONG0"), channelID(nil), ask.Commit)
	_, _ = send(c, kindShare, shareMessage{Share: p.Share, Nonce: newNonce()})
	_, _ = receive(c, kindProof, &proofMessage{})
	_, _ = send(c, kindChecked, proofMessage{Tag: make([]byte, 32)})
}

func FuzzReadMessage(f *testing.F) {
	f.Add([]byte{1, 0, 0, 0, 2, '{', '}'})
	f.Add([]byte{9, 0, 0, 0, 20})
	f.Add([]byte{1, 0xff, 0xff, 0xff, 0xff})
	f.Fuzz(func(t *testing.T, b []byte) {
		_, body, err := readMessage(bytes.NewReader(b))
		if err == nil && len(body) > maxMessageSize {
			t.Error("a message longer than maxMessage was read, want an error")
		}
		if err != nil {
			return
		}
		var ask joinRequest
		if json.Unmarshal(body, &ask) == nil {
			_, _ = ask.applicant()
		}
		_ = readRefusal(body)
	})
}
