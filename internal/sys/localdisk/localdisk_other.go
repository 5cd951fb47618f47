//go:build !linux && !windows

package localdisk

func holds(string) bool { return false }
