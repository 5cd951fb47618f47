package typing

import (
	"runtime"
	"testing"
)

// allocated counts a reader's work in bytes, which a busy machine does not change.
func allocated(read func(string), text string) uint64 {
	var before, after runtime.MemStats
	runtime.ReadMemStats(&before)
	read(text)
	runtime.ReadMemStats(&after)
	return after.TotalAlloc - before.TotalAlloc
}

func TestWorkGrowsNoFasterThanTheText(t *testing.T) {
	const spare = 300 << 10 // for the buffers of regular expressions, which come and go
	for _, f := range findings {
		read := readers[f.reader]
		read(f.text(100)) // loads the catalogue and the font
		quarter := allocated(read, f.text(maxBytes/4))
		whole := allocated(read, f.text(maxBytes))
		if whole > 8*quarter+spare {
			t.Errorf("%s of %q: got %d bytes allocated, and %d for a quarter of it, want about four times as many", f.reader, f.pattern, whole, quarter)
		}
	}
}
