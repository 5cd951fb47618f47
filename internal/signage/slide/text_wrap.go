package slide

import (
	"regexp"
	"sort"
	"strings"

	"okienko/internal/text/typeset"
)

// A paragraph is wrapped as a list of runs. They start as words, with those that belong together
// tied into one run. A run that is wider than the line is split ever more finely, down to letters.
// All widths here are in ems.

// A run is a part of a text that stays in one line, if a line can hold it.
type run struct {
	text        string
	width       float64 // in ems
	spaced      bool    // a space stands before it
	isBold      bool    // it is a day or an hour in a regular text; see text_times.go
	granularity granularity
}

// granularity is how finely a text has been divided.
type granularity int

const (
	tiedWords granularity = iota // words joined by no-break spaces, such as "ul. Polna"
	oneWord
	wordPart // up to a hyphen or a slash, or a part of an address
	oneLetter
)

const noBreak = "\u00a0"

// wordParts matches the parts of a word, such as "Bielsko-" and "Biała".
var wordParts = regexp.MustCompile(`.{2,}?[-–/@_?&=]+|.+`)

func (f face) run(text string, g granularity, isBold bool) run {
	if isBold {
		f = semiBold()
	}
	return run{text: text, width: f.width(text), spaced: g <= oneWord, isBold: isBold, granularity: g}
}

func (f face) runs(texts []string, g granularity, areBold bool) []run {
	all := make([]run, len(texts))
	for i, text := range texts {
		all[i] = f.run(text, g, areBold)
	}
	return all
}

// split divides a run at the places that hurt least. Tied words at its end stay together within a width.
func (f face) split(r run, width float64) []run {
	var texts []string
	switch r.granularity {
	case tiedWords:
		texts = strings.Split(r.text, noBreak)
		n := len(texts)
		endsInMonth := r.isBold && n > 3 && allDigits(texts[n-2]) && len(texts[n-2]) <= 2 && len(texts[n-1]) > len("pm.")
		if endsInMonth {
			// Days stay together rather than with their month: "od 18 do 29" and "stycznia".
			return f.runs([]string{strings.Join(texts[:n-1], noBreak), texts[n-1]}, tiedWords, r.isBold)
		}
		if n > 2 {
			// Words are freed from the front until the rest fits, or only two are left: "na ul. Polnej" becomes "na" and "ul. Polnej".
			rest := func(from int) string { return strings.Join(texts[from:], noBreak) }
			freed := 1 + sort.Search(len(texts)-3, func(i int) bool { return f.run(rest(1+i), tiedWords, r.isBold).width <= width })
			return f.runs(append(texts[:freed:freed], rest(freed)), tiedWords, r.isBold)
		}
	case oneWord:
		texts = wordParts.FindAllString(r.text, -1)
	default:
		texts = strings.Split(r.text, "")
	}
	parts := f.runs(texts, r.granularity+1, r.isBold)
	parts[0].spaced = r.spaced
	return parts
}

// widestRun returns the least width, in ems, that needs no finer division than g.
func (f face) widestRun(runs []run, g granularity) (ems float64) {
	for _, r := range runs {
		if r.width > ems && r.granularity < g {
			r.width = f.widestRun(f.split(r, 0), g)
		}
		ems = max(ems, r.width)
	}
	return ems
}

// paragraph measures the words of a text. Typed no-break spaces are not kept, as pasted text is full of them.
func (f face) paragraph(text string) []run {
	return f.runs(typeset.TiedWords(text, keepsTogether), tiedWords, false /* areBold */)
}

// longestWord returns the width, in ems, of the widest part of a text that should not be broken.
func (t style) longestWord(text string) float64 {
	return t.face.widestRun(t.face.paragraph(text), tiedWords)
}

// splitTooWide divides those runs that are wider than a line.
func (f face) splitTooWide(runs []run, width float64) (out []run) {
	if f.widestRun(runs, tiedWords) <= width {
		return runs
	}
	for _, r := range runs {
		if r.width > width && r.granularity < oneLetter {
			out = append(out, f.splitTooWide(f.split(r, width), width)...)
		} else {
			out = append(out, r)
		}
	}
	return out
}

