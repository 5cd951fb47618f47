package speech

import "testing"

// BenchmarkRender measures how long a listener waits for a sentence that is not cached.
func BenchmarkRender(b *testing.B) {
	for _, voice := range Installed("").all {
		for _, call := range calls {
			b.Run(voice.Name()+"/"+call.Lang, func(b *testing.B) {
				for b.Loop() {
					if _, err := voice.Render(b.Context(), call); err != nil {
						b.Skip(err)
					}
				}
			})
		}
	}
}
