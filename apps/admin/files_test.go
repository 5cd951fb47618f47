package main

import (
	"bytes"
	"net/url"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"okienko/apps/admin/flow"
	"okienko/apps/admin/flow/setup"
	"okienko/examples/lesznowola"
	"okienko/internal/machine/config"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/screen"
	"okienko/internal/window/appshell"
)

func TestAnOfficeIsSavedAndFoundAndRead(t *testing.T) {
	t.Setenv("HOME", t.TempDir())
	t.Setenv("USERPROFILE", os.Getenv("HOME"))
	if err := os.Mkdir(filepath.Join(os.Getenv("HOME"), "Dokumenty"), 0o755); err != nil {
		t.Fatal(err)
	}
	s := newFileFinder()
	p, err := config.ReadOfficeText("office.yaml", lesznowola.Office)
	if err != nil {
		t.Fatal(err)
	}
	first := s.write("urzad-1", p)
	if first.Path != filepath.Join(os.Getenv("HOME"), "Dokumenty", "urzad-1.yaml") {
		t.Fatalf("it is in %q", first.Path)
	}
	if again := s.write("urzad-1.yaml", p); again != first {
		t.Errorf("the same office is in another file: %v", again)
	}
	p.Revision = 2
	second := s.write("urzad-1.yaml", p)
	if second == first || second.Path == "" {
		t.Errorf("another office is written over the first: %v", second)
	}
	if found := s.find(); len(found) != 2 {
		t.Errorf("found %v", found)
	}
	if got := s.read("urzad-1-2.yaml"); len(got.Mistakes) > 0 || got.Plan.Revision != 2 {
		t.Errorf("read %+v", got)
	}
}

// A path copied from a file manager is accepted, whatever surrounds it.
func TestPastedPaths(t *testing.T) {
	t.Setenv("HOME", t.TempDir())
	t.Setenv("USERPROFILE", os.Getenv("HOME"))
	s := newFileFinder()
	path := filepath.Join(appshell.Documents(), "urząd 1.12.yaml")
	p, err := config.ReadOfficeText("office.yaml", lesznowola.Office)
	if err != nil {
		t.Fatal(err)
	}
	if got := s.write("urząd 1.12", p); got.Path != path {
		t.Fatalf("written to %q", got.Path)
	}
	address := url.URL{Scheme: "file", Path: "/" + strings.TrimPrefix(filepath.ToSlash(path), "/")}
	for _, copied := range []string{path, `"` + path + `"`, " " + path + "\n", "urząd 1.12", address.String()} {
		if got := s.read(copied); got.Path != path || len(got.Mistakes) > 0 {
			t.Errorf("%q leads to %q: %v", copied, got.Path, got.Mistakes)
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
		got := newFileFinder().read(path)
		if torn := name == "torn.xlsx"; torn == (len(got.Sheets) > 0) && torn != (len(got.Mistakes) > 0) {
			t.Errorf("%s: %+v", name, got)
		}
	}
}

func TestMistakesHaveTheirLines(t *testing.T) {
	path := filepath.Join(t.TempDir(), "office.yaml")
	if err := os.WriteFile(path, []byte("revision: 1\nnmae: Urząd\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	got := newFileFinder().read(path)
	if len(got.Mistakes) == 0 {
		t.Fatalf("read %+v", got)
	}
	for _, m := range got.Mistakes {
		if m.Line == 2 && m.Written == "nmae: Urząd" {
			return
		}
	}
	t.Errorf("mistakes %+v", got.Mistakes)
}

func TestUnwritableFolder(t *testing.T) {
	if got := newFileFinder().write(filepath.Join(os.DevNull, "office.yaml"), setup.WriteFile{}.Plan); got.Path != "" {
		t.Errorf("it is said to be in %s", got.Path)
	}
}

func TestAnotherFileHasAnotherName(t *testing.T) {
	path := filepath.Join(t.TempDir(), "zmiany-2026-11-23.csv")
	for _, want := range []string{path, strings.TrimSuffix(path, ".csv") + "-2.csv", strings.TrimSuffix(path, ".csv") + "-3.csv"} {
		got := unusedPath(path)
		if got != want {
			t.Errorf("it is called %s and not %s", got, want)
		}
		if err := os.WriteFile(got, nil, 0o600); err != nil {
			t.Fatal(err)
		}
	}
}

// The folder is parsed as in every other folder field. Empty means the documents folder.
func TestFiguresExportFolder(t *testing.T) {
	home := t.TempDir()
	t.Setenv("HOME", home)
	t.Setenv("USERPROFILE", home)
	documents := filepath.Join(home, "Dokumenty")
	for _, folder := range []string{documents, filepath.Join(documents, "Liczby")} {
		if err := os.MkdirAll(folder, 0o755); err != nil {
			t.Fatal(err)
		}
	}
	d := screen.Document{Tables: []screen.Table{{Columns: []screen.Column{{Head: phrase.Words("Sprawa")}}}}}
	for folder, want := range map[string]string{
		"": documents, "~/Dokumenty": documents, "Liczby": filepath.Join(documents, "Liczby"), `"` + documents + `"`: documents,
	} {
		got, err := saveFigures(flow.Save{Folder: folder, Name: "liczby", Format: "csv", Document: d, Lang: "pl"})
		if err != nil || filepath.Dir(got) != want {
			t.Errorf("%q leads to %s, %v", folder, got, err)
		}
	}
}

func TestNoFileIsWrittenOverAnother(t *testing.T) {
	folder := t.TempDir()
	for _, format := range []string{"csv", "xlsx", "pdf"} {
		d := screen.Document{Title: phrase.Words("Liczby"), Tables: []screen.Table{{Columns: []screen.Column{{Head: phrase.Words("Sprawa")}}}}}
		first, err := writeNewFile(folder, "okienko-2026-11-01-2026-11-30", format, d, "pl")
		if err != nil {
			t.Fatal(err)
		}
		before, _ := os.ReadFile(first)
		d.Notes = []phrase.Text{phrase.Words("Czegoś brakuje.")}
		second, err := writeNewFile(folder, "okienko-2026-11-01-2026-11-30", format, d, "pl")
		after, _ := os.ReadFile(first)
		if err != nil || second != filepath.Join(folder, "okienko-2026-11-01-2026-11-30-2."+format) || !bytes.Equal(before, after) {
			t.Errorf("the second file is %s, %v", second, err)
		}
	}
}
