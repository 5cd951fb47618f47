package joining

import (
	"crypto/x509"
	"errors"
	"os"
	"path/filepath"
	"testing"
	"time"

	"okienko/test/kit/virtual"
)

// certified returns the credentials of a machine with these keys.
func certified(t *testing.T, k Keys) Credentials {
	t.Helper()
	a, err := NewAuthority("office", time.Now())
	if err != nil {
		t.Fatal(err)
	}
	c, err := a.Issue(&k.Machine.PublicKey, Subject{Machine: "m", Role: "desk", Office: "office"}, time.Now())
	if err != nil {
		t.Fatal(err)
	}
	return Credentials{Machine: "m", Certificate: c.Raw}
}

func joinedFolder(t *testing.T) (Folder, Keys, *x509.Certificate) {
	t.Helper()
	f := Folder(t.TempDir())
	keys, err := f.Keys()
	creds := certified(t, keys)
	leaf, leafErr := creds.Leaf()
	if err := errors.Join(err, leafErr, f.Keep(creds)); err != nil {
		t.Fatal(err)
	}
	return f, keys, leaf
}

func TestAPassCountsOnlyForTheMachineThatSignedIt(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		f, _, own := joinedFolder(t)
		_, _, other := joinedFolder(t)
		files, err := f.KeysForWindows(Credentials{Certificate: own.Raw})
		pass, passErr := x509.ParseCertificate(files.Pass)
		if err := errors.Join(err, passErr); err != nil {
			t.Fatal(err)
		}
		if rest, window, err := WithoutPass([]*x509.Certificate{pass, own}); err != nil || !window || rest[0] != own {
			t.Errorf("its own pass: window %t, %v", window, err)
		}
		for _, shown := range [][]*x509.Certificate{{pass, other}, {pass}} {
			if _, _, err := WithoutPass(shown); err == nil {
				t.Errorf("a pass counts among %d certificates of others", len(shown)-1)
			}
		}
		if account := Folder(t.TempDir()); account.Adopt(files, Credentials{Certificate: other.Raw}) == nil || account.Joined() {
			t.Error("an account adopts a pass with another machine's certificate")
		}
	})
}

func TestAKeyChangeSurvivesAPowerCutAtEveryStep(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		steps := []string{machineKeyFile, sealingKeyFile, successionFile, credentialsFile}
		for done := range len(steps) + 1 {
			f, old, leaf := joinedFolder(t)
			next, succession, err := f.NextKeys()
			if err := errors.Join(err, f.MarkOpen(), f.FinishKeyChange()); err != nil {
				t.Fatal(err)
			}
			if _, open := f.OpenKeys(); !open {
				t.Fatal("the keys have changed before that was decided")
			}

			// Commit the change, and move as many files as a power cut would have let through.
			creds := certified(t, next)
			err = f.ChangeKeys(creds, old.Sealing)
			for _, name := range steps[:done] {
				err = errors.Join(err, os.Rename(filepath.Join(string(f), nextFolder, name), f.path(name)))
			}
			if done < len(steps) {
				if _, _, err := f.NextKeys(); err == nil {
					t.Errorf("after %d steps a second change begins", done)
				}
			}
			if _, open := f.OpenKeys(); open && done > 0 {
				t.Errorf("after %d steps a new key would be lent", done)
			}

			// The next start finishes the change.
			err = errors.Join(err, f.FinishKeyChange())
			now, keysErr := f.Keys()
			kept, credentialsErr := f.Credentials()
			proof, proofErr := x509.ParseCertificate(succession)
			if err := errors.Join(err, keysErr, credentialsErr, proofErr); err != nil {
				t.Fatal(err)
			}
			if !now.Machine.Equal(next.Machine) || now.Sealing != next.Sealing || string(kept.Certificate) != string(creds.Certificate) || f.FormerSealingKey() != old.Sealing {
				t.Errorf("after %d steps the folder mixes old and new", done)
			}
			if want, _ := keyFingerprint(leaf.PublicKey); FormerKey(&next.Machine.PublicKey, proof) != want || FormerKey(leaf.PublicKey, proof) != "" {
				t.Error("the succession does not lead from the old key to the new one alone")
			}
		}
	})
}
