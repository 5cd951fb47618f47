// Package textfile converts the bytes of a file or download to UTF-8. It never guesses an encoding.
//
// One rule applies to every file and source, and [EncodingOf] implements it. If the rule gives no
// valid text, a person has to choose among the [Previews] of a few of the text's words.
package textfile

import (
	"slices"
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

// EncodingOf returns the name of the encoding in which to [Decode] data. Text that has a byte-order
// mark or is valid UTF-8 is read as such, since labels are often only a server's default. Any other
// text is read in the encoding that a person has chosen, or else in the first known encoding among
// labels, or else in UTF-8.
//
// If nothing is chosen and the text is invalid in that encoding, the error is an [*AmbiguousError].
// The name is returned even then, for callers that cannot wait for a choice.
func EncodingOf(data []byte, chosen string, labels ...string) (string, error) {
	switch {
	case plaintext.HasByteOrderMark(string(data)) || utf8.Valid(data):
		return UTF8, nil
	case chosen != "":
		return chosen, nil
	}

	name := UTF8
	if i := slices.IndexFunc(labels, isKnown); i >= 0 {
		name = labels[i]
	}
	if strings.ContainsRune(Decode(data, name), utf8.RuneError) {
		return name, &AmbiguousError{Sample: sampleOf(data)}
	}
	return name, nil
}

// HasTwoReadings reports whether data is valid both in UTF-8 and in the encoding that label names,
// and reads differently in them. A few words can be valid UTF-8 by chance, such as "SPÓŁKA" in
// Windows-1250, so the label of so short a text may be right.
func HasTwoReadings(data []byte, label string) bool {
	labelled := Decode(data, label)
	return utf8.Valid(data) && labelled != Decode(data, UTF8) && !strings.ContainsRune(labelled, utf8.RuneError)
}

// Choice returns the encoding that a person has chosen for data, or an [*AmbiguousError] if she has
// chosen none.
func Choice(data []byte, chosen string) (string, error) {
	if chosen == "" {
		return "", &AmbiguousError{Sample: sampleOf(data)}
	}
	return chosen, nil
}

// Read converts text that has no label, such as a CSV file. See [EncodingOf] for the error.
func Read(data []byte, chosen string) (string, error) {
	name, err := EncodingOf(data, chosen)
	if err != nil {
		return "", err
	}
	return Decode(data, name), nil
}

// Decode converts data from the named encoding, unless a byte-order mark declares another. An empty
// or unknown name means UTF-8. Bytes that are invalid in the encoding become U+FFFD.
func Decode(data []byte, name string) string {
	decoded, _, _ := transform.Bytes(unicode.BOMOverride(lookUp(name).NewDecoder()), data)
	return norm.NFC.String(strings.ToValidUTF8(string(decoded), "\ufffd"))
}

// isKnown reports whether [Decode] knows an encoding by this name.
func isKnown(name string) bool {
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
