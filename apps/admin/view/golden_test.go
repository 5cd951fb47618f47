package view_test

import (
	"maps"
	"slices"
	"strings"
	"sync"
	"testing"

	"fyne.io/fyne/v2"

	"okienko/apps/admin/flow"
	"okienko/internal/text/i18n"
	"okienko/internal/ui/a11y/a11ytest"
	"okienko/internal/ui/page"
	"okienko/internal/window/pagetest"
	"okienko/test/kit/golden"
	"okienko/test/kit/suite"
	"okienko/widgets"
)

// inLanguage presses the language button until the window is in lang.
func inLanguage(m flow.Model, lang string) flow.Model {
	for m.Page().Lang != lang {
		m, _ = flow.Update(m, page.Pressed{ID: page.LanguageID})
	}
	return m
}

// allScenes are played once: a model is a value, and no test changes the map.
var allScenes = sync.OnceValue(func() map[string]flow.Model {
	all := scenes()
	maps.Copy(all, setupScenes())
	maps.Copy(all, simulationScenes())
	maps.Copy(all, nowScenes())
	maps.Copy(all, usualScenes())
	maps.Copy(all, stopScenes())
	maps.Copy(all, adviceScenes())
	maps.Copy(all, backupScenes())
	maps.Copy(all, figureScenes())
	maps.Copy(all, weekScenes())
	maps.Copy(all, staffScenes())
	maps.Copy(all, firstPINScenes())
	maps.Copy(all, skippedScenes())
	maps.Copy(all, careScenes())
	maps.Copy(all, computerCheckScenes())
	maps.Copy(all, onlineScenes())
	maps.Copy(all, replaceScenes())
	maps.Copy(all, keyScenes())
	maps.Copy(all, communeScenes())
	maps.Copy(all, attentionScenes())
	maps.Copy(all, restoredScenes())
	maps.Copy(all, placeScenes())
	maps.Copy(all, appointmentScenes())
	maps.Copy(all, diaryScenes())
	maps.Copy(all, languageScenes())
	maps.Copy(all, dayScenes())
	return all
})

func TestPictures(t *testing.T) {
	for name, m := range allScenes() {
		t.Run(name, func(t *testing.T) {
			w := pagetest.Open(t, widgets.Day, 1366, 768)
			for _, lang := range pagetest.Languages {
				if lang == "pl" || suite.OneIn(10, name, lang) {
					w.CheckGolden(t, name+"-"+lang, inLanguage(m, lang).Page())
				}
			}
		})
	}
}

// These have a test of their own because each change of palette empties the toolkit's caches.
func TestPicturesInContrast(t *testing.T) {
	for name, m := range allScenes() {
		if !golden.HasText(name+"-contrast") && !suite.OneIn(10, name) {
			continue
		}
		t.Run(name, func(t *testing.T) {
			w := pagetest.Open(t, widgets.Contrast, 1366, 768)
			m, _ = flow.Update(m, page.Pressed{ID: page.ContrastID})
			w.CheckGolden(t, name+"-contrast", m.Page())
		})
	}
}

func TestSidebar(t *testing.T) {
	m := allScenes()["machines"]
	w := pagetest.Open(t, widgets.Day, 1366, 768)
	for _, lang := range pagetest.Languages {
		w.CheckSidebarGolden(t, "sidebar-"+lang, inLanguage(m, lang).Page())
	}
	m, _ = flow.Update(m, page.Pressed{ID: page.ContrastID})
	pagetest.Open(t, widgets.Contrast, 1366, 768).CheckSidebarGolden(t, "sidebar-contrast", m.Page())
}

// The reveal button appears on PIN fields only, not on the name field before sign-in or on any
// field after it.
func TestOnlyPINFieldsHaveARevealButton(t *testing.T) {
	all := allScenes()
	w := pagetest.Open(t, widgets.Day, 1366, 768)
	for _, name := range []string{"door-names", "door-pin", "trace", "door-locked"} {
		w.CheckGolden(t, name+"-pl", all[name].Page())
	}
}

