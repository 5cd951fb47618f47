//go:build !linux

package filmpane

import "errors"

func newSurface(uintptr) (surface, error) { return nil, errors.ErrUnsupported }
