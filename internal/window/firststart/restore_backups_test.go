package firststart

import (
	"bytes"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"okienko/cluster/backup"
	"okienko/cluster/clustertest"
	"okienko/cluster/joining"
	"okienko/internal/machine/config"
	"okienko/internal/status/feed"
	"okienko/internal/window/apploop"
	"okienko/internal/window/firststart/flow"
	"okienko/office"
	"okienko/office/plan"
	"okienko/office/queue"
	"okienko/office/signage"
	"okienko/office/wire"
)

var evening = queue.At(time.Date(2026, 11, 24, 21, 5, 7, 0, time.UTC))

// backedUp writes a backup of an office without tickets into dir, and returns it with its recovery
// key.
func backedUp(t *testing.T, dir string) (file backup.File, key string) {
	t.Helper()
	key, paper, err := joining.NewSealingKey()
	if err != nil {
		t.Fatal(err)
	}
	own, _, err := joining.NewSealingKey()
	if err != nil {
		t.Fatal(err)
	}
	blobs, err := clustertest.OpenBlobs(t.TempDir())
	if err != nil {
		t.Fatal(err)
	}

	s := office.New()
	s.Queue.Plan.Name = plan.Names{PL: "Urząd", EN: "Town Hall"}
	s.Machines.Office, s.Machines.Recovery = strings.Repeat("0", 32), paper
	var state bytes.Buffer
	if err := wire.WriteState(&state, s); err != nil {
		t.Fatal(err)
	}

	file, err = backup.Folder{Dir: dir, Machine: "front-door", Secret: own}.Make(t.Context(), backup.Header{Made: evening}, state.Bytes(), blobs)
	if err != nil {
		t.Fatal(err)
	}
	return file, joining.PrintedRecoveryKey(key)
}

// windowless returns a first start without a window.
func windowless() *wizard {
	return &wizard{loop: apploop.New(flow.New(flow.Config{Role: "admin", Languages: []string{"en"}}), flow.Update, func(flow.Model) {})}
}

func TestABackupsContentsAreReported(t *testing.T) {
	file, key := backedUp(t, t.TempDir())
	s := windowless()
	h, state, why := s.readBackup(t.Context(), flow.OpenBackup{Path: file.Path, Key: key})
	if why != "" {
		t.Fatal(why)
	}
	got := summarise("", h, state)
	if got.Office["en"] != "Town Hall" || !got.CreatedAt.Equal(evening.Time()) || got.By != "front-door" {
		t.Errorf("it holds %+v, want the Town Hall's evening backup by front-door", got)
	}
}

// A wrong key, a truncated file and a file that is not a backup give different errors, and nothing
// is written.
func TestABackupThatCannotBeUsed(t *testing.T) {
	dir := t.TempDir()
	file, key := backedUp(t, dir)
	_, strange := backedUp(t, t.TempDir())
	whole, err := os.ReadFile(file.Path)
	if err != nil {
		t.Fatal(err)
	}
	torn, none := filepath.Join(dir, "torn.backup"), filepath.Join(dir, "none.backup")
	for path, text := range map[string][]byte{torn: whole[:len(whole)-7], none: []byte("a letter")} {
		if err := os.WriteFile(path, text, 0o600); err != nil {
			t.Fatal(err)
		}
	}
	mistyped := key[:len(key)-1] + "0"
	if mistyped == key {
		mistyped = key[:len(key)-1] + "2"
	}
	for _, c := range []struct{ path, key, want string }{
		{file.Path, strange, "welcome.backup_key"}, {file.Path, mistyped, "rescue.why_typo"},
		{torn, key, "welcome.backup_damaged"}, {none, key, "welcome.backup_damaged"},
		{filepath.Join(dir, "gone.backup"), key, "welcome.backup_unreadable"},
	} {
		if _, _, why := windowless().readBackup(t.Context(), flow.OpenBackup{Path: c.path, Key: c.key}); why != c.want {
			t.Errorf("%s is reported as %q, want %q", filepath.Base(c.path), why, c.want)
		}
	}
	for problem, want := range map[error]string{
		backup.ErrKey: "welcome.backup_key", backup.ErrDamaged: "welcome.backup_damaged", backup.ErrUnknown: "welcome.backup_damaged",
	} {
		if got := failureKey(fmt.Errorf("x.backup: %w", problem).Error(), feed.MemberStopped); got != want {
			t.Errorf("the member's %q is reported as %q, want %q", problem, got, want)
		}
	}
}

