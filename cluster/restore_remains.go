package cluster

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"
	"net"
	"net/netip"
	"slices"
	"strings"
	"sync"
	"time"

	"okienko/cluster/joining"
	"okienko/office/machines"
	"okienko/office/queue"
)

// A restore from a backup would harm an office that still works, or discard newer data that a
// surviving member has. So before a restore, [FindRemains] looks for what remains of the office: the
// members that still answer. The restoring machine has no certificate yet, and uses a protocol that
// needs none. To "sight" a member is to get its status in that way.

// ProtocolSighting is for machines without a certificate: the member sends a Sighting and closes the
// connection. Neither side presents an incarnation, so asking changes nothing in the office.
const ProtocolSighting = "okienko/sighting/1"

// Sighting is the status that a member gives to anybody, so that a restore can find out whether the
// office still exists.
type Sighting struct {
	Machine machines.ID `json:"-"` // from the member's certificate
	Address string      `json:"-"` // where it answered

	Incarnation int          `json:"incarnation"`
	At          queue.Moment `json:"at"`               // of the last command that it has
	Works       bool         `json:"works"`            // it is in contact with a majority
	Spells      []Spell      `json:"spells,omitempty"` // when it was last in contact with a working office
}

const (
	sightingTimeout = 3 * time.Second
	maxSightingSize = 4 << 10
)

var errNotReached = errors.New("no member was reached")

// Sight asks whoever listens at an address for its [Sighting], and fails unless one of the roots
// has signed its certificate. A member of an older release sends no sighting, and is assumed to
// work.
func Sight(ctx context.Context, via Network, roots []*x509.Certificate, address string) (Sighting, error) {
	ctx, cancel := context.WithTimeout(ctx, sightingTimeout)
	defer cancel()

	s, err := sightWithProtocol(ctx, via, roots, address, ProtocolSighting)
	if err != nil && ctx.Err() == nil { // the member may have been starting
		s, err = sightWithProtocol(ctx, via, roots, address, ProtocolSighting)
	}

	// Only a member that takes the connection and still gives no sighting can be of an older release.
	// Such a member does speak the joining protocol, whose handshake proves that it is of this office.
	mayBeOlder := err != nil && !errors.Is(err, errNotReached)
	if mayBeOlder && ctx.Err() == nil {
		s, err = sightWithProtocol(ctx, via, roots, address, joining.Protocol)
	}
	return s, err
}

// sightWithProtocol makes one attempt of [Sight]. With a protocol other than ProtocolSighting it
// only shakes hands.
func sightWithProtocol(ctx context.Context, via Network, roots []*x509.Certificate, address, protocol string) (Sighting, error) {
	raw, err := via.Dial(ctx, address)
	if err != nil {
		return Sighting{}, fmt.Errorf("%w: %w", errNotReached, err)
	}
	defer raw.Close()
	defer context.AfterFunc(ctx, func() { raw.Close() })()

	conn := tls.Client(raw, &tls.Config{
		MinVersion:         tls.VersionTLS13,
		NextProtos:         []string{protocol},
		InsecureSkipVerify: true, // checked by signedByOffice
		VerifyConnection: func(c tls.ConnectionState) error {
			return signedByOffice(c.PeerCertificates, roots)
		},
	})
	if err := conn.Handshake(); err != nil {
		return Sighting{}, err
	}

	// Works stays true for an older member, which sends nothing. A newer member's answer overwrites it.
	s := Sighting{Machine: PeerOf(conn).Machine, Address: address, Works: true}
	if protocol == ProtocolSighting {
		err = json.NewDecoder(io.LimitReader(conn, maxSightingSize)).Decode(&s)
	}
	return s, err
}

// signedByOffice checks that a chain leads to one of the roots, regardless of the date, and that
// its role may be a member's.
func signedByOffice(presented, roots []*x509.Certificate) error {
	if len(presented) == 0 || PeerWith(presented[0]).Role.Confined() {
		return errors.New("the other side is no member")
	}
	return verifyAtAnyDate(presented, roots, x509.VerifyOptions{})
}

// SameOffice reports whether credentials were issued by this machine's office.
func (i *Identity) SameOffice(creds joining.Credentials) bool {
	presented, err := joining.Certificates(append([][]byte{creds.Certificate}, creds.Authorities...))
	return err == nil && signedByOffice(presented, i.Proof().Roots) == nil
}

