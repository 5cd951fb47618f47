package joining

import (
	"encoding/binary"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net"
	"os"
	"time"
)

// A newcomer and a member exchange messages over TLS. A message is its kind (one byte), the size of
// its body (four bytes, big-endian), and the body in JSON. The newcomer sends first:
//
//	by invitation     kindInvitation, kindCredentials
//	by short code     kindShortCode, kindShare, kindProof, kindChecked, kindWait..., kindCredentials
//	renewal           kindRenew, kindCredentials
//	by recovery key   kindRecoveryKey, kindRegister
//
// The member may send kindRefused in place of any of its messages. A member that relays a newcomer
// to another member sends kindRelayed in place of kindShortCode; see relay.go.

// kind is the type of a message.
type kind byte

const (
	kindInvitation  kind = 1 // from a newcomer: join by invitation
	kindShortCode   kind = 2 // from a newcomer: join by short code
	kindRenew       kind = 3 // from a joined machine: renew the certificate
	kindShare       kind = 4 // from a member: its CPace share
	kindProof       kind = 5 // from a newcomer: it knows the code
	kindChecked     kind = 6 // from a member: it knows the code, too
	kindWait        kind = 7 // from a member: awaiting a person's confirmation
	kindCredentials kind = 8 // from a member: the credentials
	kindRefused     kind = 9 // from a member: a refusal

	kindRecoveryKey kind = 10 // from a newcomer: it has the recovery key
	kindRegister    kind = 11 // from a member: the Register, encrypted to that key

	kindRelayed kind = 12 // from a member to another: a newcomer's kindShortCode
)

// Timeouts and size limit of the protocol. Newcomers are not trusted.
const (
	stepTimeout       = 10 * time.Second
	keepAliveInterval = 3 * time.Second
	maxMessageSize    = 64 << 10
)

// joinRequest is a newcomer's first message.
type joinRequest struct {
	Request   []byte   `json:"request"`        // a signing request for its key
	Recipient string   `json:"recipient"`      // its public sealing key
	Addresses []string `json:"addresses"`      // where its member will listen
	Level     int      `json:"level"`          // the feature level of its program
	Version   string   `json:"version"`        // program version, for display
	Name      string   `json:"name,omitempty"` // what it wants to be called, in a roll-out

	Now time.Time `json:"now,omitzero"` // by its clock

	Succession []byte `json:"succession,omitempty"` // for a renewal under a new key

	Secret []byte `json:"secret,omitempty"` // of an invitation
	Office string `json:"office,omitempty"` // the office to join

	Slot   string `json:"slot,omitempty"`   // of a short code
	Share  []byte `json:"share,omitempty"`  // its CPace share
	Commit []byte `json:"commit,omitempty"` // hash of its nonce for the digits

	Bound []byte `json:"bound,omitempty"` // signature of its key over this connection
}

// shareMessage is a member's answer to a short code.
type shareMessage struct {
	Share []byte `json:"share"`
	Nonce []byte `json:"nonce"` // its nonce for the digits
}

// proofMessage is one side's proof that it knows the code.
type proofMessage struct {
	Tag   []byte `json:"tag"`
	Nonce []byte `json:"nonce,omitempty"` // the newcomer's nonce for the digits

	Replaces bool `json:"replaces,omitempty"` // from a member, as in its Offer
}

type refusalMessage struct {
	Code Code   `json:"code"`
	What string `json:"what,omitempty"`
}

// send writes a message and returns its body, which both sides include in the transcript.
func send(c net.Conn, k kind, v any) ([]byte, error) {
	body, err := json.Marshal(v)
	if err != nil {
		return nil, err
	}
	return body, sendBody(c, k, body)
}

// sendBody is like send, for a body that is encoded already.
func sendBody(c net.Conn, k kind, body []byte) error {
	if len(body) > maxMessageSize {
		return fmt.Errorf("a message of %d bytes is too long", len(body))
	}

	head := binary.BigEndian.AppendUint32([]byte{byte(k)}, uint32(len(body)))
	_ = c.SetWriteDeadline(time.Now().Add(stepTimeout))
	if _, err := c.Write(append(head, body...)); err != nil {
		return disconnected(err)
	}
	return nil
}

// receive reads a message of the given kind into v, and returns its body. While waiting for
// credentials it skips kindWait messages. Every error is a *Refusal.
func receive(c net.Conn, want kind, v any) ([]byte, error) {
	for {
		k, body, err := read(c)
		switch {
		case err != nil:
			return nil, err
		case k == kindWait && want == kindCredentials:
			continue
		case k == kindRefused:
			return nil, readRefusal(body)
		case k != want:
			return nil, Refuse(Misunderstood, "", fmt.Errorf("message %d instead of %d", k, want))
		}

		if err := json.Unmarshal(body, v); err != nil {
			return nil, Refuse(Misunderstood, "", err)
		}
		return body, nil
	}
}

// read reads the next message, waiting for at most stepTimeout.
func read(c net.Conn) (kind, []byte, error) {
	_ = c.SetReadDeadline(time.Now().Add(stepTimeout))
	return readMessage(c)
}

func readMessage(r io.Reader) (kind, []byte, error) {
	var head [5]byte
	if _, err := io.ReadFull(r, head[:]); err != nil {
		return 0, nil, disconnected(err)
	}

	size := binary.BigEndian.Uint32(head[1:])
	if size > maxMessageSize {
		return 0, nil, Refuse(Misunderstood, "", fmt.Errorf("a message of %d bytes", size))
	}

	body := make([]byte, size)
	if _, err := io.ReadFull(r, body); err != nil {
		return 0, nil, disconnected(err)
	}
	return kind(head[0]), body, nil
}

func readRefusal(body []byte) *Refusal {
	var r refusalMessage
	if err := json.Unmarshal(body, &r); err != nil || r.Code == "" {
		return Refuse(Misunderstood, "", err)
	}
	return Refuse(r.Code, r.What, nil)
}

// disconnected wraps an error of the connection in a refusal.
func disconnected(err error) *Refusal {
	if errors.Is(err, os.ErrDeadlineExceeded) {
		err = errors.New("the other side is silent")
	}
	return Refuse(Disconnected, "", err)
}
