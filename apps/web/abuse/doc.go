// Package abuse keeps robots from booking all appointments, without a puzzle for people and without
// a third party. docs/reference/appointments.md lists the limits.
//
// [Limiter] paces requests, [Challenger] checks a proof of work, and [Ledger] counts the slots that
// were taken. All state is in memory, and bounded. An address stands for one subscriber: the caller
// cuts an IPv6 address to its first 64 bits.
package abuse
