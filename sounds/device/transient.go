package device

import (
	"bytes"
	"context"
	"runtime"

	"okienko/sounds"
)

// Transient returns the default output for a computer that should be free to fall asleep. Windows stays awake for as
// long as a stream is open, and the library never closes its own, not even while it is suspended.
func Transient() Output {
	if runtime.GOOS == "windows" {
		return transient{OpenLater()}
	}
	return Interruptible{Default: OpenLater()}
}

// transient opens the output for each sound. It never opens the library, and feeds no silence.
type transient struct{ player *Player }

func (t transient) State() State { return t.player.state(false) }

func (t transient) Play(ctx context.Context, sound sounds.PCM) error {
	p := t.player
	return p.inTurn(ctx, func() error {
		if err := p.check(context.WithoutCancel(ctx), false); err != nil {
			return err
		}
		return p.system.fallback.play(ctx, bytes.NewReader(sound.Bytes()))
	})
}
