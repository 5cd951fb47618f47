package device

import (
	"context"
	"time"
)

// Headphones is the private output of a kiosk. It never falls back to the loudspeaker while a sound
// is playing. Each sound finds its device anew, since headsets come and go.
type Headphones struct {
	// Name is part of the name of the sound card with the headphone socket. If it is empty, the card
	// is the one that reports headphones, or else the only USB one, as in an accessible keypad.
	Name string
	// Default plays where the system offers no choice of devices, and switches to headphones itself.
	Default *Player
}

// jackPollInterval is how soon plugged-in headphones are noticed.
const jackPollInterval = 500 * time.Millisecond

// Watch calls changed whenever headphones are plugged in or pulled out, until ctx is done. Those
// that are in at the start count as plugged in. It sees only what the sound card reports: a keypad
// reports its socket by a key.
func (h Headphones) Watch(ctx context.Context, changed func(plugged bool)) {
	ticks := time.NewTicker(jackPollInterval)
	defer ticks.Stop()
	var jack jackSensor
	defer jack.close()
	for was := false; ; {
		if is := jack.plugged(h); is != was {
			was = is
			changed(is)
		}
		select {
		case <-ctx.Done():
			return
		case <-ticks.C:
		}
	}
}
