package slide

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"okienko/internal/sheets/table"
	"okienko/office/signage"
	"okienko/test/kit/suite"
)

const longNote = "Odpady należy wystawić przed posesję do godz. 6.00 w dniu odbioru. Nie odbieramy gruzu, opon, części samochodowych ani odpadów poremontowych.\n" +
	"Reklamacje przyjmuje Referat Gospodarki Odpadami w ciągu dwóch dni roboczych."

// topOf returns where the first line with a text is, or -1.
func topOf(p *page, text string) float64 {
	for _, e := range p.elements {
		if strings.Contains(e.text, text) {
			return e.y
		}
	}
	return -1
}

func yearlyFees(years int) sample {
	rows := []string{"Rok;Opłata*"}
	for n := range years {
		rows = append(rows, fmt.Sprintf("%d;%d", 2001+n, 50+n*n))
	}
	return sample{content: sheetOf(signage.Table, "", signage.Light, "Stawki", rows...)}
}

func TestAShortFootnoteIsBelowEachPageAndALongOneIsShownOnce(t *testing.T) {
	for name, on := range corpusScreens() {
		for _, look := range []signage.Content{{Kind: signage.Table}, {Kind: signage.Chart}, {Kind: signage.Chart, Shape: signage.Line}, {Kind: signage.Chart, Shape: signage.Shares}} {
			if !suite.OneIn(3, name, look.Kind, look.Shape) {
				continue
			}
			s := yearlyFees(14)
			s.content.Kind, s.content.Shape = look.Kind, look.Shape
			for footnote, want := range map[string]int{"Ceny netto.": 0, "* Ceny netto.\n" + longNote + "\n" + longNote: 2} {
				s.content.Footnote = polish(footnote)
				got := 0
				for _, p := range pagesOf(s, on) {
					got += strings.Count(said(p), "Reklamacje")
					if fault := disorder(p) + tooSmall(p); fault != "" || p.Rows() > 0 && topOf(p, "netto") <= topOf(p, "20") {
						t.Errorf("%s, %s %s: page %d says %q %s, want the short note below its figures", name, look.Kind, look.Shape, p.Page, said(p), fault)
					}
				}
				if got != want {
					t.Errorf("%s, %s %s: a word of the long note is shown %d times, want %d", name, look.Kind, look.Shape, got, want)
				}
			}
		}
	}
}

func TestAStarredSentenceIsRepeatedWhole(t *testing.T) {
	const want = "* Bezpłatnie\ndla dzieci.\n** Z kartą"
	if got := starredLines("Zapraszamy\n* Bezpłatnie\ndla dzieci.\nKasa jest obok.\n** Z kartą"); got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestASourcesLinesKeepTheirSideOfTheTable(t *testing.T) {
	chosen := signage.Selection{Lines: signage.Choice{Shown: []string{"Filia", "Uwaga: weź dowód."}}}
	data, err := table.ReadSource([]byte("Filia\nDzień;Od\nWtorek;8:00\nŚroda;9:00\nUwaga: weź dowód.\nUwaga: poufne."), signage.Origin{Selection: &chosen})
	p := pagesOf(sample{content: signage.Content{Kind: signage.Table, Title: polish("Dyżury"), Data: data}}, landscape)[0]
	if order := []float64{0, topOf(p, "Filia"), topOf(p, "Środa"), topOf(p, "dowód")}; !slices.IsSorted(order) || saysAll(p, "poufne") {
		t.Errorf("got %q, %v; want only the chosen lines, one above the rows and one below", said(p), err)
	}
}

func TestATableTakesAPageMoreBeforeItsTitleShrinks(t *testing.T) {
	for rows := 6; rows <= 15; rows++ {
		p := pagesOf(yearlyFees(rows), landscape)[0]
		if got := p.titleSize() / p.minText(); got < 1.28 || p.Pages > 2 || rows <= 10 && p.Pages > 1 {
			t.Errorf("%d rows take %d pages under a title of %.2f times the legible size, want 1.28 and no needless page", rows, p.Pages, got)
		}
	}
}

func TestALongTextAboveATableIsBlamedAndHalvesNoRowInVain(t *testing.T) {
	streets := strings.Repeat("Jarzębinowa, ", 12) + "Zakręt"
	s := sample{content: sheetOf(signage.Table, "", "", "Odbiór odpadów wielkogabarytowych", "Rejon;Ulice;Termin",
		"Mysiadło;"+streets+";6 marca", "Łazy;"+streets[:98]+";13 marca", "Wola;pozostałe;20 marca", "Borek;"+streets+";27 marca", "Kąty;pozostałe;3 kwietnia")}
	s.content.Text = polish("Dotyczy zabudowy jednorodzinnej\n" + longNote)
	if got := Check(s.slides(tightScreen, signage.Polish), lookAt(tightScreen)); len(got) == 0 || got[0].Field != "text" {
		t.Errorf("got %v, want the advice to shorten the text", got)
	}
	if p := pagesOf(s, tightScreen)[0]; strings.Count(said(p), "Mysiadło") != 1 {
		t.Errorf("got %q, want the first row once", said(p))
	}
	s.content.Text, s.content.Footnote = signage.Text{}, s.content.Text
	if got := Check(s.slides(tightScreen, signage.Polish), lookAt(tightScreen)); len(got) > 0 {
		t.Errorf("got %v, want no problem with the same words as a footnote", got)
	}
}
