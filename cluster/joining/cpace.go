//lint:file-ignore SA1019 Computers of the previous release join with P-256, so another group would need a new protocol.

package joining

import (
	"crypto/ecdh"
	"crypto/rand"
	"crypto/sha256"
	"encoding/binary"

	"github.com/cloudflare/circl/group"
)

// Joining by a short code uses CPace (draft-irtf-cfrg-cpace-21), a password-authenticated key
// exchange (PAKE), over P-256 with SHA-256 in initiator-responder mode. Two sides that share a
// short secret each send a share, and derive the same strong key. An attacker gets one guess per
// exchange.
//
// The group comes from circl, while the peer's points are validated and multiplied by the standard
// library. Every step is tested against the draft's vectors.

const (
	cpaceSuite = "CPaceP256_XMD:SHA-256_SSWU_NU_"
	hashBlock  = 64 // the block size of SHA-256
)

// pake is one side of a CPace exchange, before the peer's share arrives.
type pake struct {
	scalar  *ecdh.PrivateKey
	session []byte
	Share   []byte // to be sent to the other side
}

// newPake starts an exchange. Both sides must pass the same secret, channel and session.
func newPake(secret, channel, session []byte) (*pake, error) {
	scalar, err := ecdh.P256().GenerateKey(rand.Reader)
	if err != nil {
		return nil, err
	}
	return pakeWith(scalar, secret, channel, session)
}

// pakeWith is like newPake with a given private scalar. The share is that scalar times a generator
// derived from the secret.
func pakeWith(scalar *ecdh.PrivateKey, secret, channel, session []byte) (*pake, error) {
	k := group.P256.NewScalar()
	if err := k.UnmarshalBinary(scalar.Bytes()); err != nil {
		return nil, err
	}

	generator := group.P256.HashToElementNonUniform(
		generatorString(secret, channel, session), []byte(cpaceSuite+"_DST"))
	share, err := group.P256.NewElement().Mul(generator, k).MarshalBinary()
	return &pake{scalar, session, share}, err
}

// finish derives the key from other, the peer's share. initiator and responder are each side's part
// of the transcript; see transcriptPart.
func (p *pake) finish(other []byte, initiator, responder []byte) ([]byte, error) {
	point, err := ecdh.P256().NewPublicKey(other)
	if err != nil {
		return nil, err
	}
	sharedSecret, err := p.scalar.ECDH(point)
	if err != nil {
		return nil, err
	}

	h := sha256.New()
	h.Write(lengthsAndValues([]byte(cpaceSuite+"_ISK"), p.session, sharedSecret))
	h.Write(initiator)
	h.Write(responder)
	return h.Sum(nil), nil
}

// transcriptPart returns one side's part of the transcript: its share and associated data.
func transcriptPart(share, associated []byte) []byte { return lengthsAndValues(share, associated) }

// generatorString returns the input that is hashed to the generator. As the draft specifies, zeros
// fill up the first block of the hash after the secret.
func generatorString(secret, channel, session []byte) []byte {
	zeros := hashBlock - 1 - len(lengthsAndValues(secret)) - len(lengthsAndValues([]byte(cpaceSuite)))
	return lengthsAndValues([]byte(cpaceSuite), secret, make([]byte, max(0, zeros)), channel, session)
}

// lengthsAndValues concatenates length-prefixed values, which makes the encoding unambiguous.
func lengthsAndValues(values ...[]byte) []byte {
	var b []byte
	for _, v := range values {
		b = append(binary.AppendUvarint(b, uint64(len(v))), v...)
	}
	return b
}
