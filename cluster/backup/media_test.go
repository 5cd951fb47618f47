package backup_test

import (
	"bytes"
	"os"
	"path/filepath"
	"testing"
	"time"

	"okienko/cluster/backup"
	"okienko/cluster/internal/blob"
	"okienko/cluster/joining"
	"okienko/office"
	"okienko/office/signage"
	"okienko/office/wire"
)

func (m *machine) change(t *testing.T, change func(*office.State)) {
	t.Helper()
	s, err := wire.ReadState(bytes.NewReader(m.state))
	if err != nil {
		t.Fatal(err)
	}
	change(s)
	var b bytes.Buffer
	if err := wire.WriteState(&b, s); err != nil {
		t.Fatal(err)
	}
	m.state = b.Bytes()
}

// show makes a picture the only thing that the office shows.
func (m *machine) show(t *testing.T, picture string) []signage.File {
	t.Helper()
	var err error
	if m.Media, err = blob.Open(t.TempDir(), nil); err != nil {
		t.Fatal(err)
	}
	a, err := m.Media.Put([]byte(picture))
	if err != nil {
		t.Fatal(err)
	}
	edition := signage.Edition{Content: signage.Content{Media: []signage.Media{{File: signage.File{Sum: a.String(), Size: int64(len(picture))}}}}}
	m.change(t, func(s *office.State) {
		s.Signage.Items = []signage.Item{{ID: "a", Version: signage.Version{Phase: signage.Published, Live: &edition}}}
	})
	return edition.Content.Files()
}

// night makes the backup of a later evening, and returns its header.
func (m *machine) night(t *testing.T, days int) backup.Header {
	t.Helper()
	about := m.about()
	about.Made = about.Made.Add(time.Duration(days) * 24 * time.Hour)
	f, err := m.Make(t.Context(), about, m.state, m.blobs)
	if err == nil {
		err = m.Prune(time.UTC)
	}
	if err != nil {
		t.Fatal(err)
	}
	h, _, err := backup.Read(bytes.NewReader(read(t, f.Path)), m.Secret, nil)
	if err != nil {
		t.Fatal(err)
	}
	return h
}

func (m *machine) copies() []string {
	all, _ := filepath.Glob(filepath.Join(m.Dir, "*-media", "*"))
	return all
}

func wantLacking(t *testing.T, dir string, h backup.Header, secret string, want int) {
	t.Helper()
	if lacks, err := backup.ReadMedia(dir, h, secret, nil); lacks != want || err != nil {
		t.Errorf("%d files are missing, and not %d: %v", lacks, want, err)
	}
}

func TestAPictureIsCopiedOnceAndStaysWhileABackupNamesIt(t *testing.T) {
	m := newMachine(t)
	m.show(t, "the first poster")
	m.night(t, 0)
	written := read(t, m.copies()[0])
	first := m.night(t, 1)
	if all := m.copies(); len(all) != 1 || !bytes.Equal(read(t, all[0]), written) || bytes.Contains(written, []byte("poster")) {
		t.Errorf("it was copied again, or in the clear: %v", all)
	}
	m.show(t, "the second poster")
	second := m.night(t, 2)
	wantLacking(t, m.Dir, first, m.recovery, 0)
	for month := range 13 {
		m.night(t, 31*(month+1))
	}
	wantLacking(t, m.Dir, first, m.recovery, 1)
	stick := t.TempDir()
	if n := backup.MediaLacking(stick, second); n != 1 {
		t.Errorf("an empty folder lacks %d files, want 1", n)
	}
	if err := backup.CopyMedia(m.Dir, stick, second); err != nil {
		t.Fatal(err)
	}
	wantLacking(t, stick, second, m.recovery, 0)
}

func TestADamagedCopyIsReplacedWithinAWeek(t *testing.T) {
	m := newMachine(t)
	m.show(t, "a poster")
	h := m.night(t, 0)
	if err := os.Truncate(m.copies()[0], 400); err != nil {
		t.Fatal(err)
	}
	wantLacking(t, m.Dir, h, m.recovery, 1)
	for day := range 7 {
		m.night(t, day+1)
	}
	wantLacking(t, m.Dir, h, m.recovery, 0)
}

func TestEachRecoveryKeyOpensThePicturesOfItsBackups(t *testing.T) {
	m := newMachine(t)
	m.show(t, "a poster")
	old := m.night(t, 0)
	next, toPaper, err := joining.NewSealingKey()
	if err != nil {
		t.Fatal(err)
	}
	m.change(t, func(s *office.State) { s.Machines.Recovery = toPaper })
	wantLacking(t, m.Dir, m.night(t, 1), next, 0)
	wantLacking(t, m.Dir, old, m.recovery, 0)
}

func TestAConsentGivenAfterTheBackupStillCounts(t *testing.T) {
	m := newMachine(t)
	files := m.show(t, "a child's drawing")
	h := m.night(t, 0)
	for _, step := range []struct {
		named, covered []signage.File
		lacks          int
	}{{nil, nil, 0}, {files, files, 0}, {nil, nil, 1}} {
		if err := m.FollowConsents(step.named, step.covered); err != nil {
			t.Fatal(err)
		}
		wantLacking(t, m.Dir, h, m.recovery, step.lacks)
	}
}
