package member_test

import (
	"context"
	"crypto/rand"
	"errors"
	"net"
	"strings"
	"testing"
	"time"

	"okienko/cluster"
	"okienko/cluster/clustertest"
	"okienko/cluster/joining"
	"okienko/office"
	"okienko/office/machines"
	"okienko/office/officetest"
	"okienko/test/kit/virtual"
)

// outsideAddress is where another building reaches the office.
const outsideAddress = "office.example:17411"

// farOffice is an office of three managers' computers. Each has a window that uses only its own member.
type farOffice struct {
	t       *testing.T
	members []*clustertest.Formed
	windows []*clustertest.Window

	firstSymbols map[int]byte // of the codes that each member has made
}

func newFarOffice(t *testing.T) *farOffice {
	first, _ := clustertest.Found(t, officetest.Plan())
	o := &farOffice{t: t, members: []*clustertest.Formed{first}, windows: []*clustertest.Window{first.Window()}}
	o.firstSymbols = make(map[int]byte)
	for _, name := range []string{"second", "third"} {
		f := o.add(name, machines.Admin)
		o.members = append(o.members, f)
		identity, creds := f.Joined()
		own := []cluster.Member{{ID: creds.Machine, Address: f.Address}}
		o.windows = append(o.windows, clustertest.Watch(t, cluster.ClientConfig{Identity: identity, Members: own}))
	}

	for _, w := range o.windows {
		w.Until("all have the office's key", func(s *office.State) bool { return len(joining.SealedTo(s.Machines.SealedKey())) == 4 })
	}
	return o
}

func (o *farOffice) add(name string, role machines.Role) *clustertest.Formed {
	f := clustertest.Machine(o.t)
	f.Join(o.windows[0].Invite(name, role, true).Text)
	f.Start()
	return f
}

// invite has the member with the given index make a code for a screen.
func (o *farOffice) invite(maker int) (cluster.Invited, joining.ShortCode) {
	o.t.Helper()
	invited := o.windows[maker].Invite("library", machines.Hall, false)
	code, err := joining.ParseShortCode(invited.Code)
	if err != nil || invited.Addresses[0] != o.members[maker].Address {
		o.t.Fatalf("got a code of %v and %v, want a code of %s", invited.Addresses, err, o.members[maker].Address)
	}

	// Otherwise the right code would now and then be checked against another member's code.
	for other, symbol := range o.firstSymbols {
		if (symbol == invited.Code[0]) != (other == maker) {
			o.t.Errorf("member %d has made the code %s, and the codes of member %d begin with %c", maker, code, other, symbol)
		}
	}
	o.firstSymbols[maker] = invited.Code[0]
	return invited, code
}

// behindPort returns a newcomer that reaches only outsideAddress, which leads to the member forwardedTo.
func behindPort(screen, forwardedTo *clustertest.Formed) joining.Newcomer {
	n := screen.Newcomer()
	dial := n.Dial
	n.Dial = func(ctx context.Context, address string) (net.Conn, error) {
		if address != outsideAddress {
			return nil, errors.New("no route")
		}
		return dial(ctx, forwardedTo.Address)
	}
	return n
}

// joinThrough joins a screen through a port that leads to forwardedTo, with a code of the member with
// the index maker. The manager compares the digits after a pause that outlasts the protocol's timeouts.
func (o *farOffice) joinThrough(forwardedTo *clustertest.Formed, maker int) {
	t := o.t
	t.Helper()
	invited, code := o.invite(maker)
	screen := clustertest.Machine(t)
	n := behindPort(screen, forwardedTo)

	n.Digits = func(shown string) {
		go func() {
			there, err := o.windows[maker].AwaitNewcomer(t.Context(), invited.ID)
			time.Sleep(20 * time.Second)
			if err := errors.Join(err, o.windows[maker].Confirm(t.Context(), invited.ID, there.Machine, there.Digits == shown)); err != nil {
				t.Errorf("confirming at member %d: %v", maker, err)
			}
		}()
	}
	creds, err := n.ByCode(t.Context(), code, outsideAddress)
	if err != nil || creds.Via != outsideAddress || !strings.HasPrefix(creds.Name, "library") {
		t.Fatalf("the code of member %d: got %q by way of %q and %v, want the library's screen", maker, creds.Name, creds.Via, err)
	}
}

// guess returns another valid code with the same first two symbols, which identify a code.
func guess(t *testing.T, code joining.ShortCode) joining.ShortCode {
	for {
		other, err := joining.NewShortCode(rand.Reader)
		if err != nil {
			t.Fatal(err)
		}
		if other.Slot() == code.Slot() && other != code {
			return other
		}
	}
}

func TestAScreenJoinsThroughOnePortWithTheCodeOfAnyMember(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		o := newFarOffice(t)
		for maker := range o.members {
			o.joinThrough(o.members[1], maker)
		}

		// A member that is off takes its codes with it, and holds up no other code.
		_, code := o.invite(2)
		o.members[2].Stop()
		_, err := behindPort(clustertest.Machine(t), o.members[1]).ByCode(t.Context(), code, outsideAddress)
		if joining.CodeOf(err) != joining.WrongCode {
			t.Errorf("a code without its maker: got %v, want %s", err, joining.WrongCode)
		}
		o.joinThrough(o.members[1], 0)
	})
}

func TestGuessesAreCountedOnceWhereverTheyArrive(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		o := newFarOffice(t)
		_, code := o.invite(0)
		n := clustertest.Machine(t).Newcomer()
		a, b, c := o.members[0].Address, o.members[1].Address, o.members[2].Address

		// A newcomer that knows several addresses must not spend a guess at each.
		for i, addresses := range [][]string{{b, c, a}, {c, a}, {a, b}, {b}, {c}} {
			want := joining.WrongCode
			if i == joining.ShortCodeTries-1 {
				want = joining.CodeLocked
			}
			if _, err := n.ByCode(t.Context(), guess(t, code), addresses...); joining.CodeOf(err) != want {
				t.Fatalf("guess %d: got %v, want %s", i+1, err, want)
			}
		}
		if _, err := n.ByCode(t.Context(), code, b); joining.CodeOf(err) != joining.CodeLocked {
			t.Errorf("the right code after five guesses: got %v, want it locked", err)
		}
	})
}

func TestAMemberInAPublicPlaceRelaysNobody(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		o := newFarOffice(t)
		kiosk := o.add("kiosk", machines.Kiosk)
		kiosk.Window().Until("the office", func(s *office.State) bool { return len(s.Machines.Machines) == 4 })
		_, code := o.invite(0)
		_, err := behindPort(clustertest.Machine(t), kiosk).ByCode(t.Context(), code, outsideAddress)
		if joining.CodeOf(err) != joining.WrongCode {
			t.Errorf("through a kiosk: got %v, want %s", err, joining.WrongCode)
		}

		// A maker answers even a malformed request of a trusted member, but nothing to a kiosk.
		isAnswered := func(from *clustertest.Formed) bool {
			identity, _ := from.Joined()
			maker := o.members[0]
			c, err := identity.DialTLS(t.Context(), maker.Address, maker.Credentials().Machine, cluster.ProtocolRelay)
			if err != nil {
				t.Fatal(err)
			}
			defer c.Close()
			_, _ = c.Write(make([]byte, 5))
			_, err = c.Read(make([]byte, 1))
			return err == nil
		}
		if trusted, public := isAnswered(o.members[1]), isAnswered(kiosk); !trusted || public {
			t.Errorf("got an answer for a trusted member %t and for a kiosk %t, want true and false", trusted, public)
		}
	})
}
