// Package abuse keeps robots from taking the calendar of appointments, with no puzzle for people
// and no third party. docs/reference/web-booking.md lists the limits.
//
// Limiter paces requests, Prover checks a proof of work, and Ledger counts the places that were
// taken. All is in memory, and bounded. An address stands for one subscriber: the caller cuts an
// IPv6 address to its first 64 bits.
package abuse
