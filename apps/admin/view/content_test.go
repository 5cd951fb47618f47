package view_test

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"okienko/apps/admin/flow"
	"okienko/apps/admin/flow/content"
	"okienko/apps/admin/flow/content/contenttest"
	"okienko/apps/admin/flow/section"
	"okienko/apps/admin/preview"
	"okienko/examples/lesznowola/screens"
	"okienko/internal/ui/page"
	"okienko/internal/window/pagetest"
	"okienko/office/signage"
	"okienko/test/kit/golden"
	"okienko/widgets"
)

// contentScenes walks through the tab for content as the culture centre's people would.
func contentScenes(t *testing.T) map[string]flow.Model {
	w, all := contenttest.Open(t, true), map[string]flow.Model{}
	scene := func(name string) { all[name] = w.Model }

	w.Templates = preview.Templates
	w.Restart()
	w.SignIn(contenttest.Editor)
	scene("empty")

	w.Press("new")
	scene("kinds")
	w.Type("title", "Koncert kolęd", "text", "Śpiewa chór gminny.\nWstęp wolny.", "at", "19.12 18:00", "place", "Sala widowiskowa", "link", "gok.example/koncert")
	w.Press("choose_file")
	w.ChooseFile("koncert.jpg")
	all["notice"] = withPreview(t, w, "concert")

	w.Send(page.Chose{ID: "title", Option: 1})
	w.Type("title:en", "Carol concert")
	scene("languages")

	w.Press("part_when")
	w.Pick("days", "tylko dni")
	w.Type("parts", "8-20", "except", "pojutrze?")
	w.Send(page.FocusLost{ID: "except"})
	all["when"] = withPreview(t, w, "concert")

	w.Type("except", "")
	w.Press("part_more")
	scene("more")

	w.Press("publish")
	w.Send(content.FilesDropped{Paths: []string{"Zapisy na zajęcia.csv", "list.odt"}})
	scene("table")
	w.Pick("columns", "")
	scene("row")

	w.Press("done", "part_when")
	w.Type("parts", "16-22")
	w.Press("publish", "new")
	w.Pick("kinds", "map")
	w.Send(content.FilesDropped{Paths: []string{"Parter.jpg"}})
	w.Press("add_marks")
	w.Type("label", "Szatnia")
	all["mark"] = withPreview(t, w, "floor-plan")
	w.Press("done", "back")

	w.SignIn(contenttest.Author)
	w.Press("new")
	w.Type("title", "Warsztaty ceramiczne", "text", "Dla dzieci od siedmiu lat.")
	w.Press("submit")

	w.SignIn(contenttest.Editor)
	w.ReportScreens("foyer", "library", "pool")
	w.Pick("items", "Koncert")
	all["list"] = withPreview(t, w, "concert")
	w.Pick("items", "Warsztaty")
	all["approve"] = withPreview(t, w, "")
	w.Press("why")
	scene("why")

	w.Press("back")
	w.SignIn("zofia")
	scene("manager")

	rareContentScenes(t, all)
	roundScenes(t, all)
	upkeepScenes(t, all)
	sourceScenes(t, all)
	return all
}

