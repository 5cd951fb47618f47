package disk

import (
	"encoding/binary"
	"os"
	"path/filepath"
	"strings"

	"golang.org/x/sys/windows"
	"golang.org/x/sys/windows/registry"
)

func isLocal(folder string) bool {
	volume := filepath.VolumeName(folder)
	if len(volume) != len("C:") { // a share
		return false
	}

	root, err := windows.UTF16PtrFromString(volume + `\`)
	if err != nil || windows.GetDriveType(root) != windows.DRIVE_FIXED {
		return false
	}
	return strings.EqualFold(volume, os.Getenv("SystemDrive")) || !isOnUSB(volume)
}

func elsewhere() (usbDisk string) {
	for letter := 'D'; letter <= 'Z'; letter++ {
		if share := mappedShare(letter); share != "" {
			return share
		}

		// Windows calls a USB hard disk fixed, and a stick removable.
		root := string(letter) + `:\`
		isFixed := windows.GetDriveType(windows.StringToUTF16Ptr(root)) == windows.DRIVE_FIXED
		if usbDisk == "" && isFixed && !isLocal(root) {
			usbDisk = root
		}
	}
	return usbDisk
}

// mappedShare returns the path of the share that the user has mapped to a drive letter, or "". A
// service does not see the letter.
func mappedShare(letter rune) string {
	key, err := registry.OpenKey(registry.CURRENT_USER, `Network\`+string(letter), registry.QUERY_VALUE)
	if err != nil {
		return ""
	}
	defer key.Close()

	share, _, _ := key.GetStringValue("RemotePath") // empty on failure
	return share
}

// Values from winioctl.h.
const (
	queryProperty = 0x2D1400 // IOCTL_STORAGE_QUERY_PROPERTY
	busTypeAt     = 7        // BusType, in the 32-bit words of a STORAGE_DEVICE_DESCRIPTOR
	busUSB        = 7        // BusTypeUsb
)

// isOnUSB reports whether a volume is attached by USB. Windows calls a USB hard disk fixed, so the
// bus must be queried. That needs no rights to the volume.
func isOnUSB(volume string) bool {
	name, err := windows.UTF16PtrFromString(`\\.\` + volume)
	if err != nil {
		return false
	}

	device, err := windows.CreateFile(name, 0, windows.FILE_SHARE_READ|windows.FILE_SHARE_WRITE, nil, windows.OPEN_EXISTING, 0, 0)
	if err != nil {
		return false
	}
	defer windows.CloseHandle(device)

	var query [12]byte // zeros ask for the device's descriptor
	var descriptor [1024]byte
	var size uint32
	err = windows.DeviceIoControl(device, queryProperty, &query[0], uint32(len(query)), &descriptor[0], uint32(len(descriptor)), &size, nil)
	return err == nil && binary.LittleEndian.Uint32(descriptor[4*busTypeAt:]) == busUSB
}
