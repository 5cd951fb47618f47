// Package plaintext cleans up text that comes from other programs, or goes to them: files that
// text editors have saved, pasted posts and the cells of spreadsheets.
package plaintext

import (
	"strings"
	"unicode/utf8"

	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/transform"
	"golang.org/x/text/unicode/norm"
)

// Decode reads text that is UTF-8 unless its byte-order mark says UTF-16 ("Unicode" in Windows). It
// also composes combining accents, as found in text from macOS and PDF files, so that they are drawn
// correctly.
//
// Invalid bytes after a byte-order mark become U+FFFD. Invalid text without a mark is returned
// unchanged, for the caller to report. Package textfile reads other encodings.
func Decode(text string) string {
	if !HasByteOrderMark(text) && !utf8.ValidString(text) {
		return text
	}
	text, _, _ = transform.String(unicode.BOMOverride(transform.Nop), text)
	return norm.NFC.String(strings.ToValidUTF8(text, "\ufffd"))
}

// HasByteOrderMark reports whether text begins with the mark of UTF-8 or UTF-16.
func HasByteOrderMark(text string) bool {
	return strings.HasPrefix(text, "\ufeff") || strings.HasPrefix(text, "\xff\xfe") || strings.HasPrefix(text, "\xfe\xff")
}

// WithEllipsis marks a text as cut short. The ellipsis takes the place of any punctuation at its end.
// A slide knows by this mark that a source has shortened a story.
func WithEllipsis(text string) string { return strings.TrimRight(text, " \n.,;:…") + "…" }
