package cluster_test

import (
	"errors"
	"os"
	"path/filepath"
	"testing"
	"time"

	"okienko/cluster"
	"okienko/cluster/joining"
	"okienko/cluster/member"
	"okienko/office/machines"
	"okienko/test/kit/virtual"
)

// newKeyFiles makes new keys for a machine with the given data folder.
func newKeyFiles(t *testing.T, data string) (*cluster.Identity, cluster.CredentialStore) {
	t.Helper()
	keys := t.TempDir()
	if err := cluster.MakeKeys(keys, []cluster.Named{{ID: "clerk", Role: machines.Desk}}, time.Now()); err != nil {
		t.Fatal(err)
	}
	identity, err := cluster.LoadIdentity(keys, "clerk")
	if err != nil {
		t.Fatal(err)
	}
	store, err := cluster.LoadRenewed(identity, data, false)
	if err != nil {
		t.Fatal(err)
	}
	return identity, store
}

func TestKeyFilesAreNotCopiedBeforeARenewal(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		data := t.TempDir()
		_, store := newKeyFiles(t, data)
		creds, err := store.Credentials()
		if err := errors.Join(err, store.Keep(creds)); err != nil {
			t.Fatal(err)
		}
		if files, _ := os.ReadDir(data); len(files) > 0 {
			t.Errorf("the data folder holds %v, want none", files)
		}
	})
}

func TestARemovalAppliesOnlyToItsKeyFiles(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		data := t.TempDir()
		var c member.Config
		_, store := newKeyFiles(t, data)
		if err := errors.Join(c.UseCredentials(store), c.Farewell(joining.ReasonRemoved)); err != nil {
			t.Fatal(err)
		}
		if c.UseCredentials(store) == nil {
			t.Error("a removed member may start")
		}
		_, store = newKeyFiles(t, data)
		if err := c.UseCredentials(store); err != nil {
			t.Errorf("with new keys: %v", err)
		}
	})
}

// Falling back would trust an authority that may have been retired.
func TestADamagedRenewalDoesNotFallBackToKeyFiles(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		data := t.TempDir()
		identity, store := newKeyFiles(t, data)
		dir := string(store.Folder)
		if err := errors.Join(os.MkdirAll(dir, 0o700), os.WriteFile(filepath.Join(dir, "papers.json"), []byte("{"), 0o600)); err != nil {
			t.Fatal(err)
		}
		if _, err := cluster.LoadRenewed(identity, data, false); err == nil {
			t.Error("no error")
		}
	})
}
