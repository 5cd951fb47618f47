package speech

import "testing"

// BenchmarkRender measures how long a listener waits for a sentence that is not cached.
func BenchmarkRender(b *testing.B) {
	voices := Installed("").all
	if len(voices) == 0 {
		b.Skip("no voice is installed")
	}
	for b.Loop() {
		if _, err := voices[0].Render(b.Context(), Sentence{Lang: "pl", Text: "Dowód osobisty i meldunek, grupa spraw, dwa z siedmiu."}); err != nil {
			b.Fatal(err)
		}
	}
}