// wrapGreedily fills each line with as many runs as fit.
func (f face) wrapGreedily(runs []run, width float64) (lines [][]run) {
	space := f.width(" ")
	from := 0
	x := 0.0
	for i, r := range runs {
		x += r.width
		if r.spaced && i > from {
			x += space
		}
		if x > width && i > from {
			lines = append(lines, runs[from:i])
			from = i
			x = r.width
		}
	}
	return append(lines, runs[from:])
}

// wrap breaks a paragraph at a width in ems: between its phrases if that takes no more lines.
func (t style) wrap(runs []run, width float64) [][]run {
	runs = t.face.splitTooWide(runs, width)
	lines := t.face.wrapGreedily(runs, width)
	if len(lines) == 1 || t.maxLines > 0 && len(lines) > t.maxLines {
		return lines
	}
	if phrased := t.wrapByPhrases(runs, width); len(phrased) <= len(lines) {
		return phrased
	}
	return t.wrapEvenly(runs, width)
}

// wrapEvenly narrows the lines of a heading, or lines that would leave a word alone on the last, as
// far as it can without adding a line.
func (t style) wrapEvenly(runs []run, width float64) [][]run {
	const narrowingFactor = 0.92

	lines := t.face.wrapGreedily(runs, width)
	minWidth := t.face.widestRun(runs, tiedWords)
	for len(lines) > 1 && narrowingFactor*width > minWidth {
		endsInLoneWord := len(lines[len(lines)-1]) == 1
		if !t.isHeading() && !endsInLoneWord {
			break
		}
		width *= narrowingFactor
		narrower := t.face.wrapGreedily(runs, width)
		if len(narrower) > len(lines) {
			break
		}
		lines = narrower
	}
	return lines
}

// wrapByPhrases begins a new line with each phrase that does not fit whole on the line before. A phrase is a
// sentence, or a part between the dots of joinWithDots.
func (t style) wrapByPhrases(runs []run, width float64) (lines [][]run) {
	from := 0
	for to := 1; to <= len(runs); to++ {
		if to < len(runs) && !t.endsPhrase(runs[to-1].text, runs[to].text) {
			continue
		}
		last := len(lines) - 1
		var joined []run // the last line with this phrase
		if last >= 0 {
			// Lines are consecutive slices of runs, so the last line begins len(lines[last]) runs
			// before this phrase.
			joined = runs[from-len(lines[last]) : to]
		}
		if last >= 0 && len(t.face.wrapGreedily(joined, width)) == 1 {
			lines[last] = joined
		} else {
			lines = append(lines, t.wrapEvenly(runs[from:to], width)...)
		}
		from = to
	}
	return lines
}

func (t style) endsPhrase(word, next string) bool {
	endsLeadOfHeadline := t.headline && strings.HasSuffix(word, ":")
	return strings.HasPrefix(next, "·") || endsLeadOfHeadline || endsSentence(word, next)
}

// lineText returns the text of a line. A dot of joinWithDots is dropped at its start, where the break separates enough.
func lineText(line []run) string {
	var text strings.Builder
	for i, r := range line {
		if r.spaced && i > 0 {
			text.WriteByte(' ')
		}
		text.WriteString(r.text)
	}
	return strings.TrimPrefix(text.String(), "·"+noBreak)
}

// elided returns a line that ends in an ellipsis, after a whole word, and is at most width ems wide.
func (f face) elided(line []run, width float64) string {
	for ; len(line) > 0; line = line[:len(line)-1] {
		if text := strings.TrimRight(lineText(line), " ,.;:·…") + "…"; f.width(text) <= width {
			return text
		}
	}
	return "…"
}

// shortened is like elided for a string. A word that is longer than the line, such as an address,
// keeps its beginning.
func (f face) shortened(line string, width float64) string {
	return f.elided(f.splitTooWide(f.paragraph(line), width-f.width("…")), width)
}
