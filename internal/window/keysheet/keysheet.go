// Package keysheet prints the recovery key, or saves it as a PDF. The file is as sensitive as the
// paper copy: anyone who has it has the key. The package also prints new PINs as slips.
package keysheet

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"okienko/internal/sys/durable"
	"okienko/internal/text/i18n"
	"okienko/internal/text/printable"
	"okienko/internal/ui/keycopy"
)

// Save writes the recovery key as a PDF at the chosen path. If a file has that name, Save adds a
// number, since that file may be the only copy of the key that opens earlier backups. The result has
// no path if writing fails.
func Save(request keycopy.Save, now time.Time) keycopy.Saved {
	path := request.Path
	extension := filepath.Ext(path)
	for n := 2; ; n++ {
		if _, err := os.Lstat(path); err != nil {
			break // other errors surface when writing
		}
		path = fmt.Sprintf("%s-%d%s", strings.TrimSuffix(request.Path, extension), n, extension)
	}

	s := newSheet(request.Sheet, now)
	err := durable.Write(path, 0o600, func(to io.Writer) error { return s.write(to, request.Sheet.Lang, now) })
	if err != nil {
		return keycopy.Saved{}
	}
	return keycopy.Saved{Path: path}
}

// Delete deletes a saved sheet. The user may have done so already.
func Delete(d keycopy.Delete) keycopy.Deleted {
	err := os.Remove(d.Path)
	return keycopy.Deleted{Failed: err != nil && !errors.Is(err, fs.ErrNotExist)}
}

// IsSheet reports whether a file is the sheet of a recovery key. It recognises the name that
// earlier releases gave a sheet, and the key in a sheet with any other name.
func IsSheet(path string) bool {
	hasProposedName := slices.ContainsFunc(i18n.Codes(), func(lang string) bool {
		return strings.HasPrefix(filepath.Base(path), i18n.Translate(lang, "welcome.sheet_title", 0, nil))
	})
	return hasProposedName || containsKey(path)
}

// maxSheetSize is far more bytes than a saved sheet has.
const maxSheetSize = 1 << 20

func containsKey(path string) bool {
	info, err := os.Stat(path)
	if err != nil || !info.Mode().IsRegular() || info.Size() > maxSheetSize {
		return false
	}
	content, err := os.ReadFile(path)
	return err == nil && bytes.Contains(content, []byte("AGE-SECRET-KEY-1"))
}

// newSheet returns the sheet's content. The key has the same lines as on screen.
func newSheet(k keycopy.Sheet, now time.Time) sheet {
	translate := func(key string) string { return i18n.Translate(k.Lang, key, 0, nil) }
	beginning, lines := keycopy.Lines(k.Key)
	return sheet{
		title:     translate("welcome.sheet_title"),
		subtitles: []string{printable.Sanitize(k.Office), i18n.LongDate(k.Lang, now)},
		secret:    strings.Join(strings.Fields(k.Key), " "),
		beginning: beginning,
		lines:     lines,
		sections: []section{
			{translate("welcome.sheet_what"), translate("welcome.sheet_what_is")},
			{translate("welcome.sheet_where"), translate("welcome.sheet_where_is")},
			{translate("welcome.sheet_how"), translate("welcome.sheet_how_is")},
			{translate("welcome.sheet_lost"), translate("welcome.sheet_lost_is")},
		},
	}
}
