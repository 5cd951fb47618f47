package slide

import (
	"math"
	"slices"
	"sort"
	"strconv"
	"strings"
	"unicode"

	"golang.org/x/text/unicode/norm"

	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/office/signage"
)

// Before editors publish an item, its slides are laid out for each screen, and they are told what
// would go wrong and how to fix it.

// Problem is something that would not be legible, or not whole, on a screen.
type Problem struct {
	Field string      // as signage.Edition.Wrong names it, or "screen"
	Text  phrase.Text // with the remedy
}

// Check returns what would be illegible from the screen's farthest seat, or not shown whole. A
// problem that several pages share is reported once, with a remedy that is enough for all.
func Check(slides []signage.Slide, params Params) (problems []Problem) {
	if panel := params.Screen.Panel; panel.SmallestText() > panel.UsualText() && len(slides) > 0 {
		problems = append(problems, problem(params, "screen", "slide.check.screen", 0))
	}
	if slices.ContainsFunc(slides, func(s signage.Slide) bool { return s.ForChart }) {
		problems = append(problems, problem(params, "table", "slide.check.chart", 0))
	}

	var omitted []string
	hasText := slices.ContainsFunc(slides, func(s signage.Slide) bool { return s.Content.Text.In(s.Variant) != "" })
	for _, s := range slides {
		p := compose(s, params)
		omitted = append(omitted, p.omitted()...)
		for _, found := range slices.Concat(p.overflowProblems(), p.missingGlyphProblems(), p.pictureProblems(hasText)) {
			same := func(o Problem) bool {
				return o.Text.Key == found.Text.Key && o.Text.With["Name"] == found.Text.With["Name"]
			}
			if i := slices.IndexFunc(problems, same); i < 0 {
				problems = append(problems, found)
			} else if found.Text.N > problems[i].Text.N {
				problems[i] = found
			}
		}
	}
	return append(problems, omissions(omitted)...)
}

// problem returns a Problem with a plural text, to whose parameters it adds the screen's size and
// viewing distance.
func problem(params Params, field, key string, n int, pairs ...string) Problem {
	const millimetresPerMetre = 1000
	panel := params.Screen.Panel
	const millimetresPerInch = 25.4
	inches := math.Round(float64(panel.Diagonal) / millimetresPerInch)
	metres := math.Ceil(float64(panel.Distance) / millimetresPerMetre)
	return Problem{field, phrase.Plural(key, n, append(pairs, "Inches", strconv.Itoa(int(inches)), "Metres", strconv.Itoa(int(metres)))...)}
}

// overflowProblems reports how many words a crowded page must lose, and from which field. A page is
// crowded if some text is too small, is broken inside a word or has found no room. The number is
// found by laying out shorter texts. If no such cut is enough, the advice is general.
func (p *page) overflowProblems() []Problem {
	if !p.isCrowded() {
		return nil
	}

	// Each remedy names a field, the catalogue key of the advice, and how many words may be cut at
	// most. A title keeps at least two words. A remedy for a field that the page lacks has no words
	// to cut, and is skipped.
	remedies := []struct {
		field, key string
		maxWords   int
		cut        func(c *signage.Content, n int)
	}{
		{"text", "slide.check.text", p.wordsToCut(), func(c *signage.Content, n int) { c.Text = cutWords(c.Text, p.Variant, n) }},
		{"news", "slide.check.text", wordCount(first(p.Content.Data.News).Text), func(c *signage.Content, n int) {
			story := c.Data.News[0]
			story.Text = cutWords(signage.Text{PL: story.Text}, p.Variant, n).PL
			c.Data.News = []signage.Story{story}
		}},
		{"warnings", "slide.check.text", wordCount(first(p.Content.Data.Warnings).Text.In(p.Variant)), func(c *signage.Content, n int) {
			warning := c.Data.Warnings[0]
			warning.Text = cutWords(warning.Text, p.Variant, n)
			c.Data.Warnings = []signage.Warning{warning}
		}},
		{"title", "slide.check.title", wordCount(p.title()) - 2, func(c *signage.Content, n int) { c.Title = cutWords(c.Title, p.Variant, n) }},
	}

	for _, remedy := range remedies {
		// enough reports whether cutting n+1 words makes the page legible.
		enough := func(n int) bool {
			s := p.Slide
			s.TypeSize = 0
			remedy.cut(&s.Content, n+1)
			if s.Content.Kind == signage.Table && s.Pages > 1 { // its rows would be divided anew
				s.FirstRow, s.Content.Data.Table = 0, s.Whole.Table
				return legibility(Pages(s, p.params.Screen, p.params.Zone), p.params) >= 1
			}
			return !compose(s, p.params).isCrowded()
		}

		// If the largest cut is enough, search for the smallest cut that is.
		if remedy.maxWords > 0 && enough(remedy.maxWords-1) {
			return []Problem{problem(p.params, remedy.field, remedy.key, sort.Search(remedy.maxWords, enough)+1, "Name", p.variantName())}
		}
	}

	switch kind := p.Content.Kind; kind {
	case signage.Table, signage.Chart:
		return []Problem{problem(p.params, "table", "slide.check.columns", 0)}
	case signage.Map:
		return []Problem{problem(p.params, "marks", "slide.check.entries", 0)}
	case signage.Events, signage.Contacts:
		return []Problem{problem(p.params, string(kind), "slide.check.entries", 0)}
	}
	return []Problem{problem(p.params, "text", "slide.check.all", 0)}
}