// rareContentScenes adds the pages of the other kinds, of corrections and of mishaps.
func rareContentScenes(t *testing.T, all map[string]flow.Model) {
	w := contenttest.Open(t, true)
	scene := func(name string) { all[name] = w.Model }
	drop := func(paths ...string) { w.Send(content.FilesDropped{Paths: paths}) }
	w.SignIn(contenttest.Editor)

	for _, k := range []struct{ kind, add string }{
		{"events", ""}, {"contacts", "add_contacts"}, {"news", "add_news"},
		{"warnings", ""}, {"weather", ""}, {"air", ""},
	} {
		w.Press("new")
		w.Pick("kinds", k.kind)
		if k.add != "" {
			w.Press(k.add)
		}
		scene(k.kind)
		for w.HasControl("back") {
			w.Press("back")
		}
	}

	for _, box := range [][3]string{
		{"events", "event_lines", "• 5.12, godz. 17:00 – Jasełka w wykonaniu przedszkolaków; sala widowiskowa\n• 28.12–3.01 Zimowe półkolonie\n• wkrótce – Kulig\n• 6.01 o 12 Orszak"},
		{"chart", "table_lines", "Szkło 12,5\nPapier 30\nMetale i tworzywa 41,2"},
	} {
		w.Press("new")
		w.Pick("kinds", box[0])
		w.Type("title", "Zima w gminie", box[1], box[2])
		scene(box[1])
		w.Press("discard")
	}

	drop("Wyniki.xlsx")
	w.Pick("shown_columns", "Q")
	scene("columns")
	w.Press("publish")
	drop("Budżet.xlsx")
	scene("budget")
	w.Press("discard")
	drop("Liga.csv")
	scene("league")
	w.Press("discard")

	drop("Liga.csv")
	w.Send(page.Chose{ID: "shape", Option: 2})
	scene("chart-question")
	w.Press("discard")

	drop("Dożynki.mp4", "Dożynki.srt")
	scene("film")
	w.Press("discard")
	drop("Rysunki.jpg", "b.jpg", "c.jpg")
	w.Press("shows_children")
	w.Type("consent", "Segregator 4", "consent_until", "30.06")
	scene("gallery")
	w.Pick("media", "Zdjęcie 1")
	scene("caption")
	w.Press("done", "publish")

	w.LostFiles = w.Item("Rysunki").Live.Content.Files()
	w.Advance(time.Second)
	w.Pick("items", "Rysunki")
	scene("lost")
	w.Press("consent_withdrawn")
	w.Pick("works", "1")
	all["erase"] = withPreview(t, w, "drawings")

	w.Press("back", "new")
	w.Type("title", "Koncert", "text", "Śpiewa chór gminny. Wstęp wolny, zapraszamy całe rodziny.", "at", "19.12 18:00")
	w.Press("publish")
	w.Edit("Koncert")
	w.Type("place", "Sala")

	// Somebody else saves the notice while the editor is changing it.
	theirs := *w.Item("Koncert").Live
	theirs.Content.Text.PL, theirs.Content.At = "Wstęp wolny.", theirs.Content.At.Add(time.Hour)
	w.ApplyCommand(signage.SaveItem{Ref: w.Item("Koncert").Ref(), Edition: theirs, Phase: signage.Submitted})
	scene("conflict")
	w.Press("see_theirs")
	scene("theirs")

	w.Press("back", "discard")
	scene("correction")
	w.Press("return")
	scene("return")
	w.Type("note", "Koncert zaczyna się o 18.")
	w.Press("return")
	scene("troubles")
}

// upkeepScenes adds what keeps screens true: ends, versions, closed days and a dead screen.
func upkeepScenes(t *testing.T, all map[string]flow.Model) {
	w := contenttest.Open(t, true)
	old := signage.Edition{Content: signage.Content{
		Kind: signage.Notice, Title: signage.Text{PL: "Szczepienia", EN: "Vaccinations"},
		Text: signage.Text{PL: "Zapraszamy seniorów.", Easy: "Możesz się zaszczepić. Przyjdź do pokoju 4."},
	}, Audience: signage.Audience{Screens: []signage.ScreenID{"foyer"}}}
	w.ApplyCommand(signage.SaveItem{Ref: signage.Ref{Item: "old"}, Unit: "gok", Edition: old, Phase: signage.Published})
	w.ReportScreens("foyer")
	w.Advance(60 * 24 * time.Hour)

	w.SignIn(contenttest.Editor)
	w.Press("closed_today")
	all["closed"] = withPreview(t, w, "")

	w.Press("publish")
	w.ReportScreens("library")
	w.Pick("items", "old")
	all["overdue"] = w.Model

	w.Press("edit")
	w.Type("text", "𝗡𝗼𝘄𝘆 termin 💉\n✅ seniorzy\n❌ dzieci\nZapisy: https://gok.example/a?fbclid=1", "at", "w każdy wtorek o 17")
	all["as-typed"] = withPreview(t, w, "")

	w.Type("until", "31.03")
	w.ChooseImportance("alone")
	all["alone"] = w.Model
	w.Press("publish")
	all["versions"] = w.Model
}

// endScenes asks until when an item is shown, and later whether it is still true.
func endScenes(t *testing.T) map[string]flow.Model {
	all, w := map[string]flow.Model{}, contenttest.Open(t, true)
	w.EndAnswer = ""
	w.SignIn(contenttest.Editor)
	w.Press("new")
	w.Pick("kinds", "outage")
	w.Type("title", "Woda z wodociągu w Próbnej Górnej i Próbnej Dolnej niezdatna do picia", "at", "od dziś", "text", "Zakaz obowiązuje do odwołania.")
	w.Press("publish")
	all["question"] = withPreview(t, w, "")
	w.Press("end_day")
	w.Advance(48 * time.Hour)
	w.SignIn(contenttest.Editor)
	all["cut-short"] = withPreview(t, w, "")
	w.Press(string(section.Attention))
	all["warnings"] = w.Model
	w.Press(string(section.Content), "keep_for_ever")
	w.Advance(48 * time.Hour)
	w.SignIn(contenttest.Editor)
	all["outage"] = withPreview(t, w, "")
	return all
}

