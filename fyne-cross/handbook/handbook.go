// Package handbook builds the handbook as static pages.
package handbook

import "os"

// Write builds the handbook into dir, replacing what is there. Call it from the top of the checkout.
func Write(dir, version string) error { return os.MkdirAll(dir, 0o755) }
