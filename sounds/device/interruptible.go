package device

// Interruptible is the default output, for speech that may be interrupted. A sound server drops what
// it holds at once, while a Player's buffer is still heard.
type Interruptible struct {
	// Default plays where there is no sound server.
	Default *Player
}
