package rejoin

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"testing"
	"time"

	"okienko/cluster/joining"
	"okienko/cluster/vault"
	"okienko/internal/machine/config"
	"okienko/internal/machine/identity"
)

var noon = time.Date(2026, 11, 24, 12, 0, 0, 0, time.UTC)

// computer is a trusted member with some keys to contacts.
type computer struct {
	config.Machine
	t      *testing.T
	office joining.Authority
	keys   []vault.Key
}

func newComputer(t *testing.T) *computer {
	data := filepath.Join(t.TempDir(), "data")
	c := &computer{Machine: config.Machine{Data: data, Identity: string(joining.FolderIn(data))}, t: t}
	c.office = c.newOffice()
	c.admit(joining.FolderIn(data), c.office, "desk", true)

	v, err := vault.Open(data)
	c.noError(err)
	for range 3 {
		k := vault.NewKey("a booking", noon)
		_, err := v.Put(k)
		c.noError(err)
		c.keys = append(c.keys, k)
	}
	return c
}

func (c *computer) noError(err error) {
	c.t.Helper()
	if err != nil {
		c.t.Fatal(err)
	}
}

func (c *computer) newOffice() joining.Authority {
	a, err := joining.NewAuthority("o-1", noon)
	c.noError(err)
	return a
}

// admit stores a new identity in folder.
func (c *computer) admit(folder joining.Folder, office joining.Authority, role string, keeps bool) {
	keys, err := folder.Keys()
	c.noError(err)
	cert, err := office.Issue(&keys.Machine.PublicKey, joining.Subject{Machine: "m-1", Role: role, Office: "o-1"}, noon)
	c.noError(err)
	c.noError(folder.Keep(joining.Credentials{
		Office: "o-1", Role: role, Keeps: keeps, Certificate: cert.Raw, Authorities: [][]byte{office.Certificate.Raw},
	}))
}

// setAside sets the data folder aside, and returns its new path.
func (c *computer) setAside() string {
	oldData, err := joining.SetAside(c.Data, noon)
	c.noError(err)
	return oldData
}

// wantKeys checks how many of the keys are intact in the data folder, and how many files are left in
// the vaults of the folders that were set aside.
func (c *computer) wantKeys(inUse, aside int) {
	c.t.Helper()
	v, err := vault.Open(c.Data)
	c.noError(err)
	got := 0
	for _, k := range c.keys {
		if _, has := v.Get(k.Name()); has {
			got++
		}
	}

	left, err := filepath.Glob(filepath.Join(c.Data+"-*", vault.Folder, "*"))
	c.noError(err)
	if got != inUse || len(left) != aside {
		c.t.Errorf("got %d keys in use and %d aside, want %d and %d", got, len(left), inUse, aside)
	}
}

// nextIdentities lists what a computer may become, and how many of its keys it should keep.
var nextIdentities = map[string]struct {
	role               string
	keeps, otherOffice bool
	want               int
}{
	"a desk that stores the data": {role: "desk", keeps: true, want: 3},
	"Management":                  {role: "admin", keeps: true, want: 3},
	"a desk that stores no data":  {role: "desk"},
	"a kiosk":                     {role: "kiosk", keeps: true},
	"another office":              {role: "admin", keeps: true, otherOffice: true},
}

func TestOnlyATrustedMemberOfTheSameOfficeKeepsTheKeys(t *testing.T) {
	for name, next := range nextIdentities {
		t.Run(name, func(t *testing.T) {
			c := newComputer(t)
			if next.otherOffice {
				c.office = c.newOffice()
			}
			c.admit(StagedFolder(c.Machine), c.office, next.role, next.keeps)
			c.noError(FinishStaged(c.Machine))
			c.wantKeys(next.want, 0)
		})
	}
}

func TestTheKeysWaitUntilJoiningSucceeds(t *testing.T) {
	c := newComputer(t)
	c.setAside()
	CarryKeys(c.Machine)
	c.wantKeys(0, 3)

	c.admit(joining.FolderIn(c.Data), c.office, "desk", true)
	CarryKeys(c.Machine)
	c.wantKeys(3, 0)
}

func TestDamagedCredentialsCostNoKeys(t *testing.T) {
	c := newComputer(t)
	c.noError(os.WriteFile(filepath.Join(c.Identity, "papers.json"), []byte("damaged"), 0o600))
	c.admit(StagedFolder(c.Machine), c.office, "desk", true)
	c.noError(FinishStaged(c.Machine))
	c.wantKeys(3, 0)
}

// No member of the service runs here, so the keys that it should get have to wait.
func TestAnAccountKeepsKeysOnlyForATrustedMemberOfTheSameOffice(t *testing.T) {
	for name, next := range nextIdentities {
		t.Run(name, func(t *testing.T) {
			c := newComputer(t)
			c.setAside()
			if next.otherOffice {
				c.office = c.newOffice()
			}
			c.noError(identity.MarkBorrowed(c.Data, ""))
			c.admit(joining.FolderIn(c.Data), c.office, next.role, next.keeps)
			if done := CarryKeys(c.Machine); done != (next.want == 0) {
				t.Errorf("got done %t, although %d keys should wait", done, next.want)
			}
			c.wantKeys(0, next.want)
		})
	}
}

func TestKeysThatCannotBeMovedDoNotBlockARestore(t *testing.T) {
	c := newComputer(t)
	restored := RestoredFolder(c.Machine)
	c.admit(joining.FolderIn(restored), c.office, "admin", true)
	c.noError(os.WriteFile(filepath.Join(restored, vault.Folder), nil, 0o600)) // permissions do not stop root
	c.noError(FinishStaged(c.Machine))

	c.noError(os.Remove(filepath.Join(c.Data, vault.Folder)))
	c.wantKeys(0, 3)
	CarryKeys(c.Machine)
	c.wantKeys(3, 0)
}

// Each step of FinishStaged is atomic, so the disk after a power cut has the first few of them.
func TestTheKeysSurviveAPowerCutAtEveryStep(t *testing.T) {
	const steps = 7
	for _, way := range []string{"restore", "join"} {
		for done := range steps + 1 {
			t.Run(fmt.Sprint(way, " ", done), func(t *testing.T) {
				c := newComputer(t)
				staged, place := string(StagedFolder(c.Machine)), c.Identity
				if way == "restore" {
					staged, place = RestoredFolder(c.Machine), c.Data
					c.admit(joining.FolderIn(staged), c.office, "admin", true)
				} else {
					c.admit(joining.Folder(staged), c.office, "admin", true)
				}

				oldData := joining.AsidePath(c.Data, noon)
				moveKey := func(i int) func() error {
					file := filepath.Join(vault.Folder, c.keys[i].Name())
					return func() error { return os.Rename(filepath.Join(oldData, file), filepath.Join(c.Data, file)) }
				}
				all := [steps]func() error{
					func() error { return os.Rename(c.Data, oldData) },
					func() error { return os.Mkdir(c.Data, 0o700) }, // as any program does for its log file
					func() error { return errors.Join(os.RemoveAll(place), os.Rename(staged, place)) },
					func() error { return os.Mkdir(filepath.Join(c.Data, vault.Folder), 0o700) },
					moveKey(0), moveKey(1), moveKey(2),
				}
				for _, step := range all[:done] {
					c.noError(step())
				}

				c.noError(FinishStaged(c.Machine))
				c.wantKeys(3, 0)
				if creds, err := joining.Folder(c.Identity).Credentials(); err != nil || creds.Role != "admin" {
					t.Errorf("got the role %q and %v, want the new identity", creds.Role, err)
				}
			})
		}
	}
}
