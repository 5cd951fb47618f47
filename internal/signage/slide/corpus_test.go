package slide

import (
	"fmt"
	"image"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"unicode"

	"okienko/office/signage"
	"okienko/test/kit/suite"
)

// corpus is what a commune shows, long and short. The samples are its items in several languages.
var corpus = sync.OnceValue(func() []sample {
	return slices.Concat(samples(), wordItems(), tableItems(), chartItems(), listItems())
})

func corpusItem(name string) sample {
	return corpus()[slices.IndexFunc(corpus(), func(s sample) bool { return s.name == name })]
}

// corpusScreens has each shape of a 43-inch screen, read from two metres and from five.
func corpusScreens() map[string]signage.Screen {
	all := map[string]signage.Screen{}
	for name, metres := range map[string]int{"near": 2, "far": 5} {
		all[name+"-landscape"], all[name+"-beside"] = screen(1920, 1080, 43, metres, signage.ContentAlone), screen(1920, 1080, 43, metres, signage.Beside)
		all[name+"-portrait"], all[name+"-above"] = screen(1080, 1920, 43, metres, signage.ContentAlone), screen(1080, 1920, 43, metres, signage.Beside)
	}
	return all
}

// maxPages has the items that may take several pages: on a whole screen, and with the queue.
var maxPages = map[string][2]int{
	"gallery": {2, 2}, "gallery-long": {2, 2}, "presentation": {2, 2}, "news-photo": {2, 2},
	"invitation": {1, 2}, "invitation-long": {1, 2}, "notice-official": {2, 4}, "notice-long-linked": {3, 5}, "outage-power": {2, 3},
	"table": {1, 2}, "league-long": {2, 2}, "table-budget": {3, 7},
	"progress": {2, 3}, "bars-villages": {2, 2}, "bars-registry": {1, 2},
	"events": {1, 2}, "events-long": {2, 3}, "contacts": {1, 2}, "contacts-four": {1, 2},
}

func pagesOf(s sample, on signage.Screen) (pages []*page) {
	for _, slide := range s.slides(on, signage.Polish) {
		pages = append(pages, compose(slide, lookAt(on)))
	}
	return pages
}

func TestCorpus(t *testing.T) {
	for name, on := range corpusScreens() {
		t.Run(name, func(t *testing.T) {
			for _, s := range corpus() {
				if !suite.OneIn(6, name, s.name) {
					continue
				}
				pages, most := pagesOf(s, on), maxPages[s.name][0]
				if on.Settings.Layout == signage.Beside {
					most = maxPages[s.name][1]
				}
				if len(pages) > max(1, most) {
					t.Errorf("%s takes %d pages, want %d", s.name, len(pages), max(1, most))
				}
				if lost := lostCell(s.content, pages); lost != "" {
					t.Errorf("%s has lost %q", s.name, lost)
				}
				for _, p := range pages {
					for _, check := range []func(*page) string{disorder, tooSmall, outshoneTitle, splitWord, wastedSpace} {
						if fault := check(p); fault != "" {
							t.Errorf("%s, page %d of %d: %s", s.name, p.Page, p.Pages, fault)
						}
					}
				}
			}
		})
	}
}

func TestTheCorpusHasEveryKindAndStyle(t *testing.T) {
	has := map[any]bool{}
	for _, s := range corpus() {
		has[s.content.Kind], has[s.content.Style] = true, true
	}
	if len(has) != len(signage.Kinds())+len(signage.Styles()) {
		t.Errorf("the corpus has only %v, want every kind and style", has)
	}
}

func tooSmall(p *page) string {
	if p.isCrowded() {
		return fmt.Sprintf("text of %.0f pixels, where %.0f are legible", p.smallest(), p.legible)
	}
	return ""
}

// outshoneTitle finds text that is larger than the title, or small print that is as large.
func outshoneTitle(p *page) string {
	switch p.Content.Kind {
	case signage.Countdown, signage.Weather, signage.Air, signage.Warnings:
		return "" // their headline is a figure or a verdict
	}
	title := 0.0
	for _, e := range p.elements {
		if e.headline {
			title = max(title, e.size)
		}
	}
	if title == 0 && len(p.Content.Media) == 0 {
		return "no title"
	}
	for _, e := range p.elements {
		if onLeaf := e.colour == p.bar; title > 0 && e.text != "" && !onLeaf && (e.size > 1.01*title || e.small && e.size >= title) {
			return fmt.Sprintf("%q has %.0f pixels, the title %.0f", e.text, e.size, title)
		}
	}
	return ""
}

