package filedialog

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"okienko/internal/text/textmatch"
	"okienko/internal/ui/page"
)

// Nothing here may run on the toolkit's thread: a network folder can take minutes to answer.

const (
	separator       = string(filepath.Separator)
	keyWouldReplace = "filedialog.exists"
	keyIsFolder     = "filedialog.is_folder"
	folderTimeout   = 3 * time.Second
)

// firstFolder returns the folder in which a dialog begins: the folder of the path in its field if
// that answers in time, or else the request's folder.
func firstFolder(q page.ChooseFile) string {
	found := make(chan string, 1)
	go func() {
		for _, path := range []string{q.Value, filepath.Dir(q.Value)} {
			if filepath.IsAbs(path) && isFolder(path) {
				found <- filepath.Clean(path)
				return
			}
		}
		found <- q.Folder
	}()
	select {
	case folder := <-found:
		return folder
	case <-time.After(folderTimeout):
		return q.Folder
	}
}

// pathError returns the catalogue key of the problem with a typed path, or "" if there is none.
func pathError(q page.ChooseFile, typed string) string {
	switch path := withEnding(q, typed); {
	case !isFolder(filepath.Dir(path)), q.Purpose == page.OpenFolder && !isFolder(path):
		return "filedialog.no_folder"
	case typed == q.Folder && !isFolder(typed): // no name was typed, so the folder's must not become one
		return "filedialog.no_folder"
	case q.Purpose != page.OpenFolder && isFolder(typed):
		return keyIsFolder
	case q.Purpose == page.OpenFile && !exists(path):
		return "filedialog.no_file"
	case q.Purpose == page.SaveFile && exists(path):
		return keyWouldReplace
	}
	return ""
}

// entry is a row of a folder's list.
type entry struct {
	name   string
	folder bool
}

// entriesOf returns the folders in a folder, and then the files that can be chosen.
func entriesOf(q page.ChooseFile, folder string) ([]entry, error) {
	all, err := os.ReadDir(folder)
	slices.SortStableFunc(all, func(a, b os.DirEntry) int {
		return strings.Compare(textmatch.Fold(a.Name()), textmatch.Fold(b.Name()))
	})

	var folders, files []entry
	for _, e := range all {
		switch name := e.Name(); {
		case strings.HasPrefix(name, "."): // hidden
		case e.IsDir(), !e.Type().IsRegular() && isFolder(filepath.Join(folder, name)):
			folders = append(folders, entry{name, true})
		case q.Purpose != page.OpenFolder && hasEnding(q, name):
			files = append(files, entry{name, false})
		}
	}
	return append(folders, files...), err
}

func exists(path string) bool {
	_, err := os.Stat(path)
	return err == nil
}

func isFolder(path string) bool {
	info, err := os.Stat(path)
	return err == nil && info.IsDir()
}
