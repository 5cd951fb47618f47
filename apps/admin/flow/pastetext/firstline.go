package pastetext

import (
	"strings"
	"unicode"

	"okienko/office/signage"
)

// A pasted text has no separate title. If its first line is a heading, the editor makes that the
// title with one button. Only she can tell, so a line is judged only by its length and its marks.

// CutFirstLine returns a text's first line as a title, and the rest of the text. It returns false
// if the line is empty, or too long for a title.
func CutFirstLine(text string) (title, rest string, ok bool) {
	line, rest, _ := strings.Cut(strings.TrimSpace(text), "\n")
	title = capitalised(withoutClosingMark(line))
	return title, strings.TrimSpace(rest), title != "" && length(title) <= signage.MaxTitle
}

// IsProse reports whether one line is a sentence or several, and not a headline. A headline is
// short, and has no full stop unless it is very short.
func IsProse(line string) bool {
	const fewWords, manyWords = 3, 12

	words := strings.Fields(line)
	if len(words) <= fewWords || len(words) > manyWords {
		return len(words) > manyWords
	}

	line = strings.Join(words, " ")
	first, rest := cutSentence(line)
	hasInnerStop := rest != "" && strings.HasSuffix(first, ".")
	hasFinalStop := strings.HasSuffix(line, ".") && withoutClosingMark(line) != line
	return hasInnerStop || hasFinalStop
}

// withoutClosingMark drops the comma, colon or full stop that ends a line. The full stop of an
// abbreviation stays, and so does an ellipsis.
func withoutClosingMark(line string) string {
	line = strings.TrimRight(line, ",;: ")
	if endsInClosingAbbreviation(line) || endsInLeadingAbbreviation(line) || strings.HasSuffix(line, "..") {
		return line
	}
	return strings.TrimSuffix(line, ".")
}

// capitalised returns text with a capital first letter, unless its first word is a name with a
// spelling of its own.
func capitalised(text string) string {
	letters := []rune(text)
	isOrdinaryWord := len(letters) > 1 && (unicode.IsLower(letters[1]) || letters[1] == ' ') // not "mObywatel" or "e-Doręczenia"
	if isOrdinaryWord {
		letters[0] = unicode.ToUpper(letters[0])
	}
	return string(letters)
}
