package view_test

import (
	"image"
	"maps"
	"slices"
	"testing"
	"time"

	"okienko/apps/admin/flow"
	"okienko/apps/admin/flow/content"
	"okienko/apps/admin/flow/content/contenttest"
	"okienko/examples/lesznowola/screens"
	"okienko/internal/signage/media"
	"okienko/internal/signage/slide"
	"okienko/internal/text/i18n"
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
	w.SignIn(contenttest.Editor)
	scene("empty")
	w.Press("other_kind")
	scene("kinds")
	w.Pick("kinds", "notice")
	w.Type("title", "Koncert kolęd", "text", "Śpiewa chór gminny.\nWstęp wolny.", "at", "19.12 18:00", "place", "Sala widowiskowa", "link", "gok.example/koncert")
	w.Press("choose_file")
	scene("files")
	w.Pick("files", "koncert.jpg")
	drawPreview(t, w)
	scene("notice")
	w.Press("part_languages")
	w.Type("title:en", "Carol concert")
	scene("languages")
	w.Press("part_where")
	scene("where")
	w.Press("part_when")
	w.Choose("days", "tylko dni")
	scene("days")
	w.Press("done")
	w.Type("parts", "8-20", "except", "pojutrze?")
	w.Tell(page.Left{ID: "except"})
	scene("when")
	w.Type("except", "")
	w.Press("part_more")
	scene("more")
	w.Press("publish")
	w.Tell(content.Dropped{Paths: []string{"Zapisy na zajęcia.csv", "list.odt"}})
	scene("table")
	w.Pick("rows", "Chór")
	scene("row")
	w.Press("done", "part_when")
	w.Type("parts", "16-22")
	w.Press("publish", "other_kind")
	w.Pick("more_kinds", "map")
	w.Tell(content.Dropped{Paths: []string{"Parter.jpg"}})
	w.Press("add_marks")
	w.Type("label", "Szatnia")
	scene("mark")
	w.Press("done", "back")
	w.SignIn(contenttest.Author)
	w.Press("new")
	w.Type("title", "Warsztaty ceramiczne", "text", "Dla dzieci od siedmiu lat.")
	w.Press("submit")
	w.SignIn(contenttest.Editor)
	scene("list")
	w.Pick("items", "Warsztaty")
	scene("approve")
	w.Press("why")
	scene("why")
	w.Press("back", "back", "calendar")
	scene("calendar")
	w.Press("back")
	w.SignIn("zofia")
	scene("manager")
	rareContentScenes(t, all)
	return all
}

// rareContentScenes adds the pages of the other kinds, of corrections and of mishaps.
func rareContentScenes(t *testing.T, all map[string]flow.Model) {
	w := contenttest.Open(t, true)
	scene := func(name string) { all[name] = w.Model }
	drop := func(paths ...string) { w.Tell(content.Dropped{Paths: paths}) }
	w.SignIn(contenttest.Editor)
	for _, k := range []struct{ list, kind, add string }{
		{"kinds", "events", "add_events"}, {"more_kinds", "contacts", "add_contacts"}, {"more_kinds", "news", "add_news"},
		{"more_kinds", "warnings", "add_warnings"}, {"more_kinds", "weather", ""}, {"more_kinds", "air", ""},
	} {
		w.Press("other_kind")
		w.Pick(k.list, k.kind)
		if k.add != "" {
			w.Press(k.add)
		}
		scene(k.kind)
		for w.Offers("back") {
			w.Press("back")
		}
	}
	drop("Wyniki.xlsx")
	w.Choose("shown_columns", "G")
	scene("columns")
	w.Press("done", "publish")
	drop("Rysunki.jpg", "b.jpg", "c.jpg")
	w.Type("consent", "Segregator 4", "consent_until", "30.06")
	scene("gallery")
	w.Press("choose_file")
	w.Pick("files", "koncert.jpg")
	scene("pictures")
	w.Press("back")
	w.Pick("media", "0")
	scene("caption")
	w.Press("done", "publish")
	w.Lost = w.Item("Rysunki").Live.Content.Files()
	w.Wait(time.Second)
	w.Pick("items", "Rysunki")
	scene("lost")
	w.Press("consent_withdrawn")
	w.Pick("works", "1")
	scene("erase")
	w.Press("back", "back", "new")
	w.Type("title", "Koncert", "text", "Śpiewa chór gminny. Wstęp wolny, zapraszamy całe rodziny.", "at", "19.12 18:00")
	w.Press("publish")
	w.Pick("items", "Koncert")
	w.Press("edit")
	w.Type("place", "Sala")
	theirs := *w.Item("Koncert").Live
	theirs.Content.Text.PL, theirs.Content.At = "Wstęp wolny.", theirs.Content.At.Add(time.Hour)
	w.Give(signage.SaveItem{Ref: w.Item("Koncert").Ref(), Post: theirs, Phase: signage.Submitted})
	scene("conflict")
	w.Press("see_theirs")
	scene("correction")
	w.Press("return")
	scene("return")
	w.Type("note", "Koncert zaczyna się o 18.")
	w.Press("return")
	scene("troubles")
}

