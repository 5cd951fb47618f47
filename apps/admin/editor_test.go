package main

import (
	"bytes"
	"context"
	"errors"
	"image"
	"image/png"
	"os"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"okienko/apps/admin/flow"
	"okienko/apps/admin/flow/content"
	"okienko/cluster"
	"okienko/office/signage"
)

func picture(t *testing.T, width, height int) []byte {
	t.Helper()
	var data bytes.Buffer
	if err := png.Encode(&data, image.NewGray(image.Rect(0, 0, width, height))); err != nil {
		t.Fatal(err)
	}
	return data.Bytes()
}

// folderWith returns a folder of files, each a day newer than the one before.
func folderWith(t *testing.T, data []byte, names ...string) (folder string, paths []string) {
	t.Helper()
	folder = t.TempDir()
	for i, name := range names {
		path, changed := filepath.Join(folder, name), time.Date(2026, 1, 1+i, 0, 0, 0, 0, time.UTC)
		if err := errors.Join(os.WriteFile(path, data, 0o600), os.Chtimes(path, changed, changed)); err != nil {
			t.Fatal(err)
		}
		paths = append(paths, path)
	}
	return folder, paths
}

func TestFoldersListUsableFilesNewestFirst(t *testing.T) {
	folder, paths := folderWith(t, nil, "a.jpg", "b.PDF", ".hidden.png", "notes.exe", "Klucz odzyskiwania Gmina.pdf")
	for typed, want := range map[string][]string{
		"": {"b.PDF", "a.jpg", folder}, folder: {"b.PDF", "a.jpg"}, `"` + paths[3] + `"`: {"notes.exe"}, filepath.Join(folder, "gone"): nil,
	} {
		listed := listFolder(content.ListFolder{Path: typed}, []string{folder, folder})
		var names []string
		for _, e := range listed.Entries {
			names = append(names, e.Name)
		}
		if !slices.Equal(names, want) || listed.Failed != (want == nil) {
			t.Errorf("%q has %q, failed %v; want %q", typed, names, listed.Failed, want)
		}
	}
	pictures := listFolder(content.ListFolder{Path: folder, Kinds: []signage.Kind{signage.Picture}}, nil).Entries
	if len(pictures) != 1 || pictures[0].Name != "a.jpg" {
		t.Errorf("the pictures are %+v", pictures)
	}
}

func TestOneRefusedFileDoesNotStopTheOthers(t *testing.T) {
	folder, paths := folderWith(t, picture(t, 800, 600), "full.png", "Recovery key Town.pdf", "poster.png")
	answers := []error{&cluster.RefusedError{Code: cluster.FileNoSpace}, nil}
	put := func(context.Context, []byte) (file signage.File, err error) {
		err, answers = answers[0], answers[1:]
		return signage.File{Sum: "stored"}, err
	}
	var done content.Imported
	importFiles(t.Context(), content.Import{Tag: 7, Zone: time.UTC, Paths: append([]string{filepath.Join(folder, "gone.png")}, paths...)}, put, func(msg flow.Msg) {
		done, _ = msg.(content.Imported)
	})
	if done.Tag != 7 || len(done.Files) != 4 {
		t.Fatalf("the last message is %+v", done)
	}
	for i, key := range []string{"convert.gone", "refusal.file_no_space", "editor.key_sheet"} {
		if f := done.Files[i]; f.Kind != "" || f.Remarks[0].Key != key {
			t.Errorf("file %d is %+v, want %s", i, f, key)
		}
	}
	if f := done.Files[3]; f.Kind != signage.Picture || f.Media[0].File.Sum != "stored" || f.Media[0].Width != 800 {
		t.Errorf("the poster is %+v", f)
	}
}

func TestOnlyTheLastPreviewIsDrawn(t *testing.T) {
	wide, fetched := picture(t, 2*previewSide, 10), 0
	p := newPreviewer(func(context.Context, signage.File) ([]byte, error) {
		fetched++
		return wide, nil
	})
	p.ask(content.Draw{Tag: 1})
	p.ask(content.Draw{Tag: 2})
	drawn := make(chan content.Drawn)
	go p.run(t.Context(), func(d content.Drawn) { drawn <- d })
	if d := <-drawn; d.Tag != 2 || d.Image.Bounds().Dx() != previewSide {
		t.Errorf("drawn: %d of %v", d.Tag, d.Image.Bounds())
	}
	p.ask(content.Draw{Tag: 3})
	if <-drawn; fetched != 1 {
		t.Errorf("the picture was fetched %d times", fetched)
	}
}
