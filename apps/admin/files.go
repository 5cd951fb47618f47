package main

import (
	"bytes"
	"errors"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"okienko/apps/admin/flow/setup"
	"okienko/internal/machine/config"
	"okienko/internal/sheets/lists"
	"okienko/internal/sys/durable"
	"okienko/internal/text/phrase"
	"okienko/internal/text/plaintext"
	"okienko/internal/window/appshell"
	"okienko/office/plan"
)

// fileFinder lists the folders searched for files: the user's documents first, then home, desktop,
// downloads and removable drives.
type fileFinder struct {
	folders []string
}

// newFileFinder finds the current user's folders.
func newFileFinder() fileFinder {
	home, err := os.UserHomeDir()
	if err != nil {
		home = "."
	}
	return fileFinder{appshell.WithDrives(appshell.Documents(), home,
		filepath.Join(home, "Desktop"), filepath.Join(home, "Pulpit"), filepath.Join(home, "Downloads"), filepath.Join(home, "Pobrane"))}
}

// mostFiles limits the list of files to a length that a user would look through.
const mostFiles = 50

// find lists the office files in the usual folders.
func (s fileFinder) find() (all []setup.File) {
	seen := make(map[string]bool)
	for _, folder := range s.folders {
		there, _ := os.ReadDir(folder)
		for _, one := range there {
			path := filepath.Join(folder, one.Name())
			if !seen[path] && len(all) < mostFiles && isOfficeFile(path) {
				all = append(all, setup.File{Path: path, Name: one.Name(), Folder: folder})
			}
			seen[path] = true
		}
	}
	return all
}

func hasEnding(path string, endings ...string) bool {
	return slices.Contains(endings, strings.ToLower(filepath.Ext(path)))
}

// isOfficeFile reports whether a file starts like an office file. It is validated later.
func isOfficeFile(path string) bool {
	if !hasEnding(path, ".yaml", ".yml") {
		return false
	}
	f, err := os.Open(path)
	if err != nil {
		return false
	}
	defer f.Close()
	head := make([]byte, 4096)
	n, _ := f.Read(head)
	text := plaintext.Decode(string(head[:n]))
	return strings.Contains(text, "status_address:") && strings.Contains(text, "hours:")
}

// read reads an office file, or a list from a spreadsheet.
func (s fileFinder) read(path string) setup.FileRead {
	path = appshell.TypedPath(path)
	if _, err := os.Stat(path); errors.Is(err, fs.ErrNotExist) {
		if _, err := os.Stat(path + officeEnding); err == nil { // write adds this extension
			path += officeEnding
		}
	}
	if data, ok := readHead(path, lists.MostBytes+1); ok && (lists.LooksLikeList(data) || hasEnding(path, ".csv", ".tsv", ".xlsx", ".xls", ".ods")) {
		return readList(path, data)
	}
	p, err := config.ReadOffice(path)
	read := setup.FileRead{Path: path, Plan: p}
	var found config.Mistakes
	if errors.As(err, &found) {
		text, _ := readHead(path, lists.MostBytes)
		lines := strings.Split(plaintext.Decode(string(text)), "\n")
		for _, m := range found {
			one := setup.Mistake{Line: m.Line, Column: m.Column, Says: m.Says}
			if m.Line > 0 && m.Line <= len(lines) {
				one.Written = strings.TrimSpace(lines[m.Line-1])
			}
			read.Mistakes = append(read.Mistakes, one)
		}
	}
	return read
}

// readHead returns the start of a file, up to most bytes.
func readHead(path string, most int64) ([]byte, bool) {
	f, err := os.Open(path)
	if err != nil {
		return nil, false
	}
	defer f.Close()
	data, err := io.ReadAll(io.LimitReader(f, most))
	return data, err == nil
}

// readCopied parses a list from the clipboard.
func readCopied(text string) setup.FileRead {
	read := readList("", []byte(text))
	read.Copied = text
	return read
}

// readList reads a list from a spreadsheet.
func readList(path string, data []byte) setup.FileRead {
	sheets, err := lists.Read(data)
	read := setup.FileRead{Path: path, Sheets: sheets}
	var why lists.Fault
	if errors.As(err, &why) {
		read.Mistakes = []setup.Mistake{{Says: []phrase.Text{phrase.T(string(why))}}}
	}
	return read
}

// unusedPath returns an unused path: path itself, or path with a number added.
func unusedPath(path string) string {
	ext := filepath.Ext(path)
	next := path
	for n := 2; ; n++ {
		if _, err := os.Lstat(next); err != nil {
			return next // other errors surface on writing
		}
		next = strings.TrimSuffix(path, ext) + "-" + strconv.Itoa(n) + ext
	}
}

const officeEnding = ".yaml"

// write writes an office file. It never overwrites a file.
func (s fileFinder) write(path string, p plan.Plan) setup.FileWritten {
	path = appshell.TypedPath(path)
	if !hasEnding(path, ".yaml", ".yml", ".txt") { // "urzad 18.12.2026" has no extension
		path += officeEnding
	}
	text := config.WriteOffice(p)
	for n, first := 2, path; ; n++ {
		there, err := os.ReadFile(path)
		if errors.Is(err, fs.ErrNotExist) {
			break
		}
		if err == nil && bytes.Equal(there, text) {
			return setup.FileWritten{Path: path}
		}
		if err != nil || n > mostFiles {
			return setup.FileWritten{}
		}
		ext := filepath.Ext(first)
		path = strings.TrimSuffix(first, ext) + "-" + strconv.Itoa(n) + ext
	}
	if err := os.MkdirAll(filepath.Dir(path), 0o755); err != nil {
		return setup.FileWritten{}
	}
	if err := durable.WriteFile(path, text, 0o644); err != nil {
		return setup.FileWritten{}
	}
	return setup.FileWritten{Path: path}
}
