package disk

import (
	"path/filepath"

	"golang.org/x/sys/windows"
)

func isLocal(folder string) bool {
	volume := filepath.VolumeName(folder)
	if len(volume) != len("C:") { // a share
		return false
	}
	root, err := windows.UTF16PtrFromString(volume + `\`)
	return err == nil && windows.GetDriveType(root) == windows.DRIVE_FIXED
}
