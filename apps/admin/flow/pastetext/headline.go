package pastetext

import (
	"regexp"
	"slices"
	"strings"
	"unicode"

	"okienko/office/signage"
)

// A pasted text has no separate title. If its author began it with a short line, that line is its
// headline. Nothing is picked out of sentences: a text without such a line gets no title, and the
// editor types one.

// Parts is a text divided into a title and the rest. Title is empty if the text has no headline.
type Parts struct {
	Title, Text string
}

// maxSentenceTitle is the length up to which a line of whole sentences can be a headline. A longer
// one is the text's first paragraph. A heading has no full stop, and only has to fit the title.
const maxSentenceTitle = 60

// issuer matches the official who has issued a text, such as "Wójta Gminy Lipowo".
const issuer = `(?:wójta|burmistrza|prezydenta|starosty)(?: [\pL-]{2,}){0,5}`

var (
	// greeting matches what opens a letter or calls for attention, and says nothing of the matter.
	greeting = regexp.MustCompile(`(?i)^(?:(?:szanown|drog|drodz|kochan)[iaye](?: \pL+){0,4}|dzień dobry|witamy?|mieszkańcy|` +
		`(?:uwaga[ ,!]*)+(?: mieszkańcy(?: \pL+){0,3}| kierowcy)?|ważne|pilne|przypominamy|zapraszamy|dear(?: \pL+){1,3}|attention|увага|шановні(?: \pL+){1,3})(?:[,!:.]+ *|$)`)

	// label matches the name of a kind of text, such as "OGŁOSZENIE" (announcement), its issuer, or
	// both.
	label = regexp.MustCompile(`(?i)^(?:(?:ważn[aey] ?|piln[aey] ?)?` +
		`(?:ogłoszenie|obwieszczenie|komunikat|informacja|zawiadomienie|zaproszenie|notice|announcement|оголошення|повідомлення)` +
		`(?: nr \S+)?(?: dla mieszkańców| ` + issuer + `)?|` + issuer + `)[.!:]*$`)

	// spacedOut matches a line such as "K O M U N I K A T".
	spacedOut = regexp.MustCompile(`^(?:\S )+\S+$`)

	// subtitle matches a line that completes the label above it: "o naborze wniosków".
	subtitle = regexp.MustCompile(`(?i)^(?:o|w sprawie|dot\.|dotycząc\pL+) \pL`)

	// phenomenon captures the field in which a weather bulletin names its hazard.
	phenomenon = regexp.MustCompile(`(?im)^zjawisko(?:/stopień zagrożenia)?: (\pL[\pL ,]{2,60})(?:/ ?\d)?$`)
)

// SplitHeadline moves the headline of a text, whose lines are tidy, into the title. The greeting
// and closing of a mail or a post stay in the text.
func SplitHeadline(text string) Parts {
	mailOpening, post, mailClosing := cutMailFrame(text)
	postOpening, notice, tags := cutPostFrame(post)

	parts := splitNotice(notice)
	if parts.Title == "" {
		return Parts{Text: Unwrapped(text)}
	}

	parts.Text = joinLines([]string{postOpening, parts.Text, tags})
	parts.Text = joinLines([]string{mailOpening, parts.Text, mailClosing})
	return parts
}

// splitNotice is [SplitHeadline] for the notice itself. It returns the zero value if the notice has
// no headline.
func splitNotice(notice string) Parts {
	lines := unwrap(notice)
	whole := joinLines(lines)
	if found := phenomenon.FindStringSubmatch(whole); found != nil && !cancellation.MatchString(whole) {
		return Parts{Title: asTitle(found[1]), Text: whole}
	}

	at := slices.IndexFunc(lines, hasContent)
	if at < 0 {
		return Parts{}
	}

	// A text of one line may have been copied as a title, so it only has to fit.
	title := lines[at]
	if len(lines) > 1 && !isHeadline(title) {
		return Parts{}
	}
	rest := slices.Delete(lines, at, at+1)

	if above := slices.IndexFunc(rest[:at], isLabel); above >= 0 && subtitle.MatchString(title) {
		title = rest[above] + " " + title
		rest = slices.Delete(rest, above, above+1)
	}
	if length(title) > signage.MaxTitle {
		return Parts{}
	}
	return Parts{Title: asTitle(title), Text: joinLines(rest)}
}

// hasContent reports whether a line has words other than a greeting, a label, a date or an
// author.
func hasContent(line string) bool {
	line = withoutSpacing(line)
	line = line[len(greeting.FindString(line)):]
	saysOnlyWhen := isLetterhead(line) || isDateline(line) || isByline(line)
	return strings.ContainsFunc(line, unicode.IsLetter) && !isLabel(line) && !saysOnlyWhen
}

func isLabel(line string) bool { return label.MatchString(withoutSpacing(line)) }

// withoutSpacing joins the letters of a line that is spaced out.
func withoutSpacing(line string) string {
	if spacedOut.MatchString(line) {
		return strings.ReplaceAll(line, " ", "")
	}
	return line
}

// isHeadline reports whether a line can stand above the lines that follow it. A paragraph cannot,
// nor can a list's item, or a line that leads to the next, such as "Wójt informuje:".
func isHeadline(line string) bool {
	_, secondSentence := cutSentence(line)
	hasFullStop := endsClosed.MatchString(line) && !endsInClosingAbbreviation(line)
	isParagraph := (hasFullStop || secondSentence != "") && length(line) > maxSentenceTitle
	leadsOn := strings.HasSuffix(line, ":") || strings.HasSuffix(line, ",")
	return !isParagraph && !leadsOn && !listPoint.MatchString(line)
}

// asTitle begins a sentence with a capital, and drops the mark that ends it.
func asTitle(text string) string {
	text = strings.TrimRight(text, ",;: ")
	if !endsInClosingAbbreviation(text) && !endsInLeadingAbbreviation(text) && !strings.HasSuffix(text, "..") {
		text = strings.TrimSuffix(text, ".")
	}
	return capitalised(text)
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
