//go:build !linux && !windows

package power

import "errors"

func keepAwake(string) (func(), error) { return nil, errors.ErrUnsupported }

func fastStartup() bool { return false }
