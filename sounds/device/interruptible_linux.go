package device

import (
	"context"

	"okienko/sounds"
)

// Play plays a sound to its end. If ctx is done, the sound stops at once.
func (i Interruptible) Play(ctx context.Context, sound sounds.PCM) error {
	s, err := dialServer()
	if err != nil {
		return i.Default.Play(ctx, sound)
	}
	defer s.conn.Close() // the server then drops what it has not played
	sink, err := s.defaultSink()
	if err != nil {
		return &Error{NoDevice, err}
	}
	return s.play(ctx, sink, sound)
}
