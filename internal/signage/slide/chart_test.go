package slide

import (
	"math"
	"slices"
	"strconv"
	"strings"
	"testing"

	"okienko/office/signage"
)

// shownBy returns the text of all pages of an item.
func shownBy(s sample, on signage.Screen) (text string) {
	for _, p := range pagesOf(s, on) {
		text += said(p) + " "
	}
	return text
}

func TestWhatTheCorpusSaysOnEveryScreen(t *testing.T) {
	for name, c := range map[string]struct{ says, not string }{
		"progress":       {"214 z 297 mln zł 72%|Oświata i wychowanie 112 z 148 mln zł 76%|988 z 950 tys. zł 104%", "801"},
		"progress-short": {"81% Dochody 231 z 284 mln zł", "tys."},
		"progress-one":   {"99,6% Tysiąc lip na stulecie 996 z 1000", "100%"},
		"shares-total":   {"200 mln zł Ogółem|52% Udział w PIT|6% Dotacje", "rolny"},
		"shares-budget":  {"297 mln zł Razem|50% Oświata", "% Razem"},
		"bars-millions":  {"22,7 mln zł Razem|Żłobek 5,3 mln zł|Skatepark 780 tys. zł", "tys. zł Razem"},
		"bars-villages":  {"Nowa Iwiczna 5412|Janczewice 430", "Lp."},
		"bars-balance":   {"2023 −12,4 mln zł|2026 –", "(mln zł)"},
		"line-residents": {"37 100", "*"},
		"league":         {"Pkt 1 Iskra Nowa Wola|25 2 UKS Iwiczna", "M P "},
		"league-long":    {"Punkty 1 MUKS|22 5 UKS Lesznowola", "Zespół Punkty Mecze"},
		"events-long": {
			"Jutro, 8:00–14:00|Czwartek, 10:00 Sala|Sobota, 19:00 – niedziela, 8:00|Od 21 grudnia, 10:00 do 23 grudnia, 18:00|19 grudnia 2027, 19:00–24:00", ", 0:00",
		},
	} {
		for screen, on := range corpusScreens() {
			got := strings.ReplaceAll(shownBy(corpusItem(name), on), " ·", "")
			for want := range strings.SplitSeq(c.says, "|") {
				if !strings.Contains(got, want) || strings.Contains(got, c.not) {
					t.Errorf("%s on %s says %q; want %q and not %q", name, screen, got, want, c.not)
				}
			}
		}
	}
}

func TestChartsOfOddTablesAreTrue(t *testing.T) {
	for _, c := range []struct {
		shape      signage.Shape
		rows, says string
	}{
		{signage.Shares, "Dział;Kwota|Ogółem;1000|Szkoły;400|Drogi;100", "40% Szkoły 400 10% Drogi 100 50% Pozostałe 500"},
		{signage.Shares, "Ocena;Udział|Dobra;60%|Zła;15%", "60% Dobra 15% Zła 25% Pozostałe"},
		{signage.Shares, "Wieś;Frekwencja|Łazy;70%|Mroków;65%", "Łazy 70% Mroków 65%"},
		{signage.Shares, "Rok;Szkoły;Drogi|2027;500;321", "321"},
		{signage.Shares, "Wieś;Saldo|Łazy;-5|Mroków;20", "Łazy −5 Mroków 20"},
		{signage.Shares, "Wieś;Cel;Kwota|Łazy;Plac;10|Łazy;Droga;28|Mroków;Plac;12", "56% Łazy · Droga 28 24% Mroków 12"},
		{signage.Shares, "Cel;Kwota|Łazy;|Plac;30|Mroków;|Plac;10", "75% Plac · Łazy 30 25% Plac · Mroków 10"},
		{signage.Bars, "Wieś;Cel;Kwota|Łazy;Plac;60|Łazy;Wiata;|Mroków;Droga;40", "Łazy 60 Mroków 40"},
		{signage.Bars, "Wieś;Kwota;|Łazy;60;north|Wola;40;south", "Łazy 60 Wola 40"},
		{signage.Bars, "Nr okręgu;Komisje|1;823|2;574", "Komisje · Nr okręgu 1 823"},
		{signage.Bars, "Sprawa;Opłata|Odpis;22 zł|Kopia;17,5", "Odpis 22 zł Kopia 17,50 zł"},
		{signage.Bars, "Cel;Koszt|Most;999 700 zł|Hala;2 000 000 000 zł", "Most 1 mln zł Hala 2 mld zł"},
		{signage.Progress, "Cel;Plan;Wykonanie|Most;2 000 000 zł;500 zł|Hala;3 000 000 zł;850 000 zł", "<1% Most 500 zł z 2 mln zł 28% Hala 850 tys. z 3 mln zł"},
		{signage.Progress, "Cel;Plan dochodów;Plan wydatków;Wykonanie dochodów;Wykonanie wydatków|Most;100;900;80;500", "Wykonanie dochodów 80% Most 80 z 100"},
		{signage.Progress, "Cel;Plan;Wykonanie|Most;0;5|Hala;10;|Park;8;0", "Most 5 z 0 Hala – z 10 Park 0 z 8 · 0%"},
	} {
		s := sample{content: sheetOf(signage.Chart, c.shape, "", "Dane", strings.Split(c.rows, "|")...)}
		if got := shownBy(s, landscape); !strings.Contains(got, c.says) {
			t.Errorf("%s: %q, want %q", c.rows, got, c.says)
		}
	}
}

