package disk

import (
	"os"
	"slices"
	"strings"
)

// shares are the file systems of other computers, besides those of FUSE.
var shares = []string{"nfs", "nfs4", "cifs", "smb3", "ceph", "9p", "virtiofs", "autofs", "fuse"}

func isLocal(folder string) bool {
	mounts, err := os.ReadFile("/proc/self/mounts")
	return err == nil && isLocalAmong(string(mounts), folder)
}

var unescape = strings.NewReplacer(`\040`, " ", `\011`, "\t", `\134`, `\`)

func isLocalAmong(mounts, folder string) bool {
	point, kind := "", ""
	for line := range strings.Lines(mounts) {
		fields := strings.Fields(line)
		if len(fields) < 3 {
			continue
		}
		if at := unescape.Replace(fields[1]); within(folder, at) && len(at) >= len(point) {
			point, kind = at, fields[2]
		}
	}
	kind, _, _ = strings.Cut(kind, ".") // fuse.sshfs
	return !slices.Contains(shares, kind) && !within(point, "/media") && !within(point, "/run/media")
}

func within(path, folder string) bool {
	return strings.HasPrefix(path+"/", strings.TrimSuffix(folder, "/")+"/")
}
