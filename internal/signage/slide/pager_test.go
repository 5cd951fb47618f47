package slide

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"okienko/office/signage"
)

// tightScreen is the hardest of the usual screens.
var tightScreen = screen(1920, 1080, 43, 5, signage.Beside)

func longestNotice() sample {
	s, text := sampleNamed("notice"), ""
	for n := 100; len([]rune(text)) < signage.MaxLongText-100; n++ {
		text += fmt.Sprintf("Działka nr %d przy ul. Polnej zostaje przeznaczona pod zabudowę. ", n)
	}
	s.content.Text = signage.Text{PL: strings.TrimSpace(text), EN: "Plots are for sale."}
	return s
}

func TestALongNoticeContinuesWithEveryWord(t *testing.T) {
	s := longestNotice()
	for name, on := range corpusScreens() {
		var texts []string
		for _, p := range pagesOf(s, on) {
			texts = append(texts, p.text())
			if last := p.elements[len(p.elements)-1]; last.bottom() < p.whole.h/2 {
				t.Errorf("%s: page %d of %d is half empty", name, p.Page, p.Pages)
			}
			if p.isCrowded() || !saysAll(p, p.text()) || !strings.HasSuffix(p.text(), "zabudowę.") || p.Length < signage.ShortestPage {
				t.Errorf("%s, page %d of %d, for %v: %s, want a legible page that ends with a sentence", name, p.Page, p.Pages, p.Length, said(p))
			}
		}
		if strings.Join(texts, " ") != s.content.Text.PL || len(texts) > 12 {
			t.Errorf("%s: the pages are %q, want the whole text on at most 12", name, texts)
		}
		if n := len(s.slides(on, signage.English)); n != 1 {
			t.Errorf("%s: a short translation takes %d pages, want 1", name, n)
		}
	}
}

func TestRowsAreSpreadEvenlyOverTheFewestPagesInOneSize(t *testing.T) {
	s, most := sample{content: signage.Content{Kind: signage.Table, Title: signage.Text{PL: "Sołectwa"}}}, 0
	for n := 1; n <= 31; n++ {
		s.content.Data = grid(slices.Repeat([]string{"Łazy;12"}, n+1)...)
		pages := pagesOf(s, tightScreen)
		if len(pages) == 1 {
			most = n
		}
		var rows []int
		for _, p := range pages {
			rows = append(rows, p.Rows())
			if p.isCrowded() || p.smallest() != pages[0].smallest() {
				t.Errorf("%d rows: page %d has text of %.1f pixels, want %.1f as on the first", n, p.Page, p.smallest(), pages[0].smallest())
			}
		}
		if len(pages) != (n+most-1)/most || slices.Max(rows)-slices.Min(rows) > 1 {
			t.Errorf("%d rows, of which %d fit, are spread as %v, want the fewest pages, evenly filled", n, most, rows)
		}
	}
	if most < 8 {
		t.Errorf("only %d rows fit, want at least 8", most)
	}
}

func TestAPictureGetsAPageBeforeItBecomesAStamp(t *testing.T) {
	s := sampleNamed("invitation-tall")
	s.content.Text.PL = strings.Repeat("Śpiewają chóry z całej gminy. ", 5)
	pages := pagesOf(s, tightScreen)
	if len(pages) != 2 || pages[0].pictureElement().pixels().Dy() != 1080 || !saysAll(pages[1], s.content.Text.PL) || !saysAll(pages[1], s.content.Place) {
		t.Errorf("%d pages, the first with a picture at %v, want the picture at full height, and then the words", len(pages), pages[0].pictureElement().rect)
	}
}

