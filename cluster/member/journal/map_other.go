//go:build !linux

package journal

func mapFile(string) (content []byte, unmap func()) { return nil, nil }
