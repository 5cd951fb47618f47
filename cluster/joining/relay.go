package joining

import (
	"context"
	"crypto/tls"
	"encoding/json"
	"net"
	"sync"
	"time"
)

// A short code exists only at the member that made it, its maker. A newcomer behind a forwarded port
// may reach only one other member. That member finds the maker, and relays the messages between the
// two. It never learns the code, and the maker counts the guesses as for any newcomer.
//
// The exchange is bound to the newcomer's own TLS connection (see proof.go), so the relaying member
// sends that channel binding along. It could thereby replace the credentials, so only trusted
// members may relay.

// Relays is what a [Reception] needs to relay a newcomer to the member that made its code.
type Relays interface {
	// Number returns a number that no other member has. It decides the first symbol of this member's
	// codes, so that two members never have codes with the same slot.
	Number() int

	// Makers returns the other members that may have made a code.
	Makers() []string

	// DialMaker connects to one of them, which passes the connection to [Reception.ServeRelayed].
	DialMaker(ctx context.Context, member string) (*tls.Conn, error)
}

// searchTimeout is how long the other members have to say whether they made a code. The newcomer
// waits for stepTimeout.
const searchTimeout = 4 * time.Second

// relayedRequest is the first message from a relaying member to a possible maker.
type relayedRequest struct {
	Request []byte `json:"request"` // the body of the newcomer's kindShortCode, unchanged
	Binding []byte `json:"binding"` // of the newcomer's connection
	Address string `json:"address"` // of the newcomer
}

// ServeRelayed is like [Reception.Serve] for a connection from another member, which relays a newcomer.
// The caller has checked that this member is trusted. The newcomer is not relayed any further.
func (r *Reception) ServeRelayed(ctx context.Context, c *tls.Conn) {
	r.serve(ctx, c, r.handleRelayed)
}

func (r *Reception) handleRelayed(ctx context.Context, c *tls.Conn) (_ kind, answer any, _ error) {
	var relayed relayedRequest
	if _, err := receive(c, kindRelayed, &relayed); err != nil {
		return 0, nil, err
	}
	var req joinRequest
	if err := json.Unmarshal(relayed.Request, &req); err != nil {
		return 0, nil, Refuse(Misunderstood, "", err)
	}

	from := newcomerConn{Conn: c, binding: relayed.Binding, address: relayed.Address}
	answer, err := r.certify(ctx, from, kindShortCode, req, relayed.Request)
	return kindCredentials, answer, err
}

// makerReply is a member's reply to a relayedRequest.
type makerReply struct {
	conn  *tls.Conn // open if err is nil, which means that the member has made the code
	share []byte    // the body of its kindShare
	err   error
}

// findMaker sends a newcomer's request to all possible makers at once, and returns the reply of the
// first that goes on with the exchange. If none does, the reply has the refusal of a member that
// knows the code, such as CodeExpired, or else WrongCode. No guess is counted at this stage.
func (r *Reception) findMaker(ctx context.Context, request relayedRequest) makerReply {
	ctx, cancel := context.WithTimeout(ctx, searchTimeout)
	defer cancel()

	makers := r.Relays.Makers()
	replies := make(chan makerReply, len(makers))
	var asking sync.WaitGroup
	for _, member := range makers {
		asking.Go(func() {
			reply := r.askMaker(ctx, member, request)
			replies <- reply
			if reply.err == nil {
				cancel() // the others need not answer
			}
		})
	}
	asking.Wait()
	close(replies)

	best := makerReply{err: Refuse(WrongCode, "", nil)}
	for reply := range replies {
		switch {
		case best.err == nil && reply.err == nil: // possible only among more members than there are symbols
			reply.conn.NetConn().Close()
		case best.err != nil && (reply.err == nil || CodeOf(reply.err) != WrongCode):
			best = reply
		}
	}
	return best
}

// askMaker sends a newcomer's request to one member. A member that does not answer counts as not
// knowing the code: a code does not outlast its maker's run.
func (r *Reception) askMaker(ctx context.Context, member string, request relayedRequest) makerReply {
	c, err := r.Relays.DialMaker(ctx, member)
	if err != nil {
		return makerReply{err: Refuse(WrongCode, "", err)}
	}
	hangUp := func() { c.NetConn().Close() }
	keepOpen := context.AfterFunc(ctx, hangUp)

	var share []byte
	if _, err = send(c, kindRelayed, request); err == nil {
		share, err = receive(c, kindShare, new(shareMessage))
	}

	isInTime := keepOpen()
	if err == nil && isInTime {
		return makerReply{conn: c, share: share}
	}
	hangUp()
	if !isInTime || CodeOf(err) == Disconnected {
		err = Refuse(WrongCode, "", err)
	}
	return makerReply{err: err}
}

// relayExchange passes the rest of the short-code exchange between a newcomer and the maker of its code. It
// returns the maker's last message, which the caller sends.
func relayExchange(ctx context.Context, newcomer net.Conn, maker makerReply) (_ kind, answer any, _ error) {
	hangUp := func() { maker.conn.NetConn().Close() }
	defer hangUp()
	defer context.AfterFunc(ctx, hangUp)()

	// The newcomer answers the maker's share with its proof, and sends nothing after that.
	if err := sendBody(newcomer, kindShare, maker.share); err != nil {
		return 0, nil, err
	}
	proof, err := receive(newcomer, kindProof, new(proofMessage))
	if err != nil {
		return 0, nil, err
	}
	if err := sendBody(maker.conn, kindProof, proof); err != nil {
		return 0, nil, err
	}

	for {
		k, body, err := read(maker.conn)
		if err != nil {
			return 0, nil, err
		}
		if k == kindCredentials || k == kindRefused {
			return k, json.RawMessage(body), nil
		}
		if err := sendBody(newcomer, k, body); err != nil {
			return 0, nil, err
		}
	}
}
