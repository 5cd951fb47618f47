package pastetext

import (
	"regexp"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"okienko/internal/text/timescan"
)

// This file finds where sentences end. A full stop may belong to an abbreviation or an ordinal, and
// a line break may have been made by a mail program in the middle of a sentence.

// leadingAbbreviations holds the abbreviations that stand before a name or a number, and so never
// end a sentence.
var leadingAbbreviations = strings.Fields(`ul al pl os godz g art ust pkt poz par lit nr tel kom m.in św ks bp dr prof mgr inż hab im pt pn ph ` +
	`np tj tzw tzn ok pok p gm pow woj m dz dz.u dn ds ww wg zob por gen płk mjr kpt marsz kard śp reż wyk kl sp ew ewid obr ` +
	`pon wt śr czw sob niedz st mr mrs ms no e.g i.e вул просп пл год ім св м`)

// closingAbbreviations holds the abbreviations that may end a sentence, but as often stand before a
// name: "w 2027 r. Urząd Gminy…".
var closingAbbreviations = strings.Fields(`r br b.r zm tys mln itd itp o.o s.a min р`)

// opensSentence matches words that are no name, so that their capital letter shows a new sentence.
var opensSentence = regexp.MustCompile(`^(?:We?|Ze?|Na|Od|Do|Za|Po|Przy|Dla|To|Nie|Jest|Więcej|Wstęp|Zapisy|Szczegóły|Wnioski|\pL+(?:my|cie))[ ,:!.]`)

func length(text string) int { return utf8.RuneCountInString(text) }

func beginsLowerCase(text string) bool {
	first, _ := utf8.DecodeRuneInString(text)
	return unicode.IsLower(first)
}

// lastWord returns the last word of a text, without a bracket or a slash before it or a full stop after it.
func lastWord(text string) string {
	word := text[strings.LastIndexAny(text, " (/")+1:]
	return strings.TrimSuffix(word, ".")
}

// endsInLeadingAbbreviation reports whether a text ends with an abbreviation or an initial that its
// next word belongs to.
func endsInLeadingAbbreviation(text string) bool {
	word := lastWord(text)
	lower := strings.ToLower(word)
	isInitial := length(word) == 1 && word != lower
	return strings.HasSuffix(text, ".") && (isInitial || slices.Contains(leadingAbbreviations, lower))
}

// endsInClosingAbbreviation reports whether a text ends with an abbreviation that may also end a sentence.
func endsInClosingAbbreviation(text string) bool {
	word := strings.TrimLeft(lastWord(text), "0123456789.") // "2027r." and "4.12.2027r."
	return strings.HasSuffix(text, ".") && slices.Contains(closingAbbreviations, strings.ToLower(word))
}

var (
	// stop matches the punctuation that may end a sentence, with the spaces after it.
	stop = regexp.MustCompile(`[.!?…]+[”")]? +`)

	// ordinals matches a number that may be an ordinal, such as "25" or "XII".
	ordinals = regexp.MustCompile(`^\d{1,2}$|^[IVX]+$`)
)

// cutSentence divides a line after its first sentence. It never cuts within quotation marks.
func cutSentence(line string) (first, rest string) {
	quotes := 0
	from := 0
	for _, at := range stop.FindAllStringIndex(line, -1) {
		passed := line[from:at[1]]
		quotes += strings.Count(passed, "„") + strings.Count(passed, "”") + strings.Count(passed, `"`)
		from = at[1]

		first = strings.TrimSpace(line[:at[1]])
		rest = line[at[1]:]
		isQuoted := quotes%2 == 1
		if !isQuoted && endsSentence(first, rest) {
			return first, rest
		}
	}
	return line, ""
}

// endsSentence reports whether the mark at the end of before separates two sentences.
func endsSentence(before, after string) bool {
	switch {
	case beginsLowerCase(after) || endsInLeadingAbbreviation(before) || strings.HasPrefix(after, "("):
		return false
	case endsInClosingAbbreviation(before):
		return opensSentence.MatchString(after)
	case strings.HasSuffix(before, ".") && ordinals.MatchString(lastWord(before)): // "25. Finał", but also "pokój 12. Zapraszamy"
		return opensSentence.MatchString(after) || followsLabel(before)
	}
	return true
}

