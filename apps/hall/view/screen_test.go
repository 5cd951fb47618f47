package view_test

import (
	"fmt"
	"image"
	"image/color"
	"image/draw"
	"path/filepath"
	"testing"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/driver/software"

	"okienko/apps/hall/flow"
	"okienko/apps/hall/flow/player"
	"okienko/apps/hall/view"
	"okienko/internal/text/phrase"
	"okienko/test/kit/golden"
	"okienko/widgets"
)

func screenOn(b flow.Board, w, h int) (*view.Screen, fyne.Canvas) {
	golden.UseApp(view.Theme(b.Contrast))
	v := view.New(b.Contrast)
	s := view.NewScreen(v.Content())
	c := software.NewCanvas()
	c.SetPadded(false)
	c.SetContent(s.Content())
	c.Resize(fyne.NewSize(float32(w), float32(h)))
	v.Show(b)
	return s, c
}

var red, blue, yellow = color.RGBA{200, 0, 0, 255}, color.RGBA{0, 0, 200, 255}, color.RGBA{255, 200, 0, 255}

func plain(c color.Color, w, h int) *image.RGBA {
	m := image.NewRGBA(image.Rect(0, 0, w, h))
	draw.Draw(m, m.Rect, image.NewUniform(c), image.Point{}, draw.Src)
	return m
}

func zoned(b flow.Board) flow.Board {
	b.Zoned, b.Comers = true, b.Comers[:min(len(b.Comers), flow.RowsInZone)]
	if len(b.Queues) > flow.RowsInZone {
		b.Queues, b.Part = b.Queues[:flow.RowsInZone], phrase.T("hall.part", "Part", "1", "Parts", "3")
	}
	return b
}

// Plain colours stand for the pictures, which are package slide's to test.
func TestLayouts(t *testing.T) {
	for name, c := range map[string]struct {
		board            flow.Board
		size, main, band image.Point
		place            player.Board
	}{
		"beside-pl":               {zoned(busy("pl")), image.Pt(1920, 1080), image.Pt(1152, 1080), image.Point{}, player.InZone},
		"beside-uk-portrait":      {zoned(busy("uk")), image.Pt(1080, 1920), image.Pt(1080, 1152), image.Point{}, player.InZone},
		"beside-next-en":          {zoned(nextTen("en")), image.Pt(1920, 1080), image.Pt(1152, 1080), image.Point{}, player.InZone},
		"beside-closed-en":        {zoned(closed("en")), image.Pt(1920, 1080), image.Pt(1152, 1080), image.Point{}, player.InZone},
		"beside-closed-portrait":  {zoned(closed("pl")), image.Pt(1080, 1920), image.Pt(1080, 1152), image.Point{}, player.InZone},
		"beside-message-portrait": {zoned(withMessage("pl")), image.Pt(1080, 1920), image.Pt(1080, 1152), image.Point{}, player.InZone},
		"beside-stale-band":       {zoned(stale("pl")), image.Pt(1920, 1080), image.Pt(1152, 945), image.Pt(1920, 135), player.InZone},
		"queue-band":              {busy("pl"), image.Pt(1920, 1080), image.Point{}, image.Pt(1920, 135), player.Whole},
		"content":                 {busy("pl"), image.Pt(1920, 1080), image.Pt(1920, 1080), image.Point{}, player.Hidden},
	} {
		t.Run(name, func(t *testing.T) {
			scaled := func(by int) fyne.Canvas {
				s, canvas := screenOn(distant(c.board, 176/float32(by)), c.size.X/by, c.size.Y/by)
				l := view.Layers{Board: c.place}
				if c.main.X > 0 {
					l.Main = plain(blue, c.main.X/by, c.main.Y/by)
				}
				if c.band.X > 0 {
					l.Band = plain(yellow, c.band.X/by, c.band.Y/by)
				}
				s.Show(l, nil)
				return canvas
			}
			if *large != "" {
				golden.Write(t, filepath.Join(*large, name+".png"), golden.Paint(scaled(1)))
			}
			canvas := scaled(3)
			golden.Screen(t, name, canvas, func() *image.NRGBA { return golden.Paint(canvas) })
		})
	}
}

