// Package voters decides which members vote. It is a pure function of the leader's knowledge: it
// takes a View and returns at most one Change.
//
// There are three voters, or five once five machines are eligible; the others are stand-bys. A
// voter that stays silent is replaced by a stand-by, which is promoted before the silent one is
// demoted. Only a person can remove a machine: one that was off for a month returns in its old
// role or as a stand-by.
//
// Fewer than three vote if fewer are marked as staying on and one of those may vote alone (standin.go), or if the
// others were shut down and the office has agreed to that (alone.go). No change relies on a machine that failed the
// last probe, and none gives a vote to one that lacks the log.
//
// The design avoids problems seen in other systems: dead voters that pile up (Consul 5546, Nomad
// 4232), a set that shrinks by itself (Consul 5922), machines that cannot come back (Vault 8854),
// and all members leaving gracefully (Consul 2080).
package voters
