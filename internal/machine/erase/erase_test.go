package erase

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"okienko/cluster/joining"
	"okienko/internal/machine/config"
)

// computer is a folder with a machine file and the files of a member.
type computer struct {
	dir, file string
	machine   config.Machine
}

// newComputer returns a computer that has lost its office for the given reason, or has not if that
// is empty.
func newComputer(t *testing.T, settings, removal string) computer {
	t.Helper()
	c := computer{dir: t.TempDir()}
	c.file = filepath.Join(c.dir, "machine.yaml")
	err := os.WriteFile(c.file, []byte("language: en\n"+settings), 0o600)
	for _, name := range []string{
		"data/raft.db", "data/history/2027-01-04.json", "data/backups/a.backup", "data/vault/key.json", "data/logs/member.log",
		"data.acknowledged", "data-aside-2026-11-20/raft.db", "office.yaml", "share/a.backup", "share/office.yaml", "data-of-anna/letter.odt",
	} {
		path := filepath.Join(c.dir, name)
		err = errors.Join(err, os.MkdirAll(filepath.Dir(path), 0o700), os.WriteFile(path, []byte("Kowalska"), 0o600))
	}
	if err != nil {
		t.Fatal(err)
	}

	c.machine, err = config.ReadMachine(c.file)
	if err != nil {
		t.Fatal(err)
	}
	identity := joining.Folder(c.machine.Identity)
	_, err = identity.Keys()
	err = errors.Join(err, identity.Keep(joining.Credentials{Machine: "m-1"}))
	if removal != "" {
		err = errors.Join(err, identity.SaveRemoval(removal))
	}
	if err != nil {
		t.Fatal(err)
	}
	return c
}

func (c computer) files() (all []string) {
	_ = fs.WalkDir(os.DirFS(c.dir), ".", func(name string, e fs.DirEntry, err error) error {
		if err == nil && !e.IsDir() {
			all = append(all, name)
		}
		return err
	})
	return all
}

func TestOnlyTheRecordOfTheRemovalIsLeft(t *testing.T) {
	c := newComputer(t, "backup: share\n", joining.ReasonRemoved)
	for range 2 { // another account may order it again
		if err := Machine(t.Context(), c.machine, c.file); err != nil {
			t.Fatal(err)
		}
	}

	want := []string{
		"data/identity/erased", "data/identity/farewell", "data/identity/papers.json",
		"data-of-anna/letter.odt", "machine.yaml", "share/a.backup", "share/office.yaml",
	}
	if got := c.files(); !slices.Equal(got, want) {
		t.Errorf("got the files %q, want %q", got, want)
	}
	if identity := joining.Folder(c.machine.Identity); !identity.Erased() || !identity.Removed() || !joining.Belongs(c.machine.Data) {
		t.Error("the computer seems new, so an answer file would add it again")
	}
}

func TestAnOfficeFileInAnotherPlaceStays(t *testing.T) {
	c := newComputer(t, "office: share/office.yaml\n", joining.ReasonRemoved)
	if err := Machine(t.Context(), c.machine, c.file); err != nil || !slices.Contains(c.files(), "share/office.yaml") {
		t.Errorf("got %v and the files %q, want the shared office file among them", err, c.files())
	}
}

func TestNothingIsErased(t *testing.T) {
	for name, c := range map[string]struct {
		settings, removal string
		want              error
	}{
		"on a computer that works":        {"", "", ErrNotRemoved},
		"if its key was found on another": {"", "copied", ErrNotRemoved},
		"after starting over":             {"", joining.ReasonStartsOver, ErrNotRemoved},
		"in a folder with other files":    {"data: .\n", joining.ReasonRemoved, ErrSharedFolder},
	} {
		pc := newComputer(t, c.settings, c.removal)
		before := pc.files()
		if err := Machine(t.Context(), pc.machine, pc.file); !errors.Is(err, c.want) || !slices.Equal(pc.files(), before) {
			t.Errorf("%s: got %v and the files %q, want %v and all files", name, err, pc.files(), c.want)
		}
	}
}
