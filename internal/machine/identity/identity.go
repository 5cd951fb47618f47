// Package identity loads a machine's identity, whether it joined by a code or was given its keys
// as files.
package identity

import (
	"okienko/cluster"
	"okienko/cluster/joining"
	"okienko/internal/machine/config"
	"okienko/internal/sys/statefile"
)

// Load returns the machine's identity and the store for its renewals. It completes m with what
// the office assigned to the machine, and writes no credentials.
func Load(m *config.Machine) (*cluster.Identity, cluster.CredentialStore, error) {
	if m.Joins {
		return loadJoined(m)
	}
	id, err := cluster.LoadIdentity(m.Keys, m.ID)
	if err != nil {
		return nil, cluster.CredentialStore{}, err
	}

	store, err := cluster.LoadRenewed(id, m.Data, m.Member)
	return id, store, err
}

func loadJoined(m *config.Machine) (*cluster.Identity, cluster.CredentialStore, error) {
	store := cluster.CredentialStore{Folder: joining.Folder(m.Identity)}
	id, creds, err := cluster.LoadJoined(store.Folder)
	if err != nil {
		return nil, store, err
	}

	var members []config.Member
	for _, member := range cluster.MembersOf(creds) {
		members = append(members, config.Member(member))
	}

	if listen, borrowed := Borrowed(m.Data); borrowed && listen != "" {
		m.Listen = listen
	}
	m.ApplyJoined(creds.Machine, creds.Name, creds.Keeps, members)
	return id, store, nil
}

// BelongsToOffice reports whether a machine has joined an office by code, and has not been removed
// from it.
func BelongsToOffice(m config.Machine) bool {
	f := joining.Folder(m.Identity)
	return f.Joined() && !f.Removed()
}

// MembersAsListed lists the members that a machine's files name, in their order. Members start the log
// with this list, so it must be the same on each.
func MembersAsListed(m config.Machine) []cluster.Member {
	var list []cluster.Member
	for _, member := range m.Members {
		list = append(list, cluster.Member(member))
	}
	return list
}

// Members lists the members that a machine's files name, with this machine's own member first.
func Members(m config.Machine) []cluster.Member {
	var list []cluster.Member
	for _, member := range MembersAsListed(m) {
		if member.ID == m.ID {
			list = append([]cluster.Member{member}, list...)
		} else {
			list = append(list, member)
		}
	}
	return list
}

// LastKnownPath returns the file in which windows save the members' addresses.
func LastKnownPath(m config.Machine) *statefile.File[[]cluster.Member] {
	return statefile.Open[[]cluster.Member](m.Data, "members")
}

// Asker returns a [cluster.Asker] for a program that does not follow the log. It reads the
// machine's files for each request, because the machine may join or renew its certificate
// meanwhile.
func Asker(machineFile func() (string, error)) cluster.Asker {
	return cluster.AskInTurn(func() (*cluster.Identity, []cluster.Member, error) {
		file, err := machineFile()
		if err != nil {
			return nil, nil, err
		}
		m, err := config.ReadMachine(file)
		if err != nil {
			return nil, nil, err
		}
		id, _, err := Load(&m)
		return id, append(Members(m), LastKnownPath(m).Read()...), err
	})
}
