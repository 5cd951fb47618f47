// Package service is what a member and its services know of each other. A service does a job beside
// replication, such as sending mail, and never sees Raft or the log's store.
package service

import (
	"context"
	"time"

	"okienko/office"
	"okienko/office/machines"
)

// Service is one named job of a member.
type Service struct {
	Name string

	// Loops run side by side until their context ends. Trusted ones are started whenever the member may hold secrets,
	// and must return once Host.Trusted is false.
	Loops, Trusted []func(context.Context)

	Questions map[string]Question // by topic
}

// Host is the member, as a service sees it.
type Host interface {
	// ID names the member's machine.
	ID() string
	// Dir returns the member's data folder.
	Dir() string
	// Read shows the newest state that the member has. read must be quick, and keep nothing that the rules change in place.
	Read(read func(*office.State))
	// Now returns the office's time.
	Now() time.Time
	// Current reports whether the member has a majority and has caught up. If not, its state may be old.
	Current() bool
	// Trusted reports whether the member may hold secrets: it does not stand in a public place.
	Trusted() bool
	// Level returns the office's feature level.
	Level() int
	// Leader returns the ID of the member that leads, or "".
	Leader() string
	// Members returns the IDs of the members that pass a test or are not registered yet, sorted.
	Members(pass func(machines.Machine) bool) []string
	// Submit sends a command in the member's own name, and waits until Read shows its effect.
	Submit(context.Context, office.Command) (office.Answer, error)
	// Ask asks another member, and decodes the reply into result, which may be nil. It gives up soon on one that is off.
	Ask(ctx context.Context, member, topic string, args, result any) error
}
