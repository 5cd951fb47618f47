package pastetext

import (
	"regexp"
	"slices"
	"strings"
)

// A copied mail may begin with headers, such as "From: Jan Wrona", and may contain those of a message
// that it forwards or answers. They name people, and were never meant for a screen. This file removes
// them, together with the lines that introduce such a message. A notice may have similar lines, such
// as "Od: 8:00" (from) or "Temat: Bezpieczny senior" (topic), and those stay.

// headerKind is what a line of a mail's header tells.
type headerKind int

const (
	noHeader headerKind = iota
	senderHeader
	subjectHeader
	recipientHeader
	dateHeader
	otherHeader
)

// headerNames lists the headers as Polish, English and Ukrainian mail programs show them.
var headerNames = map[headerKind][]string{
	senderHeader:    {"od", "nadawca", "from", "від", "від кого", "відправник"},
	subjectHeader:   {"temat", "subject", "тема"},
	recipientHeader: {"do", "adresat", "odbiorca", "to", "кому"},
	dateHeader:      {"data", "wysłano", "wysłane", "date", "sent", "дата", "надіслано"},
	otherHeader: {
		"dw", "udw", "kopia", "odpowiedź do", "odpowiedź-do", "załączniki", "ważność", "firma/organizacja",
		"cc", "bcc", "reply-to", "attachments", "importance", "organization", "копія", "вкладення", "важливість",
	},
}

var (
	// mailAddress matches an address such as "jan@example.org".
	mailAddress = regexp.MustCompile(`\S@[\pL\d-]+\.\pL`)

	// senderName matches the start of a name, as opposed to an hour or "poniedziałku".
	senderName = regexp.MustCompile(`^["'„]?\p{Lu}`)

	// passedOnSubject matches the subject of a mail that was answered or forwarded.
	passedOnSubject = regexp.MustCompile(`(?i)^(?:re|odp|fwd?|pd):`)

	// messageDivider matches "-----Original Message-----" and "Begin forwarded message:".
	messageDivider = regexp.MustCompile(`(?i)^(?:-{2,}.*(?:message|wiadomoś|повідомлення).*-{2,}|` +
		`(?:begin forwarded message|początek przekazywanej wiadomości|початок пересланого листа):)$`)

	// rule matches the line that Outlook draws above a header.
	rule = regexp.MustCompile(`^[_-]{5,}$`)

	// attribution matches the end of "On 5 October, Jan Wrona wrote:".
	attribution = regexp.MustCompile(`(?i)(?:wrote|pisze|napisał(?:a|\(-?a\)|/a)?|пише|написав|написала)(?:, co następuje)?:$`)
)

// withoutHeaders returns the lines that neither belong to a header nor introduce another message.
func withoutHeaders(lines []string) (body []string) {
	isAfterDivider := false // the last line that was not blank was a messageDivider
	for len(lines) > 0 {
		line := strings.TrimSpace(lines[0])
		h := readHeader(lines)
		below := lines[max(1, h.length):]

		isOfForwarded := isAfterDivider && h.length > 1
		switch {
		case h.isOfMail() || isOfForwarded || h.opensMail(body, below):
			lines = below
		case messageDivider.MatchString(line), introducesMessage(line, lines[1:]):
			lines = lines[1:]
		default:
			body = append(body, lines[0])
			lines = lines[1:]
		}
		isAfterDivider = messageDivider.MatchString(line) || isAfterDivider && line == ""
	}
	return body
}

// introducesMessage reports whether a line is a rule above a header, or names the author of the
// message below it. A notice's own "Wójt pisze:" has neither an address nor a quotation.
func introducesMessage(line string, below []string) bool {
	if rule.MatchString(line) {
		return readHeader(withoutLeadingBlanks(below)).isOfMail()
	}
	if !attribution.MatchString(line) {
		return false
	}
	below = withoutLeadingBlanks(below)
	return mailAddress.MatchString(line) || len(below) > 0 && isQuoted(below[0])
}

func withoutLeadingBlanks(lines []string) []string {
	isBlank := func(line string) bool { return strings.TrimSpace(line) == "" }
	return lines[len(leading(lines, isBlank)):]
}

// header is a run of lines that look like a mail's header.
type header struct {
	length int // in lines
	values map[headerKind]string
}

// maxHeaderLength bounds the lines that are read as one header.
const maxHeaderLength = 40

// readHeader reads the header with which lines begin. Its length is zero if there is none. A second
// date or subject belongs to the notice below the header.
func readHeader(lines []string) header {
	h := header{values: map[headerKind]string{}}
	previous := noHeader
	for _, line := range lines[:min(len(lines), maxHeaderLength)] {
		kind, value := headerOf(line)
		_, isRepeated := h.values[kind]
		listsPeople := previous == recipientHeader || previous == otherHeader

		switch {
		case kind == noHeader && listsPeople && mailAddress.MatchString(line): // a long list of recipients goes on
		case kind == noHeader, isRepeated && kind != otherHeader:
			return h
		default:
			h.values[kind] = value
			previous = kind
		}
		h.length++
	}
	return h
}

// headerOf returns the kind and the value of a line such as "Temat: Zbiórka opon".
func headerOf(line string) (headerKind, string) {
	name, value, hasColon := strings.Cut(line, ":")
	name = strings.ToLower(strings.TrimSpace(name))
	for kind, names := range headerNames {
		if hasColon && slices.Contains(names, name) {
			return kind, strings.TrimSpace(value)
		}
	}
	return noHeader, ""
}

// isOfMail reports whether a header can only be a mail's: it has a sender's address, a sender's
// name with a subject, or the subject of a mail that was passed on.
func (h header) isOfMail() bool {
	sender := h.values[senderHeader]
	subject, hasSubject := h.values[subjectHeader]
	return mailAddress.MatchString(sender) || senderName.MatchString(sender) && hasSubject || passedOnSubject.MatchString(subject)
}

// opensMail reports whether a sender or a subject begins the text, and a mail's greeting or request
// follows it.
func (h header) opensMail(above, below []string) bool {
	_, hasSubject := h.values[subjectHeader]
	if !hasSubject && !senderName.MatchString(h.values[senderHeader]) || len(withoutLeadingBlanks(above)) > 0 {
		return false
	}
	text := joinLines(below) + "\n"
	return anyGreeting.MatchString(text) || mailOpening.MatchString(text)
}
