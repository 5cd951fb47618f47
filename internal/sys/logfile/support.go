package logfile

import (
	"archive/zip"
	"bytes"
	"errors"
	"io"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"time"
)

// tailSize is how much of each log goes into a support file.
const tailSize = 128 << 10

// Tails returns the ends of a machine's logs by file name. The user's home folder, which usually
// contains their name, is replaced by "~".
func Tails(data string) map[string]string {
	entries, _ := os.ReadDir(filepath.Join(data, Folder)) // no folder, no logs
	all := make(map[string]string)
	for _, e := range entries {
		if filepath.Ext(e.Name()) != ".log" {
			continue
		}
		if text := tail(filepath.Join(data, Folder, e.Name())); text != "" {
			all[e.Name()] = withoutHome(text)
		}
	}
	return all
}

// tail returns the last whole lines of a log, including those rotated away.
func tail(path string) string {
	older, _ := os.ReadFile(path + ".1")
	newer, _ := os.ReadFile(path)
	text := append(older, newer...)
	if len(text) > tailSize {
		_, text, _ = bytes.Cut(text[len(text)-tailSize:], []byte("\n"))
	}
	return string(text)
}

func withoutHome(text string) string {
	home, err := os.UserHomeDir()
	if err != nil || filepath.Dir(home) == home {
		return text
	}
	quoted := strings.Trim(strconv.Quote(home), `"`) // as the logger writes backslashes
	return strings.NewReplacer(quoted, "~", home, "~").Replace(text)
}

// SupportName returns the name of a support file made at the given time.
func SupportName(now time.Time) string { return now.Format("okienko-support-2006-01-02-1504.zip") }

// WriteZip writes a support file with the given texts, by path.
func WriteZip(w io.Writer, files map[string]string, now time.Time) error {
	z := zip.NewWriter(w)
	for _, name := range slices.Sorted(maps.Keys(files)) {
		f, err := z.CreateHeader(&zip.FileHeader{Name: name, Method: zip.Deflate, Modified: now})
		if err == nil {
			_, err = io.WriteString(f, files[name])
		}
		if err != nil {
			return errors.Join(err, z.Close())
		}
	}
	return z.Close()
}
