package cluster

import (
	"bytes"
	"cmp"
	"context"
	"crypto/ecdsa"
	"errors"
	"log/slog"
	"math/rand/v2"
	"slices"
	"sync"
	"time"

	"okienko/cluster/joining"
	"okienko/internal/status/feed"
	"okienko/internal/sys/sleep"
	"okienko/office"
)

// Renewal maintains the credentials of a machine that runs a window, which is a program
// with a user interface. The credentials are the machine's certificate, the office's certificate
// authorities and the members' addresses. They must be renewed before the certificate expires, and
// when the office replaces its authority.
//
// If the machine also runs a member, which stores the office's log, that member renews the
// credentials, and Renewal only picks them up from the disk. Otherwise Renewal renews them itself,
// and stores the members' current addresses for the next start.
//
// The window passes on its client's updates to [Renewal.News] and [Renewal.Contact], and calls
// [Renewal.Run] in a goroutine.
type Renewal struct {
	CredentialStore CredentialStore
	Folder          joining.Folder // used if CredentialStore is zero
	Seeds           []Member       // asked in addition to the stored members
	Identity        *Identity
	Log             *slog.Logger

	// Tell is called when the certificate expires and when it is renewed. It is nil if the local
	// member reports that.
	Tell func(feed.Trouble)

	mu              sync.Mutex        // guards what follows
	authorityCount  int               // number of authorities in the register
	newestAuthority []byte            // the last of them
	newestSeenAt    time.Time         // when newestAuthority was first seen
	members         []joining.Address // the members in the register
	lostAt          time.Time         // when contact was lost; zero while in contact
}

// Timing of renewals. A machine that has been out of contact for a while may have missed a change
// of authority, so it requests new credentials.
const (
	credentialsCheckInterval = 3 * time.Second
	renewRetryInterval       = 20 * time.Second
	renewAfterLoss           = time.Minute
	lostRetryInterval        = 10 * time.Minute

	// minAuthorityAge delays renewal with a new authority. Certificate times are whole seconds, and only
	// a certificate newer than the authority counts as renewed.
	minAuthorityAge = 2 * time.Second
)

// News records the current authorities and the members' addresses.
func (r *Renewal) News(n feed.Update) {
	authorities := n.State.Machines.Authorities
	r.mu.Lock()
	defer r.mu.Unlock()

	r.members = r.members[:0]
	for _, m := range dialableMembers(nil, &n.State.Machines) {
		r.members = append(r.members, joining.Address{Machine: m.ID, Address: m.Address})
	}

	r.authorityCount = len(authorities)
	if r.authorityCount > 0 && !bytes.Equal(r.newestAuthority, authorities[r.authorityCount-1].Certificate) {
		r.newestAuthority = bytes.Clone(authorities[r.authorityCount-1].Certificate)
		r.newestSeenAt = time.Now()
	}
}

// Contact records whether the office is reachable.
func (r *Renewal) Contact(c feed.Contact) {
	r.mu.Lock()
	defer r.mu.Unlock()
	switch {
	case c.Current:
		r.lostAt = time.Time{}
	case r.lostAt.IsZero():
		r.lostAt = time.Now()
	}
}

// Run maintains the credentials until ctx is done.
func (r *Renewal) Run(ctx context.Context) {
	jitter := rand.Float64() // spreads out the renewals of the office's machines
	var lastAsked time.Time
	reported := feed.NoTrouble

	for {
		trouble := r.trouble()
		if trouble != reported && r.Tell != nil {
			reported = trouble
			r.Tell(trouble)
		}

		sleep.For(ctx, credentialsCheckInterval)
		if ctx.Err() != nil {
			return
		}

		// Pick up the stored credentials. If the machine has a member (p.Keeps), the member does
		// all the rest.
		creds, err := r.store().Credentials()
		if err == nil {
			err = r.install(creds)
		}
		if err == nil && !creds.Keeps {
			err = r.saveMembers(&creds)
		}
		if err != nil {
			r.Log.Error("the credentials of this machine cannot be used", "error", err)
			continue
		}

		retryInterval, isDue := r.renewalDue(creds, jitter)
		if isDue && !creds.Keeps && time.Since(lastAsked) > retryInterval {
			lastAsked = time.Now()
			jitter = rand.Float64()
			if err := r.renew(ctx, creds); err != nil {
				r.Log.Warn("the certificate was not renewed, and is asked for again", "error", err)
			}
		}
	}
}

