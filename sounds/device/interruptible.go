package device

// Interruptible is the default output, for speech that may be interrupted and for rare sounds. A sound
// server drops what it holds at once, while a Player's buffer is still heard; and between sounds it
// needs no stream of silence.
type Interruptible struct {
	// Default plays where there is no sound server.
	Default *Player
}

// State checks whether sound is available now, without opening the device.
func (i Interruptible) State() State { return i.Default.state(false) }
