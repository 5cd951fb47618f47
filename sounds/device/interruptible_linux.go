package device

import (
	"bytes"
	"context"

	"okienko/sounds"
)

// Play plays a sound to its end. If ctx is done, the sound stops at once.
func (i Interruptible) Play(ctx context.Context, sound sounds.PCM) error {
	s, err := dialServer()
	if err != nil {
		return i.Default.Play(ctx, sound)
	}
	return s.playOnDefault(ctx, bytes.NewReader(sound.Bytes()))
}
