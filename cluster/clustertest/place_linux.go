package clustertest

import (
	"context"
	"net"

	"okienko/test/kit/lan"
)

// Place is the network as one computer of a simulated one sees it.
type Place struct{ *lan.Host }

// Listen listens on an address of the computer.
func (p Place) Listen(address string) (net.Listener, error) { return p.Host.Listen("tcp", address) }

// Dial connects from the computer.
func (p Place) Dial(ctx context.Context, address string) (net.Conn, error) {
	return p.Host.Dial(ctx, "tcp", address)
}
