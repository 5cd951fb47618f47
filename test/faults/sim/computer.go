package sim

import (
	"context"
	"fmt"
	"log/slog"
	"path/filepath"
	"time"

	"okienko/cluster"
	"okienko/cluster/joining"
	"okienko/internal/machine/identity"
	"okienko/office"
	"okienko/office/machines"
)

// computer is a simulated computer: a data folder, a clock and a host in the network.
type computer struct {
	site  *Site
	name  string
	host  string
	role  machines.Role
	clock *clock
	id    string // in the office; empty until it has joined
}

// newComputer returns a new, empty computer. Its host is an IP address, because a name would be looked up in the real
// DNS.
func (site *Site) newComputer(role machines.Role) *computer {
	site.computerCount++
	c := &computer{
		site:  site,
		name:  fmt.Sprintf("%s%d", role, site.computerCount),
		role:  role,
		clock: newClock(),
		host:  fmt.Sprintf("198.18.%d.%d", site.computerCount/250, 1+site.computerCount%250),
	}
	site.setCutOff(c.host, false)
	return c
}

func (c *computer) dir() string { return filepath.Join(c.site.dir, c.name) }

func (c *computer) folder() joining.Folder { return joining.FolderIn(c.dir()) }

// address returns the address of the computer's member. Its port is out of range, so a call that
// bypasses the simulated network fails at once.
func (c *computer) address() string { return c.host + ":70000" }

func (c *computer) network() cluster.Network { return c.site.lan.Host(c.host) }

func (c *computer) self() cluster.Member { return cluster.Member{ID: c.id, Address: c.address()} }

func (c *computer) log() *slog.Logger {
	if c.site.settings.Log == nil {
		return slog.New(slog.DiscardHandler)
	}
	return slog.New(slog.NewTextHandler(c.site.settings.Log, nil)).With("on", c.name)
}

// loadIdentity reads the computer's identity and credentials from its folder, as a window does at
// its start.
func (c *computer) loadIdentity() (*cluster.Identity, joining.Credentials, error) {
	id, creds, err := cluster.LoadJoined(c.folder())
	if err != nil {
		return nil, creds, err
	}
	id.Network = c.network()
	id.Clock = c.clock.Now
	return id, creds, identity.TrackIncarnation(id, c.dir(), c.log().Warn)
}

// join joins the office with the text of an invitation. If the computer has been in an office
// before, its old data is moved aside first.
func (c *computer) join(ctx context.Context, text string) error {
	invitation, err := joining.ParseInvitation(text)
	if err == nil && joining.Belongs(c.dir()) {
		_, err = joining.SetAside(c.dir(), time.Now())
	}
	if err != nil {
		return err
	}

	keys, err := c.folder().Keys()
	if err != nil {
		return err
	}
	newcomer := joining.Newcomer{
		Key:       keys.Machine,
		Recipient: keys.Recipient,
		Addresses: []string{c.address()},
		Level:     office.Level,
		Version:   c.site.version(),
		Clock:     c.clock.Now,
		Dial:      c.network().Dial,
	}
	creds, err := newcomer.ByInvitation(ctx, invitation)
	if err != nil {
		return err
	}
	c.id = creds.Machine
	return c.folder().Keep(creds)
}
