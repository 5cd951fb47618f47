//go:build cgo

package main

import (
	"context"
	"errors"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"okienko/apps/admin/convert"
	"okienko/apps/admin/flow/setup"
	"okienko/apps/admin/listimport"
	"okienko/internal/machine/config"
	"okienko/internal/sheets/table"
	"okienko/internal/sys/durable"
	"okienko/internal/text/phrase"
	"okienko/internal/text/plaintext"
	"okienko/internal/text/textfile"
	"okienko/office/plan"
)

func hasEnding(path string, endings ...string) bool {
	return slices.Contains(endings, strings.ToLower(filepath.Ext(path)))
}

// readOfficeFile reads an office file, or a list from a spreadsheet.
func readOfficeFile(i setup.ReadFile) setup.FileRead {
	path := i.Path
	data, ok := readHead(path, listimport.MaxBytes+1)
	isList := ok && (listimport.LooksLikeList(data) || hasEnding(path, ".csv", ".tsv", ".xlsx", ".xls", ".ods"))
	if isList {
		if book, err := convert.ToXLSX(context.Background(), data); err == nil { // otherwise readList asks for XLSX
			data = book
		}
		return readList(path, table.ToUTF8(data, i.Encoding))
	}

	p, err := config.ReadOffice(path)
	read := setup.FileRead{Path: path, Plan: p}
	for _, d := range config.OfficeWarnings(path) {
		read.Warnings = append(read.Warnings, d.Sentences...)
	}

	// Each mistake is shown with the text of its line.
	if mistakes, ok := errors.AsType[config.Mistakes](err); ok {
		text, _ := readHead(path, listimport.MaxBytes)
		lines := strings.Split(plaintext.Decode(string(text)), "\n")
		for _, m := range mistakes {
			fileError := setup.FileError{Line: m.Line, Column: m.Column, Messages: m.Sentences}
			if m.Line > 0 && m.Line <= len(lines) {
				fileError.LineText = strings.TrimSpace(lines[m.Line-1])
			}
			read.Errors = append(read.Errors, fileError)
		}
	}
	return read
}

// readHead returns the start of a file, up to limit bytes, or false if it cannot be read.
func readHead(path string, limit int64) ([]byte, bool) {
	f, err := os.Open(path)
	if err != nil {
		return nil, false
	}
	defer f.Close()
	data, err := io.ReadAll(io.LimitReader(f, limit))
	return data, err == nil
}

// readList reads a list from a spreadsheet.
func readList(path string, data []byte) setup.FileRead {
	sheets, err := listimport.Read(data)
	read := setup.FileRead{Path: path, Sheets: sheets}
	if ambiguous, ok := errors.AsType[*textfile.AmbiguousError](err); ok {
		read.Sample = ambiguous.Sample
	}
	if why, ok := errors.AsType[listimport.FileError](err); ok {
		read.Errors = []setup.FileError{{Messages: []phrase.Text{phrase.T(string(why))}}}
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

// writeOfficeFile writes a plan as an office file. If it has to add the extension, it picks an
// unused name, since the dialog has asked only about replacing path itself. The result has no path
// if writing fails.
func writeOfficeFile(path string, p plan.Plan) setup.FileWritten {
	if !hasEnding(path, officeEnding, ".yml", ".txt") { // "urzad 18.12.2026" has no extension
		path = unusedPath(path + officeEnding)
	}
	if err := durable.WriteFile(path, config.FormatOffice(p), 0o644); err != nil {
		return setup.FileWritten{}
	}
	return setup.FileWritten{Path: path}
}
