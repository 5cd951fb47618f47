//go:build !linux

package device

import (
	"context"

	"okienko/sounds"
)

// Play plays a sound to its end.
func (i Interruptible) Play(ctx context.Context, sound sounds.PCM) error {
	return i.Default.Play(ctx, sound)
}