func TestAPosterAboveFewWordsAndACodeIsNoStamp(t *testing.T) {
	s := sampleNamed("invitation-tall")
	s.content.Text.PL = "Zapraszamy całe rodziny do wspólnego śpiewania. Wstęp wolny."
	s.content.Link = "https://gok.example/koledy"
	s.content.Title.PL, s.content.Place = "Siedemdziesięciopięciolecie chóru", "GOK" // too wide to stand beside it
	s.content.At, s.content.Until = at(13, 17, 0), 0
	for name, on := range corpusScreens() {
		if p := pagesOf(s, on)[0]; p.pictureElement().area() < 0.14*p.whole.area() {
			t.Errorf("%s: the poster is at %v, want at least 14%% of the page", name, p.pictureElement().rect)
		}
	}
}

func TestALongLegendContinuesAndLeavesTheMapLarge(t *testing.T) {
	s := sampleNamed("map")
	s.content.Marks = []signage.Mark{{X: 500, Y: 500, Screen: tightScreen.ID}}
	rooms := []string{"Sekretariat", "Zapisy na zajęcia", "Pracownia ceramiczna", "Sala widowiskowa", "Biblioteka dla dzieci", "Toaleta dla osób z niepełnosprawnością"}
	for i, room := range rooms {
		s.content.Marks = append(s.content.Marks, signage.Mark{X: 200 + i%3*300, Y: 200 + i/3*600, Label: signage.Text{PL: room}})
	}
	pages := pagesOf(s, tightScreen)
	if len(pages) != 2 {
		t.Fatalf("%d pages, want 2", len(pages))
	}
	for i, room := range rooms {
		p := pages[i/3]
		if share := p.pictureElement().area() / p.whole.area(); p.isCrowded() || share < 0.3 || timesMarked(p, nthSymbols(i)) != 2 || !saysAll(p, room) || !saysAll(p, p.translate("slide.you_are_here")) {
			t.Errorf("%s: the map has %.2f of a page that says %s, want at least 0.3, with the room and the reader's place", room, share, said(p))
		}
	}
}

func TestAMemoKeepsWhatIsAskedForAndDoesNotGrow(t *testing.T) {
	m, computed := memo[int, int]{size: 4}, 0
	for i := 1; i < 100; i++ {
		m.get(0, func() int { computed++; return 0 })
		m.get(i, func() int { return i })
	}
	if held := len(m.newer) + len(m.older); computed != 1 || held > 8 {
		t.Errorf("computed %d times, holds %d, want once, and at most 8", computed, held)
	}
}

func BenchmarkPages(b *testing.B) {
	table := sampleNamed("table")
	table.content.Data = grid(slices.Repeat([]string{"Plac zabaw;1284;185000"}, signage.MaxRows+1)...)
	for name, s := range map[string]sample{"invitation": sampleNamed("invitation"), "longest": longestNotice(), "table": table} {
		for _, typing := range []bool{true, false} {
			b.Run(fmt.Sprint(name, "/typing=", typing), func(b *testing.B) {
				for i := 0; b.Loop(); i++ {
					if typing {
						s.content.Title.UK = fmt.Sprint(i)
					}
					s.slides(tightScreen, signage.Polish)
				}
			})
		}
	}
}

func TestAShortListStaysWithItsLeadIn(t *testing.T) {
	const list = "nie przekracza:\n- 2600 zł dla osoby mieszkającej samotnie,\n- 2100 zł na osobę w rodzinie."
	const other = "Skierowania wydaje pracownik socjalny w godzinach pracy ośrodka.\n"
	for before := 2; before < 7; before++ {
		text := strings.Repeat(other, before) + "Dochód " + list + "\n" + strings.Repeat(other, before)
		s := sample{content: signage.Content{Kind: signage.Notice, Title: signage.Text{PL: "Paczki"}, Text: signage.Text{PL: text}}}
		for _, p := range slices.Concat(pagesOf(s, tightScreen), pagesOf(s, corpusScreens()["near-landscape"])) {
			if strings.Contains(p.text(), "2600") && !strings.Contains(p.text(), list) {
				t.Errorf("after %d sentences a page has %q, want the whole list", before, p.text())
			}
		}
	}
}
