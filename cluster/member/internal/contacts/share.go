package contacts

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

// This file copies keys between the holders. The member that makes a key sends it to the others at
// once, and a holder that missed it fetches it later.

// The topics of the questions between holders.
const (
	aboutNewKey = "new_key" // takes a vault.Key to store
	aboutKeys   = "keys"    // takes the names of keys, and returns those that the holder has
)

const (
	shareTimeout       = 2 * time.Second        // timeout of one question to another holder
	shareGracePeriod   = 250 * time.Millisecond // how long to wait for the other holders once one has the key
	maxKeysPerQuestion = 200
)

// keyHolders returns the members that may hold keys, sorted.
func (c *KeyManager) keyHolders() []string { return c.host.Members(machines.Machine.Trusted) }

func (c *KeyManager) otherHolders() []string {
	return slices.DeleteFunc(c.keyHolders(), func(id string) bool { return id == c.host.ID() })
}

// answerKeyHolders answers cluster.AboutKeyHolders. It tells a client of a public member which
// members to ask instead.
func (c *KeyManager) answerKeyHolders(context.Context, service.Asker, json.RawMessage) (any, error) {
	var holders []cluster.Member
	for _, id := range c.keyHolders() {
		for _, address := range c.cfg.Addresses(id) {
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

// askHolders asks all other holders at once. It returns how many were asked, and a channel that
// receives their replies.
func (c *KeyManager) askHolders(ctx context.Context, topic string, args any) (int, <-chan holderReply) {
	others := c.otherHolders()
	replies := make(chan holderReply, len(others))
	for _, id := range others {
		c.asking.Go(func() { replies <- c.askHolder(ctx, id, topic, args) })
	}
	return len(others), replies
}

func (c *KeyManager) askHolder(ctx context.Context, id, topic string, args any) (r holderReply) {
	ctx, cancel := context.WithTimeout(ctx, shareTimeout)
	defer cancel()

	peer, err := c.cfg.Dial(ctx, id)
	if err != nil {
		return holderReply{err: err}
	}
	defer peer.Close()
	r.err = peer.Ask(ctx, topic, args, &r.keys)
	return r
}

// shareKey sends a new key to the other holders. It does not wait long for holders that are off or
// slow, since they fetch the key later.
func (c *KeyManager) shareKey(ctx context.Context, k vault.Key) {
	var graceEnds <-chan time.Time
	pending, replies := c.askHolders(ctx, aboutNewKey, k)
	for range pending {
		select {
		case r := <-replies:
			if r.err == nil && graceEnds == nil {
				graceEnds = time.After(shareGracePeriod)
			}
		case <-graceEnds:
			return
		}
	}
}

// Fetch asks the other holders for the named keys, and stores the ones that they have. If it
// returns true, a key that is still missing is lost, because all holders have answered.
func (c *KeyManager) Fetch(ctx context.Context, names []string) (allAnswered bool) {
	allAnswered = true
	for batch := range slices.Chunk(names, maxKeysPerQuestion) {
		if ctx.Err() != nil || !c.fetchSomeKeys(ctx, batch) {
			allAnswered = false
		}
	}
	return allAnswered
}

// fetchSomeKeys is Fetch for as many keys as fit into one question. It stops waiting as soon as it
// has them all.
func (c *KeyManager) fetchSomeKeys(ctx context.Context, names []string) (allAnswered bool) {
	allAnswered = true
	pending, replies := c.askHolders(ctx, aboutKeys, names)
	for ; pending > 0 && slices.ContainsFunc(names, c.Lacks); pending-- {
		r := <-replies
		for _, k := range r.keys {
			r.err = errors.Join(r.err, c.storeKey(k))
		}
		allAnswered = allAnswered && r.err == nil
	}
	return allAnswered
}

// Lacks reports whether this member does not have the named key.
func (c *KeyManager) Lacks(name string) bool {
	_, has := c.vault.Get(name)
	return !has
}

// amongHolders reports whether both this member and the asking machine may hold keys.
func (c *KeyManager) amongHolders(from service.Asker) bool {
	return c.host.Trusted() && c.cfg.IsMember(string(from.Machine)) && c.cfg.Trusts(cluster.Peer{Machine: from.Machine, Role: from.Role})
}

// answerNewKey answers aboutNewKey. The sender need not be trusted, since a display that has lost
// its trust hands its keys over.
func (c *KeyManager) answerNewKey(_ context.Context, from service.Asker, args json.RawMessage) (any, error) {
	var k vault.Key
	switch {
	case !c.host.Trusted() || !c.cfg.IsMember(string(from.Machine)):
		return nil, service.ErrNotAllowed
	case json.Unmarshal(args, &k) != nil:
		return nil, service.ErrWrongRequest
	}
	return nil, c.storeKey(k)
}

// answerCarriedKeys answers cluster.AboutCarriedKeys. It takes keys only from this member's own
// computer, which has them already. So even a member in a public place stores them, to hand them over.
func (c *KeyManager) answerCarriedKeys(_ context.Context, from service.Asker, args json.RawMessage) (any, error) {
	var keys []vault.Key
	switch {
	case string(from.Machine) != c.host.ID():
		return nil, service.ErrNotAllowed
	case json.Unmarshal(args, &keys) != nil || len(keys) > maxKeysPerQuestion:
		return nil, service.ErrWrongRequest
	}

	for _, k := range keys {
		if err := c.storeKey(k); err != nil {
			return nil, err
		}
	}
	return nil, nil
}

// answerKeys answers aboutKeys.
func (c *KeyManager) answerKeys(_ context.Context, from service.Asker, args json.RawMessage) (any, error) {
	var names []string
	switch {
	case !c.amongHolders(from):
		return nil, service.ErrNotAllowed
	case json.Unmarshal(args, &names) != nil || len(names) > maxKeysPerQuestion:
		return nil, service.ErrWrongRequest
	}

	var keys []vault.Key
	for _, name := range names {
		if k, has := c.vault.Get(name); has {
			keys = append(keys, k)
		}
	}
	return keys, nil
}

func (c *KeyManager) storeKey(k vault.Key) error {
	added, err := c.vault.Put(k)
	if err != nil {
		c.cfg.Log.Error("a key of contact data was not stored; check the disk", "error", err)
	}
	if added {
		c.uses.add(k)
	}
	return err
}
