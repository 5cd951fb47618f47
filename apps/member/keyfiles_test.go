package main

import (
	"bytes"
	"maps"
	"os"
	"path/filepath"
	"testing"

	"okienko/office"
	"okienko/test/kit/suite"
)

func readFiles(t *testing.T, dir string) map[string]string {
	t.Helper()
	entries, err := os.ReadDir(dir)
	if err != nil {
		t.Fatal(err)
	}
	files := make(map[string]string)
	for _, e := range entries {
		text, err := os.ReadFile(filepath.Join(dir, e.Name()))
		if err != nil {
			t.Fatal(err)
		}
		files[e.Name()] = string(text)
	}
	return files
}

func TestKeyFilesSurviveAChangeOfAuthority(t *testing.T) {
	suite.System(t, "real processes and deadlines")
	t.Parallel()
	back, _, keys := fromFiles(t)
	before := readFiles(t, keys)
	running := back.start("run")
	w := back.window()
	w.Until("the office's key is in the log", func(s *office.State) bool { return len(s.Machines.SealedKey()) > 0 })
	old := w.State().Machines.Authorities[0].Certificate
	back.must("recovery-key")
	back.must("change-authority")
	w.Until("the old authority is dropped", func(s *office.State) bool {
		return !bytes.Equal(s.Machines.Authorities[0].Certificate, old)
	})
	back.end(running)
	back.says(back.start("run"), "running")
	back.must("backup")
	if !maps.Equal(before, readFiles(t, keys)) {
		t.Error("the keys folder was changed")
	}
}
