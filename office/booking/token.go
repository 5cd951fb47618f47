package booking

import (
	"crypto/sha256"
	"encoding/base32"
	"encoding/binary"
	"encoding/hex"
	"fmt"
	"slices"
	"strings"

	"okienko/office/queue"
)

// A booking has three identifiers. Its Token is the secret in the address of its web page. Its ID
// is the digest of that token, and names it in the log. Its code is six digits that the holder
// types or scans at the kiosk.

// Token is the secret in the address of a booking's page: at least 128 random bits, as from
// crypto/rand.Text. It is never in the log in the clear.
type Token string

// ID identifies a booking in the log. It is the digest of its first Token.
type ID string

// ID returns the identifier of the token's booking.
func (t Token) ID() ID { return ID(Digest(string(t))) }

// BrowserSecret is what only the browser that books online knows: at least 128 random bits. It is
// never mailed or stored. The booking's first Token is derived from it, so the web program can
// recognise that browser without remembering anything.
type BrowserSecret string

// Token returns the first token of the booking that is made with the secret.
func (s BrowserSecret) Token() Token {
	sum := sha256.Sum256([]byte("token of " + s))
	return Token(base32.StdEncoding.WithPadding(base32.NoPadding).EncodeToString(sum[:16]))
}

// Digest returns 32 hexadecimal digits from which a secret can be recognised but not recovered.
func Digest(secret string) string {
	sum := sha256.Sum256([]byte(secret))
	return hex.EncodeToString(sum[:16])
}

func isDigest(s string) bool { return len(s) == 32 && strings.Trim(s, "0123456789abcdef") == "" }

// Page returns the path of the booking's page below the office's web address.
func (t Token) Page() string { return "b/" + string(t) }

// ConfirmPage returns the path of the page that confirms a mail address with its Contact's secret.
// The path does not reveal the booking's token.
func ConfirmPage(secret string) string { return "confirm/" + secret }

// ConfirmPage returns the path that confirms an address below [feature.ConfirmedAddresses].
func (t Token) ConfirmPage(secret string) string { return t.Page() + "/" + ConfirmPage(secret) }

// CodeDigits is the length of a booking's code.
const CodeDigits = 6

// scanPrefix has only letters that every keyboard layout types alike.
const scanPrefix = "VISIT"

// ScanText returns the content of the QR code for a booking's code, such as "VISIT123456".
func ScanText(code string) string { return scanPrefix + code }

// ScanPage returns the path of the booking's page in a language, with the code at its end. One QR
// code then serves both a phone and the kiosk's scanner.
func (t Token) ScanPage(code, lang string) string {
	return t.Page() + "?lang=" + lang + "&" + ScanText(code)
}

// CodeOfScan returns the booking code at the end of a scanned text, or false if there is none.
func CodeOfScan(text string) (string, bool) {
	// A ticket's address is letters and digits, and may by chance end like a booking's code.
	if _, isTicket := queue.AddressIn(text); isTicket {
		return "", false
	}

	start := max(0, len(text)-len(scanPrefix)-CodeDigits)
	code, found := strings.CutPrefix(strings.ToUpper(text[start:]), scanPrefix)
	return code, found && len(code) == CodeDigits && strings.Trim(code, "0123456789") == ""
}

// newCode returns a code that no other booking has. There are far more codes than bookings.
func (s *State) newCode(id ID) string {
	// The rules have no randomness, so the identifier is hashed again and again until the code is free.
	for sum := sha256.Sum256([]byte(id)); ; sum = sha256.Sum256(sum[:]) {
		code := fmt.Sprintf("%06d", binary.BigEndian.Uint64(sum[:])%1_000_000)
		_, taken := s.ByCode(code)
		hasCode := func(b Booking) bool { return b.Code == code }
		if !taken && !slices.ContainsFunc(s.onlyHidden(), hasCode) {
			return code
		}
	}
}
