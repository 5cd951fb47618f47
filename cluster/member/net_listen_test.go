package member

import (
	"context"
	"errors"
	"net"
	"os"
	"syscall"
	"testing"

	"okienko/cluster"
	"okienko/test/kit/suite"
)

// nameless is a network without name resolution, in which only some addresses are local.
type nameless struct{ asked []string }

func (n *nameless) Listen(address string) (net.Listener, error) {
	n.asked = append(n.asked, address)
	host, port, err := net.SplitHostPort(address)
	switch {
	case err != nil:
		return nil, err
	case host == "":
		return new(cluster.Identity).Via().Listen(net.JoinHostPort("127.0.0.1", port))
	case net.ParseIP(host) == nil:
		return nil, &net.OpError{Op: "listen", Err: &net.DNSError{Err: "server misbehaving", Name: host, IsTemporary: true}}
	}
	return nil, &net.OpError{Op: "listen", Err: os.NewSyscallError("bind", syscall.EADDRNOTAVAIL)}
}

func (n *nameless) Dial(context.Context, string) (net.Conn, error) { return nil, errors.ErrUnsupported }

// After a power cut the DNS server may be the last to come back.
func TestAMemberNeedsNoDNSForItsOwnName(t *testing.T) {
	n := &nameless{}
	l, err := listen(n, "sekretariat.gmina.example:0")
	if err != nil {
		t.Fatal(err)
	}
	l.Close()
	if len(n.asked) != 2 || n.asked[1] != ":0" {
		t.Errorf("it has listened on %q", n.asked)
	}
}

func TestAForeignAddressIsNotReportedAsPortInUse(t *testing.T) {
	suite.System(t, "real sockets and deadlines")
	_, err := listen(&nameless{}, "198.18.0.7:7411")
	if !cluster.AddressMissing(err) {
		t.Errorf("%v is not told from a port in use", err)
	}
	taken, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer taken.Close()
	if _, err = net.Listen("tcp", taken.Addr().String()); err == nil || cluster.AddressMissing(err) {
		t.Errorf("a port in use is %v", err)
	}
}
