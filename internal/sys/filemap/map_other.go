//go:build !linux

package filemap

func mapFile(string) (content []byte, unmap func()) { return nil, nil }
