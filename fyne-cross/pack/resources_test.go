package main

import (
	"bytes"
	"encoding/binary"
	"image/png"
	"os"
	"path/filepath"
	"testing"
)

func TestIconFileHoldsEachSize(t *testing.T) {
	path := filepath.Join(t.TempDir(), "kiosk.ico")
	if err := writeIcon(filepath.Join("..", "..", "apps", "kiosk", "Icon.png"), path); err != nil {
		t.Fatal(err)
	}
	file, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	if want := []byte{0, 0, 1, 0, byte(len(icoSizes)), 0}; !bytes.HasPrefix(file, want) {
		t.Fatalf("the header is %v, want %v", file[:6], want)
	}
	for i, size := range icoSizes {
		entry := file[6+16*i:]
		length, offset := binary.LittleEndian.Uint32(entry[8:]), binary.LittleEndian.Uint32(entry[12:])
		picture, err := png.Decode(bytes.NewReader(file[offset : offset+length]))
		if err != nil {
			t.Fatalf("size %d: %v", size, err)
		}
		if picture.Bounds().Dx() != size || int(entry[0]) != size%256 {
			t.Errorf("size %d is listed as %d and is %v", size, entry[0], picture.Bounds())
		}
	}
}
