package speech

import (
	"context"

	"okienko/sounds"
)

// Fallback is an output for what must be heard somewhere, such as an evacuation.
type Fallback struct{ First, Then Output }

// Play plays a sound on the first output, or on the other if that fails.
func (f Fallback) Play(ctx context.Context, sound sounds.PCM) error {
	if err := f.First.Play(ctx, sound); err == nil || ctx.Err() != nil {
		return err
	}
	return f.Then.Play(ctx, sound)
}
