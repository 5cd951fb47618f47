// Package lan simulates a small network inside one machine, for tests. Each host is a network
// namespace whose interface is attached to a software switch that can delay, drop, duplicate and
// block frames. It needs Linux and root.
//
// Hosts can reach only each other; the switch has no uplink.
package lan