func (r *Renewal) store() CredentialStore {
	return cmp.Or(r.CredentialStore, CredentialStore{Folder: r.Folder})
}

// trouble returns feed.CertificateExpired if the certificate has expired.
func (r *Renewal) trouble() feed.Trouble {
	if r.Identity.Ended() {
		return feed.CertificateExpired
	}
	return feed.NoTrouble
}

// install installs creds in the identity if they have changed.
func (r *Renewal) install(creds joining.Credentials) error {
	current := r.Identity.Proof()
	if bytes.Equal(current.Pair.Certificate[0], creds.Certificate) && len(creds.Authorities) == len(current.Roots) {
		return nil
	}
	return r.Identity.Install(creds)
}

// saveMembers stores the members' current addresses in the credentials.
func (r *Renewal) saveMembers(creds *joining.Credentials) error {
	r.mu.Lock()
	members := slices.Clone(r.members)
	r.mu.Unlock()

	if len(members) == 0 || slices.Equal(members, creds.Members) {
		return nil
	}
	creds.Members = members
	return r.store().Keep(*creds)
}

// renewalDue reports whether a machine without a member needs new credentials, and the interval
// between attempts. jitter, from 0 to 1, chooses the moment within the certificate's renewal
// period.
func (r *Renewal) renewalDue(creds joining.Credentials, jitter float64) (wait time.Duration, due bool) {
	r.mu.Lock()
	defer r.mu.Unlock()

	leaf, err := creds.Leaf()
	switch {
	case r.Identity.Ended():
		return credentialsCheckInterval, true // urgent: peers may reject it until then
	case !r.lostAt.IsZero():
		// The contact may be lost because the machine has missed a change of authority.
		return lostRetryInterval, time.Since(r.lostAt) > renewAfterLoss
	case err != nil || time.Now().After(joining.RenewAt(leaf, jitter)):
		// The certificate is unreadable, or has reached its age for renewal.
		return renewRetryInterval, true
	case r.authorityCount == 0 || time.Since(r.newestSeenAt) < minAuthorityAge:
		// The office's authorities are not known yet, or the newest is too young to renew with.
		return 0, false
	}

	// Renew if the register has other authorities than the credentials.
	known := creds.Authorities
	isOutdated := len(known) != r.authorityCount || !bytes.Equal(known[len(known)-1], r.newestAuthority)
	return renewRetryInterval, isOutdated
}

// renew obtains, stores and installs new credentials.
func (r *Renewal) renew(ctx context.Context, creds joining.Credentials) error {
	key, ok := r.Identity.Proof().Pair.PrivateKey.(*ecdsa.PrivateKey)
	if !ok {
		return errors.New("the machine's key is not an ECDSA key")
	}

	// Write the present credentials again, to test that the answer can be stored. Once the office
	// has issued a new certificate, it may drop the authority that signed the old one.
	if err := r.store().write(creds); err != nil {
		return err
	}

	newcomer := joining.Newcomer{
		Key:   key,
		Level: office.Level,
		Clock: r.Identity.Clock,
		Dial:  r.Identity.Via().Dial,
	}
	next, err := newcomer.Renew(ctx, creds.Authorities, r.addresses(creds)...)
	if err != nil {
		return err
	}

	// A renewal goes on using the forwarded port, if any, through which the machine joined.
	next.Via = creds.Via
	if err := r.store().Keep(next); err != nil {
		return err
	}
	return r.install(next)
}

// addresses returns where to ask for a renewal.
func (r *Renewal) addresses(creds joining.Credentials) []string {
	var list []string
	for _, m := range append(MembersOf(creds), r.Seeds...) {
		if !slices.Contains(list, m.Address) {
			list = append(list, m.Address)
		}
	}
	return list
}
