package backup

import (
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"okienko/office/queue"
)

// File is a verified backup in a folder.
type File struct {
	Path   string
	Made   queue.Moment
	Update bool // made before a program update
}

// The names of backups: "okienko-front-door-20261129T200507Z.backup".
const (
	prefix = "okienko-"
	stamp  = "20060102T150405Z"
	suffix = ".backup"
	update = "-update"
)

func (f Folder) path(b File) string {
	name := prefix + f.Machine + "-" + b.Made.Time().UTC().Format(stamp)
	if b.Update {
		name += update
	}
	return filepath.Join(f.Dir, name+suffix)
}

// unproven returns the name prefix of files that are not yet verified.
func (f Folder) unproven() string { return ".new-" + prefix + f.Machine + "-" }

// tidy removes temporary files left by a killed process.
func (f Folder) tidy() {
	left, _ := fs.Glob(os.DirFS(f.Dir), f.unproven()+"*") // the pattern is ours
	for _, name := range left {
		_ = os.Remove(filepath.Join(f.Dir, name)) // otherwise it is overwritten
	}
}

// List lists the backups of this machine, oldest first.
func (f Folder) List() ([]File, error) {
	entries, err := os.ReadDir(f.Dir)
	if errors.Is(err, os.ErrNotExist) {
		return nil, nil
	}
	if err != nil {
		return nil, fmt.Errorf("list the backups: %w", err)
	}
	var list []File
	for _, e := range entries {
		if b, ok := f.parse(e.Name()); ok && e.Type().IsRegular() {
			list = append(list, b)
		}
	}
	slices.SortFunc(list, func(a, b File) int { return cmp.Compare(a.Made, b.Made) })
	return list, nil
}

func (f Folder) parse(name string) (File, bool) {
	rest, named := strings.CutPrefix(name, prefix+f.Machine+"-")
	rest, whole := strings.CutSuffix(rest, suffix)
	rest, before := strings.CutSuffix(rest, update)
	at, err := time.Parse(stamp, rest)
	return File{filepath.Join(f.Dir, name), queue.At(at), before}, named && whole && err == nil
}

// In lists the files in dir that are named like a backup of any machine, newest first.
func In(dir string) ([]File, error) {
	entries, err := os.ReadDir(dir)
	if err != nil {
		return nil, fmt.Errorf("list the backups: %w", err)
	}
	var list []File
	for _, e := range entries {
		if !e.Type().IsRegular() {
			continue
		}
		machine := strings.TrimSuffix(strings.TrimSuffix(e.Name(), suffix), update)
		machine = strings.TrimPrefix(machine[:max(0, strings.LastIndexByte(machine, '-'))], prefix)
		if b, ok := (Folder{Dir: dir, Machine: machine}).parse(e.Name()); ok {
			list = append(list, b)
		}
	}
	slices.SortFunc(list, func(a, b File) int { return cmp.Compare(b.Made, a.Made) })
	return list, nil
}

// Newest returns this machine's newest backup, if any.
func (f Folder) Newest() (File, bool) {
	list, err := f.List()
	if err != nil || len(list) == 0 {
		return File{}, false
	}
	return list[len(list)-1], true
}

// OpensWith reports whether a key opens any of this machine's backups.
func (f Folder) OpensWith(secret string) bool {
	f.Secret = secret
	list, _ := f.List() // a folder that cannot be read has none
	return slices.ContainsFunc(list, func(b File) bool {
		_, err := f.headOf(b)
		return err == nil
	})
}

// Prune removes this machine's backups that are no longer needed, and the pictures and films that only
// they named.
func (f Folder) Prune(zone *time.Location) error {
	list, err := f.List()
	for _, old := range Superfluous(list, zone) {
		err = errors.Join(err, os.Remove(old.Path))
	}
	if err = errors.Join(err, f.pruneMedia()); err != nil {
		return fmt.Errorf("remove old backups: %w", err)
	}
	return nil
}