// wordsToCut returns how many words of the text could be cut, or 0 if they flow to further pages
// anyway.
func (p *page) wordsToCut() int {
	if textSpansPages(p.Content.Kind) && p.Pages > 1 {
		return 0
	}
	return wordCount(p.text())
}

func wordCount(text string) int { return len(strings.Fields(text)) }

// cutWords returns the text of a variant without its last n words. The result is stored as PL,
// which every variant falls back to.
func cutWords(t signage.Text, v signage.Variant, n int) signage.Text {
	text := t.In(v)
	for range n {
		text = strings.TrimRightFunc(strings.TrimRightFunc(text, unicode.IsSpace), func(r rune) bool { return !unicode.IsSpace(r) })
	}
	return signage.Text{PL: text}
}

// variantName names the page's variant in its own language.
func (p *page) variantName() string {
	for _, l := range i18n.Languages {
		if l.Code == string(p.Variant) {
			return l.Name
		}
	}
	return p.translate("slide.easy")
}

// missingGlyphProblems reports characters that the typeface lacks, unless they come from a source.
func (p *page) missingGlyphProblems() []Problem {
	if p.Content.Source != "" {
		return nil
	}
	shown := p.text() + p.Content.Footnote.In(p.Variant)
	for _, e := range p.elements {
		shown += e.text
	}

	missing := func(r rune) bool { return lacksGlyph(r) && !unicode.In(r, unicode.Cf, unicode.Mn) }
	for _, field := range [][2]string{{"title", p.title()}, {"text", shown}} {
		if strings.ContainsFunc(norm.NFC.String(field[1]), missing) {
			return []Problem{{field[0], phrase.T("slide.check.signs")}}
		}
	}
	return nil
}

// pictureProblems reports a picture that would be blurred. It also reports small print in a
// picture, unless the item has a text that can say the same legibly.
func (p *page) pictureProblems(hasText bool) []Problem {
	const (
		blurred        = 2   // enlarged more than so many times, unless the eye cannot tell from the farthest seat
		minPixelsPerEm = 16  // of the picture, in the smallest legible text
		widthStep      = 100 // pixels
	)

	e := p.pictureElement()
	mayBeOnePage := (p.Content.Kind == signage.Picture || p.Content.Kind == signage.Notice) && p.Pages <= 1 && !p.Content.Cropped
	switch {
	case e.picture == nil || p.Content.Kind == signage.News && p.Content.Source != "": // nobody here can choose another
	case p.Content.Kind == signage.Document:
		if !hasText && p.Page <= 2 && p.hasTinyPrint(e) { // the first may be a cover
			return []Problem{problem(p.params, "media", "slide.check.print", 0)}
		}
	case mayBeOnePage && !hasText && p.hasTinyPrint(e):
		return []Problem{problem(p.params, "media", "slide.check.print", 0)}
	case p.Content.Kind != signage.Film:
		if p.Content.Cropped { // it is enlarged beyond its area
			e.w = max(e.w, e.h*float64(e.picture.Width)/float64(e.picture.Height))
		}

		// coarsest is the largest acceptable size on the screen of one of the picture's pixels. The
		// advice rounds the width that is needed up to a multiple of widthStep.
		if coarsest := max(blurred, p.legible/minPixelsPerEm); e.w > coarsest*float64(e.picture.Width) {
			return []Problem{problem(p.params, "media", "slide.check.picture", 0, "Width", strconv.Itoa(int(math.Ceil(e.w/blurred/widthStep))*widthStep))}
		}
	}
	return nil
}
