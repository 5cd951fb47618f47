package member

import (
	"errors"

	"okienko/cluster"
	"okienko/cluster/joining"
	"okienko/internal/status/feed"
)

// UseCredentials makes the member save its renewals and its removal in store. It fails if the
// office has removed the machine.
func (c *Config) UseCredentials(store cluster.CredentialStore) error {
	if why := store.Folder.RemovalReason(); why != "" {
		return removalFault(feed.Trouble(why), c.ID, errors.New("the office has said so before"))
	}

	c.Keep = store.Keep
	c.Farewell = store.SaveRemoval
	return nil
}

// FromFolder loads the machine's identity from folder and sets whether it bootstraps its office or
// waits to be added. It fails if the office has removed the machine.
func (c *Config) FromFolder(folder joining.Folder) error {
	identity, creds, err := cluster.LoadJoined(folder)
	if err != nil {
		return err
	}

	c.ID = creds.Machine
	c.Identity = identity
	c.Members = cluster.MembersOf(creds)
	if err := c.UseCredentials(cluster.CredentialStore{Folder: folder}); err != nil {
		return err
	}

	c.Found, err = cluster.FoundingIn(folder)
	if err != nil {
		return err
	}
	c.Joined = c.Found == nil
	c.Sealing = identity.SealingKey()
	if c.Found != nil {
		// Bootstrap alone, even if others have joined since or there is no address.
		c.Bootstrap = []cluster.Member{{ID: c.ID}}
	}
	return nil
}
