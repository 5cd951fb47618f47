package sounds_test

import (
	"fmt"
	"time"

	"okienko/sounds"
)

// This makes two chimes for a quiet room. Package device would play them, and WriteWAV would save them.
func Example() {
	chime := sounds.Chime()
	twice := sounds.Join(200*time.Millisecond, chime, chime)
	quiet := sounds.Level(twice, -30, sounds.PeakCeiling)

	fmt.Printf("the hall's chime: %.0f LUFS\n", sounds.Loudness(chime))
	fmt.Printf("the quiet ones: %.0f LUFS\n", sounds.Loudness(quiet))
	// Output:
	// the hall's chime: -18 LUFS
	// the quiet ones: -30 LUFS
}
