// Package identity loads a machine's identity, whether it joined by a code or was given its keys
// as files.
package identity

import (
	"okienko/cluster"
	"okienko/cluster/joining"
	"okienko/internal/config"
)

// Load returns the machine's identity and the store for its renewals. It completes m with what
// the office assigned to the machine, and writes no credentials.
func Load(m *config.Machine) (*cluster.Identity, cluster.Credentials, error) {
	if m.Joins {
		return loadJoined(m)
	}
	id, err := cluster.LoadIdentity(m.Keys, m.ID)
	if err != nil {
		return nil, cluster.Credentials{}, err
	}
	store, err := cluster.LoadRenewed(id, m.Data, m.Member)
	return id, store, err
}

func loadJoined(m *config.Machine) (*cluster.Identity, cluster.Credentials, error) {
	store := cluster.Credentials{Folder: joining.Folder(m.Identity)}
	id, papers, err := cluster.LoadJoined(store.Folder)
	if err != nil {
		return nil, store, err
	}
	var members []config.Member
	for _, one := range cluster.MembersOf(papers) {
		members = append(members, config.Member(one))
	}
	m.ApplyJoined(papers.Machine, papers.Name, papers.Keeps, members)
	return id, store, nil
}