// splitWord finds a word of the content that ends one line and begins the next.
func splitWord(p *page) string {
	wordsIn := func(text string) []string {
		return strings.FieldsFunc(text, func(r rune) bool { return !unicode.IsLetter(r) })
	}
	typed, before := wordsIn(fmt.Sprint(p.Content)), ""
	for _, e := range p.elements {
		if line := wordsIn(e.text); len(line) > 0 {
			if e.broken || before != "" && !slices.Contains(typed, before) && slices.Contains(typed, before+line[0]) {
				return fmt.Sprintf("a word is broken at %q", e.text)
			}
			before = line[len(line)-1]
		}
	}
	return ""
}

// wastedSpace finds a picture that has become a stamp, or one of several pages that is half empty.
func wastedSpace(p *page) string {
	switch p.Content.Kind {
	case signage.Picture, signage.Gallery, signage.Document, signage.Film, signage.Map:
		if e := p.pictureElement(); e.picture != nil && e.w < 0.5*p.whole.contain(*e.picture).w {
			return fmt.Sprintf("the picture has %.0f %% of the zone", 100*e.w*e.h/p.whole.w/p.whole.h)
		}
		return ""
	}
	lowest := 0.0
	for _, e := range p.elements {
		if e.text != "" && !e.small {
			lowest = max(lowest, e.bottom())
		}
	}
	if p.Pages > 1 && lowest < 0.5*p.whole.h {
		return fmt.Sprintf("nothing below %.0f %% of the height", 100*lowest/p.whole.h)
	}
	return ""
}

// lostCell returns something typed into a table or a list that is on no page.
func lostCell(c signage.Content, pages []*page) string {
	var cells []string
	if g := c.Data.Table; c.Kind == signage.Table && c.Shape != signage.League && g.Typed {
		cells = slices.Concat(g.Rows...)
	}
	for _, e := range c.Data.Events {
		cells = append(cells, e.Title, e.Place)
	}
	for _, v := range c.Data.Contacts {
		cells = append(cells, v.Name, v.Phone, v.Mail, v.Room)
	}
	for _, cell := range append(cells, strings.Split(c.Streets, "\n")...) {
		if !slices.ContainsFunc(pages, func(p *page) bool { return saysAll(p, cell) }) {
			return cell
		}
	}
	return ""
}

// TestCorpusSheets draws every page as it looks from five metres. -run chooses screens and groups.
func TestCorpusSheets(t *testing.T) {
	if *gallery == "" {
		t.Skip("it only draws pictures, for -gallery")
	}
	groups := map[string][]sample{"samples": samples(), "words": wordItems(), "tables": append(tableItems(), listItems()...), "charts": chartItems()}
	for name, on := range corpusScreens() {
		for group, items := range groups {
			t.Run(name+"-"+group, func(t *testing.T) {
				var all []*image.RGBA
				for _, s := range items {
					for _, slide := range s.slides(on, signage.Polish) {
						all = append(all, mustDraw(t, slide, lookAt(on)))
					}
				}
				seen := on.Panel
				seen.Distance = 5000
				save(t, filepath.Join(*gallery, "corpus-"+name+"-"+group+".png"), sheet(all, seen))
			})
		}
	}
}

// TestTemplatesPicture draws docs/pictures/screen-templates.png.
func TestTemplatesPicture(t *testing.T) {
	if *gallery == "" {
		t.Skip("it only draws pictures, for -gallery")
	}
	var all []*image.RGBA
	l := lookAt(landscape)
	for name := range strings.FieldsSeq(`invitation outage-road invitation-photo news-photo  shares-total progress bars-registry league
		table-departures line-residents events contacts-four  map-six hours progress-short countdown  weather-snow air warning`) {
		all = append(all, mustDraw(t, corpusItem(name).first(signage.Polish), l))
	}
	save(t, filepath.Join(*gallery, "screen-templates.png"), sheet(append(all, Alert(alerts()["fire"], l)), landscape.Panel))
}
