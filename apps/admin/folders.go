package main

import (
	"cmp"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"okienko/apps/admin/flow/content"
	"okienko/internal/window/appshell"
	"okienko/internal/window/keysheet"
	"okienko/office/queue"
	"okienko/office/signage"
)

// endingsByKind are those of the files that are listed. Formats that are refused, such as office
// documents, are among them, so that choosing one explains what to save it as.
var endingsByKind = map[signage.Kind]string{
	signage.Picture:  ".jpg .jpeg .jfif .png .gif .webp .bmp .tif .tiff .heic .avif",
	signage.Document: ".pdf .doc .docx .odt .ppt .pptx",
	signage.Film:     ".mp4 .m4v .mov .webm .mkv .avi .mpg .mpeg .mts .ogv .flv .wmv",
	signage.Table:    ".csv .tsv .xlsx .xlsm .xls .ods",
	signage.Events:   ".ics",
	signage.Contacts: ".vcf",
}

// endingsOf returns the endings for some kinds, or for all if none is given.
func endingsOf(kinds []signage.Kind) (all []string) {
	for kind, endings := range endingsByKind {
		if len(kinds) == 0 || slices.Contains(kinds, kind) {
			all = append(all, strings.Fields(endings)...)
		}
	}
	return all
}

const (
	newestFiles = 30
	mostEntries = 1000
)

// usualFolders returns where the user keeps files now: a drive may have been plugged in since the start.
func usualFolders() []string {
	folders := newFileFinder().folders
	home, _ := os.UserHomeDir()
	for _, name := range []string{"Pictures", "Obrazy", "Videos", "Wideo"} {
		if info, err := os.Stat(filepath.Join(home, name)); err == nil && info.IsDir() {
			folders = append(folders, filepath.Join(home, name))
		}
	}
	return folders
}

// listFolder answers content.ListFolder.
func listFolder(asked content.ListFolder, usual []string) content.Listed {
	typed, endings := asked.Path, endingsOf(asked.Kinds)
	listed := content.Listed{Asked: typed}
	if strings.TrimSpace(typed) == "" {
		listed.Entries = newest(usual, endings)
		return listed
	}
	path := appshell.TypedPath(typed)
	if parent := filepath.Dir(path); parent != path {
		listed.Parent = parent
	}
	info, err := os.Stat(path)
	switch {
	case err != nil:
	case info.IsDir():
		listed.Entries, err = entriesOf(path, endings)
	default:
		listed.Parent, listed.Entries = "", []content.Entry{entry(path, info)} // alone, so that Enter takes it
	}
	listed.Failed = err != nil
	return listed
}

func entry(path string, info fs.FileInfo) content.Entry {
	return content.Entry{Path: path, Name: filepath.Base(path), Folder: info.IsDir(), Changed: queue.At(info.ModTime())}
}

// entriesOf returns a folder's folders by name, then its files, the newest first.
func entriesOf(folder string, endings []string) ([]content.Entry, error) {
	there, err := os.ReadDir(folder)
	var folders, files []content.Entry
	for _, one := range there {
		path := filepath.Join(folder, one.Name())
		info, err := os.Stat(path) // follows links
		switch {
		case err != nil || strings.HasPrefix(one.Name(), "."):
		case info.IsDir():
			folders = append(folders, entry(path, info))
		case hasEnding(path, endings...) && !keysheet.IsSheet(path):
			files = append(files, entry(path, info))
		}
	}
	slices.SortStableFunc(files, newerFirst)
	all := append(folders, files...)
	return all[:min(len(all), mostEntries)], err
}

func newerFirst(a, b content.Entry) int { return cmp.Compare(b.Changed, a.Changed) }

// newest returns the newest files of some folders, and then those folders.
func newest(folders, endings []string) []content.Entry {
	var files, places []content.Entry
	for _, folder := range slices.Compact(slices.Sorted(slices.Values(folders))) {
		all, _ := entriesOf(folder, endings)
		files = append(files, slices.DeleteFunc(all, func(e content.Entry) bool { return e.Folder })...)
		places = append(places, content.Entry{Path: folder, Name: folder, Folder: true})
	}
	slices.SortStableFunc(files, newerFirst)
	return append(files[:min(len(files), newestFiles)], places...)
}