func TestTheQueueAloneIsTheBoard(t *testing.T) {
	_, board := onCanvas(t, busy("pl"), 640, 360)
	s, c := screenOn(busy("pl"), 640, 360)
	s.Show(view.Layers{Board: player.InZone, Main: plain(red, 384, 360), Shift: image.Pt(2, 2), Dimming: 30}, nil)
	s.Show(view.Layers{}, nil)
	if string(golden.Paint(board).Pix) != string(golden.Paint(c).Pix) {
		t.Error("the pixels differ")
	}
}

// Whichever layer has the new slide, no step of a fade lets the ground through.
func TestAFadeIsNeverDarker(t *testing.T) {
	s, c := screenOn(busy("pl"), 64, 36)
	pictures := []*image.RGBA{plain(red, 64, 36), plain(blue, 64, 36), plain(red, 64, 36), plain(blue, 64, 36)}
	s.Show(view.Layers{Board: player.Hidden, Main: pictures[0]}, nil)
	for i, main := range pictures[1:] {
		for _, l := range []view.Layers{{Before: pictures[i], Faded: 0.25}, {Before: pictures[i], Faded: 0.75}, {Faded: 1}} {
			l.Board, l.Main = player.Hidden, main
			painted := false
			s.Show(l, func() { painted = true })
			early := painted
			got := golden.Paint(c).NRGBAAt(30, 20)
			coming, going := int(got.B), int(got.R)
			if i%2 == 1 {
				coming, going = going, coming
			}
			if want := int(200 * l.Faded); early || !painted || coming < want-3 || coming > want+3 || coming+going < 195 {
				t.Errorf("change %d at %v is %v; painted early %v, at all %v", i, l.Faded, got, early, painted)
			}
		}
	}
}

func TestDimming(t *testing.T) {
	s, c := screenOn(busy("pl"), 64, 36)
	for dimming, want := range map[int]uint8{0: 200, 50: 100, 100: 0} {
		s.Show(view.Layers{Board: player.Hidden, Main: plain(red, 64, 36), Dimming: dimming}, nil)
		if got := golden.Paint(c).NRGBAAt(30, 20); got.R > want+1 || got.R+1 < want || got.B > 0 {
			t.Errorf("dimmed by %d it is %v", dimming, got)
		}
	}
}

// On 55 inches, text of 45 pixels has capitals of 1/250 of five metres; this allows a tenth less.
func TestQueuesInAZoneAreLarge(t *testing.T) {
	for _, size := range []fyne.Size{fyne.NewSize(768, 1080), fyne.NewSize(1080, 768)} {
		b := zoned(busy("pl"))
		_, c := onCanvas(t, b, size.Width, size.Height)
		sizes := map[string]float32{}
		eachParagraph(c.Content(), func(w *widgets.Paragraph) { sizes[w.Text()] = w.HeightFor(1e6) / 1.3 })
		for _, text := range []string{b.Queues[1].Name, "14", "35–50 minut"} {
			if sizes[text] < 40 {
				t.Errorf("%v: %q is set in %.0f pixels", size, text, sizes[text])
			}
		}
	}
}

// The flow keeps a call in its zone on the strength of these sizes.
func TestNumbersInAZoneAreLegible(t *testing.T) {
	for size, unit := range map[fyne.Size]float32{fyne.NewSize(768, 1080): 1080.0 / 1920, fyne.NewSize(768, 945): 945.0 / 1920, fyne.NewSize(1080, 768): 1080.0 / 1920} {
		for n := 1; n <= flow.MostTogether; n++ {
			t.Run(fmt.Sprint(n, size), func(t *testing.T) {
				b, least := rush("pl", n), flow.StackedTextSize[n]*unit
				b.Newest.Number = "M088" // the widest letter
				if v, _ := onCanvas(t, zoned(distant(b, least)), size.Width, size.Height); v.NumberSize() < least {
					t.Errorf("%.0f pixels, needs %.0f", v.NumberSize(), least)
				}
			})
		}
	}
}
