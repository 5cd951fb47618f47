package handbook

import (
	"regexp"
	"strings"
)

// keyName matches the keys of a keyboard, which the Markdown writes as code.
const keyName = `(?:(?:Ctrl|Shift|Alt)\+)*(?:F\d\d?|Enter|Esc|Tab|Del)|Ctrl\+\w|[←→↑↓]`

var (
	keyCode = regexp.MustCompile(`<code>(` + keyName + `)</code>`)
	// The first branch consumes code, which must stay as it is to be copied.
	codeOrShortWords = regexp.MustCompile(`(?s)<code.*?</code>|(?i:[\s>(](?:[aiouwz]\s)+)`)
	space            = regexp.MustCompile(`\s`)
)

// typeset adds what Markdown cannot say: keys, sections for the columns of a sheet, and in Polish
// that no line ends with a word of one letter.
func typeset(html, lang string) string {
	html = keyCode.ReplaceAllString(html, "<kbd>$1</kbd>")
	if lang == "pl" {
		html = codeOrShortWords.ReplaceAllStringFunc(html, func(found string) string {
			if strings.HasPrefix(found, "<code") {
				return found
			}
			return found[:1] + space.ReplaceAllString(found[1:], "\u00a0")
		})
	}
	return "<section>\n" + strings.ReplaceAll(html, "<h2", "</section>\n<section>\n<h2") + "</section>"
}
