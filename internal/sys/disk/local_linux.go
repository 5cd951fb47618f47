package disk

import (
	"os"
	"path"
	"slices"
	"strings"
)

// networkFileSystems are the types of file system whose data is on another computer. Every FUSE
// file system counts as one.
var networkFileSystems = []string{"nfs", "nfs4", "cifs", "smb3", "ceph", "9p", "virtiofs", "autofs", "fuse"}

func isLocal(folder string) bool {
	mounts, err := os.ReadFile("/proc/self/mounts")
	return err == nil && isLocalAmong(string(mounts), folder, usbDiskOf)
}

func elsewhere() string {
	mounts, _ := os.ReadFile("/proc/self/mounts") // without them, nothing is proposed
	return elsewhereAmong(string(mounts), usbDiskOf)
}

// elsewhereAmong is like [Elsewhere], given the text of /proc/self/mounts.
func elsewhereAmong(mounts string, usbDiskOf func(device string) string) (usbDisk string) {
	for line := range strings.Lines(mounts) {
		fields := strings.Fields(line)
		if len(fields) < 4 {
			continue
		}
		point, kind, options := unescape.Replace(fields[1]), fields[2], strings.Split(fields[3], ",")

		// The service may write only under these folders. What a desktop mounts under /media/USER
		// belongs to that user, and goes when she logs out.
		isForService := within(point, "/mnt") || within(point, "/srv") || path.Dir(point) == "/media"
		switch {
		case !isForService || slices.Contains(options, "ro") || isLocalAmong(mounts, point, usbDiskOf):
		case slices.Contains(networkFileSystems, kind):
			return point
		case usbDisk == "":
			usbDisk = point
		}
	}
	return usbDisk
}

// unescape decodes the octal escapes in the mount points of /proc/self/mounts.
var unescape = strings.NewReplacer(`\040`, " ", `\011`, "\t", `\134`, `\`)

// usbDiskOf returns a name for the USB disk that a device is part of, or "".
func usbDiskOf(device string) string {
	sysfsPath, _ := os.Readlink("/sys/class/block/" + path.Base(device))
	if disk, _, found := strings.Cut(sysfsPath, "/block/"); found && strings.Contains(disk, "/usb") {
		return disk
	}
	return ""
}

// isLocalAmong reports whether a folder is on a built-in disk, given the text of /proc/self/mounts.
func isLocalAmong(mounts, folder string, usbDiskOf func(device string) string) bool {
	device, point, kind := mountOf(mounts, folder)
	system, _, _ := mountOf(mounts, "/")
	isPluggedIn := usbDiskOf(device) != "" && usbDiskOf(device) != usbDiskOf(system) // a small computer may run from USB
	isRemovable := within(point, "/media") || within(point, "/run/media")
	return !slices.Contains(networkFileSystems, kind) && !isPluggedIn && !isRemovable
}

// mountOf returns the device, mount point and type of the file system that contains a folder. Each
// line of mounts looks like "/dev/sda1 /home ext4 rw 0 0". The longest matching mount point wins.
func mountOf(mounts, folder string) (device, point, kind string) {
	for line := range strings.Lines(mounts) {
		fields := strings.Fields(line)
		if len(fields) < 3 {
			continue
		}
		if at := unescape.Replace(fields[1]); within(folder, at) && len(at) >= len(point) {
			device, point, kind = fields[0], at, fields[2]
		}
	}

	kind, _, _ = strings.Cut(kind, ".") // "fuse.sshfs" becomes "fuse"
	return device, point, kind
}

// within reports whether path is folder or lies inside it.
func within(path, folder string) bool {
	return strings.HasPrefix(path+"/", strings.TrimSuffix(folder, "/")+"/")
}
