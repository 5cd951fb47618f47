// Package loopback gives tests unused local addresses.
//
// A free port found by opening and closing it may be taken a moment later. All of 127.0.0.0/8 is
// local, so a random address in it, with a port below the ephemeral range, is practically unique.
package loopback

import (
	"fmt"
	"math/rand/v2"
)

// Address returns a random loopback host:port to listen on.
func Address() string { return fmt.Sprintf("%s:%d", Host(), 7000+rand.IntN(20000)) }

// Host returns a random loopback address, for a listener with a fixed port.
func Host() string {
	part := func() int { return 1 + rand.IntN(254) }
	return fmt.Sprintf("127.%d.%d.%d", part(), part(), part())
}
