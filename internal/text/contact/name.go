package contact

import (
	"strings"
	"unicode"
	"unicode/utf8"

	"golang.org/x/text/unicode/norm"

	"okienko/internal/text/textmatch"
	"okienko/office/booking"
)

// Name returns a typed surname on one line, and whether it is short enough. It never cuts the text.
func Name(typed string) (tidy string, ok bool) { return oneLine(typed, booking.MaxName) }

// Remark is Name for a remark by staff.
func Remark(typed string) (tidy string, ok bool) { return oneLine(typed, booking.MaxRemark) }

func oneLine(typed string, limit int) (string, bool) {
	words := strings.FieldsFunc(visible(typed), func(r rune) bool { return r == ' ' || unicode.IsControl(r) })
	tidy := norm.NFC.String(strings.Join(words, " "))
	return tidy, utf8.RuneCountInString(tidy) <= limit
}

// minLetters is the length of the shortest surnames, such as Le. One letter would open too many contacts.
const minLetters = 2

// Searchable reports whether a text is a whole number, a whole address, or enough of a surname to search for.
func Searchable(typed string) bool {
	address, _ := Mail(typed)
	number, _ := Phone(typed)
	return address != "" || number != "" || couldBeName(typed)
}

func couldBeName(typed string) bool {
	count := 0
	for _, r := range foldName(typed) {
		if unicode.IsLetter(r) {
			count++
		}
	}
	return count >= minLetters && !strings.Contains(typed, "@")
}

// NameMatches reports whether each typed word begins a part of a surname. Case, diacritics and apostrophes do not count.
func NameMatches(name, typed string) bool {
	const maxBytes = 10 * booking.MaxName // a pasted page would be folded anew for each appointment
	typed = strings.TrimSpace(typed)
	return len(typed) <= maxBytes && couldBeName(typed) && textmatch.Begins(foldName(name), foldName(typed))
}

// plainLetters has the letters that Unicode does not split into a base and a mark.
var plainLetters = strings.NewReplacer("ł", "l", "đ", "d", "ø", "o", "ı", "i", "ß", "ss", "æ", "ae", "ґ", "г")

func foldName(name string) string {
	return plainLetters.Replace(strings.Map(func(r rune) rune {
		if unicode.Is(unicode.Mn, r) || strings.ContainsRune("'’ʼ`", r) {
			return -1
		}
		return unicode.ToLower(r)
	}, norm.NFD.String(visible(name))))
}
