//go:build !linux && !windows

package disk

func isLocal(string) bool { return false }

func elsewhere() string { return "" }