func TestBackupsAreFound(t *testing.T) {
	t.Setenv("HOME", t.TempDir())
	t.Setenv("USERPROFILE", os.Getenv("HOME"))
	s := windowless()
	s.machine = config.Machine{Data: t.TempDir(), Backup: filepath.Join(t.TempDir(), "kopie [2026]")}
	older, newer := "okienko-m-1-20261128T203112Z.backup", "okienko-front-door-20261129T200507Z-update.backup"
	for path, name := range map[string]string{filepath.Join(s.machine.Data, "backups"): older, s.machine.Backup: newer} {
		if err := os.MkdirAll(path, 0o700); err != nil {
			t.Fatal(err)
		}
		for _, name := range []string{name, "notes.txt", ".new-okienko-m-1-20261128T203112Z.backup"} {
			if err := os.WriteFile(filepath.Join(path, name), nil, 0o600); err != nil {
				t.Fatal(err)
			}
		}
	}
	all := s.findBackups(t.Context(), "").Files
	if len(all) < 2 || all[0].Name != newer || all[1].Name != older {
		t.Fatalf("found %+v, want the newer first", all)
	}
	if got := s.findBackups(t.Context(), s.machine.Backup); got.File || len(got.Files) != 1 {
		t.Errorf("in the folder there is %+v, want one backup", got)
	}
	if got := s.findBackups(t.Context(), all[1].Path); !got.File || got.Files[0].Path != all[1].Path {
		t.Errorf("the file is %+v, want the chosen one", got)
	}
	copied := filepath.Join(s.machine.Backup, "okienko-front-door-20200102T200507Z — kopia.BACKUP")
	for path, text := range map[string]string{copied: "age-encryption.org/v1\n", filepath.Join(s.machine.Backup, "other.backup"): "something else"} {
		if err := os.WriteFile(path, []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	if got := s.findBackups(t.Context(), `"`+s.machine.Backup+`"`).Files; len(got) != 2 || got[1].Path != copied || got[1].CreatedAt.Year() != 2020 {
		t.Errorf("with a copy there is %+v, want the copy second, from 2020", got)
	}
	if got := s.findBackups(t.Context(), "/nowhere/at/all"); len(got.Files) != 0 {
		t.Errorf("where there is no folder it finds %+v, want nothing", got)
	}
}

func TestTheMembersProgressIsRead(t *testing.T) {
	for line, want := range map[string]int{"Read: 40 %": 40, "Recovery key: Read: 10 %": 10} {
		if got, ok := parseProgress(line); !ok || got != want {
			t.Errorf("%q is %d, %v", line, got, ok)
		}
	}
	if _, ok := parseProgress("The office is restored on this machine."); ok {
		t.Error("the end is taken for progress")
	}
}

func TestASummaryCountsTheContentButNotWhatWasDeleted(t *testing.T) {
	s := office.New()
	for _, phase := range []signage.Phase{signage.Draft, signage.Published, signage.Withdrawn, signage.Deleted} {
		s.Signage.Items = append(s.Signage.Items, signage.Item{Version: signage.Version{Phase: phase}})
	}
	got := summarise(filepath.Join(t.TempDir(), "alone.backup"), backup.Header{Media: []string{"poster", "film"}}, s)
	if got.Items != 3 || got.Media != 2 || got.MissingMedia != 2 {
		t.Errorf("it holds %+v, want 3 items and 2 files, both missing", got)
	}
}
