package table

import (
	"strings"
	"unicode"
	"unicode/utf8"

	"golang.org/x/text/encoding/charmap"

	"okienko/internal/text/plaintext"
)

// Decode guesses the encoding of data and converts it to UTF-8. Excel in Poland saves
// Windows-1250, and old lists use ISO 8859-2 or the DOS code page.
func Decode(data []byte) string {
	text := plaintext.Decode(string(data))
	if utf8.ValidString(text) {
		return text
	}
	best, most := text, 0
	for i, letters := range []*charmap.Charmap{charmap.Windows1250, charmap.Windows1251, charmap.ISO8859_2, charmap.CodePage852} {
		read, err := letters.NewDecoder().String(text)
		if err != nil {
			continue
		}
		if n := languageScore(read); i == 0 || n > most {
			best, most = read, n
		}
	}
	return best
}

// languageScore scores how much a text looks like Polish or Ukrainian.
func languageScore(text string) (n int) {
	var last rune
	for _, r := range text {
		switch {
		case r < utf8.RuneSelf, strings.ContainsRune("„”“’–—…•°§€\u00a0", r):
		case strings.ContainsRune("ąćęłńóśźżĄĆĘŁŃÓŚŹŻ", r):
			n++
		case unicode.Is(unicode.Cyrillic, r) && (last > unicode.MaxASCII || !unicode.IsLetter(last)):
			n++
		default:
			n--
		}
		if unicode.Is(unicode.Cyrillic, last) && r < utf8.RuneSelf && unicode.IsLetter(r) {
			n -= 2 // no word mixes Cyrillic and Latin
		}
		last = r
	}
	return n
}
