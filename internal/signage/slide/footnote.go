package slide

import (
	"crypto/sha256"
	"strings"
	"time"

	"okienko/office/signage"
)

// footnote is the text below a table or a chart.
func (p *page) footnote() block { return light(0.8, p.soft).text(p.Content.Footnote.In(p.Variant)) }

// footnotePlan says which pages show a footnote. Its whole text always follows the last row.
type footnotePlan struct {
	repeated string // the part that every page shows
	ownPage  bool   // the last page of rows has no room for the whole
}

var footnotePlans = memo[[sha256.Size]byte, footnotePlan]{size: 4 * signage.MaxItems}

// pagesWithFootnote divides a table or a chart so that its footnote does not crowd out its rows.
func pagesWithFootnote(whole signage.Slide, on signage.Screen, zone *time.Location) []signage.Slide {
	found := footnotePlans.get(pagingKey(whole, on, zone), func() footnotePlan { return planFootnote(whole, newPager(whole, on, zone).params) })
	pages := paginateOrStandIn(withFootnote(whole, found.repeated), on, zone)
	c := whole.Content
	if !found.ownPage {
		pages[len(pages)-1].Content.Footnote = c.Footnote
		return pages
	}

	whole.Content = signage.Content{
		Kind:     signage.Notice,
		Title:    c.Title,
		Text:     c.Footnote,
		Link:     c.Link,
		Style:    c.Style,
		Language: c.Language,
		Source:   c.Source,
	}
	return append(pages, paginate(whole, on, zone)...)
}

// planFootnote repeats a short footnote on every page. Of a long footnote it repeats only the lines
// that asterisks refer to, if those are short.
func planFootnote(whole signage.Slide, params Params) (found footnotePlan) {
	const maxShare = 0.15 // of the page's height
	isShort := func(text string) bool {
		p := laidOut(withFootnote(whole, text), params, (*page).addMargins, 0)
		return p.footnote().layOut(p.free.w, sizes{step: p.minStep(), legible: p.minText()}).height <= maxShare*p.whole.h
	}

	text := whole.Content.Footnote.In(whole.Variant)
	if isShort(text) {
		return footnotePlan{repeated: text}
	}
	if starred := starredLines(text); isShort(starred) {
		found.repeated = starred
	}

	pages := paginateOrStandIn(withFootnote(whole, found.repeated), params.Screen, params.Zone)
	last := withFootnote(pages[len(pages)-1], text)
	last.Page, last.Pages = len(pages), len(pages)
	found.ownPage = laidOut(last, params, (*page).slide, 0).isCrowded()
	return found
}

// starredLines returns the lines that begin with an asterisk, each with those that finish its sentence.
func starredLines(text string) (starred string) {
	goesOn := false
	for line := range strings.Lines(text) {
		if goesOn || strings.HasPrefix(line, "*") {
			starred = starred + line
			goesOn = !strings.HasSuffix(strings.TrimSpace(line), ".")
		}
	}
	return strings.TrimSpace(starred)
}

func withFootnote(s signage.Slide, text string) signage.Slide {
	s.Content.Footnote = signage.Text{PL: text}
	return s
}
