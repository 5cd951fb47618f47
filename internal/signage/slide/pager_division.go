package slide

import (
	"slices"
	"strings"

	"okienko/office/signage"
)

// division presents a slide to the pager as a list of parts, between which a page may end. A slide
// without parts is never divided.
type division struct {
	parts              int
	minParts, maxParts int                              // on a page: fewer are not worth one, and more are not read in passing
	cut                func(from, to int) signage.Slide // returns the page with the parts from, ..., to-1
	breakCost          func(end int) float64            // of ending a page there, in the unit of one part too many or too few
}

// textSpansPages reports whether a kind's text goes on over several pages.
func textSpansPages(k signage.Kind) bool { return k == signage.Notice || k == signage.Outage }

func divisionOf(s signage.Slide, on signage.Panel) division {
	switch {
	case textSpansPages(s.Content.Kind):
		return textDivision(s, on)
	case isOneWarning(s.Content):
		return warningDivision(s, on)
	case s.Content.Kind == signage.Map && len(s.Content.Media) > 0:
		return legendDivision(s)
	case s.Content.Kind == signage.Chart:
		return chartDivision(s)
	case s.Content.Kind == signage.Table:
		return tableDivision(s)
	}
	return division{parts: s.Rows(), minParts: 3, maxParts: 24, cut: s.Cut, breakCost: func(int) float64 { return 0 }}
}

// The costs of ending a page within running text, in words.
const (
	sentenceEndCost = 4
	midListCost     = 12
	commaCost       = 15
	midSentenceCost = 24
	leadInCost      = 60 // after a colon or an opening word, which makes sense only with what follows
)

// textDivision divides a notice or an outage. Its parts are the headline, then the streets, then
// the words.
func textDivision(whole signage.Slide, on signage.Panel) division {
	var streets []string
	if whole.Content.Kind == signage.Outage {
		for _, street := range streetsOf(whole.Content.Streets) {
			streets = append(streets, street+"\n")
		}
	}
	text := newRunningText(streets, wordsOf(whole.Content.Text.In(whole.Variant)))
	text.beginsWithStreets = true

	return text.division(on, func(from, to int) signage.Slide {
		s := whole
		c := &s.Content
		streets, words := text.page(from, to)
		c.Streets = streets

		// The text is already in the slide's language. It is stored as PL, which every language
		// falls back to.
		c.Text = signage.Text{PL: words}
		s.FirstRow = from
		// Only a notice's first page says where. The others keep the date for their leaf.
		if from > 0 && c.Kind == signage.Notice {
			c.Place = ""
		}
		return s
	})
}

func isOneWarning(c signage.Content) bool {
	return c.Kind == signage.Warnings && len(c.Data.Warnings) == 1
}

// warningDivision divides a warning. Its parts are the band, then the warning's words, then the
// words of the item's remark. Every page repeats the band and says how long the warning applies.
func warningDivision(whole signage.Slide, on signage.Panel) division {
	warning := whole.Content.Data.Warnings[0]
	text := newRunningText(wordsOf(warning.Text.In(whole.Variant)), wordsOf(whole.Content.Text.In(whole.Variant)))

	return text.division(on, func(from, to int) signage.Slide {
		s, part := whole, warning
		words, remark := text.page(from, to)
		part.Text = signage.Text{PL: words}
		s.Content.Data.Warnings = []signage.Warning{part}
		s.Content.Text = signage.Text{PL: remark}
		return s
	})
}

// runningText is a headline and two texts that follow each other, such as an outage's streets and
// its description. A page may end after any part.
type runningText struct {
	parts             []string // a blank for the headline, then the words or streets of both texts
	second            int      // the part with which the second text begins
	beginsWithStreets bool
	tied              map[int]bool // see tiedListItems
}

func newRunningText(first, second []string) runningText {
	const maxListWords = 27
	t := runningText{parts: slices.Concat([]string{"\n"}, first, second), second: 1 + len(first)}
	t.tied = tiedListItems(t.parts, maxListWords)
	return t
}

func (t runningText) division(on signage.Panel, cut func(from, to int) signage.Slide) division {
	const (
		maxWords    = 55 // on a page; up to twice as many on a screen that is read from near by
		maxNearness = 2
	)

	nearness := max(1, min(maxNearness, on.UsualText()/on.SmallestText()))
	d := division{parts: len(t.parts), minParts: 12, maxParts: int(maxWords * nearness), cut: cut, breakCost: t.breakCost}
	if d.parts > 2*d.maxParts {
		d.maxParts = max(d.maxParts, maxWords*3/2) // fuller pages are better than many
	}
	return d
}

// breakCost returns the cost of ending a page before the part end. The first case that applies
// wins. t.second+1 is the place after the second text's first word, and formality matches an
// opening such as "UWAGA!".
func (t runningText) breakCost(end int) float64 {
	word := strings.TrimSpace(t.parts[end-1])
	endsLine := strings.Contains(t.parts[end-1], "\n")
	endsClause := strings.HasSuffix(word, ",") || strings.HasSuffix(word, ";")

	switch {
	case end == len(t.parts):
		return 0
	case strings.HasSuffix(word, ":"), end == t.second+1 && formality.MatchString(word):
		return leadInCost
	case end == 1: // the headline would have the page to itself
		return commaCost
	case end < t.second && t.beginsWithStreets:
		return sentenceEndCost
	case t.tied[end], endsLine && endsClause:
		return midListCost
	case end == t.second, endsLine:
		return 0
	case endsSentence(word, t.parts[end]):
		return sentenceEndCost
	case endsClause:
		return commaCost
	}
	return midSentenceCost
}

// page returns what a page of some parts has of each text. A sentence that goes on gets an ellipsis.
func (t runningText) page(from, to int) (first, second string) {
	join := func(from, to int) string { return strings.TrimSpace(strings.Join(t.parts[from:to], "")) }

	// Clamp the range to each text. A text that lies outside the range is empty.
	first = join(min(from, t.second), min(to, t.second))
	second = join(max(from, t.second), max(to, t.second))

	last := &second
	if to < t.second {
		last = &first
	}
	if t.breakCost(to) == midSentenceCost && !strings.HasSuffix(*last, ".") {
		*last += "…"
	}
	return first, second
}

// tiedListItems marks the words before which a page should not end: those that begin the items of a
// short list. So "Zabierz:" stays on one page with the "– dowód" and "– zdjęcie" below it.
func tiedListItems(words []string, maxWords int) map[int]bool {
	tied := map[int]bool{}
	from := 0       // the first word of the line that is being read
	var items []int // the first word of each item in the list so far

	endList := func() {
		for _, at := range items {
			isShortList := from-items[0] <= maxWords
			tied[at] = at > 0 && isShortList
		}
		items = nil
	}

	for i, word := range words {
		endsLine := i == len(words)-1 || strings.Contains(word, "\n")
		if !endsLine {
			continue
		}
		if listMarker.MatchString(strings.Join(words[from:i+1], "")) {
			items = append(items, from)
		} else {
			endList()
		}
		from = i + 1
	}
	endList()
	return tied
}
