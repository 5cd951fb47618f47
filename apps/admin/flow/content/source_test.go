package content_test

import (
	"strings"
	"testing"
	"time"

	"okienko/apps/admin/flow/content/contenttest"
	"okienko/internal/ui/page"
	"okienko/office/signage"
)

// withNewsSource returns an editor who has begun a news item and saved its source.
func withNewsSource(t *testing.T) *window {
	w := as(t, contenttest.Editor)
	begin(w, signage.News)
	w.Press("source_add")
	w.Type("address", "www.biblioteka.example")
	w.Press("source_save")
	return w
}

func TestNewsNeedsOnlyTheSitesAddress(t *testing.T) {
	w := withNewsSource(t)
	w.WantText("Pobieramy dane")
	w.ReportSource(signage.Unreadable, nil)
	w.WantText("adres kanału RSS")
	w.ReportSource("", &signage.Data{
		News:  []signage.Story{{Title: "Lato", At: w.Now.Add(-60 * 24 * time.Hour)}},
		Notes: []signage.Note{{Key: "feeds.note_photograph", Pairs: []string{"Title", "Lato"}}},
	})
	w.WantText("zdjęcia do wiadomości „Lato”", "są starsze")
	w.Pick("news_days", "=90")
	w.Press("publish")
	equal(t, "the credit", w.State.Signage.Sources[0].Name, "biblioteka.example")
	equal(t, "shown", w.ShownTitle("foyer"), "Aktualności")
}

func TestTheEditorSaysWhereAFeedIsCut(t *testing.T) {
	w := withNewsSource(t)
	w.ReportSource("", &signage.Data{News: []signage.Story{{Title: "Ferie"}, {Title: "Zima"}, {Title: "Jesień"}, {Title: "Lato"}, {Title: "Wiosna"}}})
	w.WantText("najwyżej 5 najnowszych", "starsze niż „Wiosna”")
}

func TestAPlaceIsNamedOnceAndNamesakesAreAskedAbout(t *testing.T) {
	w := as(t, contenttest.Editor)
	begin(w, signage.Warnings)
	w.Press("source_add")
	w.Type("place", "gmina olsztyn")
	w.Press("source_save")
	equal(t, "sources while there are two Olsztyns", len(w.State.Signage.Sources), 0)
	w.Pick("found", "Olsztyn, powiat")
	w.Pick("service", "Regionalny")
	w.Press("source_save", "publish")
	sourceOf := func(title string) signage.Source {
		s, _ := w.State.Signage.Source(w.Item(title).Live.Content.Source)
		return s
	}
	equal(t, "the county", sourceOf("Ostrzeżenia").Area.Code, "2404")

	begin(w, signage.Weather)
	w.Press("source_add")
	w.Pick("service", "IMGW")
	w.Press("source_save", "publish")
	equal(t, "the station", sourceOf("Pogoda").Area.Code, "Częstochowa")

	w.Edit("Ostrzeżenia")
	w.Press("source_edit")
	w.Type("place", "Sanok")
	w.Press("source_save")
	equal(t, "the address follows the province", strings.Contains(sourceOf("Ostrzeżenia").Address, "/podkarpackie/"), true)
}

func TestAnAuthorIsToldWhoAddsSources(t *testing.T) {
	w := as(t, contenttest.Author)
	begin(w, signage.Air)
	equal(t, "the button", w.HasControl("source_add"), false)
	w.WantText("może dodać redaktor")
}

func TestTheEditorIsToldOfStoriesOfOneDay(t *testing.T) {
	w := withNewsSource(t)
	w.ReportSource("", &signage.Data{News: []signage.Story{{Title: "Dziś nieczynne", At: w.Now}, {Title: "Jutro bal"}}})
	w.WantText("„Dziś nieczynne” widać tylko w dniu", "pominie wiadomość „Jutro bal”")
}

