package identity

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"os/user"
	"path/filepath"
	"slices"
	"strconv"
	"time"

	"okienko/cluster/joining"
	"okienko/internal/config"
	"okienko/internal/durable"
	"okienko/office/machines"
)

// Accounts is a folder in which each account of a computer leaves an offer, so that a desk that has
// joined under one belongs to the office under all. Each keeps its own data folder. "" shares nothing.
//
// Only a desk that keeps no log offers its keys. A member's keys open the office's key, its backups
// and residents' contacts, and let their holder act in anybody's name.
type Accounts string

// offer is what one account tells the others about its machine.
type offer struct {
	Issued  time.Time         `json:"issued"`            // of its certificate; the newest offer counts
	Keeper  string            `json:"keeper,omitempty"`  // the account, if its machine is a member
	Removed string            `json:"removed,omitempty"` // its machine, if the office has removed that
	Keys    *joining.KeyFiles `json:"keys,omitempty"`    // nil for a member or a removed machine
	Papers  joining.Papers    `json:"papers,omitzero"`
}

// maxOffer is more than any offer's size in bytes.
const maxOffer = 1 << 20

// borrowedFile marks an identity folder that was copied from an offer.
const borrowedFile = "borrowed"

// Share brings this account's machine and the other accounts' offers into agreement. An account takes
// over a desk only if it belongs to no office, and never goes back to one that it has left.
func (a Accounts) Share(m config.Machine) error {
	if a == "" || !m.Joins {
		return nil
	}
	if err := a.offer(m); err != nil {
		return err
	}
	newest, some := a.newest()
	if !some {
		return nil
	}
	if err := newest.takeOver(m); err != nil {
		return fmt.Errorf("take over the desk of another account, from %s: %w", a, err)
	}
	return a.offer(m)
}

// Offered reports whether this account could take over another's desk.
func (a Accounts) Offered() bool {
	_, some := a.newest()
	return some
}

// Keeper returns the other account under which this computer is a member, or "".
func (a Accounts) Keeper() string {
	for _, o := range a.offers() {
		if o.Keeper != "" && o.Keeper != accountName() {
			return o.Keeper
		}
	}
	return ""
}

func (a Accounts) own() string { return filepath.Join(string(a), strconv.Itoa(os.Getuid())+".json") }

// offer writes this account's offer, if its machine is a desk.
func (a Accounts) offer(m config.Machine) error {
	folder, had := joining.Folder(m.Identity), readOffer(a.own())
	now := offer{Issued: had.Issued} // it stays, so that a desk that was set aside is not taken over again
	if papers, err := folder.Papers(); err == nil && papers.Role == string(machines.Desk) {
		leaf, err := papers.Leaf()
		if err != nil {
			return fmt.Errorf("the papers of this machine: %w", err)
		}
		switch now.Issued = leaf.NotBefore; {
		case folder.Removed():
			now.Removed = papers.Machine
		case papers.Keeps:
			now.Keeper = accountName()
		default:
			keys, err := folder.KeyFiles()
			if err != nil {
				return fmt.Errorf("the keys of this machine: %w", err)
			}
			now.Keys, now.Papers = &keys, papers
		}
	}
	text, _ := json.Marshal(now) // plain fields: it cannot fail
	if before, _ := json.Marshal(had); bytes.Equal(before, text) {
		return nil
	}
	if err := durable.WriteFile(a.own(), text, 0o644); err != nil {
		return fmt.Errorf("offer this desk to the computer's other accounts: %w", err)
	}
	return nil
}

func accountName() string {
	if u, err := user.Current(); err == nil {
		return u.Username
	}
	return strconv.Itoa(os.Getuid())
}

// offers returns the offers of all accounts.
func (a Accounts) offers() (all []offer) {
	entries, _ := os.ReadDir(string(a)) // without the folder nothing is offered
	for _, e := range entries {
		all = append(all, readOffer(filepath.Join(string(a), e.Name())))
	}
	return all
}

// newest returns the keys with the newest certificate, if that is newer than any that this account has had.
func (a Accounts) newest() (newest offer, some bool) {
	all := a.offers()
	newest.Issued = readOffer(a.own()).Issued
	for _, o := range all {
		removed := slices.ContainsFunc(all, func(other offer) bool { return other.Removed == o.Papers.Machine })
		if o.Keys != nil && !removed && o.Issued.After(newest.Issued) {
			newest, some = o, true
		}
	}
	return newest, some
}

// readOffer returns the zero offer for anything that is none: any account can put files into the folder.
func readOffer(path string) (o offer) {
	if info, err := os.Lstat(path); err != nil || !info.Mode().IsRegular() || info.Size() > maxOffer {
		return offer{}
	}
	if text, err := durable.ReadFile(path); err != nil || json.Unmarshal(text, &o) != nil {
		return offer{}
	}
	return o
}

// takeOver makes m the offered desk, or gives it the newer credentials if it is that desk already.
func (o offer) takeOver(m config.Machine) error {
	folder := joining.Folder(m.Identity)
	keys, _ := folder.KeyFiles() // it may have none
	_, founding := os.Stat(folder.Unfinished())
	switch same := bytes.Equal(keys.Machine, o.Keys.Machine); {
	case o.Papers.Keeps, founding == nil:
		return nil
	case same:
		return folder.Keep(o.Papers)
	case folder.Removed():
		if _, err := joining.SetAside(m.Data, time.Now()); err != nil {
			return err
		}
	case joining.Belongs(m.Data):
		return nil // it has joined on its own
	}
	if err := errors.Join(os.MkdirAll(m.Identity, 0o700), durable.WriteFile(filepath.Join(m.Identity, borrowedFile), nil, 0o600)); err != nil {
		return err
	}
	return folder.Adopt(*o.Keys, o.Papers)
}

// seatPrefix returns the beginning of a program's slots. Accounts that share a key lock their slots in
// different folders: with equal names the office would take them for a cloned computer.
func seatPrefix(data, program string) string {
	if _, err := os.Stat(filepath.Join(string(joining.FolderIn(data)), borrowedFile)); err != nil {
		return program
	}
	return program + "-" + strconv.Itoa(os.Getuid())
}
