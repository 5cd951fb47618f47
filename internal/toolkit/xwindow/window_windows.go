package xwindow

// Map does nothing without X11.
func Map(uint32) error { return nil }

// ToCurrentWorkspace does nothing without X11.
func ToCurrentWorkspace(uint32) error { return nil }

// EndAttention does nothing without X11.
func EndAttention(uint32) error { return nil }
