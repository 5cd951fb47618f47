package member

import (
	"context"
	"encoding/json"
	"errors"
	"slices"
	"time"

	"okienko/cluster"
	"okienko/cluster/member/internal/service"
	"okienko/cluster/vault"
	"okienko/office/machines"
)

// Questions among the members that hold keys.
const (
	aboutNewKey = "new_key"
	aboutKeys   = "keys"
)

const (
	shareFor   = 2 * time.Second        // timeout of one question to another holder
	shareAfter = 250 * time.Millisecond // how long the rest are awaited once a key has a copy
	keysAtOnce = 200
)

// keyHolders returns the members that may hold keys, sorted.
func (m *Member) keyHolders() []string { return m.membersThat(machines.Machine.Trusted) }

func (m *Member) otherHolders() []string { return m.withoutSelf(m.keyHolders()) }

func (m *Member) withoutSelf(ids []string) []string {
	return slices.DeleteFunc(ids, func(id string) bool { return id == m.cfg.ID })
}

// tellKeyHolders tells a client of a public member where to ask instead.
func (m *Member) tellKeyHolders(context.Context, service.Asker, json.RawMessage) (any, error) {
	var holders []cluster.Member
	for _, id := range m.keyHolders() {
		for _, address := range m.directory.advertisedAddresses(id) {
			holders = append(holders, cluster.Member{ID: id, Address: address})
		}
	}
	return holders, nil
}

// A holderReply is the result of a question to another holder.
type holderReply struct {
	keys []vault.Key
	err  error
}

// askHolders asks all other holders at once. It returns their number and their replies as they come.
func (m *Member) askHolders(about string, asked any) (int, <-chan holderReply) {
	others := m.otherHolders()
	replies := make(chan holderReply, len(others))
	for _, id := range others {
		m.asked.Go(func() { replies <- m.askHolder(id, about, asked) })
	}
	return len(others), replies
}

func (m *Member) askHolder(id, about string, asked any) (r holderReply) {
	ctx, cancel := context.WithTimeout(m.life, shareFor)
	defer cancel()
	peer := peerConn{id: id}
	defer peer.close()
	switch err := peer.open(ctx, m.directory); {
	case err != nil:
		r.err = err
	case !m.trustsPeer(peer.conn.Peer()): // a seed that is not in the register yet
		r.err = service.ErrNotAllowed
	default:
		r.err = peer.ask(ctx, m.directory, about, asked, &r.keys)
	}
	return r
}

// shareKey hands a new key to the other holders. Those that are off or slow fetch it later.
func (m *Member) shareKey(k vault.Key) {
	var enough <-chan time.Time
	asked, replies := m.askHolders(aboutNewKey, k)
	for range asked {
		select {
		case r := <-replies:
			if r.err == nil && enough == nil {
				enough = time.After(shareAfter)
			}
		case <-enough:
			return
		}
	}
}

// fetchKeys asks the other holders for keys, and stores what they have. It reports whether all
// of them answered, so that a key which is still missing is lost.
func (m *Member) fetchKeys(ctx context.Context, names []string) (allAnswered bool) {
	allAnswered = true
	for some := range slices.Chunk(names, keysAtOnce) {
		allAnswered = ctx.Err() == nil && m.fetchSomeKeys(some) && allAnswered
	}
	return allAnswered
}

func (m *Member) fetchSomeKeys(names []string) (allAnswered bool) {
	allAnswered = true
	asked, replies := m.askHolders(aboutKeys, names)
	for ; asked > 0 && slices.ContainsFunc(names, m.lacksKey); asked-- {
		r := <-replies
		for _, k := range r.keys {
			r.err = errors.Join(r.err, m.storeKey(k))
		}
		allAnswered = allAnswered && r.err == nil
	}
	return allAnswered
}

func (m *Member) lacksKey(name string) bool {
	_, has := m.vault.Get(name)
	return !has
}

// amongHolders reports whether both this member and the asking machine may hold keys.
func (m *Member) amongHolders(from service.Asker) bool {
	return m.holdsKeys() && m.isMember(string(from.Machine)) && m.trustsPeer(cluster.Peer{Machine: from.Machine, Role: from.Role})
}

func (m *Member) takeKey(_ context.Context, from service.Asker, asked json.RawMessage) (any, error) {
	var k vault.Key
	switch {
	case !m.holdsKeys() || !m.isMember(string(from.Machine)): // a display that has lost its trust hands its keys over
		return nil, service.ErrNotAllowed
	case json.Unmarshal(asked, &k) != nil:
		return nil, service.ErrWrongRequest
	}
	return nil, m.storeKey(k)
}

func (m *Member) tellKeys(_ context.Context, from service.Asker, asked json.RawMessage) (any, error) {
	var names []string
	switch {
	case !m.amongHolders(from):
		return nil, service.ErrNotAllowed
	case json.Unmarshal(asked, &names) != nil || len(names) > keysAtOnce:
		return nil, service.ErrWrongRequest
	}
	var keys []vault.Key
	for _, name := range names {
		if k, has := m.vault.Get(name); has {
			keys = append(keys, k)
		}
	}
	return keys, nil
}

func (m *Member) storeKey(k vault.Key) error {
	added, err := m.vault.Put(k)
	if err != nil {
		m.cfg.Log.Error("a key of contact data was not stored; check the disk", "error", err)
	}
	if added {
		m.contacts.note(k)
	}
	return err
}
