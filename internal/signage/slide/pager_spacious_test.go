package slide

import (
	"image"
	"maps"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"okienko/office/signage"
)

const windBulletin = `OSTRZEŻENIE METEOROLOGICZNE Nr 87
Zjawisko/Stopień zagrożenia: Silny wiatr/2
Obszar: województwo mazowieckie, powiat piaseczyński
Ważność: od godz. 15:00 dnia 14.12.2026 do godz. 06:00 dnia 15.12.2026
Prawdopodobieństwo: 85%
Przebieg: Spodziewany jest silny wiatr o średniej prędkości od 40 km/h do 50 km/h, w porywach do 100 km/h, z zachodu.
Uwagi: Brak.
Godzina i data wydania: godz. 08:54 dnia 14.12.2026

Prosimy zabezpieczyć przedmioty na balkonach i nie parkować pod drzewami.
W razie zagrożenia dzwoń pod 112.`

func longWarning() sample {
	w := storm
	w.Text = polish(windBulletin)
	return sample{name: "warning", unit: "blue", content: signage.Content{Kind: signage.Warnings, Data: signage.Data{Warnings: []signage.Warning{w}}}}
}

// ordinaryPosts are as long as what editors usually paste.
func ordinaryPosts() []sample {
	notice := func(title, text string) signage.Content {
		return signage.Content{Kind: signage.Notice, Title: polish(title), Text: polish(text)}
	}
	concert := notice("ZIMA Z PIOSENKĄ", `Kochani, mamy dla Was coś wyjątkowego!
Już w sobotę 19 grudnia o godz. 18.00 na naszej scenie zagra Kwartet Spod Lipy
Usłyszycie przeboje lat 60. i 70. w zupełnie nowych aranżacjach.

sala widowiskowa GOK, ul. Przykładowa 5
bilety: 30 zł / 20 zł (seniorzy), w sekretariacie od 5.12

Liczba miejsc ograniczona!!! Udostępniajcie`)
	concert.At, concert.Link = at(19, 18, 0), "https://gok.example"

	evening := notice("Spotkanie autorskie z Heleną Przykładną", `Gminna Biblioteka Publiczna oraz Dyskusyjny Klub Książki serdecznie zapraszają na spotkanie z autorką powieści „Dom za groblą”.

Spotkanie odbędzie się 22 grudnia (wtorek) o godz. 17:30 w czytelni.
Po rozmowie będzie można kupić książkę i zdobyć autograf.

Wstęp wolny, prosimy o zapisy do 20.12 pod nr tel. 22 000 00 01.`)
	evening.At = at(22, 17, 30)

	parcels := notice("Wydawane będą skierowania do odbioru paczek żywnościowych", `KOMUNIKAT
Gminny Ośrodek Pomocy Społecznej informuje, że od dnia 15.12.2026 r. wydawane będą skierowania do odbioru paczek żywnościowych.
Z pomocy mogą skorzystać osoby i rodziny w trudnej sytuacji życiowej, spełniające przesłanki z art. 7 ustawy o pomocy społecznej, których dochód netto nie przekracza:
2676,50 zł dla osoby samotnie gospodarującej,
2180,95 zł dla osoby w rodzinie.
Skierowania wydają pracownicy socjalni w pokoju nr 4, w godzinach od 8.00 do 10.00.`)
	parcels.At, parcels.Until = at(15, 0, 0), at(24, 0, 0)

	results := notice("Ależ to były emocje!", `W sobotę o Puchar Wójta walczyło 6 drużyn.
Klasyfikacja końcowa:
1. Leśne Żubry – 14 pkt
2. Blok Sąsiedzki – 12 pkt
3. Oldboje z Polnej – 9 pkt
4. Siatka i Spółka – 6 pkt
5. Nocna Zmiana – 3 pkt
6. Debiutanci – 1 pkt
Mecz na szczycie: 2:1 (25:21, 19:25, 15:12).
Gratulujemy i do zobaczenia za rok!`)

	water := notice("WODA NIEZDATNA DO SPOŻYCIA", `PILNE!!!
Państwowy Powiatowy Inspektor Sanitarny informuje, że w próbkach z wodociągu „Zachód” (miejscowości: Przykładowo, Wólka Przykładowa) wykryto bakterie E. coli.
Woda nadaje się tylko do spłukiwania toalet. Beczkowóz stoi przy remizie.`)

	cuts := notice("Przerwy w dostawie wody", `Zakład Wodociągów informuje, że w związku z pracami na sieci nastąpią przerwy w dostawie wody:
17 grudnia (czwartek) w godz. 8.00-14.00
- ul. Brzozowa nr 1-27 (nieparzyste), ul. Krótka, ul. Polna 2, 4, 4A, 10-18
18 grudnia (piątek) w godz. 9.00-12.00
- ul. Leśna, ul. Szkolna
Po przerwie woda może być mętna. Za utrudnienia przepraszamy.`)
	cuts.Kind, cuts.Topic, cuts.Style = signage.Outage, signage.Water, signage.Light

	return []sample{
		{name: "concert", unit: "purple", content: concert},
		{name: "evening", unit: "brown", content: evening},
		{name: "parcels", unit: "teal", content: parcels},
		{name: "results", unit: "green", content: results},
		{name: "water", unit: "blue", content: water},
		{name: "cuts", unit: "blue", content: cuts},
		longWarning(),
	}
}