// followsLabel reports whether the number at a text's end is the number of a house or a room, or an
// hour, and so not an ordinal.
func followsLabel(text string) bool {
	before := strings.TrimSpace(text[:strings.LastIndex(text, " ")+1])
	word := lastWord(before)
	return word != "" && (endsInLeadingAbbreviation(before) || word == "nr" || word == "pokoju" || !beginsLowerCase(word))
}

var (
	// listPoint matches the start of a list's item: "1. ", "a) ", "– ".
	listPoint = regexp.MustCompile(`^(?:\d{1,2}[.)]|[a-z]\)|[-–—•·*✓×→]) `)

	// ownLine matches a line that is meant to stand alone, such as "tel. 123" or "Miejsce: sala".
	ownLine = regexp.MustCompile(`^(?:(?:ul|al|pl|os|tel|godz)\.|e-?mail|www\.|https?:|\pL+(?: \pL+)?: )`)

	// endsOpen matches a text whose last word needs another, such as "oraz" or "w".
	endsOpen = regexp.MustCompile(`(?:^| )(?:[aiouwz]|we|ze|do|od|na|po|za|że|dla|oraz|przy|przez|dnia|dniu|nr|the|of|and)$`)

	// endsClosed matches a text that ends in the punctuation of a sentence or a clause.
	endsClosed = regexp.MustCompile(`[.!?:;…][”")]?$`)
)

// Unwrapped returns a text whose lines are its paragraphs.
func Unwrapped(text string) string { return joinLines(unwrap(text)) }

// emptyLines matches two or more empty lines in a row.
var emptyLines = regexp.MustCompile(`\n{3,}`)

// joinLines joins lines, keeping at most one empty line between paragraphs and none at the ends.
func joinLines(lines []string) string {
	return strings.TrimSpace(emptyLines.ReplaceAllString(strings.Join(lines, "\n"), "\n\n"))
}

// unwrap joins the lines that a mail program or a PDF has broken within a sentence.
func unwrap(text string) []string {
	lines := strings.Split(text, "\n")
	width := wrappingWidth(lines)
	var joined strings.Builder
	for i, line := range lines {
		switch {
		case i == 0:
		case continuesSentence(lines[i-1], line, width):
			joined.WriteString(" ")
		default:
			joined.WriteString("\n")
		}
		joined.WriteString(line)
	}
	return strings.Split(joined.String(), "\n")
}

// Programs wrap lines at some width between these.
const minWidth, maxWidth = 50, 130

// wrappingWidth returns the length of the longest line that was plainly broken by a program, or zero.
func wrappingWidth(lines []string) (width int) {
	for i, next := range lines[1:] {
		if continuesSentence(lines[i], next, 0) && length(lines[i]) >= minWidth {
			width = max(width, length(lines[i]))
		}
	}
	return width
}

// continuesSentence reports whether next continues the sentence of line. width is the length at
// which the text's lines were wrapped (see wrappingWidth), or zero if that is not known.
//
// A line that ends in a word such as "oraz" (and) always goes on. Otherwise the line normally must
// have no closing punctuation, and a length at which programs wrap. It then goes on if next begins
// in lower case, or if the first word of next would not have fitted on it (wasFull).
func continuesSentence(line, next string, width int) bool {
	if line == "" || next == "" || listPoint.MatchString(next) {
		return false
	}
	if endsOpen.MatchString(line) || endsInLeadingAbbreviation(line) && length(line) >= minWidth {
		return true
	}

	isAside := strings.HasPrefix(next, "(") && beginsLowerCase(next[1:])
	if isAside && !endsClosed.MatchString(line) && length(line) > maxWidth {
		return true
	}

	isClosed := endsClosed.MatchString(line) && !(endsInClosingAbbreviation(line) && beginsLowerCase(next))
	if isClosed || length(line) < minWidth || length(line) > maxWidth || ownLine.MatchString(next) {
		return false
	}

	nextWord, _, _ := strings.Cut(next, " ")
	wasFull := width > 0 && length(line)+1+length(nextWord) > width
	isHeading := line == strings.ToUpper(line)
	return beginsLowerCase(next) || wasFull && !isHeading && !isLineOfList(next)
}

// isLineOfList reports whether a line has cells, or begins with an hour or with a date in figures.
func isLineOfList(line string) bool {
	l := divideAtMatch(line)
	beginsWithClock := l.Kind != 0 && l.From == 0 && l.Parts[0].Kind == timescan.Clock
	return strings.Contains(line, ";") || beginsWithClock || beginsWithFigures(line)
}
