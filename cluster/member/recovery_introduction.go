package member

import (
	"cmp"
	"context"
	"encoding/json"
	"slices"
	"time"

	"okienko/cluster"
	"okienko/cluster/joining"
	"okienko/cluster/member/internal/peers"
	"okienko/cluster/member/internal/service"
	"okienko/internal/sys/sleep"
	"okienko/office"
	"okienko/office/feature"
	"okienko/office/machines"
	"okienko/office/queue"
)

// A restored office runs on a machine that the old members have never heard of, and does not know
// those that joined after the backup. Each rescue or restore begins an incarnation, a signed record
// that names the machine on which the office went on. So each side can introduce itself.

const (
	// seekInterval is how often a member without a leader looks for the office.
	seekInterval = 2 * time.Second

	// returnTimeout is how long a machine has to introduce itself before it is registered under its ID.
	returnTimeout = time.Minute
)

// seekOffice introduces this member to the others, and learns who they are, while nobody leads it. Even
// without a restore, the leader may have joined while this member was off, and is refused until it is known.
func (m *Member) seekOffice(ctx context.Context) {
	hadLeaderAt := time.Now()
	for ; ctx.Err() == nil; sleep.For(ctx, seekInterval) {
		switch {
		case m.hasLeader():
			hadLeaderAt = time.Now()
		// After a rescue or restore the member looks at once. Otherwise it first waits for an
		// election.
		case !m.cfg.Identity.Incarnation().First() || time.Since(hadLeaderAt) > leaderlessTimeout:
			m.introduceToAny(ctx)
		}
	}
}

// introduceToAny tries the known members in turn, until one accepts the introduction.
func (m *Member) introduceToAny(ctx context.Context) {
	others := m.directory.ListedOthers()
	for _, id := range m.directory.RegisteredMembers() {
		if id != m.cfg.ID && !slices.Contains(others, id) {
			others = append(others, id)
		}
	}

	for _, id := range others {
		if err := m.introduceTo(ctx, id); err == nil {
			return
		}
	}
}

// introduceTo introduces this member to another, and records the members that it names in reply.
func (m *Member) introduceTo(ctx context.Context, id string) error {
	ctx, cancel := context.WithTimeout(ctx, changeTimeout)
	defer cancel()

	creds, _ := joining.FolderIn(m.cfg.Dir).Credentials() // a machine with keys from files has none, and no name
	peer := peers.Conn{ID: id}
	defer peer.Close()

	var members []cluster.Member
	self := cluster.Returning{Name: creds.Name, Keeps: true /* is a member */, Addresses: m.ownAddresses()}
	if err := peer.Ask(ctx, m.directory, cluster.AboutReturn, self, &members); err != nil {
		return err
	}
	m.directory.SetReferredMembers(members)
	return nil
}

// answerReturn answers a member's introduction with the addresses of all members. It first registers
// the asking machine if that is unknown.
func (m *Member) answerReturn(ctx context.Context, from service.Asker, args json.RawMessage) (any, error) {
	var returning cluster.Returning
	if err := json.Unmarshal(args, &returning); err != nil {
		return nil, service.ErrWrongRequest
	}
	if !m.isCurrent() {
		return nil, service.ErrRetry
	}

	if peer, isUnregistered := m.unregisteredPeer(from.Machine); isUnregistered {
		if err := m.registerReturning(ctx, peer, returning); err != nil {
			return nil, err
		}
	}

	var members []cluster.Member
	for _, a := range m.memberAddresses() {
		members = append(members, cluster.Member{ID: a.Machine, Address: a.Address})
	}
	return members, nil
}

// registerReturning registers a machine that has introduced itself, unless it is a manager's computer
// (see recovery_unlisted.go).
func (m *Member) registerReturning(ctx context.Context, peer cluster.Peer, returning cluster.Returning) error {
	if m.isUnlistedManager(peer) {
		if m.directory.SinceFirstSeen(peer.Machine) >= unlistedTimeout {
			m.cfg.Log.Warn("a manager's computer that the backup does not list has to join again", "machine", peer.Machine)
			m.directory.Reject(peer.Machine)
		}
		return service.ErrRetry
	}

	var level int
	m.fsm.withState(func(s *office.State) { level = s.Machines.Level }) // the machine reports its own later
	entry := m.newRegisterEntry(peer, level)
	entry.Name = cmp.Or(returning.Name, entry.Name)
	entry.Keeps = returning.Keeps
	entry.StaysOn = returning.Keeps
	entry.Addresses = returning.Addresses
	if peer.Office != "" { // otherwise its certificate was made by hand
		entry.Serial = peer.Serial
		entry.Expires = queue.At(peer.Expires)
	}
	if peer.Role == machines.Hall && level >= feature.PublicPlaces {
		entry.Place = machines.PublicPlace // its place was lost with the log, and it cannot vouch for itself
	}

	ctx, cancel := context.WithTimeout(ctx, changeTimeout)
	defer cancel()
	answer, err := m.submitWithRetry(ctx, machines.RegisterMachine{Machine: entry})
	if err != nil {
		return service.ErrRetry
	}
	if answer.Refusal != nil {
		return &cluster.RefusedError{Code: string(answer.Refusal.Code)}
	}
	return nil
}

// unregisteredPeer returns a peer that has connected and is not in the register.
func (m *Member) unregisteredPeer(id machines.ID) (cluster.Peer, bool) {
	if _, known := m.directory.Machine(string(id)); known {
		return cluster.Peer{}, false
	}

	m.unregistered.mu.Lock()
	defer m.unregistered.mu.Unlock()
	if i := slices.IndexFunc(m.unregistered.list, func(p cluster.Peer) bool { return p.Machine == id }); i >= 0 {
		return m.unregistered.list[i], true
	}
	return cluster.Peer{}, false
}

// awaitsReturn reports whether an unknown peer is still expected to introduce itself. That is so for
// returnTimeout, in an office that has been rescued or restored. Registering it sooner would lose the
// name and addresses that the introduction brings.
func (m *Member) awaitsReturn(p cluster.Peer) bool {
	// A manually made certificate names no office. Confined roles, such as the web program's, never
	// run a member.
	wasInvited := p.Office != "" && !p.Role.Confined()
	return wasInvited && !m.cfg.Identity.Incarnation().First() && m.directory.SinceFirstSeen(p.Machine) < returnTimeout
}
