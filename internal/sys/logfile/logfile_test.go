package logfile

import (
	"archive/zip"
	"bytes"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"okienko/test/kit/virtual"
)

// write writes a line, and waits for it even on a slow disk.
func write(f *File, line string) {
	fmt.Fprintln(f, line)
	f.busy <- struct{}{}
	<-f.busy
}

func TestALogStaysBoundedAndKeepsItsEnd(t *testing.T) {
	data := t.TempDir()
	log, filler := Open(data, "kiosk"), strings.Repeat("x", 20<<10)
	for i := range 200 {
		write(log, fmt.Sprint("line ", i, " ", filler))
	}
	entries, _ := os.ReadDir(filepath.Join(data, Folder))
	var total int64
	for _, e := range entries {
		info, _ := e.Info()
		total += info.Size()
	}
	if len(entries) != 2 || total > 2*(maxSize+21<<10) {
		t.Errorf("4 MB were logged, and %d files keep %d bytes", len(entries), total)
	}
	end := Tails(data)["kiosk.log"]
	if len(end) > tailSize || !strings.HasPrefix(end, "line ") || !strings.Contains(end, "line 199 ") {
		t.Errorf("the tail has %d bytes and begins with %.20q", len(end), end)
	}
}

func TestALogDoesNotBringBackADataFolder(t *testing.T) {
	data := filepath.Join(t.TempDir(), "deleted")
	write(Open(data, "member"), "a line")
	if _, err := os.Stat(data); err == nil {
		t.Error("the folder is back")
	}
}

func TestALineDoesNotWaitBehindAHungOne(t *testing.T) {
	log := Open(t.TempDir(), "member")
	log.busy <- struct{}{}
	if n, err := log.Write([]byte("lost")); n != 4 || err != nil {
		t.Errorf("got %d, %v; want 4", n, err)
	}
}

func TestASupportFileNamesNoUser(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		data, home := t.TempDir(), filepath.Join(t.TempDir(), "Anna Kowalska")
		t.Setenv("HOME", home)
		t.Setenv("USERPROFILE", home)
		write(Open(data, "desk"), fmt.Sprintf("data=%q and %s", filepath.Join(home, "data"), home))
		var file bytes.Buffer
		if err := WriteZip(&file, Tails(data), time.Now()); err != nil {
			t.Fatal(err)
		}
		z, err := zip.NewReader(bytes.NewReader(file.Bytes()), int64(file.Len()))
		if err != nil {
			t.Fatal(err)
		}
		if text, err := fs.ReadFile(z, "README.txt"); !bytes.Contains(text, fmt.Appendf(nil, "last %d KB", tailSize>>10)) {
			t.Errorf("the README is %q, want what the file holds: %v", text, err)
		}
		text, err := fs.ReadFile(z, "desk.log")
		if err != nil || !bytes.HasPrefix(text, []byte(`data="~`)) || bytes.Contains(text, []byte("Kowalska")) {
			t.Errorf("%q, %v", text, err)
		}
	})
}
