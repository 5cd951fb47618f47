package disk

import (
	"errors"
	"io/fs"
	"runtime"
	"syscall"
)

// ErrorClass is the class of a file system error. None of them means that the content of the file is wrong.
type ErrorClass int

// The classes of errors.
const (
	Other        ErrorClass = iota // not a system error, or a missing file
	Full                           // no space, or no more files can be created
	Inaccessible                   // no permission, or a read-only or unplugged disk
	InUse                          // open in another program, usually briefly
)

// Classify returns the class of an error.
func Classify(err error) ErrorClass {
	if remote, ok := errors.AsType[*remoteError](err); ok {
		return remote.class
	}

	code, ok := errors.AsType[syscall.Errno](err)
	if !ok || errors.Is(err, fs.ErrNotExist) {
		return Other
	}
	return classifyOn(runtime.GOOS, code)
}

// Windows error codes, from winerror.h. Go's ENOSPC matches none of them.
const (
	accessDenied     syscall.Errno = 5 // also when renaming onto an open file
	sharingViolation syscall.Errno = 32
	lockViolation    syscall.Errno = 33
	handleDiskFull   syscall.Errno = 39
	diskFull         syscall.Errno = 112
)

// classifyOn returns the class of an error code on the system with the given GOOS name.
func classifyOn(system string, code syscall.Errno) ErrorClass {
	if system == "windows" {
		switch code {
		case diskFull, handleDiskFull:
			return Full
		case accessDenied, sharingViolation, lockViolation:
			return InUse
		}
		return Inaccessible
	}
	if code == syscall.ENOSPC || code == syscall.EDQUOT {
		return Full
	}
	return Inaccessible
}

type remoteError struct {
	text  string
	class ErrorClass
}

func (e *remoteError) Error() string { return e.text }

// RemoteError recreates an error from the text and class that another process has reported.
func RemoteError(text string, class ErrorClass) error { return &remoteError{text: text, class: class} }
