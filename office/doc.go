// Package office models the whole office as a pure function of a log of commands.
//
// A State applies Envelopes in order and returns a Step for each, with the resulting events or a
// refusal. The package uses no clock, randomness, disk or network: the cluster's leader stamps the
// time on the envelope. Members and windows apply the same log to the same State, so they agree
// without further communication.
//
// A repeated envelope (same client and sequence number) returns the stored answer and changes
// nothing, so a double tap or a retry after a lost answer takes effect once.
//
// # Parts
//
// The rules themselves are in one package for each part of the [State]: queue, machines, history,
// people, booking and signage. Package audittrail keeps the audit trail. This package authorizes each
// command, passes it to its part, and applies the rules that involve several parts. Package wire
// encodes commands, answers and states canonically. See DESIGN.md for the rationale.
//
// A window is one running program with a user interface, and a member is a program that stores the
// log. A machine is a computer of the office, and its role (desk, kiosk and so on) limits what it may send.
//
// # Files
//
//   - state.go has [State.Apply], the entry point, and envelope.go its input and output.
//   - session.go detects repeated commands, and clock.go corrects a clock that ran ahead.
//   - level*.go compute the feature level that a command needs.
//   - commandtable.go has one row for each command. Its columns are explained in permission.go and
//     rights_*.go (the rights of a person), senders*.go (the roles of machines), publicplace.go and retry.go.
//   - reactions.go applies the events of one part to the other parts.
//   - pins.go handles the moments when PINs are switched on or off.
package office
