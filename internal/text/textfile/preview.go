package textfile

import (
	"bytes"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"
)

// The encodings that a person can choose. Sources store these names.
const (
	UTF8        = "UTF-8"
	windows1250 = "Windows-1250"
	windows1251 = "Windows-1251"
	windows1252 = "Windows-1252"
	latin2      = "ISO-8859-2"
	dos852      = "IBM852"
)

// Encodings returns the encodings that a person can choose. The first is the code page in which
// Windows saves text in the office's language. UTF-8 is for a file with a few damaged letters.
func Encodings(lang string) []string {
	switch lang {
	case "en":
		return []string{windows1252, windows1250, latin2, dos852, windows1251, UTF8}
	case "uk":
		return []string{windows1251, windows1250, latin2, dos852, windows1252, UTF8}
	}
	return []string{windows1250, latin2, dos852, windows1252, windows1251, UTF8}
}

// AmbiguousError is the error for text whose encoding a person has to choose.
type AmbiguousError struct {
	Sample []byte // a few of the text's words, for [Previews]
}

func (*AmbiguousError) Error() string {
	return "the text's encoding is unknown: choose an encoding, or save it as UTF-8"
}

// Letters returns the sample's letters beyond ASCII, each once and in the order of their codes. They
// show the encoding but spell no word, so they may be stored even if they come from a hidden column.
func (e *AmbiguousError) Letters() []byte {
	var letters []string
	for rest := e.Sample; len(rest) > 0; {
		_, size := utf8.DecodeRune(rest)
		if rest[0] >= utf8.RuneSelf {
			letters = append(letters, string(rest[:size]))
		}
		rest = rest[size:]
	}

	slices.Sort(letters)
	return []byte(strings.Join(slices.Compact(letters), " "))
}

// A Preview is a sample as it reads in one encoding.
type Preview struct {
	Encoding string
	Text     string // with "?" for each character that cannot be shown
}

// Previews returns the different readings of a sample, in the order of [Encodings]. Of several
// encodings that read it alike, only the first is listed.
func Previews(sample []byte, lang string) (all []Preview) {
	visible := func(r rune) rune {
		if r == utf8.RuneError || !unicode.IsGraphic(r) {
			return '?'
		}
		return r
	}

	for _, name := range Encodings(lang) {
		text := strings.Map(visible, Decode(sample, name))
		if !slices.ContainsFunc(all, func(p Preview) bool { return p.Text == text }) {
			all = append(all, Preview{Encoding: name, Text: text})
		}
	}
	return all
}

// sampleOf returns the first few words of data that have new letters beyond ASCII. It adds each
// later word that tells more encodings apart: "Łódź" differs between two Polish encodings, while
// "pokój" does not.
func sampleOf(data []byte) []byte {
	const minWords, maxWordBytes = 3, 20
	isBoundary := func(r rune) bool { return r < utf8.RuneSelf && !unicode.IsLetter(r) }

	var words [][]byte
	var seen [256]bool
	readings := 0
	for word := range bytes.FieldsFuncSeq(data, isBoundary) {
		// Of an overlong word, take the part around its first letter beyond ASCII.
		if len(word) > maxWordBytes {
			first := slices.IndexFunc(word, func(b byte) bool { return b >= utf8.RuneSelf })
			word = word[max(0, first-maxWordBytes/2):]
			word = word[:min(len(word), maxWordBytes)]
		}

		hasNewLetter := false
		for _, b := range word {
			hasNewLetter = hasNewLetter || b >= utf8.RuneSelf && !seen[b]
			seen[b] = true
		}
		if !hasNewLetter {
			continue
		}

		longer := append(slices.Clone(words), word)
		if n := len(Previews(bytes.Join(longer, []byte(" ")), "")); n > readings || len(words) < minWords {
			words = longer
			readings = n
		}
	}
	return bytes.Join(words, []byte(" "))
}
