//go:build unix

package machinefile

import (
	"os"
	"path/filepath"
)

// SystemFolder returns the folder for the files that IT staff provide.
func SystemFolder() string { return "/etc/okienko" }

// accountsFolder is made by the desk's package.
const accountsFolder = "/var/lib/okienko-desk"

// folders returns the folder for a new machine file, and those that may have one already.
func folders() (forNew string, earlier []string, err error) {
	dir, err := os.UserConfigDir()
	return filepath.Join(dir, "okienko"), nil, err
}
