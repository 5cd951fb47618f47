package appshell

import (
	"os/exec"

	"fyne.io/fyne/v2"
)

// OpenFile opens a file in its default application. It passes a plain path, because Windows cannot
// resolve a URL with the non-ASCII characters found in user names.
func OpenFile(_ fyne.App, path string) error {
	return exec.Command("rundll32", "url.dll,FileProtocolHandler", path).Run()
}
