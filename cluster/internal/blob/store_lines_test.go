package blob_test

import (
	"strings"
	"testing"

	"okienko/cluster/internal/blob"
	"okienko/office/manifest"
)

func TestGetLinesStopsAfterTheChunkThatEndsThem(t *testing.T) {
	s, err := blob.Open(t.TempDir(), nil)
	if err != nil {
		t.Fatal(err)
	}
	file := "short\n" + strings.Repeat("x", manifest.ChunkSize) + "\n" + strings.Repeat("y", 2*manifest.ChunkSize)
	address, err := s.Put([]byte(file))
	if err != nil {
		t.Fatal(err)
	}

	for lines, want := range map[int]int{1: manifest.ChunkSize, 2: 2 * manifest.ChunkSize, 3: len(file)} {
		if got, err := s.GetLines(address, lines); err != nil || string(got) != file[:want] {
			t.Errorf("%d lines: got %d bytes (%v), want the first %d", lines, len(got), err, want)
		}
	}
}
