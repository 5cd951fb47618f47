package view_test

import (
	"fmt"
	"strings"
	"testing"

	"fyne.io/fyne/v2"

	"okienko/apps/hall/flow"
	"okienko/internal/text/i18n"
	"okienko/test/kit/golden"
	"okienko/widgets"
)

// R5: a called number is legible from the farthest bench, on every screen an
// office may buy and in every hall it may have.
func TestTheNumberIsLegible(t *testing.T) {
	for _, inches := range []float64{32, 43, 55} {
		for _, metres := range []float64{5, 8, 10} {
			for _, size := range []fyne.Size{fyne.NewSize(1920, 1080), fyne.NewSize(1280, 720)} {
				legible := flow.New(flow.Config{
					Diagonal: inches, Distance: metres * 1000, Width: size.Width, Height: size.Height,
				}).Board().LegibleSize
				for _, b := range []flow.Board{oneOfMany("pl"), withMessage("pl"), nextTen("pl"), oneNumber("pl"), overDesk("pl")} {
					if !b.Layout.ShowsSingleNumber() {
						b.Calls = oneOfMany("pl").Calls
					}
					v, _ := onCanvas(t, distant(b, legible), size.Width, size.Height)
					if got := v.NumberSize(); got < legible {
						t.Errorf("%v inches at %v m on %v, %q %q: %.0f pixels, needs %.0f", inches, metres, size, b.Layout, b.Message, got, legible)
					}
				}
			}
		}
	}
}

// The layout does not change with each call: the widest number decides.
func TestTheLayoutIsThatOfTheWidestNumber(t *testing.T) {
	b := distant(oneOfMany("pl"), 300)
	v, _ := onCanvas(t, b, 1920, 1080)
	size := v.NumberSize()
	b = distant(oneOfMany("pl"), 300)
	b.Calls[0].Number = "B088"
	v.Show(b)
	if got := v.NumberSize(); got < size*0.98 || got > size*1.02 {
		t.Errorf("%v and then %v pixels, want the same size", size, got)
	}
}

// R4: no text is cut, in any language, scene or shape of screen, and none is
// too small to be read at all.
func TestEveryTextFits(t *testing.T) {
	scenes := map[string]func(string) flow.Board{
		"calls": busy, "one call": quiet, "four calls": rushOfFour, "three numbers": threeNumbers, "many queues": many,
		"welcome": welcome, "closed": closed, "midday": beforeMidday, "breaks": closedWithBreaks, "dropped": dropped, "absent": absent, "missed": missed, "fetched": fetched, "stale": stale, "withdrawn": withdrawn, "soundless": soundless, "starting": starting,
		"told": withMessage, "told much": withLongMessage, "one number": oneNumber, "over a desk": overDesk, "resting": onBreak, "next ten": nextTen,
		"advised": advised, "advised next": advisedNext, "own rooms": ownRooms, "one room": oneRoom, "one advice": oneAdvice,
		"eve of a duty": eveOfDuty, "reason of a break": breakWithReason,
		"on duty": onDuty, "before a duty": beforeDuty, "long notice": withLongNotice, "paused": paused, "paused at length": pausedAtLength,
		"commune": communeInFull, "county": county, "upstairs": upstairs, "priority only": priorityOnly, "most dropped": droppedMost, "told in a rush": rushWithLongMessage,
	}
	for name, scene := range scenes {
		for _, l := range i18n.Languages {
			for _, size := range []fyne.Size{fyne.NewSize(1920, 1080), fyne.NewSize(1280, 720), fyne.NewSize(1080, 1920)} {
				b := scene(l.Code)
				_, c := onCanvas(t, distant(b, b.LegibleSize*min(size.Width, size.Height)/1080), size.Width, size.Height)
				what := fmt.Sprintf("%s in %s on %v", name, l.Code, size)
				eachParagraph(c.Content(), func(w *widgets.Paragraph) { checkFit(t, what, w, size) })
			}
		}
	}
}

// The same check with a full-width number. The other text is then small, which is accepted for a
// small screen in a deep hall.
func TestEveryTextFitsBesideAWideNumber(t *testing.T) {
	for _, scene := range []func(string) flow.Board{busy, rushOfTwelve, welcome, closed, dropped, absent, missed, stale, withdrawn, soundless, starting, withMessage, withLongMessage, nextTen, oneNumber, overDesk, onBreak} {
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
		t.Errorf("%s: %q is set in %.1f pixels, want at least 20 in 1080", what, w.Text(), letters)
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

// textSizes returns the size of each text that is shown.
func textSizes(c fyne.Canvas) map[string]float32 {
	sizes := map[string]float32{}
	eachParagraph(c.Content(), func(w *widgets.Paragraph) {
		lines := float32(strings.Count(w.Text(), "\n"))
		sizes[w.Text()] = w.HeightFor(1e6) / (1.3 + 1.25*lines)
	})
	return sizes
}

// Neither the message nor the numbers pay for a long message, and its translations do not move the board.
func TestALongMessageIsAsLargeAsTheList(t *testing.T) {
	for _, size := range shapes[:2] {
		for _, b := range []flow.Board{withLongMessage("uk"), rushWithLongMessage("pl")} {
			v, c := onCanvas(t, b, size.Width, size.Height)
			if got := textSizes(c)[b.Message]; got < 57 || v.NumberSize() < b.LegibleSize {
				t.Errorf("%v: the message has %.0f pixels, the numbers %.0f", size, got, v.NumberSize())
			}
			height := func() (high float32) {
				v.Show(b)
				eachParagraph(c.Content(), func(w *widgets.Paragraph) {
					if w.Text() == b.Message {
						high = w.Size().Height
					}
				})
				return high
			}
			b.Translations = []string{b.Message, "Urgent matters only."}
			long := height()
			b.Message = b.Translations[1]
			if height() != long {
				t.Errorf("%v: the band goes from %v to %v", size, long, height())
			}
		}
	}
}

func TestFourQueuesNeedOnePage(t *testing.T) {
	for _, lang := range i18n.Codes() {
		b := busy(lang)
		_, c := onCanvas(t, b, 1920, 1080)
		for _, q := range b.Queues {
			if textSizes(c)[q.Name] == 0 {
				t.Errorf("%s is not on the first page", q.Name)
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
	same := distant(quiet("pl"), 59)
	v, _ := onCanvas(t, same, 640, 360)
	if n := testing.AllocsPerRun(20, func() { same.Turn++; v.Show(same) }); n > 150 {
		t.Errorf("%v allocations for a board that has not changed, want at most 150", n)
	}
}
