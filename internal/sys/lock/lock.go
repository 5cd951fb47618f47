// Package lock provides exclusive file locks between processes. A lock is released when its
// process exits for any reason.
package lock

import "errors"

// ErrTaken means that another program holds the lock.
var ErrTaken = errors.New("another program holds the lock")
