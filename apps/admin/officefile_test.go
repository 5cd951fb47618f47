//go:build cgo

package main

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"okienko/apps/admin/flow/setup"
	"okienko/examples/lesznowola"
	"okienko/internal/machine/config"
)

func TestAnOfficeIsSavedAndRead(t *testing.T) {
	p, err := config.ReadOfficeText("office.yaml", lesznowola.Office)
	if err != nil {
		t.Fatal(err)
	}
	path := filepath.Join(t.TempDir(), "urząd 1.12")
	for _, c := range []struct{ chosen, want string }{{"", ".yaml"}, {"", "-2.yaml"}, {".yaml", ".yaml"}} {
		p.Revision++
		if got := writeOfficeFile(path+c.chosen, p); got.Path != path+c.want || readOfficeFile(setup.ReadFile{Path: got.Path}).Plan.Revision != p.Revision {
			t.Errorf("revision %d is not in %q, but in %q", p.Revision, path+c.want, got.Path)
		}
	}
}

func TestAListIsReadAsOne(t *testing.T) {
	folder := t.TempDir()
	for name, text := range map[string]string{"lista.csv": "Sprawa\nPaszport\n", "lista.txt": "Referat;Sprawa\nPomoc;Paszport\n", "torn.xlsx": "PK\x03\x04"} {
		path := filepath.Join(folder, name)
		if err := os.WriteFile(path, []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
		got := readOfficeFile(setup.ReadFile{Path: path})
		if torn := name == "torn.xlsx"; torn == (len(got.Sheets) > 0) && torn != (len(got.Errors) > 0) {
			t.Errorf("%s: got %+v, want mistakes for a torn file and sheets for the others", name, got)
		}
	}
}

func TestAListIsReadAgainInTheChosenEncoding(t *testing.T) {
	path := filepath.Join(t.TempDir(), "lista.csv")
	if err := os.WriteFile(path, []byte("Sprawa\nDow\xf3d\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	if got := readOfficeFile(setup.ReadFile{Path: path}); string(got.Sample) != "Dow\xf3d" {
		t.Errorf("got %+v, want a sample", got)
	}
	got := readOfficeFile(setup.ReadFile{Path: path, Encoding: "Windows-1250"})
	if len(got.Sheets) != 1 || got.Sheets[0].Rows[1].Cells[0] != "Dowód" {
		t.Errorf("got %+v, want the list", got)
	}
}

func TestMistakesHaveTheirLines(t *testing.T) {
	path := filepath.Join(t.TempDir(), "office.yaml")
	if err := os.WriteFile(path, []byte("revision: 1\nnmae: Urząd\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	got := readOfficeFile(setup.ReadFile{Path: path})
	if len(got.Errors) == 0 {
		t.Fatalf("got %+v, want mistakes", got)
	}
	for _, m := range got.Errors {
		if m.Line == 2 && m.LineText == "nmae: Urząd" {
			return
		}
	}
	t.Errorf("got mistakes %+v, and the expected one is not among them", got.Errors)
}

func TestUnwritableFolder(t *testing.T) {
	if got := writeOfficeFile(filepath.Join(os.DevNull, "office.yaml"), setup.WriteFile{}.Plan); got.Path != "" {
		t.Errorf("got the path %s, want none after a failed write", got.Path)
	}
}

func TestAnotherFileHasAnotherName(t *testing.T) {
	path := filepath.Join(t.TempDir(), "zmiany-2026-11-23.csv")
	for _, want := range []string{path, strings.TrimSuffix(path, ".csv") + "-2.csv", strings.TrimSuffix(path, ".csv") + "-3.csv"} {
		got := unusedPath(path)
		if got != want {
			t.Errorf("got the name %s, want %s", got, want)
		}
		if err := os.WriteFile(got, nil, 0o600); err != nil {
			t.Fatal(err)
		}
	}
}
