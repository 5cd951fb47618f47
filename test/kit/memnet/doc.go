// Package memnet is an in-memory network for machines in a testing/synctest bubble. It blocks only on
// channels and timers, so the bubble's clock advances while bytes are in transit.
//
//	l := memnet.New(seed)
//	identity.Network = l.Host("m1")              // listens as "m1:1", dials others
//	l.Set("m1", "m2", memnet.Line{Down: true})      // nothing gets from m1 to m2
//	l.Reset(func(a, b string) bool { ... })      // connections break
//
// A link that is down loses nothing: like TCP, it delivers later, unless the connection is reset
// meanwhile. Writes never block, because blocking with a lock held would stop the bubble's clock;
// a connection that buffers too much is reset instead.
package memnet
