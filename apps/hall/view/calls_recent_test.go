package view_test

import (
	"fmt"
	"image"
	"testing"

	"fyne.io/fyne/v2"

	"okienko/apps/hall/flow"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/test/kit/golden"
	"okienko/widgets"
)

func withRecent(b flow.Board) flow.Board {
	b.Recent = []string{"B026", "K104", "A013", "B025", "C008", "K103", "E002"}
	return b
}

// threeCalls is a board that has rows to spare.
func threeCalls(lang string) flow.Board {
	b := busy(lang)
	b.Calls = b.Calls[:3]
	return b
}

// oneAnswered is a board whose only call was answered long ago.
func oneAnswered(lang string) flow.Board {
	b := rush(lang, 0)
	b.Calls, b.Caption = b.Calls[:1], phrase.T("hall.previous")
	return b
}

func TestPicturesOfRecentCalls(t *testing.T) {
	for _, c := range []struct {
		name  string
		board flow.Board
		w, h  float32
	}{
		{"recent-pl", threeCalls("pl"), 1920, 1080},
		{"recent-en-contrast", contrast(threeCalls("en")), 1920, 1080},
		{"recent-one-pl", withAhead(quiet("pl")), 1920, 1080},
		{"recent-one-uk-contrast", contrast(quiet("uk")), 1920, 1080},
		{"recent-welcome-en", welcome("en"), 1920, 1080},
		{"recent-welcome-pl-contrast", contrast(welcome("pl")), 1920, 1080},
		{"recent-uk-portrait", threeCalls("uk"), 1080, 1920},
		{"recent-one-pl-beside", besideSlides(quiet("pl")), 768, 1080},
		{"recent-answered-uk-beside", besideSlides(withAhead(oneAnswered("uk"))), 768, 1080},
		{"recent-many-en-contrast-beside", besideSlides(contrast(oneOfMany("en"))), 768, 1080},
	} {
		t.Run(c.name, func(t *testing.T) {
			_, canvas := onCanvas(t, distant(withRecent(c.board), c.board.LegibleSize/3), c.w/3, c.h/3)
			golden.Screen(t, c.name, canvas, func() *image.NRGBA { return golden.Paint(canvas) })
		})
	}
}

func TestOnAWholeScreenRecentCallsTakeOnlyFreeRoom(t *testing.T) {
	scenes := map[string]func(string) flow.Board{
		"welcome": welcome, "one": quiet, "told": withMessage, "three": threeCalls, "busy": busy, "rush": rushOfTwelve,
	}
	for name, scene := range scenes {
		for _, size := range shapes[:2] {
			for _, legible := range []float32{138, 177, 380} {
				b := distant(scene("uk"), legible)
				what := fmt.Sprintf("%s on %v at %v", name, size, legible)
				v, c := onCanvas(t, b, size.Width, size.Height)
				numberSize, before := v.NumberSize(), textSizes(c)
				b = withRecent(b)
				v.Show(b)
				after := textSizes(c)
				if v.NumberSize() < numberSize {
					t.Errorf("%s: the number shrinks from %.0f to %.0f", what, numberSize, v.NumberSize())
				}
				for _, live := range b.Calls {
					if after[live.Number] != before[live.Number] {
						t.Errorf("%s: %s goes from %.0f to %.0f", what, live.Number, before[live.Number], after[live.Number])
					}
				}
				checkNothingAboveRecent(t, what, b, c)
			}
		}
	}
}

func TestBesideSlidesRecentCallsHaveALine(t *testing.T) {
	scenes := map[string]flow.Board{
		"a new call": quiet("pl"), "an answered call": oneAnswered("pl"), "five answered calls": rush("pl", 0),
		"a new call and five answered": oneOfMany("pl"),
	}
	for name, b := range scenes {
		// Under upright slides, a notice's band leaves only the room that a new call needs.
		for size, b := range map[fyne.Size]flow.Board{shapes[2]: withAhead(b), shapes[3]: b} {
			_, c := onCanvas(t, besideSlides(withRecent(b)), size.Width, size.Height)
			if textSizes(c)["B026"] == 0 {
				t.Errorf("%s on %v: the recent calls are not shown", name, size)
			}
		}
	}
}