// drawPreview replaces the blank preview by the real slide, for the handbook. Its
// picture is that of the example office's concert.
func drawPreview(t *testing.T, w *contenttest.Window) {
	var files [][]byte
	items, _ := screens.Week{Put: func(file []byte) (signage.File, error) {
		files = append(files, file)
		return signage.File{Size: int64(len(files) - 1)}, nil
	}}.Items()
	concert := items[slices.IndexFunc(items, func(i signage.SaveItem) bool { return i.Item == "concert" })].Post.Content.Media
	d := w.Draws[len(w.Draws)-1]
	s := *d.Slide
	s.Content.Media = concert
	picture, err := slide.Draw(s, slide.Look{
		Plan: &w.State.Queue.Plan, Screen: d.Screen, Zone: contenttest.Zone, Now: w.Now,
		Picture: func(f signage.File) (image.Image, error) { return media.DecodePicture(files[f.Size]) },
	})
	if err != nil {
		t.Fatal(err)
	}
	w.Tell(content.Drawn{Tag: d.Tag + 1, Image: picture})
}

// contentGoldens are the scenes whose layout is kept. The others only have to fit.
var contentGoldens = []string{"list", "notice", "when", "mark", "approve", "calendar", "erase"}

func TestContentPages(t *testing.T) {
	scenes := contentScenes(t)
	w := pagetest.Open(t, widgets.Day, 900, 720) // the narrowest
	for _, name := range slices.Sorted(maps.Keys(scenes)) {
		for _, lang := range pagetest.Languages {
			p := inLanguage(scenes[name], lang).Page()
			w.Check(t, name+" "+lang, p)
			for _, b := range p.Blocks() {
				if label := i18n.Say(lang, b.Text); (b.Kind == page.Field || b.Kind == page.Opener) && !w.Reads(label) {
					t.Errorf("%s %s: the label %q is cut", name, lang, label)
				}
			}
		}
	}
	for _, name := range contentGoldens {
		w = pagetest.Open(t, widgets.Day, 1100, 720)
		w.Show(scenes[name].Page())
		golden.Screen(t, "content-"+name+"-pl", w.Canvas, w.Picture)
	}
	w = pagetest.Open(t, widgets.Day, 1100, 720)
	w.Show(inLanguage(scenes["notice"], "en").Page())
	golden.Screen(t, "content-notice-en", w.Canvas, w.Picture) // for the handbook
	w = pagetest.Open(t, widgets.Contrast, 1100, 720)
	m, _ := flow.Update(scenes["calendar"], page.Pressed{ID: page.ContrastID})
	w.Show(m.Page())
	golden.Screen(t, "content-calendar-contrast", w.Canvas, w.Picture)
}

// A manager has every tab, and they fit the narrowest window.
func TestAllTabsFit(t *testing.T) {
	office := contenttest.Open(t, false)
	w := pagetest.Open(t, widgets.Day, 900, 720)
	office.Press("tab_content")
	for _, lang := range pagetest.Languages {
		w.CheckPlaces(t, lang, inLanguage(office.Model, lang).Page())
	}
}
