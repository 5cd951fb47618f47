package abuse

import (
	"crypto/hmac"
	"crypto/rand"
	"crypto/sha256"
	"encoding/binary"
	"encoding/hex"
	"fmt"
	"strconv"
	"strings"
	"time"
)

const (
	// Bits is the difficulty of a proof: about a second on an old phone, while its owner reads the page.
	Bits = 17

	seedSize          = 16 // bytes
	challengeLifetime = 2 * time.Hour
)

// Challenger issues challenges for a proof of work, and checks their solutions.
//
// A challenge is "EXPIRY.SEED": a Unix time, and in hex an HMAC of that time and a subject. Its
// proof is "EXPIRY.SEED.N", with a number N such that this hash begins with [Bits] zero bits:
//
//	SHA-256(seed: 16 bytes | N: 4 bytes, big-endian)
//
// The subject is a booking's token, which can hold only one appointment. So a proof is useful only
// once, and none needs to be remembered.
type Challenger struct{ key []byte }

// NewChallenger returns a Challenger with a new random key.
func NewChallenger() Challenger { return Challenger{[]byte(rand.Text())} }

// Challenge returns a challenge for a subject.
func (c Challenger) Challenge(subject string, now time.Time) string {
	expiry := now.Add(challengeLifetime).Unix()
	return fmt.Sprintf("%d.%x", expiry, c.seed(subject, expiry))
}

func (c Challenger) seed(subject string, expiry int64) []byte {
	mac := hmac.New(sha256.New, c.key)
	fmt.Fprintf(mac, "%d.%s", expiry, subject)
	return mac.Sum(nil)[:seedSize]
}

// Issued reports whether this Challenger issued a challenge for subject, and it has not expired.
func (c Challenger) Issued(challenge, subject string, now time.Time) bool {
	written, seed, _ := strings.Cut(challenge, ".")
	expiry, _ := strconv.ParseInt(written, 10, 64) // what is not signed fails below
	return now.Unix() < expiry && hmac.Equal([]byte(seed), hex.AppendEncode(nil, c.seed(subject, expiry)))
}

// Verify reports whether proof solves a challenge that was issued for subject and has not expired.
func (c Challenger) Verify(proof, subject string, now time.Time) bool {
	parts := strings.SplitN(proof, ".", 3)
	if len(parts) != 3 || !c.Issued(parts[0]+"."+parts[1], subject, now) {
		return false
	}

	seed, _ := hex.DecodeString(parts[1]) // Issued has checked it
	n, err := strconv.ParseUint(parts[2], 10, 32)
	return err == nil && solves(seed, uint32(n))
}

func solves(seed []byte, n uint32) bool {
	var message [seedSize + 4]byte
	copy(message[:seedSize], seed)
	binary.BigEndian.PutUint32(message[seedSize:], n)
	sum := sha256.Sum256(message[:])
	return binary.BigEndian.Uint32(sum[:])>>(32-Bits) == 0
}

// Solve returns the proof of a challenge, as the pages' script does. It is for tests that book.
func Solve(challenge string) string {
	_, digits, _ := strings.Cut(challenge, ".")
	seed, _ := hex.DecodeString(digits)
	n := uint32(0)
	for !solves(seed, n) {
		n++
	}
	return fmt.Sprintf("%s.%d", challenge, n)
}