func TestABudgetIsTrueOnEveryPageOfEveryScreen(t *testing.T) {
	rows := []string{"Pozycja;Plan;Wykonanie;Uwagi", "Dochody;29905;22455;", "bieżące;27640;21390;szacunek", "majątkowe;2265;1065;",
		"Wydatki;30017;20033;", "bieżące;22777;16846;", "majątkowe;7240;3187;", "Wynik;-112;2422;"}
	for name, on := range corpusScreens() {
		s := sample{content: sheetOf(signage.Chart, signage.Progress, "", "Budżet gminy po trzech kwartałach 2026 roku", rows...), credit: signage.Credit{Name: "Skarbnik"}}
		for _, p := range pagesOf(s, on) {
			for figures, needs := range map[string]string{"3 187 z": "Wydatki", "1 065 z": "Dochody", "Wynik": "Plan: −112 · Wykonanie: 2422"} {
				if strings.Contains(said(p), figures) && !saysAll(p, needs) || disorder(p) != "" {
					t.Errorf("page %d on %s says %q; want %q too. %s", p.Page, name, said(p), needs, disorder(p))
				}
			}
		}
		s.content.Shape = signage.Shares
		if pages := pagesOf(s, on); len(pages) != 2 || !saysAll(pages[0], "92% bieżące") || !saysAll(pages[1], "76% bieżące") {
			t.Errorf("shares on %s say %q, want a page for each side", name, shownBy(s, on))
		}
	}
}

func TestTheTotalOfAnUntypedTableIsNoShare(t *testing.T) {
	s := sample{content: signage.Content{Kind: signage.Chart, Shape: signage.Shares, Data: grid("Dział;Kwota", "Szkoły;7.5", "Drogi;2.5", "Razem;10")}}
	if got := shownBy(s, landscape); !strings.Contains(got, "10 Razem · Kwota 75% Szkoły 7,5 25% Drogi") {
		t.Errorf("got %v, want a total of 10, with shares of 75%% and 25%%", got)
	}
}

func TestAMergedAmountIsOneBarWithBothNames(t *testing.T) {
	c := sheetOf(signage.Chart, signage.Bars, "", "Fundusz", "Cel;Kwota", "Plac;60", "Wiata;60", "Droga;40")
	c.Data.Table.Columns = []signage.Column{{Role: signage.LabelColumn}, {Role: signage.SeriesColumn, Values: []string{"60", "", "40"}}}
	if got := shownBy(sample{content: c}, landscape); !strings.Contains(got, "Plac, Wiata 60 Droga 40") {
		t.Errorf("got %v, want it to contain \"Plac, Wiata 60 Droga 40\"", got)
	}
}

// inAccent returns the bars and rows that are filled with the accent.
func inAccent(p *page) []element {
	return slices.DeleteFunc(slices.Clone(p.elements), func(e element) bool { return e.face.Face != nil || e.colour != p.accent || e.radius == 0 })
}

func TestBarsKeepTheirScaleOverPages(t *testing.T) {
	pages := pagesOf(corpusItem("bars-villages"), corpusScreens()["far-beside"])
	last := inAccent(pages[1])
	if got, want := last[len(last)-1].w/inAccent(pages[0])[0].w, 430.0/5412; math.Abs(got/want-1) > 0.05 {
		t.Errorf("the last bar is %.3f of the first, want %.3f", got, want)
	}
}

func TestTheTownsTeamAndATotalStandOut(t *testing.T) {
	for name, want := range map[string]string{"league": "FC Lesznowola", "league-long": "UKS Lesznowola", "table-subtotals": "Ogółem"} {
		p := pagesOf(corpusItem(name), landscape)[0]
		lit := inAccent(p)
		if len(lit) != 1 || !slices.ContainsFunc(p.elements, func(e element) bool { return e.text == want && e.overlaps(lit[0].rect) }) {
			t.Errorf("%s: %d rows are lit, want only %q", name, len(lit), want)
		}
	}
}

func TestACutTableHasSharesOnlyOfItsTotal(t *testing.T) {
	var villages []string
	for n := range signage.MaxRows - 1 {
		villages = append(villages, "Osada "+strconv.Itoa(n+1)+";10")
	}
	for last, shares := range map[string]bool{"Wola;10": false, "Razem;1000": true} {
		rows := slices.Concat([]string{"Wieś;Kwota"}, villages, []string{last})
		if got := shownBy(sample{content: sheetOf(signage.Chart, signage.Shares, "", "Dane", rows...)}, landscape); strings.Contains(got, "%") != shares {
			t.Errorf("%s: got %s, want percentages: %t", last, got, shares)
		}
	}
}

func TestAChartThatCannotBeReadIsItsTable(t *testing.T) {
	rows := []string{"Bilet;2022;2023;2024;2025;2026", "Normalny;76;102;110;111;117"}
	for name := range strings.FieldsSeq("Ulgowy Dobowy Nocny Szkolny Rodzinny Grupowy") {
		rows = append(rows, name+";b.d.;b.d.;b.d.;b.d.;b.d.")
	}
	slides := sample{content: sheetOf(signage.Chart, signage.Bars, "", "Bilety", rows...)}.slides(landscape, signage.Polish)
	problems := Check(slides, lookAt(landscape))
	if kind := slides[0].Content.Kind; kind != signage.Table || len(problems) != 1 || problems[0].Text.Key != "slide.check.chart" {
		t.Errorf("got a %s with the problems %v, want a legible table, and the editor told why", kind, problems)
	}
}
