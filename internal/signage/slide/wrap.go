package slide

import (
	"regexp"
	"strings"

	"okienko/internal/text/typeset"
)

// glue is a space at which no line breaks. Typed no-break spaces are not kept, as pasted text is full of them.
const glue = "\x1f"

var (
	sentenceEnd = regexp.MustCompile(`((?:\pL{4}|\d|/\pL+|[%)”])\.|[!?]) +(\p{Lu})`) // not after "ul." or "św."

	// together matches the places where a break would mislead, beyond those that typeset knows. Above all, no
	// line of an alert may read "use the lift".
	together = []*regexp.Regexp{
		regexp.MustCompile(`(?i)((?:^|\s)(?:nie|не|not)) (\pL)`),
		regexp.MustCompile(`(?i)(\bdo) (not\b)`),
		regexp.MustCompile(`(\b\d\d?) ((?:Jan|Febr)uary|March|April|May|June|July|August|(?:Septem|Octo|Novem|Decem)ber)`),
		regexp.MustCompile(`(?i)((?:^|\s)(?:od|do|від|до|at|by)) (\d\d?:\d\d)`),
	}
)

func glued(text string) string {
	for _, pair := range together {
		text = pair.ReplaceAllString(text, "${1}"+glue+"${2}")
	}
	return text
}

// longestWord returns the width, in ems, of the widest part of a text that should not be broken.
func (t style) longestWord(text string) (ems float64) {
	for _, word := range typeset.Words(text) {
		ems = max(ems, t.face.width(word))
	}
	return ems
}

// wrap breaks a text at a width in ems: between its phrases if that takes no more lines. Otherwise the
// lines of a heading are evened out, and so are those that would leave a word alone on the last.
func (t style) wrap(text string, phrases []string, width, longestWord float64) []string {
	lines := t.greedy(text, width)
	if t.lines > 0 && len(lines) > t.lines {
		return append(lines[:t.lines-1], t.face.shortened(lines[t.lines-1], width))
	}
	if len(lines) > 1 && len(phrases) > 1 {
		if phrased := t.phrased(phrases, width, longestWord); len(phrased) <= len(lines) {
			return phrased
		}
	}
	for len(lines) > 1 && (t.heading() || !strings.Contains(lines[len(lines)-1], " ")) && 0.92*width > longestWord {
		width *= 0.92
		narrower := t.greedy(text, width)
		if len(narrower) > len(lines) {
			break
		}
		lines = narrower
	}
	return lines
}

func (t style) greedy(text string, width float64) []string {
	return typeset.Wrap(text, func(line string) bool { return t.face.width(line) <= width })
}

// phrasesOf splits one paragraph into sentences, and before the dots that joined has put.
func phrasesOf(text string) []string {
	if strings.Contains(text, "\n") {
		return nil
	}
	return strings.Split(strings.ReplaceAll(sentenceEnd.ReplaceAllString(text, "$1\n$2"), " · ", "\n· "), "\n")
}

// phrased begins a new line with each phrase that does not fit whole on the one before.
func (t style) phrased(phrases []string, width, longestWord float64) (lines []string) {
	for _, phrase := range phrases {
		if last := len(lines) - 1; last >= 0 && t.face.width(lines[last]+" "+phrase) <= width {
			lines[last] += " " + phrase
		} else {
			lines = append(lines, t.wrap(strings.TrimPrefix(phrase, "· "), nil, width, longestWord)...)
		}
	}
	return lines
}