func TestEndPages(t *testing.T) {
	checkScenes(t, "end-", endScenes(t), "question", "cut-short")
}

func TestTheQuestionAboutAnEarlierVersion(t *testing.T) {
	w := contenttest.Open(t, true)
	w.ApplyCommand(signage.SaveItem{Ref: signage.Ref{Item: "a"}, Unit: "gok", Phase: signage.Published, Edition: signage.Edition{
		Content:  signage.Content{Kind: signage.Notice, Title: signage.Text{PL: "Woda z wodociągu w Próbnej Górnej i Próbnej Dolnej niezdatna do picia"}},
		Audience: signage.Audience{Everywhere: true}, ForEver: true,
	}})
	w.SignIn(contenttest.Editor)
	w.Edit("a")
	w.Type("title", "Woda zdatna do picia")
	w.Press("publish_here")
	checkScenes(t, "earlier-", map[string]flow.Model{"question": withPreview(t, w, "")}, "question")
}

// A key that is pressed again chooses no end, and Tab leads to the answers.
func TestTheEndIsChosenByKeys(t *testing.T) {
	o, w := contenttest.Open(t, true), pagetest.Open(t, widgets.Day, 1366, 768)
	o.SignIn(contenttest.Editor)
	o.Send(content.FilesDropped{Paths: []string{"Plakat.jpg"}})
	press := func(keys ...string) {
		for _, key := range keys {
			w.Show(o.Model.Page())
			w.Sent = nil
			w.Press(key)
			o.Send(w.Sent...)
		}
	}
	press("F7", "F7", "Enter", "Enter", "Enter")
	if len(o.State.Signage.Items) > 0 {
		t.Fatal("got a published poster, want the question still open")
	}
	press("Tab", "Tab", "Enter")
	o.Send(content.FilesDropped{Paths: []string{"Ferie.jpg"}})
	press("F7")
	o.Type("until", "15.12")
	press("Enter", "Enter")
	for title, want := range map[string]string{"Plakat": "2026-12-01", "Ferie": "2026-12-16"} {
		if got := o.Item(title).Live.Schedule.Until.Time().In(contenttest.Zone).Format(time.DateOnly); got != want {
			t.Errorf("%s: got an end on %s, want %s", title, got, want)
		}
	}
}

// roundScenes fills the round of screens of three shapes.
func roundScenes(t *testing.T, all map[string]flow.Model) {
	w := contenttest.Open(t, true)
	scene := func(name string) { all[name] = w.Model }
	w.AddScreen("hall", "Poczekalnia", "gok", signage.UsualPanel)
	w.State.Signage.Screens[3].Settings.Layout, w.Templates = signage.Beside, preview.Templates
	w.Restart()
	w.SignIn(contenttest.Editor)

	w.Send(content.FilesDropped{Paths: []string{"Piknik druk v3.jpg"}})
	scene("poster")
	w.Press("publish", "new", "library")
	scene("library")

	w.Press("back")
	w.Type("title", "Obwieszczenie o wyłożeniu projektu planu", "text", strings.Repeat("Uwagi do projektu może wnieść każdy, na piśmie albo przez internet. ", 30))
	scene("long")

	w.Press("publish", "new")
	w.Pick("kinds", "contacts")
	w.Type("title", "Telefony", "contact_lines", "Kasa; bilety; pokój 2; 22 000 00 01\nPracownia ceramiki; 22 000 00 02")
	scene("lines")

	w.Press("publish", "new")
	w.Pick("kinds", "outage")
	w.Send(page.Chose{ID: "topic"})
	w.Type("title", "Brak wody", "at", "4-8 stycznia, godz. 8-15", "streets", "ul. Polna 1–20\nul. Szkolna", "text", "Beczkowóz stanie przy szkole.")
	scene("outage")
	w.Press("preview_width")
	scene("widened")

	w.Press("publish", "round")
	all["round"] = withPreview(t, w, "picnic")
}

