// Package contacts manages the keys that encrypt residents' contact data and the passwords for mail
// and SMS.
//
// The log cannot forget, so it contains such values only encrypted ("sealed"), each with a key of
// its own. Destroying the key erases the value. The keys are files in a [vault.Vault] on each
// trusted member, called a holder. A [KeyManager] shares the keys among the holders, destroys those
// that are no longer needed, and decrypts contacts for staff who have the right.
package contacts

import (
	"context"
	"encoding/json"
	"log/slog"
	"sync"
	"time"

	"okienko/cluster"
	"okienko/cluster/member/internal/service"
	"okienko/cluster/vault"
	"okienko/office"
	"okienko/office/booking"
	"okienko/office/machines"
	"okienko/office/queue"
)

// Config is what the service needs besides its host.
type Config struct {
	Dir      string        // the data folder
	Interval time.Duration // the time between checks
	Log      *slog.Logger

	// Dial connects to another member, and fails unless that member's certificate lets it hold keys.
	// Host.Ask would give a key to a kiosk that is not registered yet.
	Dial func(ctx context.Context, member string) (Conn, error)

	IsMember  func(machine string) bool
	Trusts    func(cluster.Peer) bool // reports whether a machine may hold secrets
	Addresses func(member string) []string
	Health    func(context.Context) (health cluster.Health, known bool)

	// SubmitAs sends a command in the name of another machine.
	SubmitAs func(context.Context, machines.ID, office.Command) (office.Answer, error)

	// Returnable returns the appointments that a restore has lost, and that the manager may bring back.
	Returnable func(*booking.State, queue.Moment) []booking.Returned
}

// Conn is a connection to another member, for one question at a time.
type Conn interface {
	Ask(ctx context.Context, topic string, args, result any) error
	Close()
}

// KeyManager manages the keys of one member. It is safe for concurrent use.
type KeyManager struct {
	host    service.Host
	cfg     Config
	vault   *vault.Vault
	uses    addressUses
	guesses guesses
	copies  *service.CopyCounter[string]

	admitMu sync.Mutex     // held from the check of a new key until it is stored
	asking  sync.WaitGroup // the questions to other holders, which may outlast the call that began them
}

// Open reads the keys in the data folder.
func Open(host service.Host, cfg Config) (*KeyManager, error) {
	v, err := vault.Open(cfg.Dir)
	if err != nil {
		return nil, err
	}

	c := &KeyManager{host: host, cfg: cfg, vault: v}
	c.copies = &service.CopyCounter[string]{
		Host:     host,
		Interval: cfg.Interval,
		Named:    neededKeys,
		Has:      func(name string) bool { return host.Trusted() && !c.Lacks(name) },
	}
	return c, nil
}

// Close waits for the questions to other holders. Call it once nothing else uses the manager.
func (c *KeyManager) Close() { c.asking.Wait() }

// Service returns the manager's loops and questions.
func (c *KeyManager) Service() service.Service {
	return service.Service{
		Name:    "contact keys",
		Loops:   []func(context.Context){c.watchContacts, c.copies.Run},
		Trusted: []func(context.Context){c.maintainVault},
		Questions: map[string]service.Question{
			cluster.AboutSealContact: {Roles: bookingRoles, Answer: c.sealContact},
			cluster.AboutOpenContact: {Roles: staffRoles, Answer: c.answerContacts},
			cluster.AboutFindPhone:   {Roles: staffRoles, Answer: c.findPhone},
			cluster.AboutOwnContact:  {Roles: bookingRoles, Answer: c.isOwnContact},
			cluster.AboutKeyHolders:  {Roles: bookingRoles, Answer: c.answerKeyHolders},
			cluster.AboutCarriedKeys: {Roles: service.Holders, Answer: c.answerCarriedKeys},
			aboutNewKey:              {Roles: service.Holders, Answer: c.answerNewKey, MembersOnly: true},
			aboutKeys:                {Roles: service.Holders, Answer: c.answerKeys, MembersOnly: true},

			cluster.AboutResealContact:  {Roles: staffRoles, Answer: c.resealContact},
			cluster.AboutNewAddress:     {Roles: []machines.Role{machines.Web}, Answer: c.sealNewAddress},
			cluster.AboutWeekNames:      {Roles: staffRoles, Answer: c.weekNames},
			cluster.AboutNamesToPrint:   {Roles: staffRoles, Answer: c.namesToPrint},
			cluster.AboutSearchContacts: {Roles: staffRoles, Answer: c.searchContacts},
		},
	}
}

// CheckReady returns an error if this member cannot answer a question that needs keys, because it
// is not trusted or not current.
func (c *KeyManager) CheckReady() error {
	switch {
	case !c.host.Trusted():
		return service.ErrNotAllowed
	case !c.host.Current():
		return service.ErrRetry
	}
	return nil
}

// Seal encrypts a secret of the office with a new key, which it first shares with the other
// holders. The secret is bound to owner, so [KeyManager.Unseal] needs the same string.
func (c *KeyManager) Seal(ctx context.Context, secret []byte, owner string) (booking.Sealed, error) {
	key := vault.NewKey(owner, c.host.Now())
	const fromWeb = false
	if err := c.admitKey(key, fromWeb); err != nil {
		return booking.Sealed{}, err
	}

	c.shareKey(ctx, key)
	return booking.Sealed{Key: key.Name(), Box: key.Seal(secret)}, nil
}

// Unseal decrypts a value. It returns false if the key is not here, or if the value was sealed for
// another owner.
func (c *KeyManager) Unseal(s booking.Sealed, owner string) ([]byte, bool) {
	key, has := c.vault.Get(s.Key)
	if !has {
		return nil, false
	}
	return key.Open(s.Box, owner)
}

// Contact decrypts the parts of a booking's contact that are needed to send a message to the
// resident, or returns false if it cannot. It leaves out the surname and the remark, since a
// mistyped address would give them to a stranger.
func (c *KeyManager) Contact(b booking.Booking) (booking.Contact, bool) {
	whole, opened := c.wholeContact(b)
	return booking.Contact{Mail: whole.Mail, Phone: whole.Phone, Token: whole.Token, Secret: whole.Secret}, opened
}

// wholeContact decrypts all of a booking's contact, including the surname and the remark.
func (c *KeyManager) wholeContact(b booking.Booking) (contact booking.Contact, opened bool) {
	plain, opened := c.Unseal(b.Contact, string(b.ID))
	opened = opened && json.Unmarshal(plain, &contact) == nil
	return contact, opened
}