// Remains lists the members of an office that still answer, sorted by ID.
type Remains []Sighting

// beaconTimeout covers one round of beacons.
const beaconTimeout = joining.BeaconEvery + time.Second

// FindRemains looks for the members of the office whose register is s: at their registered
// addresses and, if beacons is set, on the local network. A nil via means the real network.
func FindRemains(ctx context.Context, via Network, s *machines.State, beacons bool) (Remains, error) {
	var authorities [][]byte
	for _, a := range s.Authorities {
		authorities = append(authorities, a.Certificate)
	}
	roots, err := joining.Roots(authorities)
	if err != nil {
		return nil, err
	}

	network := &Identity{Network: via} // without keys: it serves only to dial and to hear beacons
	var (
		asking  sync.WaitGroup
		mu      sync.Mutex // guards found
		found   = make(map[machines.ID]Sighting)
		isAsked = make(map[string]bool)
	)

	// ask starts to sight an address, once. It is called only on this goroutine, so isAsked needs
	// no lock.
	ask := func(address string) {
		if isAsked[address] {
			return
		}
		isAsked[address] = true
		asking.Go(func() {
			if sighting, err := Sight(ctx, network.Via(), roots, address); err == nil {
				mu.Lock()
				defer mu.Unlock()
				found[sighting.Machine] = sighting
			}
		})
	}

	members := MembersIn(s)
	for _, m := range members {
		ask(m.Address)
	}
	if beacons {
		network.Beside(func() { listenForOffice(ctx, beaconAddress(members), s.Office, roots, ask) })
	}
	asking.Wait()

	byMachine := func(a, b Sighting) int { return strings.Compare(string(a.Machine), string(b.Machine)) }
	return slices.SortedFunc(maps.Values(found), byMachine), ctx.Err()
}

// listenForOffice listens for one round of beacons, and calls onAddress with each address that a
// member of the office announces.
func listenForOffice(ctx context.Context, listenAddr netip.Addr, office string, roots []*x509.Certificate, onAddress func(address string)) {
	ctx, cancel := context.WithTimeout(ctx, beaconTimeout)
	defer cancel()

	alwaysWanted := func() bool { return true }
	joining.ListenAt(ctx, listenAddr, alwaysWanted, func(b joining.Beacon, cert *x509.Certificate, _ net.Addr) {
		// The beacon of an office with manually made certificates names no office, so the signature
		// counts too. A forged beacon does no harm, because Sight verifies the member.
		if b.Office == office || signedByOffice([]*x509.Certificate{cert}, roots) == nil {
			for _, address := range b.Addresses {
				onAddress(address)
			}
		}
	})
}

// Works reports whether the office is running.
func (r Remains) Works() bool {
	return slices.ContainsFunc(r, func(s Sighting) bool { return s.Works })
}

// Newest returns the time of the last command that any of the members has.
func (r Remains) Newest() (at queue.Moment) {
	for _, s := range r {
		at = max(at, s.At)
	}
	return at
}

// Silent returns the names of the members in the register s that did not answer.
func (r Remains) Silent(s *machines.State) (names []string) {
	for _, machine := range s.Present() {
		hasAnswered := slices.ContainsFunc(r, func(found Sighting) bool { return found.Machine == machine.ID })
		if machine.Keeps && !hasAnswered {
			names = append(names, machine.Title())
		}
	}
	return names
}

// Outweigh reports whether restoring a backup made at the given time would stop a working office or discard newer
// data.
func (r Remains) Outweigh(backup queue.Moment) bool { return r.Works() || r.Newest() > backup }

// RemainsError refuses a restore, because members of the office still work or have newer data than the backup.
type RemainsError struct{ Remains }

// A [RemainsError] wraps one of these errors.
var (
	ErrOfficeRuns = errors.New("this office is running")
	ErrNewerData  = errors.New("a machine of this office has newer data than the backup")
)

// Unwrap returns [ErrOfficeRuns] or [ErrNewerData].
func (e *RemainsError) Unwrap() error {
	if e.Works() {
		return ErrOfficeRuns
	}
	return ErrNewerData
}

func (e *RemainsError) Error() string {
	var at []string
	for _, s := range e.Remains {
		at = append(at, s.Address)
	}
	return fmt.Sprintf("%v: it answers at %s", e.Unwrap(), strings.Join(at, ", "))
}