// everyShape has the usual screens, and smaller ones that are read from near by and from afar.
func everyShape() map[string]signage.Screen {
	all := corpusScreens()
	maps.Copy(all, usual)
	return all
}

// TestPostSheets draws every page of the ordinary posts. -run chooses among the screens.
func TestPostSheets(t *testing.T) {
	if *gallery == "" {
		t.Skip("it only draws pictures, for -gallery")
	}
	for name, on := range everyShape() {
		t.Run(name, func(t *testing.T) {
			var all []*image.RGBA
			for _, s := range ordinaryPosts() {
				for _, slide := range s.slides(on, signage.Polish) {
					all = append(all, mustDraw(t, slide, lookAt(on)))
				}
			}
			seen := on.Panel
			seen.Distance = 5 * seen.Diagonal
			save(t, filepath.Join(*gallery, "posts-"+name+".png"), sheet(all, seen))
		})
	}
}

func TestAnOrdinaryPostKeepsItsHeadlineAndItsDate(t *testing.T) {
	for name, on := range everyShape() {
		for _, s := range ordinaryPosts() {
			pages := pagesOf(s, on)
			if got := pages[0].titleSize() / pages[0].usualSize; got < 1.4 {
				t.Errorf("%s, %s: the headline is %.2f times the usual text, want at least 1.4", name, s.name, got)
			}
			for _, p := range pages {
				if hasBlock := p.dateBlock != noDateBlock; hasBlock != (s.content.At != 0) {
					t.Errorf("%s, %s, page %d: has a block for the date: %t", name, s.name, p.Page, hasBlock)
				}
				if wrong := disorder(p) + tooSmall(p); wrong != "" {
					t.Errorf("%s, %s, page %d: %s", name, s.name, p.Page, wrong)
				}
			}
		}
	}
}

func TestOnlyTheBodyTurnsThePage(t *testing.T) {
	for _, s := range ordinaryPosts() {
		pages := pagesOf(s, landscape)
		for _, p := range pages {
			if got, want := p.titleSize(), pages[0].titleSize(); got != want {
				t.Errorf("%s: the headline has %.0f pixels on page %d, want %.0f as on the first", s.name, got, p.Page, want)
			}
		}
	}
}

func TestALongWarningTurnsThePageAndLosesNoWord(t *testing.T) {
	const remark = "Urząd gminy dyżuruje przez całą noc."
	for _, source := range []signage.SourceID{"", "imgw"} {
		s := longWarning()
		s.content.Source, s.content.Text = source, polish(remark)
		for name, on := range everyShape() {
			var shown []string
			for _, p := range pagesOf(s, on) {
				text := p.Content.Data.Warnings[0].Text.PL + " " + p.text()
				if !saysAll(p, text) || !saysAll(p, "Silny wiatr") || !saysAll(p, "do 15 grudnia, 6:00") {
					t.Errorf("%s: page %d says %s, want its words, the title and the end", name, p.Page, said(p))
				}
				shown = append(shown, strings.Fields(strings.ReplaceAll(text, "…", ""))...)
			}
			if !slices.Equal(shown, strings.Fields(windBulletin+" "+remark)) {
				t.Errorf("%s: the pages have %q, want every word once", name, shown)
			}
			if problems := Check(s.slides(on, signage.Polish), lookAt(on)); len(problems) > 0 {
				t.Errorf("%s: got the problems %v, want none", name, problems)
			}
		}
	}
}

func TestNoPageEndsWithAColon(t *testing.T) {
	const amounts = "Dochód nie przekracza:\n2600 zł dla osoby mieszkającej samotnie,\n2100 zł na osobę w rodzinie.\n"
	for before := range 9 {
		s := meeting(strings.Repeat(meetingSentence, before) + amounts + strings.Repeat(meetingSentence, 4))
		for name, on := range usual {
			for _, slide := range s.slides(on, signage.Polish) {
				if text := slide.Content.Text.PL; strings.HasSuffix(text, ":") {
					t.Errorf("%s, after %d sentences: page %d is %q", name, before, slide.Page, text)
				}
			}
		}
	}
}

func TestAPictureDoesNotSqueezeTheHeadlineOfALongText(t *testing.T) {
	for sentences := 4; sentences < 9; sentences++ {
		s := meeting(strings.Repeat(meetingSentence, sentences))
		s.content.Media = media("wide")
		for _, p := range pagesOf(s, landscape) {
			if p.text() != "" && p.titleSize() < 1.7*p.usualSize {
				t.Errorf("%d sentences: the headline is %.2f times the usual text, want at least 1.7", sentences, p.titleSize()/p.usualSize)
			}
		}
	}
}
