//go:build unix

package appshell

import (
	"net/url"

	"fyne.io/fyne/v2"
)

// OpenFile opens a file in its default application.
func OpenFile(a fyne.App, path string) error { return a.OpenURL(&url.URL{Scheme: "file", Path: path}) }
