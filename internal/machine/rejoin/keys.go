package rejoin

import (
	"fmt"
	"os"

	"okienko/cluster/joining"
	"okienko/cluster/vault"
	"okienko/internal/machine/config"
	"okienko/internal/machine/identity"
	"okienko/office/machines"
)

// No backup has the keys to residents' contacts and to the mail password, so a data folder that is
// set aside may have their last copy. They must not stay there either, since only a member destroys
// each key on time. So they wait until the machine has its next identity, which decides their fate.

// CarryKeys empties the vaults of the data folders that were set aside. It moves the keys into the
// data folder if the machine is a trusted member of the same office, and destroys them otherwise. It
// does nothing while the machine belongs to no office.
//
// It runs before a member starts, and after joining, since the machine may then run no member. It
// resumes after a power cut. It only prints a failure, which must not keep an office from working.
func CarryKeys(m config.Machine) {
	creds, err := joining.Folder(m.Identity).Credentials()
	if err != nil {
		return
	}

	// Credentials do not name the machine's place. In a public place, the member hands the keys
	// over to a trusted member and destroys them.
	_, borrowed := identity.Borrowed(m.Data)
	holdsKeys := creds.Keeps && machines.Role(creds.Role).Trusted() && !borrowed

	for _, oldData := range joining.WithAsides(m.Data)[1:] {
		if holdsKeys && !isOfOtherOffice(oldData, creds) {
			err = vault.Move(oldData, m.Data)
		} else {
			err = vault.Erase(oldData)
		}
		if err != nil {
			fmt.Fprintf(os.Stderr, "keys to residents' contacts are left in %s; the next start tries again: %v\n", oldData, err)
		}
	}
}

// isOfOtherOffice reports whether a data folder is known to be of another office than creds. If
// its credentials are damaged, it returns false: the member destroys the keys that it does not need.
func isOfOtherOffice(data string, creds joining.Credentials) bool {
	old, err := joining.FolderIn(data).Credentials()
	if err == nil {
		_, err = old.Leaf()
	}
	return err == nil && !old.SameOffice(creds)
}
