//go:build !windows && !(linux && cgo)

package panelpower

// Set does nothing.
func Set(bool) {}
