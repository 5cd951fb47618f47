package rejoin

import (
	"context"
	"fmt"
	"os"
	"slices"
	"time"

	"okienko/cluster"
	"okienko/cluster/joining"
	"okienko/cluster/vault"
	"okienko/internal/machine/config"
	"okienko/internal/machine/identity"
	"okienko/office/machines"
)

// No backup has the keys to residents' contacts and to the mail password, so a data folder that is
// set aside may have their last copy. They must not stay there either, since only a member destroys
// each key on time. So they wait until the machine has its next identity, which decides their fate.

const (
	keysPerQuestion = 50 // the member flushes each key to its disk before it answers
	questionTimeout = 10 * time.Second
)

// CarryKeys empties the vaults of the data folders that were set aside. It gives the keys to the
// machine's member if that is a trusted member of the same office, and destroys them otherwise. It
// reports whether no key is left, and does nothing while the machine belongs to no office.
//
// It runs before a member starts, and after joining, since the machine may then run no member. It
// resumes after a power cut. It only prints a failure, which must not keep an office from working.
func CarryKeys(m config.Machine) (done bool) {
	creds, err := joining.Folder(m.Identity).Credentials()
	if err != nil {
		return false
	}

	// Credentials do not name the machine's place. In a public place, the member hands the keys
	// over to a trusted member and destroys them.
	holdsKeys := creds.Keeps && machines.Role(creds.Role).Trusted()
	_, isRunByService := identity.Borrowed(m.Data)

	done = true
	for _, oldData := range joining.WithAsides(m.Data)[1:] {
		switch {
		case !holdsKeys || isOfOtherOffice(oldData, creds):
			err = vault.Erase(oldData)
		case isRunByService:
			err = sendKeys(oldData, m)
		default:
			err = vault.Move(oldData, m.Data)
		}
		if err != nil {
			fmt.Fprintf(os.Stderr, "keys to residents' contacts are left in %s, and are tried again later: %v\n", oldData, err)
			done = false
		}
	}
	return done
}

// sendKeys is like vault.Move for a user account whose member is run by the computer's system service.
// The account cannot write to the service's folder, so it sends the keys to the running member.
func sendKeys(oldData string, m config.Machine) error {
	old, err := vault.Open(oldData)
	if err != nil {
		return err
	}
	id, _, err := identity.Load(&m)
	if err != nil {
		return err
	}

	own := cluster.Member{ID: m.ID, Address: m.LocalAddress()}
	for keys := range slices.Chunk(old.Keys(), keysPerQuestion) {
		ctx, cancel := context.WithTimeout(context.Background(), questionTimeout)
		err := cluster.AskMember(ctx, id, own, cluster.AboutCarriedKeys, keys, nil)
		cancel()
		if err != nil {
			return fmt.Errorf("send them to this computer's member: %w", err)
		}
	}
	return vault.Erase(oldData)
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
