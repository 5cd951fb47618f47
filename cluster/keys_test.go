package cluster_test

import (
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"okienko/cluster"
	"okienko/test/kit/virtual"
)

func TestAWrongOfficeKeyIsNamed(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		ours, theirs := t.TempDir(), t.TempDir()
		if err := errors.Join(cluster.MakeKeys(ours, nil, time.Now()), cluster.MakeKeys(theirs, nil, time.Now())); err != nil {
			t.Fatal(err)
		}
		foreign, err := os.ReadFile(filepath.Join(theirs, "office.key"))
		if err != nil {
			t.Fatal(err)
		}
		for want, content := range map[string][]byte{"does not belong to office.pem": foreign, "holds no certificate and key": []byte("torn")} {
			if err := os.WriteFile(filepath.Join(ours, "office.key"), content, 0o600); err != nil {
				t.Fatal(err)
			}
			if _, err := cluster.LoadAuthority(ours); err == nil || !strings.Contains(err.Error(), want) {
				t.Errorf("got %v, want %q", err, want)
			}
		}
	})
}

func TestKeyFilesAreKeptWithoutTheOfficeKey(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		dir := t.TempDir()
		if err := errors.Join(cluster.MakeKeys(dir, nil, time.Now()), os.Remove(filepath.Join(dir, "office.key"))); err != nil {
			t.Fatal(err)
		}
		if cluster.MakeKeys(dir, nil, time.Now()) == nil {
			t.Error("office.pem was replaced")
		}
	})
}