func TestASheetsAdditionsWaitForOneAnswer(t *testing.T) {
	w := as(t, contenttest.Editor)
	shows := func(file, want string, asks bool) {
		t.Helper()
		w.ReportSheet(file)
		w.Advance(time.Second)
		g := w.State.Signage.Sources[0].Data.Table
		equal(t, "shown, and asked", []any{strings.Join(append(g.CaptionLines(), g.Header...), ";"), w.HasControl("table_show_1")}, []any{want, asks})
	}
	begin(w, signage.Table)
	w.Press("source_add")
	w.Type("address", "https://gok.example/wydatki.csv")
	w.Press("source_save")
	shows("Stan na 1 maja\nCel;2026\nDrogi;21\nSzkoły;18", "Cel;2026", true)
	w.Press("table_show_1")
	shows("Stan na 1 lipca\nCel;2026;2027\nDrogi;22;5\nSzkoły;18;4\nWoda;9;3", "Stan na 1 lipca;Cel;2026;2027", false)

	const annotated = "Stan na 2 lipca\nCel;2026;Uwagi\nDrogi;22;spór\nSzkoły;18;aneks\n\nNa razie nie ogłaszać"
	shows(annotated, "Stan na 2 lipca;Cel;2026", true)
	w.WantText("nowa kolumna „Uwagi”", "tekst: „Na razie nie ogłaszać”")
	w.Press("table_hide_2", "table_hide_1")
	shows(annotated, "Stan na 2 lipca;Cel;2026", false)

	w.Press("source_edit")
	w.Pick("table_columns", "Uwagi")
	w.Pick("table_lines", "Stan na")
	w.Press("source_save")
	shows(annotated, "Cel;2026;Uwagi", false)

	w.Type("title", "Wydatki")
	w.Press("publish") // the list asks too, under the item's preview
	const extended = annotated + "\nKwoty są zaokrąglone"
	shows(extended, "Cel;2026;Uwagi", true)
	w.Press("table_show_1")
	w.WantText("Źródło zapisane", "Wszystkie (1)")
	shows(extended, "Kwoty są zaokrąglone;Cel;2026;Uwagi", false)
}

func TestADoubleClickShowsOnlyOneLineOfASheet(t *testing.T) {
	const sheet = "Stan na 1 maja\nCel;2026\nDrogi;21\nSzkoły;18\n\nNa razie nie ogłaszać"
	w, click := as(t, contenttest.Editor), page.Pressed{ID: "table_show_1"}
	shown := func() int { return len(w.State.Signage.Sources[0].Selected().Lines.Shown) }
	begin(w, signage.Table)
	w.Press("source_add")
	w.Type("address", "https://gok.example/wydatki.csv")
	w.Press("source_save")
	w.ReportSheet(sheet)
	w.Advance(time.Second)
	w.Send(click)
	w.Send(click)
	equal(t, "lines, if the sheet is slower than the second click", shown(), 1)
	w.ReportSheet(sheet)
	w.Send(click)
	equal(t, "lines, if it is quicker", shown(), 1)
	w.Advance(time.Second)
	w.Send(click)
	equal(t, "lines after a further answer", shown(), 2)
}

func TestATableBeginsWithItsSourcesQuestionAndWaitsForTheAnswer(t *testing.T) {
	const sheet = "Wie\x9c;Ile\nWola;1\nLipowo;2"
	w := as(t, contenttest.Editor)
	begin(w, signage.Table)
	w.Press("source_add")
	w.Type("address", "gmina.example/wsie.csv")
	w.Press("source_save")
	w.ReportSheet(sheet)
	aboveCells, _, _ := strings.Cut(w.Text(), "Nagłówki, a pod nimi")
	equal(t, "asked above the cells", strings.Contains(aboveCells, "jak zakodowano"), true)

	w.Type("title", "Wsie")
	w.Press("publish")
	w.WantText("Tabela jest jeszcze pusta")
	equal(t, "items before the answer", len(w.State.Signage.Items), 0)

	w.Press("encoding_yes")
	w.ReportSheet(sheet)
	w.Press("publish")
	equal(t, "shown", w.ShownTitle("foyer"), "Wsie")
}
