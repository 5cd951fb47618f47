package view_test

import (
	"fmt"
	"testing"

	"fyne.io/fyne/v2"

	"okienko/apps/hall/flow"
	"okienko/internal/text/i18n"
	"okienko/test/kit/golden"
	"okienko/widgets"
)

// R5: the newest number is legible from the farthest bench, on every screen an
// office may buy and in every hall it may have.
func TestTheNumberIsLegible(t *testing.T) {
	for _, inches := range []float64{32, 43, 55} {
		for _, metres := range []float64{5, 8, 10} {
			for _, size := range []fyne.Size{fyne.NewSize(1920, 1080), fyne.NewSize(1280, 720)} {
				legible := flow.New(flow.Config{
					Diagonal: inches, Distance: metres * 1000, Width: size.Width, Height: size.Height,
				}).Board().Legible
				for _, b := range []flow.Board{busy("pl"), withMessage("pl"), nextTen("pl"), oneNumber("pl"), overDesk("pl")} {
					v, _ := onCanvas(t, distant(b, legible), size.Width, size.Height)
					if got := v.NumberSize(); got < legible {
						t.Errorf("%v inches at %v m on %v, %q %q: %.0f pixels, needs %.0f", inches, metres, size, b.Layout, b.Message, got, legible)
					}
				}
			}
		}
	}
}

// Calls are announced together only where each number stays legible.
func TestNumbersThatAreCalledTogetherAreLegible(t *testing.T) {
	for n := 2; n <= flow.MostTogether; n++ {
		for _, size := range []fyne.Size{fyne.NewSize(1920, 1080), fyne.NewSize(1280, 720), fyne.NewSize(1080, 1920)} {
			unit := min(size.Width, size.Height) / 1080
			b := distant(rush("pl", n), flow.StackedTextSize[n]*unit)
			b.Newest.Number = "M088" // the widest letter
			v, _ := onCanvas(t, b, size.Width, size.Height)
			if got := v.NumberSize(); got < flow.StackedTextSize[n]*unit {
				t.Errorf("%d together on %v: %.0f pixels, needs %.0f", n, size, got, flow.StackedTextSize[n]*unit)
			}
		}
	}
}

// The layout does not change with each call: the widest number decides.
func TestTheLayoutIsThatOfTheWidestNumber(t *testing.T) {
	b := distant(busy("pl"), 300)
	v, _ := onCanvas(t, b, 1920, 1080)
	size := v.NumberSize()
	b.Newest.Number = "B088"
	v.Show(b)
	if got := v.NumberSize(); got < size*0.98 || got > size*1.02 {
		t.Errorf("%v and then %v pixels", size, got)
	}
}

// R4: no text is cut, in any language, scene or shape of screen, and none is
// too small to be read at all.
func TestEveryTextFits(t *testing.T) {
	scenes := map[string]func(string) flow.Board{
		"calls": busy, "two calls": rushOfTwo, "three calls": rushOfThree, "welcome": welcome, "closed": closed, "dropped": dropped, "absent": absent, "missed": missed, "fetched": fetched, "stale": stale, "withdrawn": withdrawn, "soundless": soundless, "starting": starting,
		"told": withMessage, "told much": withLongMessage, "one number": oneNumber, "over a desk": overDesk, "resting": onBreak, "next ten": nextTen,
		"priority only": priorityOnly,
	}
	for name, scene := range scenes {
		for _, l := range i18n.Languages {
			for _, size := range []fyne.Size{fyne.NewSize(1920, 1080), fyne.NewSize(1280, 720), fyne.NewSize(1080, 1920)} {
				b := scene(l.Code)
				_, c := onCanvas(t, distant(b, b.Legible*min(size.Width, size.Height)/1080), size.Width, size.Height)
				what := fmt.Sprintf("%s in %s on %v", name, l.Code, size)
				eachParagraph(c.Content(), func(w *widgets.Paragraph) { checkFit(t, what, w, size) })
			}
		}
	}
}

// The same check with a full-width number. The other text is then small, which is accepted for a
// small screen in a deep hall.
func TestEveryTextFitsBesideAWideNumber(t *testing.T) {
	for _, scene := range []func(string) flow.Board{busy, welcome, closed, dropped, absent, missed, stale, withdrawn, soundless, starting, withMessage, withLongMessage, nextTen, oneNumber, overDesk, onBreak} {
		for _, l := range i18n.Languages {
			for _, legible := range []float32{360, 474} {
				b := distant(scene(l.Code), legible)
				_, c := onCanvas(t, b, 1920, 1080)
				eachParagraph(c.Content(), func(w *widgets.Paragraph) {
					if w.Text() != "" && !w.Fits(w.Size()) {
						t.Errorf("%s in %s at %v: %q does not fit %v", b.Scene, l.Code, legible, w.Text(), w.Size())
					}
				})
			}
		}
	}
}

func checkFit(t *testing.T, what string, w *widgets.Paragraph, size fyne.Size) {
	t.Helper()
	if w.Text() == "" {
		return
	}
	if !w.Fits(w.Size()) {
		t.Errorf("%s: %q does not fit %v", what, w.Text(), w.Size())
	}
	const natural = 1.3 // line height relative to font size
	if letters := w.HeightFor(1e6) / natural; letters < 20*min(size.Width, size.Height)/1080 {
		t.Errorf("%s: %q is set in %.1f pixels", what, w.Text(), letters)
	}
}

// eachParagraph visits the view's own paragraphs. Those inside widgets are tested with the widgets.
func eachParagraph(o fyne.CanvasObject, f func(*widgets.Paragraph)) {
	if !o.Visible() {
		return
	}
	switch o := o.(type) {
	case *widgets.Paragraph:
		f(o)
	case *fyne.Container:
		for _, child := range o.Objects {
			eachParagraph(child, f)
		}
	case *widgets.ThemedArea:
		eachParagraph(o.Content(), f)
	}
}

// Nine departments have a row each, with room between them.
func TestNineQueuesHaveRoom(t *testing.T) {
	for _, size := range []fyne.Size{fyne.NewSize(1920, 1080), fyne.NewSize(1080, 1920)} {
		_, c := onCanvas(t, busy("uk"), size.Width, size.Height)
		seen := map[string]bool{}
		eachParagraph(c.Content(), func(w *widgets.Paragraph) { seen[w.Text()] = true })
		for _, d := range departments {
			if !seen[d.names.UK] {
				t.Errorf("%v: %s is missing", size, d.names.UK)
			}
		}
	}
}

// A view goes from scene to scene and shows what a new view would show.
func TestScenesFollowOneAnother(t *testing.T) {
	order := []flow.Board{starting("pl"), welcome("pl"), sample("pl"), busy("pl"), withdrawn("uk"), stale("uk"), busy("en"), closed("en"), welcome("pl"), busy("pl")}
	v, c := onCanvas(t, order[0], 640, 360)
	for i, b := range order {
		v.Show(b)
		got := golden.Shapes(c)
		_, fresh := onCanvas(t, b, 640, 360)
		if changes := golden.Changes(golden.Shapes(fresh), got); changes != "" {
			t.Errorf("scene %d (%s) differs from a new view:\n%s", i, b.Scene, changes)
		}
	}
}

// Showing an unchanged board costs only a comparison.
func TestAStillBoardCostsNothing(t *testing.T) {
	v, _ := onCanvas(t, busy("pl"), 640, 360)
	same := busy("pl")
	if n := testing.AllocsPerRun(20, func() { v.Show(same) }); n > 150 {
		t.Errorf("%v allocations for a board that has not changed", n)
	}
}
