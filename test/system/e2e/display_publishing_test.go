package e2e

import (
	"bytes"
	"context"
	"image"
	"image/png"
	"os"
	"path/filepath"
	"testing"
	"time"

	"okienko/test/kit/lab"
	"okienko/test/kit/label"
)

// writers is the staff of the office: the manager approves what an author submits.
const writers = `
people:
  zofia: {name: Zofia Maj, grants: [{role: manager}]}
  anna: {name: Anna Nowak, grants: [{role: author}]}
`

// managerAndScreen starts the manager's window, with a poster among its downloads, and a display on another computer.
func managerAndScreen(t *testing.T, settings string, width, height int) (manager, foyer *newcomer) {
	t.Helper()
	programs(t)
	l := newLab(t)
	t.Cleanup(func() { readLogs(t, l.Dir) })
	t.Cleanup(l.Close)
	ctx, cancel := context.WithTimeout(t.Context(), 10*time.Minute)
	t.Cleanup(cancel)

	manager = at(t, ctx, l, "admin", "admin", "", 1100, 720)
	office, err := os.ReadFile(officeFile(t))
	must(t, err)
	must(t, os.WriteFile(filepath.Join(filepath.Dir(manager.file), "office.yaml"), append(office, writers...), 0o600))
	downloads := filepath.Join(l.Dir, "home", "Downloads")
	must(t, os.MkdirAll(downloads, 0o700))
	must(t, os.WriteFile(filepath.Join(downloads, "plakat.png"), posterFile(posterGreen), 0o600))

	manager.order("new", "-anyway", "-name", "Sekretariat")
	manager.start()
	manager.putsOffFirstPIN()

	foyer = at(t, ctx, l, "hall", "foyer", settings, width, height)
	manager.invites(foyer, "Foyer")
	foyer.start()
	return manager, foyer
}

func (n *newcomer) publishesPoster(foyer *newcomer) {
	n.t.Helper()
	n.sees(label.Of("editor.do.new"), "ctrl+t")
	n.presses("F2")
	n.sees(label.Of("editor.choose.any"))
	n.types("Koncert")
	n.presses("F11")
	n.choosesFile(filepath.Join(n.lab.Dir, "home", "Downloads", "plakat.png"))
	n.sees(label.Of("editor.crop.fill"))
	n.presses("F7")
	n.sees(label.Of("editor.until_when"))
	n.types("jutro")
	n.presses("F7")
	n.sees(label.Of("editor.done.published"))
	foyer.seesPoster()
	foyer.sees("Koncert")
}

// What is written and raised in the manager's window reaches a display on another computer.
func TestFromTheManagersWindowToAScreen(t *testing.T) {
	t.Parallel()
	withRaceDetector(t)
	manager, foyer := managerAndScreen(t, "hall: {layout: information}\n", 1280, 720)
	manager.publishesPoster(foyer)

	manager.raisesEvacuation()
	foyer.sees(label.Of("slide.alarm"))
	manager.endsAlert()
	foyer.sees(label.In("en", "allclear.title"))

	must(t, os.WriteFile(filepath.Join(manager.lab.Dir, "home", "Downloads", "rysunek.png"), blankPicture(), 0o600))
	manager.hasAGalleryApproved(foyer)
}

func (n *newcomer) raisesEvacuation() {
	n.t.Helper()
	n.sees(label.Of("alert.name.evacuation"), "F1")
	n.points(label.Of("alert.name.evacuation"))
	n.sees(label.Of("alert.field_duration"))
	n.presses("Return")
	n.sees(label.Of("alert.sure"))
	n.presses("F7")
}

// endsAlert ends the alert just raised, once every screen has confirmed it.
func (n *newcomer) endsAlert() {
	n.t.Helper()
	n.sees(label.Of("alert.all_lit"))
	n.presses("F11")
	n.sees(label.Start(2, "allclear.sure"))
	n.presses("F11")
}

// hasAGalleryApproved has an author submit the downloaded pictures. The manager approves them, and
// then corrects the title.
func (n *newcomer) hasAGalleryApproved(foyer *newcomer) {
	n.t.Helper()
	const own = managersPIN
	n.sees(label.Of("editor.fact.changed"), "Escape")
	n.presses("F11")
	n.sees(label.Of("editor.field.at"))

	// The poster is withdrawn, so that the gallery need not wait for its turn. The button has its
	// final place only once the list is back, and its preview has warned that the picture is small.
	n.presses("Escape")
	n.sees(label.Of("editor.fact.changed"))
	n.sees(label.AfterValue(3, "slide.check.picture"))
	n.points(label.Of("editor.do.withdraw"))
	n.sees(label.Of("editor.done.withdraw"))

	given := n.setsFirstPIN()
	n.handsOverTo("Anna", given)
	n.choosesPIN(own)
	n.sees(label.Of("editor.do.new"))
	n.opens(label.Of("editor.kind.gallery"))
	n.sees(label.Of("editor.choose.pictures"))
	n.types("Wystawa rysunkow")
	n.points(label.Of("editor.do.choose_folder"))
	n.choosesFile(filepath.Join(n.lab.Dir, "home", "Downloads"))
	n.sees(label.Of("editor.picture_number", "Number", "2"))
	n.presses("F7")
	n.sees(label.Of("editor.until_when"))
	n.points(label.Start(2, "editor.end.week"))
	n.sees(label.Of("editor.done.submitted"))

	n.handsOverTo("Zofia", own)
	n.sees(label.Of("editor.do.new"), "ctrl+t")
	n.sees("Wystawa")
	n.presses("F7")
	foyer.sees("Wystawa")
	foyer.seesPoster()

	n.opens("Wystawa")
	n.presses("Return")
	n.sees(label.Of("editor.choose.pictures"))
	n.types("Pokaz")
	n.presses("F7")
	foyer.sees("Pokaz")
}

// handsOverTo locks the window, and signs another person in.
func (n *newcomer) handsOverTo(name, pin string) {
	n.t.Helper()
	n.presses("ctrl+l")
	n.points(label.Of("desk.do.somebody_else"))
	n.sees(label.Of("desk.form_name"))
	n.signsInWithPIN(name, pin)
}

func blankPicture() []byte {
	var file bytes.Buffer
	_ = png.Encode(&file, image.NewGray(image.Rect(0, 0, 160, 90)))
	return file.Bytes()
}

// seesPoster waits until the green poster covers half a per cent of the screen or more.
func (n *newcomer) seesPoster() {
	n.t.Helper()
	must(n.t, lab.Until(n.ctx, n.name+" to show the poster", func() bool {
		picture, err := n.Screenshot(n.ctx, n.name)
		return err == nil && greenPixels(picture) > n.Width*n.Height/200
	}))
}

// greenPixels allows for the loss in converting a picture.
func greenPixels(picture *image.RGBA) (count int) {
	near := func(a, b uint8) bool { return max(a, b)-min(a, b) < 8 }
	for p := picture.Pix; len(p) > 0; p = p[4:] {
		if near(p[0], posterGreen.R) && near(p[1], posterGreen.G) && near(p[2], posterGreen.B) {
			count++
		}
	}
	return count
}
