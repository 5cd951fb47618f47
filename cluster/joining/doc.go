// Package joining implements how a machine joins an office: invitations, the protocol between a
// newcomer and a member, certificates, encryption of the office's key, and the beacons by which
// offices are discovered.
//
// The new machine is a [Newcomer], and the member's side is a [Reception]. The result is [Credentials]:
// a certificate, the office's authorities and the members' addresses. The machine stores them with
// its keys in its identity [Folder].
//
// There are two kinds of invitation. An [Invitation] is a text or QR code that holds a 128-bit
// secret and the hash of the office's key, so the newcomer can authenticate the office and nobody
// has to compare anything. A [ShortCode] is nine symbols to be typed: both sides prove that they
// know it without revealing it (CPace), then show the same six digits, which a person on the
// inviting side confirms. A machine whose certificate expired while it was off authenticates with
// its registered key ([Newcomer.Renew]).
//
// The package does not use the log. A member's decisions and records are behind the [Host]
// interface.
//
// # Files
//
//   - newcomer.go, reception.go, relay.go, register.go, message.go, refusal.go, dial.go: the protocol
//   - invitation.go, shortcode.go, symbols.go: what people pass from one machine to the other
//   - cpace.go, proof.go: the cryptography of short codes and renewals
//   - authority.go, credentials.go, pass.go, incarnation*.go: certificates
//   - seal*.go, recoverykey.go: encryption ("sealing") of the office's secrets
//   - folder*.go: the identity folder
//   - beacon*.go: finding offices on the local network
package joining

// Protocol is the ALPN name of connections from newcomers, which have no certificate yet.
const Protocol = "okienko/join/1"