func TestBesideSlidesOnlyAnsweredCallsGiveWayToRecentOnes(t *testing.T) {
	missedLast := func(lang string) flow.Board {
		b := oneOfMany(lang)
		b.Calls = append(b.Calls[:2], noted("M001", "hall.missed_advice"))
		return b
	}
	scenes := map[string]func(string) flow.Board{
		"one": quiet, "answered": oneAnswered, "told": withMessage, "many": oneOfMany, "busy": busy, "rush": rushOfTwelve,
		"missed": missed, "missed last": missedLast, "withdrawn": withdrawn,
	}
	for name, scene := range scenes {
		for _, size := range shapes[2:] {
			for _, legible := range []float32{138, 177, 380} {
				b := besideSlides(distant(scene("uk"), legible))
				what := fmt.Sprintf("%s on %v at %v", name, size, legible)
				v, c := onCanvas(t, b, size.Width, size.Height)
				numberSize, before := v.NumberSize(), textSizes(c)
				b.Recent = []string{"Z001", "Z002"}
				v.Show(b)
				after := textSizes(c)

				if b.Calls[0].Awaited && v.NumberSize() < min(numberSize, legible) {
					t.Errorf("%s: the awaited number shrinks from %.0f to %.0f", what, numberSize, v.NumberSize())
				}
				for _, call := range b.Calls {
					if !call.Answered && before[call.Number] > 0 && after[call.Number] == 0 {
						t.Errorf("%s: the unanswered %s has lost its row", what, call.Number)
					}
				}
				checkNothingAboveRecent(t, what, b, c)
			}
		}
	}
}

// checkNothingAboveRecent fails if a text reaches into the heading of the recent calls.
func checkNothingAboveRecent(t *testing.T, what string, b flow.Board, c fyne.Canvas) {
	t.Helper()
	title := i18n.Translate(b.Lang, "hall.recent", 0, nil)
	areas := map[string]image.Rectangle{}
	eachParagraph(c.Content(), func(w *widgets.Paragraph) {
		end := w.Position().Add(w.Size())
		areas[w.Text()] = image.Rect(int(w.Position().X), int(w.Position().Y), int(end.X), int(end.Y)).Inset(1)
	})
	for text, area := range areas {
		if text != "" && text != title && area.Overlaps(areas[title]) {
			t.Errorf("%s: %q overlaps the recent calls", what, text)
		}
	}
}

func TestRecentCallsAreSeenWhereRoomIsFree(t *testing.T) {
	for name, b := range map[string]flow.Board{"none": welcome("pl"), "one": quiet("pl"), "one, with a notice": withAhead(quiet("pl")), "three": threeCalls("pl")} {
		_, c := onCanvas(t, withRecent(b), 1920, 1080)
		if size := textSizes(c)["B026"]; size < 50 || size > b.LegibleSize/2 {
			t.Errorf("with %s, a call that is over has %.0f pixels, want it legible, and far smaller than a live one", name, size)
		}
	}
}

func TestRecentCallsAreDimmedAndKeepTheirContrast(t *testing.T) {
	green := threeCalls("pl")
	green.Brand.Colour = "#00843d"
	for _, c := range []struct {
		board   flow.Board
		palette widgets.Palette
		least   float64
	}{
		{threeCalls("pl"), widgets.Board, widgets.TextContrast},
		{green, widgets.Board.Branded("#00843d"), widgets.TextContrast},
		{contrast(threeCalls("pl")), widgets.Contrast, widgets.HighTextContrast},
	} {
		_, canvas := onCanvas(t, withRecent(c.board), 1920, 1080)
		picture, ground := golden.Paint(canvas), c.palette[widgets.Background]
		var got float64
		eachParagraph(canvas.Content(), func(w *widgets.Paragraph) {
			if w.Text() != "B026" {
				return
			}
			at := w.Position()
			for x := range int(w.Size().Width) {
				pixel := picture.NRGBAAt(int(at.X)+x, int(at.Y+w.Size().Height/2))
				got = max(got, widgets.ContrastRatio(pixel, ground))
			}
		})
		if usual := widgets.ContrastRatio(c.palette[widgets.Soft], ground); got < c.least || got > usual*0.7 {
			t.Errorf("the contrast is %.1f, want at least %.0f, and well below %.1f", got, c.least, usual)
		}
	}
}
