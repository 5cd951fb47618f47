// Package clipboard reads what the toolkit's clipboard cannot: a copied picture, and copied files.
package clipboard

import (
	"context"
	"errors"
	"time"
)

// Contents is what the clipboard holds. At most one field is set.
type Contents struct {
	Paths   []string // copied files
	Picture []byte   // the bytes of a picture file, such as a PNG
}

const (
	timeout  = 10 * time.Second
	maxBytes = 200 << 20
)

// ErrTooLarge means that the copied picture has more than 200 MB.
var ErrTooLarge = errors.New("the copied picture is too large")

// Read returns the files or the picture on the clipboard, or empty Contents if there are none. It
// waits for the program that owns the clipboard, so it must not run on the toolkit's thread.
func Read(ctx context.Context) (Contents, error) {
	ctx, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	return read(ctx)
}