// The overview needs no scrolling at the default window size or on the most common screen, even
// with a status line about an action, lost contact or a disabled button.
func TestNineDepartmentsFitOnOneScreen(t *testing.T) {
	scenes := allScenes()
	for _, scene := range []string{"now", "now-done", "now-silent", "now-grey"} {
		for _, size := range []fyne.Size{{Width: 1100, Height: 720}, {Width: 1366, Height: 768}} {
			for _, lang := range pagetest.Languages {
				m := inLanguage(scenes[scene], lang)
				nineInSight(t, pagetest.Open(t, widgets.Day, size.Width, size.Height), m, scene+"-wide-"+lang+"-day")
				m, _ = flow.Update(m, page.Pressed{ID: page.ContrastID})
				nineInSight(t, pagetest.Open(t, widgets.Contrast, size.Width, size.Height), m, scene+"-wide-"+lang+"-contrast")
			}
		}
	}
}

// widePictures names the scenes of the wide window.
var widePictures = []string{"now-wide-pl-day", "now-wide-pl-contrast", "now-wide-en-day", "now-wide-uk-day"}

func nineInSight(t *testing.T, w *pagetest.Window, m flow.Model, name string) {
	t.Helper()
	p := m.Page()
	w.Check(t, name, p)
	b, _ := p.Block("departments")
	if len(b.Rows) != 9 {
		t.Fatalf("%d departments", len(b.Rows))
	}
	var texts []string
	for _, d := range b.Rows {
		texts = append(texts, i18n.Localize(p.Lang, d.Cells[2].Text), i18n.Localize(p.Lang, d.Text))
	}
	if missing := w.Missing(texts...); len(missing) > 0 {
		t.Errorf("%s, %v: not in sight: %q", name, w.Canvas.Size(), missing)
	}
	if w.Canvas.Size().Width > 1100 && slices.Contains(widePictures, name) {
		w.CheckGolden(t, name, p)
	}
}

// Every page fits the minimum window size.
func TestPagesFit(t *testing.T) {
	for name, m := range allScenes() {
		if !suite.OneIn(10, name) {
			continue
		}
		t.Run(name, func(t *testing.T) {
			for _, size := range []fyne.Size{{Width: 1920, Height: 1080}, {Width: 1000, Height: 680}} {
				w := pagetest.Open(t, widgets.Day, size.Width, size.Height)
				check := w.Check
				if strings.HasPrefix(name, "setup-") && size.Width < 1100 {
					check = w.CheckLayout // a name cut in a list is shown in full in the form
				}
				for _, lang := range pagetest.Languages {
					check(t, name+" "+lang, inLanguage(m, lang).Page())
				}
			}
		})
	}
}

// On a small screen at 200%, everything can be reached by scrolling and the focused item scrolls
// into view.
func TestPagesAtTwiceTheSize(t *testing.T) {
	scenes := setupScenes()
	maps.Copy(scenes, nowScenes())
	maps.Copy(scenes, backupScenes())
	for name, m := range scenes {
		if !suite.OneIn(10, name) {
			continue
		}
		w := pagetest.Open(t, widgets.Day, 960, 500)
		w.Canvas.SetScale(2)
		for _, lang := range pagetest.Languages {
			w.CheckLayout(t, name+" "+lang, inLanguage(m, lang).Page())
		}
	}
}

func TestANewPINIsShownButNotHeard(t *testing.T) {
	const pin = "830194"
	w := pagetest.Open(t, widgets.Day, 1366, 768)
	for _, name := range []string{"staff-copy", "staff-given", "first-pin-given", "kiosk-pin"} {
		w.Show(allScenes()[name].Page())
		if !w.ShowsText(pin) && !w.ShowsText(pin+".") {
			t.Errorf("%s does not show %s", name, pin)
		}
		a11ytest.Check(t, w.Tree(), pin)
	}
}

func TestAKeyThatChangesThePictureIsHeard(t *testing.T) {
	pages := map[string]page.Page{}
	for name, m := range allScenes() {
		pages[name] = m.Page()
	}
	pagetest.CheckKeysAreHeard(t, pages)
}
