// Package flow is the pure flow of a machine's first start: creating a new office or joining one.
// Every window shows it while the machine belongs to no office.
//
// It uses no network, disk or randomness; outside events arrive as messages. Failures are
// catalogue keys, whose texts say what to do.
package flow
