package pastetext

import (
	"regexp"
	"slices"
	"strings"
)

// A mail program adds lines to what its user has written: headers, the lines that introduce a
// forwarded or answered message, and quotations. They name people, and were never meant for a
// screen. This file removes the quotations, after mail_headers.go has removed the rest. A notice's own
// lines may begin with ">" too, as in "> 65 lat" (over 65), and those stay.

var (
	// anyGreeting matches the greeting with which a mail's text begins.
	anyGreeting = regexp.MustCompile(`^` + mailGreeting)

	// comparison matches the start of "> 65 lat" (over 65 years) and a cell such as ">65", but not
	// the start of "> 1. Jan Wrona".
	comparison = regexp.MustCompile(`^>=? ?\d{1,4}(?:[ .,]\d+)*(?: ?[\p{Ll}%°]|[\t;:])`)
)

// WithoutMailLines returns a text without a mail's headers and quoted lines, and reports whether it
// had any. If the text says nothing but a quotation, as when a notice is forwarded, that quotation
// stays without its marks. A text of which nothing would be left is returned as it is.
func WithoutMailLines(text string) (notice string, found bool) {
	lines := strings.Split(text, "\n")
	rest := withoutMailLines(lines)
	notice = joinLines(rest)
	if notice == "" || slices.Equal(rest, lines) {
		return text, false
	}
	return notice, true
}

// withoutMailLines separates the sender's own lines from the quoted ones. If the own lines only pass the
// quotation on, it is the notice, and may itself be a mail.
func withoutMailLines(lines []string) []string {
	body := withoutHeaders(lines)
	isMail := len(body) < len(lines)

	var own, quoted []string
	for len(body) > 0 {
		run := leading(body, isQuoted)
		switch {
		case len(run) == 0:
			run = body[:1]
			own = append(own, run...)
		case isQuotation(run, own, isMail):
			quoted = append(quoted, unquoted(run)...)
		default:
			own = append(own, run...)
		}
		body = body[len(run):]
	}

	if len(quoted) > 0 && isOnlyFrame(own) {
		return withoutMailLines(quoted)
	}
	return own
}

// leading returns the lines before the first line that does not match.
func leading(lines []string, matches func(string) bool) []string {
	n := 0
	for n < len(lines) && matches(lines[n]) {
		n++
	}
	return lines[:n]
}

// isQuoted reports whether a line begins with a quotation's mark, unlike ">> Zapisy <<".
func isQuoted(line string) bool {
	line = strings.TrimSpace(line)
	return strings.HasPrefix(line, ">") && !strings.HasSuffix(line, "<")
}

// isQuotation reports whether a run of lines that begin with ">" is quoted. The mark also means
// "more than". In a text without a mail's headers, it may be an arrow or the bullet of a list.
func isQuotation(run, above []string, isMail bool) bool {
	isComparison := func(line string) bool { return comparison.MatchString(strings.TrimSpace(line)) }
	if len(leading(run, isComparison)) == len(run) {
		return false
	}
	if isMail || len(above) == 0 {
		return true
	}

	isArrow := len(run) == 1 && strings.HasPrefix(strings.TrimSpace(run[0]), ">>")
	isList := strings.HasSuffix(strings.TrimSpace(above[len(above)-1]), ":") && !isOnlyFrame(above)
	return !isArrow && !isList
}

// unquoted returns quoted lines without their first mark.
func unquoted(run []string) (lines []string) {
	for _, line := range run {
		line = strings.TrimPrefix(strings.TrimSpace(line), ">")
		lines = append(lines, strings.TrimPrefix(line, " "))
	}
	return lines
}

// isOnlyFrame reports whether lines say nothing but a mail's greeting, request and closing.
func isOnlyFrame(lines []string) bool {
	notice, _ := WithoutMailBoilerplate(joinLines(lines))
	return anyGreeting.ReplaceAllString(notice+"\n", "") == "" || notice == ""
}