// examplePictures returns the pictures of the example office's items, and their files, indexed by Size.
var examplePictures = sync.OnceValues(func() (map[signage.ItemID][]signage.Media, [][]byte) {
	var files [][]byte
	items, _ := screens.Week{Put: func(file []byte) (signage.File, error) {
		files = append(files, file)
		return signage.File{Size: int64(len(files) - 1)}, nil
	}}.Items()
	pictures := map[signage.ItemID][]signage.Media{}
	for _, i := range items {
		pictures[i.Item] = i.Edition.Content.Media
	}
	return pictures, files
})

// withPreview returns the model with a real preview in place of contenttest's black one. The
// picture in it is that of an item of the example office, if one is named.
func withPreview(t *testing.T, w *contenttest.Window, example signage.ItemID) flow.Model {
	pictures, files := examplePictures()
	fetch := func(_ context.Context, f signage.File) ([]byte, error) {
		some := pictures[cmp.Or(example, "concert")]
		return files[some[int(f.Sum[1])%len(some)].File.Size], nil
	}

	m := w.Model
	if len(w.Draws) > 0 {
		drawn := preview.NewRenderer(fetch).Draw(t.Context(), w.Draws[len(w.Draws)-1])
		drawn.Tag++
		m, _ = flow.Update(m, drawn)
	}

	// Report every row's picture as visible, and draw the thumbnails that the flow asks for.
	var all page.PicturesVisible
	for _, b := range m.Page().Blocks() {
		for _, row := range b.Rows {
			all.Pictures = append(all.Pictures, row.Picture)
		}
	}
	m, intents := flow.Update(m, all)
	thumbs := preview.NewThumbRenderer(fetch)
	for _, i := range intents {
		asked, _ := i.(content.DrawThumbs)
		for _, s := range asked.Specs {
			m, _ = flow.Update(m, thumbs.Draw(t.Context(), s))
		}
	}
	return m
}

func TestContentPages(t *testing.T) {
	scenes := contentScenes(t)
	checkScenes(t, "content-", scenes, "list", "notice", "when", "mark", "approve", "erase", "round")

	w := pagetest.Open(t, widgets.Day, 1366, 768)
	w.Show(inLanguage(scenes["notice"], "pl").Page())
	if w.Scrolls() {
		t.Error("got an editor's notice that scrolls at 768 pixels, want all of its form in sight")
	}
}

func TestANarrowListBreaksNoWordOfATitle(t *testing.T) {
	office := contenttest.Open(t, true)
	office.SignIn(contenttest.Author)
	office.Press("new")
	office.Type("title", "Międzypokoleniowe warsztaty", "at", "19.12 16:00-18:00")
	office.Press("submit")
	office.SignIn(contenttest.Editor)
	office.Pick("items", "Międzypokoleniowe")
	p := inLanguage(withPreview(t, office, "concert"), "pl").Page()

	for _, width := range []float32{1100, 1200} {
		w := pagetest.Open(t, widgets.Day, width, 768)
		w.Show(p)
		golden.Drawn(t, fmt.Sprint("content-list-", width), w.Screenshot)

		const middleOfList = 600
		list := golden.LayoutOf(w.Canvas, func(right float32) bool { return right < middleOfList })
		if !strings.Contains(list, `"Międzypokoleniowe`) {
			t.Errorf("at %v pixels the list breaks the title's first word:\n%s", width, list)
		}
	}
}

// checkScenes checks that every scene fits in each language, and can be heard. Only the named ones have golden
// files, which are slow.
func checkScenes(t *testing.T, prefix string, scenes map[string]flow.Model, kept ...string) {
	w := pagetest.Open(t, widgets.Day, 1100, 720)
	pages := map[string]page.Page{}
	for _, name := range slices.Sorted(maps.Keys(scenes)) {
		for _, lang := range pagetest.Languages {
			pages[name] = inLanguage(scenes[name], lang).Page()
			w.Check(t, name+" "+lang, pages[name])
		}
		w.CheckTree(t, name, pages[name])
	}
	pagetest.CheckKeysAreHeard(t, pages)
	for _, name := range kept {
		w = pagetest.Open(t, widgets.Day, 1366, 768)
		for _, lang := range []string{"pl", "en"} {
			w.CheckGolden(t, prefix+name+"-"+lang, inLanguage(scenes[name], lang).Page())
		}
	}
	w = pagetest.Open(t, widgets.Contrast, 1366, 768)
	m, _ := flow.Update(scenes[kept[0]], page.Pressed{ID: page.ContrastID})
	w.CheckGolden(t, prefix+kept[0]+"-contrast", m.Page())
}
