package cluster

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"slices"
	"time"

	"okienko/cluster/joining"
	"okienko/office/machines"
)

// After a rescue or a restore, machines with the old data must not mix with the recovered office.
// So each recovery begins a new incarnation ([joining.Incarnation]), signed by the office's
// authority, and every machine presents the newest incarnation that it knows in its TLS handshakes.
// This file handles an incarnation that a peer presents.

// ErrOlderLife means that a member is still in an incarnation (a "life" of the office) that a
// rescue or restore has superseded.
var ErrOlderLife = errors.New("the office has since been rescued or restored, and this member does not know that")

// Incarnation returns the incarnation that this machine knows and presents.
func (i *Identity) Incarnation() joining.Incarnation {
	if known := i.incarnation.Load(); known != nil {
		return *known
	}
	return joining.Incarnation{}
}

// SetIncarnation switches to another incarnation. Members of older ones are rejected from then on.
func (i *Identity) SetIncarnation(in joining.Incarnation) { i.incarnation.Store(&in) }

// AdvanceIncarnation switches to an incarnation if it is newer than the current one.
func (i *Identity) AdvanceIncarnation(in joining.Incarnation) {
	// Compare again if another goroutine has changed the incarnation meanwhile.
	for {
		known := i.incarnation.Load()
		if in.Compare(i.Incarnation()) <= 0 {
			return
		}
		if i.incarnation.CompareAndSwap(known, &in) {
			return
		}
	}
}

// presentedChain returns the certificates that this machine presents in a handshake, in this order:
// a window's pass, the machine's certificate, the cross-signed authorities, the proof of the
// incarnation, and the succession of its key. Only the machine's certificate is always there.
func (i *Identity) presentedChain() tls.Certificate {
	p := i.proof.Load()
	pair := p.Pair
	pair.Certificate = slices.Concat(pair.Certificate[:1], p.crossSigned, i.Incarnation().Shown())

	if len(p.succession) > 0 {
		pair.Certificate = append(pair.Certificate, p.succession)
	}
	if len(p.pass) > 0 {
		pair.Certificate = slices.Insert(pair.Certificate, 0, p.pass)
		pair.Leaf = nil // Leaf must be the first certificate, which is now the pass
	}
	return pair
}

// checkIncarnation handles the incarnation that a peer claims, and returns an error if the peer
// must be rejected. If the incarnation is newer and acceptable, checkIncarnation passes it to
// i.Heard, or else switches to it.
func (i *Identity) checkIncarnation(p Peer, presented []*x509.Certificate) error {
	switch {
	case i.isOutdated(p) && i.Apart():
		// This machine is a restored copy that keeps away from the original office.
		return fmt.Errorf("the machine %s belongs to the office of which this one is a restored copy", p.Machine)
	case p.Incarnation.Compare(i.Incarnation()) <= 0:
		// There is nothing to learn. A peer that is behind learns from this machine's certificates.
		return nil
	case !p.Incarnation.SignedBy(i.currentRoots(presented)):
		// Without this check, a compromised machine could cut all windows off from the office.
		return fmt.Errorf("the machine %s speaks of incarnation %d, which the office has not signed with its present key", p.Machine, p.Incarnation.Number)
	case Outlasted(p.Incarnation, i.Spells()) || i.ownMembersOutlasted(p.Incarnation):
		// This machine, or a member that it knows, saw the office go on working after the restore.
		// So the restore was a rehearsal or a mistake, and must not take over.
		return fmt.Errorf("the machine %s belongs to a copy that was restored from a backup while this office worked", p.Machine)
	case i.Heard != nil:
		i.Heard(p.Incarnation)
	default:
		i.AdvanceIncarnation(p.Incarnation)
	}
	return nil
}

// Ordered reports whether the office's current key has signed an incarnation.
// [joining.Incarnation.SignedBy] is not enough: a replaced key stays among the roots until every
// machine has renewed its certificate, and it may have been stolen.
func (i *Identity) Ordered(in joining.Incarnation) bool { return in.SignedBy(i.currentRoots(nil)) }

// currentRoots returns the roots that this machine does not know to be replaced, plus their successors among the
// presented certificates: the machine may have been off when the key was changed.
func (i *Identity) currentRoots(presented []*x509.Certificate) []*x509.Certificate {
	p := i.proof.Load()
	successors, err := joining.Certificates(p.crossSigned)
	if err != nil {
		return nil
	}

	// A root has been replaced if it has signed the certificate of a successor.
	current := slices.DeleteFunc(slices.Clone(p.Roots), func(root *x509.Certificate) bool {
		isSuccessor := func(next *x509.Certificate) bool { return next.CheckSignatureFrom(root) == nil }
		return slices.ContainsFunc(successors, isSuccessor)
	})

	// The list grows during the loop, so that successors of successors are found too.
	for n := 0; n < len(current); n++ {
		for _, c := range presented {
			if c.IsCA && !slices.Contains(current, c) && c.CheckSignatureFrom(current[n]) == nil {
				current = append(current, c)
			}
		}
	}
	return current
}

// isOutdated reports whether the peer's incarnation is older than this machine's.
func (i *Identity) isOutdated(p Peer) bool { return p.Incarnation.Compare(i.Incarnation()) < 0 }

// Origin returns the machine on which the known incarnation began, once for each address. The office
// key vouches for it, so it counts as a member even where no file or register lists it.
func (i *Identity) Origin() []Member {
	in := i.Incarnation()
	var list []Member
	for _, address := range in.Addresses {
		list = append(list, Member{ID: in.Machine, Address: address})
	}
	return list
}

// Greet shakes hands with a machine that has sent a beacon, only to exchange incarnations. After a
// restore, the office may run on a machine that this machine has never heard of.
func (i *Identity) Greet(ctx context.Context, b joining.Beacon) {
	timeout := dialTimeout + time.Duration(len(b.Addresses))*extraAddressTimeout
	ctx, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()

	addresses := func() []string { return b.Addresses }
	if conn, _, err := i.DialAny(ctx, addresses, b.Machine, ProtocolWindow); err == nil {
		conn.NetConn().Close()
	}
}

// incarnationOf returns the incarnation of a state.
func incarnationOf(s *machines.State) (joining.Incarnation, error) {
	if s.Incarnation == 0 {
		return joining.Incarnation{}, nil
	}
	return joining.ParseIncarnation(s.Proof)
}
