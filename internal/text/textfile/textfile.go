// Package textfile converts the bytes of a file or download to UTF-8. It never guesses an encoding.
//
// Most text declares its encoding: by a byte-order mark, by a label such as HTTP's charset, or by
// the standard of its format. [Decode] reads such text, and never fails.
//
// Other text, such as a CSV file, declares nothing. [DecodeUndeclared] reads it as UTF-8. If it is
// not UTF-8, a person has to choose among the [Previews] of a few of its words.
package textfile

import (
	"bytes"
	"strings"
	"unicode/utf8"

	"golang.org/x/text/encoding"
	"golang.org/x/text/encoding/charmap"
	"golang.org/x/text/encoding/htmlindex"
	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/transform"
	"golang.org/x/text/unicode/norm"

	"okienko/internal/text/plaintext"
)

// Decode converts data from the named encoding, unless a byte-order mark declares another. An empty
// or unknown name means UTF-8. Bytes that are invalid in the encoding become U+FFFD.
func Decode(data []byte, name string) string {
	decoded, _, _ := transform.Bytes(unicode.BOMOverride(lookUp(name).NewDecoder()), data)
	return norm.NFC.String(strings.ToValidUTF8(string(decoded), "\ufffd"))
}

// DecodeUndeclared converts text whose format does not declare an encoding. chosen is the encoding
// that a person has chosen, or "". It applies only to text that has no byte-order mark and is not
// UTF-8, so a source keeps working when its file is later saved as UTF-8. If such text has no
// chosen encoding, the error is an [*AmbiguousError].
func DecodeUndeclared(data []byte, chosen string) (string, error) {
	switch {
	case plaintext.HasByteOrderMark(string(data)) || utf8.Valid(data):
		return Decode(data, UTF8), nil
	case chosen == "":
		return "", &AmbiguousError{Sample: sampleOf(data)}
	}
	return Decode(data, chosen), nil
}

// IsMislabelled reports whether data contradicts the encoding in which [Decode] reads it, so that
// the user should be warned of wrong or missing letters.
func IsMislabelled(data []byte, name string) bool {
	switch {
	case bytes.HasPrefix(data, []byte("\ufeff")):
		return !utf8.Valid(data)
	case plaintext.HasByteOrderMark(string(data)): // UTF-16
		return false
	case lookUp(name) == unicode.UTF8:
		return !utf8.Valid(data)
	}
	return utf8.Valid(data) && utf8.RuneCount(data) < len(data) // it has UTF-8's multi-byte letters
}

// IsKnown reports whether [Decode] knows an encoding by this name.
func IsKnown(name string) bool {
	_, err := htmlindex.Get(name)
	return err == nil || name == dos852
}

// lookUp returns the named encoding, or UTF-8 if the name is unknown.
func lookUp(name string) encoding.Encoding {
	if name == dos852 { // the web's index lacks it
		return charmap.CodePage852
	}
	if found, err := htmlindex.Get(name); err == nil {
		return found
	}
	return unicode.UTF8
}
