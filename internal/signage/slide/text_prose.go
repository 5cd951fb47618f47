package slide

import (
	"regexp"
	"strings"
	"unicode"
	"unicode/utf8"

	"okienko/office/signage"
)

// Lengths in this layout are in steps, a unit that shrinks until the content fits the page. A bare
// number is a font size in bold and light, and spacing in stack and beside. s.spread grows from 0
// when there is height to spare.

// listMarker matches a line of a list, such as "1. Text", "a) Text" or "– Text". Its groups are the
// marker and the text.
var listMarker = regexp.MustCompile(`(?m)^ *(\d{1,2}[.)]|[a-z]\)|[-–•·*]) +(\S.*)`)

// The places of a match's bounds in what listMarker's FindAllStringSubmatchIndex returns.
const (
	itemStart = iota
	itemEnd
	markerStart
	markerEnd
	wordsStart
	wordsEnd
)

// prose returns the main text. In the easy-to-read variant each sentence begins a paragraph. The
// items of a list are indented beside their markers.
func (p *page) prose(text string) block {
	const (
		gapShare  = 0.8 // of the gap between paragraphs
		markerGap = 0.4 // ems
	)

	if p.Variant == signage.Easy {
		text = strings.Join(sentencesOf(text), "\n\n")
	}

	t := light(1, p.foreground).atMost(p.maxLines)
	items := listMarker.FindAllStringSubmatchIndex(text, -1)
	t.paragraphGap = p.paragraphGap
	if p.finish >= withBoldTimes {
		t.timeColour = p.accent
	}
	if p.isLight() {
		t.timeGround = p.bar
	}
	inItems := t // a list's item stays one paragraph
	t.breaksSentences = p.finish >= withSentences
	if t.breaksSentences && p.isLight() && p.maxLines == 0 {
		t.ruleColour = p.surface
		t.minRuledStep = p.minBodyStep()
	}

	isList := len(items) > 1 || len(items) == 1 && p.isDivided() // its other items may be on another page
	if !isList || p.maxLines > 0 {
		return t.text(text)
	}

	var markers []string
	for _, at := range items {
		markers = append(markers, text[at[markerStart]:at[markerEnd]])
	}
	var parts []block
	marker := bold(1, p.accent)
	indent := marker.widest(markers...)

	// between returns the ordinary text around the items. It gets a gap above it, unless it opens
	// the page or, beginning in lower case, continues the item above.
	between := func(from, to int) block {
		words := t.text(text[from:to])
		if words == nil || from == 0 || beginsInLowerCase(text[from:to]) {
			return words
		}
		return func(width float64, s sizes) (out box) {
			out.put(words(width, s), 0, gapShare*p.paragraphGap(s))
			return out
		}
	}

	from := 0
	var list []listItem // the items since the last ordinary text
	for i, at := range items {
		if above := between(from, at[itemStart]); above != nil {
			parts = append(parts, itemList(list), above)
			list = nil
		}
		words := text[at[wordsStart]:at[wordsEnd]]
		item := beside(marker.line(markers[i]), indent, markerGap, start, inItems.text(words))
		width := sum(sum(indent, ems(markerGap)), t.widest(words))
		list = append(list, listItem{listEntry{item, width}, utf8.RuneCountInString(words)})
		from = at[itemEnd]
	}
	return stack(0.15, append(parts, itemList(list), between(from, len(text)))...)
}

type listItem struct {
	listEntry
	letters int
}

// itemList returns the items of a list. Many short items go in columns, since one column would
// leave most of the page empty.
func itemList(items []listItem) block {
	const many, short = 6, 24 // items, letters
	var entries []listEntry
	var rows []block
	longest := 0
	for _, item := range items {
		entries = append(entries, item.listEntry)
		rows = append(rows, item.block)
		longest = max(longest, item.letters)
	}
	if len(items) >= many && longest <= short {
		return columned(0.15, entries)
	}
	return stack(0.15, rows...)
}

// paragraphGap returns the space between paragraphs, up to half a line. A full page has none, so
// the gap never costs a page or a word.
func (p *page) paragraphGap(s sizes) float64 {
	const fullGapRoom = 0.1 // usual text sizes above the smallest step, from which the gap is whole
	room := (s.step - p.minStep()) / (fullGapRoom * p.usualSize)
	return min(1, max(room, s.spread)) * s.fontSize(1) / 2
}

// endsParagraph reports whether a typed line ends with a sentence. The lines of an address, and those that
// another program has broken, stay together.
func endsParagraph(line, next []run) bool {
	if len(line) == 0 || len(next) == 0 || beginsInLowerCase(next[0].text) {
		return false
	}
	tied := strings.Split(line[len(line)-1].text, noBreak)
	word := strings.TrimRight(tied[len(tied)-1], `)”"»`)
	last, _ := utf8.DecodeLastRuneInString(word)
	// The dot of an abbreviation in beforeAnything ends no sentence.
	return strings.ContainsRune(".!?…", last) && !beforeAnything[strings.ToLower(word)]
}

func beginsInLowerCase(text string) bool {
	initial, _ := utf8.DecodeRuneInString(strings.TrimSpace(text))
	return unicode.IsLower(initial)
}

func beginsInUpperCase(word string) bool {
	initial, _ := utf8.DecodeRuneInString(word)
	return unicode.IsUpper(initial)
}

// remark sets an item's own text below a story, a warning or an event.
func (p *page) remark() block { return light(0.9, p.soft).text(p.text()) }
