package config

import (
	"bytes"
	"errors"
	"io"
	"io/fs"
	"os"
	"slices"
	"strings"
	"unicode/utf8"

	"go.yaml.in/yaml/v3"

	"okienko/internal/text/phrase"
)

// This file loads a file and parses it as YAML. People pick wrong files and save them in wrong
// formats, so the usual cases are recognised first and get their own messages.

// maxFileSize is the maximum file size in bytes; a saved file with a full calendar and all crests fits.
const maxFileSize = 4 << 20

// load reads a file. The error is of the type Mistakes.
func load(path string) ([]byte, error) {
	f, err := os.Open(path)
	if err != nil {
		return nil, unreadable(path, err)
	}
	defer f.Close()

	if info, err := f.Stat(); err == nil && info.IsDir() { // reported apart from failed reads, which may be temporary
		return nil, fileMistake(path, phrase.T("mistake.folder"))
	}

	text, err := io.ReadAll(io.LimitReader(f, maxFileSize+1))
	switch {
	case err != nil:
		return nil, unreadable(path, err)
	case len(text) > maxFileSize:
		return nil, fileMistake(path, phrase.T("mistake.too_large"))
	}
	return text, nil
}

func unreadable(path string, err error) Mistakes {
	return Mistakes{{File: path, Sentences: []phrase.Text{readFailure(err)}, cause: err}}
}

func readFailure(err error) phrase.Text {
	switch {
	case errors.Is(err, fs.ErrNotExist):
		return phrase.T("mistake.no_file")
	case errors.Is(err, fs.ErrPermission):
		return phrase.T("mistake.no_permission")
	}
	if path, ok := errors.AsType[*fs.PathError](err); ok {
		err = path.Err
	}
	return phrase.T("mistake.unreadable", "Reason", err.Error())
}

// fileMistake returns a mistake that concerns the entire file.
func fileMistake(path string, sentence phrase.Text) Mistakes {
	return Mistakes{{File: path, Sentences: []phrase.Text{sentence}}}
}

// mistakeAt returns a mistake at the given position.
func mistakeAt(file string, line, column int, sentence phrase.Text) Mistake {
	return Mistake{File: file, Line: line, Column: column, Sentences: []phrase.Text{sentence}}
}

// parse returns the root node of a file. The checks are ordered so that the one with the clearest
// message runs first.
func parse(file string, text []byte) (*yaml.Node, Mistakes) {
	for _, check := range []func(string, []byte) Mistakes{checkIsText, checkUTF8, checkNoTabs} {
		if found := check(file, text); found != nil {
			return nil, found
		}
	}

	decoder := yaml.NewDecoder(bytes.NewReader(text))
	var document, second yaml.Node
	if err := decoder.Decode(&document); err == io.EOF {
		return nil, fileMistake(file, phrase.T("mistake.empty"))
	} else if err != nil {
		return nil, Mistakes{syntaxMistake(file, text, err)}
	}

	if err := decoder.Decode(&second); err == nil {
		return nil, Mistakes{mistakeAt(file, second.Line, second.Column, phrase.T("mistake.second_document"))}
	} else if err != io.EOF {
		return nil, Mistakes{syntaxMistake(file, text, err)}
	}

	top := document.Content[0]
	if isNull(top) {
		return nil, fileMistake(file, phrase.T("mistake.empty"))
	}
	return top, nil
}

// binarySignatures lists the signatures of non-text files: PDFs, images and office backups.
var binarySignatures = []string{"%PDF-", "\x89PNG", "\xff\xd8\xff", "age-encryption.org/"}

// checkIsText detects files in other formats, such as workbooks and tables.
func checkIsText(file string, text []byte) Mistakes {
	firstLine, _, _ := bytes.Cut(bytes.TrimSpace(text), []byte("\n"))
	separators := max(bytes.Count(firstLine, []byte(";")), bytes.Count(firstLine, []byte("\t")))
	looksLikeTable := separators >= 2 && !bytes.Contains(firstLine, []byte(":"))

	switch {
	case bytes.HasPrefix(text, []byte("PK\x03\x04")), bytes.HasPrefix(text, []byte("\xd0\xcf\x11\xe0")): // .xlsx or .ods, and .xls
		return fileMistake(file, phrase.T("mistake.workbook"))
	case slices.ContainsFunc(binarySignatures, func(signature string) bool { return bytes.HasPrefix(text, []byte(signature)) }):
		return fileMistake(file, phrase.T("mistake.not_text"))
	case bytes.IndexByte(text, 0) >= 0: // UTF-16 without a BOM, or binary
		return fileMistake(file, phrase.T("mistake.not_utf8"))
	case looksLikeTable:
		return fileMistake(file, phrase.T("mistake.workbook"))
	}
	return nil
}

// checkUTF8 reports the position of the first byte that is not valid UTF-8.
func checkUTF8(file string, text []byte) Mistakes {
	for i, line := range bytes.Split(text, []byte("\n")) {
		if utf8.Valid(line) {
			continue
		}

		validBytes := 0
		for validBytes < len(line) {
			r, size := utf8.DecodeRune(line[validBytes:])
			if r == utf8.RuneError && size == 1 {
				break
			}
			validBytes += size
		}
		column := utf8.RuneCount(line[:validBytes]) + 1
		return Mistakes{mistakeAt(file, i+1, column, phrase.T("mistake.not_utf8"))}
	}
	return nil
}

// checkNoTabs reports the first line indented with a tab. Tabs make the nesting ambiguous, so no further
// mistakes are reported.
func checkNoTabs(file string, text []byte) Mistakes {
	for i, line := range strings.Split(string(text), "\n") {
		indent := line[:len(line)-len(strings.TrimLeft(line, " \t"))]
		if tab := strings.IndexByte(indent, '\t'); tab >= 0 && strings.TrimSpace(line) != "" {
			return Mistakes{mistakeAt(file, i+1, tab+1, phrase.T("mistake.tab"))}
		}
	}
	return nil
}

func isNull(n *yaml.Node) bool {
	return n.Kind == yaml.ScalarNode && n.Tag == "!!null"
}
