package joining

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"time"

	"okienko/internal/sys/durable"
)

// LabelFile is the file in a data folder that records whose log the folder contains.
const LabelFile = "okienko.json"

// Belongs reports whether a data folder holds an office's credentials or log. If so, the machine
// can join another office only after SetAside.
func Belongs(data string) bool {
	_, err := os.Stat(filepath.Join(data, LabelFile))
	return err == nil || FolderIn(data).Joined()
}

// SetAside renames a data folder to its [AsidePath], so that the machine can join an office again.
// Nothing is deleted, since the old log may be needed later.
func SetAside(dir string, now time.Time) (newPath string, err error) {
	newPath = AsidePath(dir, now)
	if err := durable.Rename(filepath.Clean(dir), newPath); err != nil {
		return "", fmt.Errorf("set %s aside: %w", dir, err)
	}
	return newPath, nil
}

// AsidePath returns the path that a data folder gets if it is set aside now. For example, "data"
// becomes "data-aside-2027-01-04", or "data-aside-2027-01-04-2" if that name is taken.
func AsidePath(dir string, now time.Time) string {
	name := filepath.Clean(dir) + asideMark + now.Format("2006-01-02")
	path := name
	for n := 2; ; n++ {
		if _, err := os.Lstat(path); err != nil { // if it is not merely missing, renaming fails too
			return path
		}
		path = fmt.Sprintf("%s-%d", name, n)
	}
}

const asideMark = "-aside-"

// WithAsides returns the path of a data folder, followed by the paths of the folders that
// [SetAside] has made of it.
func WithAsides(dir string) []string {
	dir = filepath.Clean(dir)
	all := []string{dir}
	entries, _ := os.ReadDir(filepath.Dir(dir)) // an unreadable folder has none to use
	for _, e := range entries {
		if strings.HasPrefix(e.Name(), filepath.Base(dir)+asideMark) {
			all = append(all, filepath.Join(filepath.Dir(dir), e.Name()))
		}
	}
	return all
}
