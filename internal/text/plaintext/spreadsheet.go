package plaintext

import (
	"regexp"
	"strings"

	"okienko/internal/text/monthnames"
	"okienko/internal/text/textmatch"
)

// ForSpreadsheet escapes text that a spreadsheet would treat as a formula, or reformat as a number or
// date: a room may be called 012 or 3-5.
func ForSpreadsheet(text string) string {
	formula := strings.IndexAny(text, "=+-@\t\r\n＝＋－＠") == 0
	if formula || reformattedBySpreadsheets.MatchString(textmatch.Fold(text)) && !keptBySpreadsheets.MatchString(text) {
		return "'" + text
	}
	return text
}

var (
	// reformattedBySpreadsheets matches what a spreadsheet takes for a number or a date: "012",
	// "3-5", "1e3" or "5 maja".
	reformattedBySpreadsheets = regexp.MustCompile(`(?i)^[\d\s\x{a0}.,:/%+e-]*\d[\d\s\x{a0}.,:/%+e-]*$|^\d\d?[ .-]*` + months + `\p{L}*\.?(?: \d+)?$`)

	// keptBySpreadsheets matches the numbers, times and dates that it shows as they were written:
	// "12", "8:30", "24.12.2026" or "2026-12-24".
	keptBySpreadsheets = regexp.MustCompile(`^(?:0|[1-9]\d{0,14}|\d\d?:\d\d|\d\d?\.\d\d\.\d{4}|\d{4}-\d\d-\d\d)$`)
)

// months matches the prefixes of month names in a folded text.
var months = monthnames.Pattern(monthnames.Short...)
